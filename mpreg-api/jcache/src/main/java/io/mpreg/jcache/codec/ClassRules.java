package io.mpreg.jcache.codec;

import io.mpreg.api.codec.SerialFilter;
import java.io.ObjectInputFilter;
import java.security.CodeSource;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The classes that a manager deserializes. The configured patterns decide first. Without a match it
 * takes the JDK's values, enums, the entries of Hibernate and Spring, the application's own
 * classes, and the classes that it has serialized itself.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class ClassRules {
    /** The property with the patterns. */
    public static final String PROPERTY = "mpreg.object-filter";

    private static final String LIMITS = "maxdepth=1000";
    private static final ObjectInputFilter HARMLESS =
            compile(
                    SerialFilter.JDK_VALUES
                            + ";java.time.**;java.util.concurrent.*;java.util.concurrent.atomic.*"
                            + ";java.util.concurrent.locks.*"
                            + ";org.hibernate.cache.**;org.hibernate.type.descriptor.java.*"
                            + ";org.springframework.cache.interceptor.SimpleKey"
                            + ";org.springframework.cache.support.NullValue");

    private final ObjectInputFilter limits;
    private final ObjectInputFilter patterns;
    private final Set<String> ownJars = ConcurrentHashMap.newKeySet();

    /**
     * Creates the rules.
     *
     * @param written patterns and limits in the syntax of {@code jdk.serialFilter}
     * @throws IllegalArgumentException if one is malformed
     */
    public ClassRules(String written) {
        Map<Boolean, String> byKind =
                Stream.of(SerialFilter.patterns(written).split(";"))
                        .collect(
                                Collectors.partitioningBy(
                                        part -> part.contains("="), Collectors.joining(";")));
        limits = compile(LIMITS + ";" + byKind.get(true));
        patterns = compile(byKind.getOrDefault(false, ""));
    }

    private static ObjectInputFilter compile(String text) {
        ObjectInputFilter filter = ObjectInputFilter.Config.createFilter(text);
        return filter == null ? next -> ObjectInputFilter.Status.UNDECIDED : filter;
    }

    /** Counts the jar of a class as a part of the application. */
    public void trustJarOf(Class<?> type) {
        String location = location(type);
        if (location != null) {
            ownJars.add(location);
        }
    }

    ObjectInputFilter limits() {
        return limits;
    }

    /** Returns whether the configured patterns refuse a class. An array's elements are asked. */
    boolean forbids(Class<?> type) {
        return !type.isArray() && ask(patterns, type) == ObjectInputFilter.Status.REJECTED;
    }

    /** Returns whether a class that this manager has not serialized may be read. */
    boolean allows(Class<?> type) {
        if (type.isArray() || type.isPrimitive()) {
            return true;
        }
        ObjectInputFilter.Status configured = ask(patterns, type);
        return configured == ObjectInputFilter.Status.UNDECIDED
                ? type.isEnum()
                        || ask(HARMLESS, type) == ObjectInputFilter.Status.ALLOWED
                        || isOwn(type)
                : configured == ObjectInputFilter.Status.ALLOWED;
    }

    /* Libraries come in jars; the classes of a WAR or of a build are in a folder. */
    private boolean isOwn(Class<?> type) {
        String location = location(type);
        return location != null
                && (ownJars.contains(location)
                        || !location.replaceFirst("[!/]+$", "")
                                .toLowerCase(Locale.ROOT)
                                .endsWith(".jar"));
    }

    private static @Nullable String location(Class<?> type) {
        CodeSource source = isOfJdk(type) ? null : type.getProtectionDomain().getCodeSource();
        return source == null || source.getLocation() == null
                ? null
                : source.getLocation().toString();
    }

    @SuppressWarnings("ReferenceEquality") // the same instance
    static boolean isOfJdk(Class<?> type) {
        ClassLoader loader = type.getClassLoader();
        return loader == null
                || loader == ClassLoader.getPlatformClassLoader()
                || String.valueOf(type.getModule().getName()).startsWith("jdk.");
    }

    private static ObjectInputFilter.Status ask(ObjectInputFilter filter, Class<?> type) {
        return filter.checkInput(new Question(type, -1, 1, 0, 0));
    }

    private record Question(
            Class<?> serialClass, long arrayLength, long depth, long references, long streamBytes)
            implements ObjectInputFilter.FilterInfo {}
}
