package io.mpreg.api.config;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.config.ConfigCalls.Setting;
import io.mpreg.wire.name.SettingName;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of an application: MicroProfile Config if available, otherwise the system
 * properties.
 *
 * <p>MicroProfile Config treats a key as missing when its value has an expression that cannot be
 * expanded. A key that is set must not silently fall back to its default, so reading it fails here.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class Configuration implements Function<String, Optional<String>> {

    private static final System.Logger LOG = System.getLogger(Configuration.class.getName());

    private static final String OPENING = "${";
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{([^${}:]+)(:?)");

    /** Longest chain of variables that the search for a missing one follows. */
    private static final int MAX_DEPTH = 10;

    /** Liberty's prefix of environment variables, which MicroProfile Config does not know. */
    private static final String LIBERTY_ENVIRONMENT = "env.";

    private final Function<String, Setting> source;
    private final Supplier<? extends Iterable<String>> names;

    private Configuration(
            Function<String, Setting> source, Supplier<? extends Iterable<String>> names) {
        this.source = source;
        this.names = names;
    }

    private static boolean isUsable(Setting setting) {
        String expanded = setting.expanded();
        return expanded != null
                && !(expanded.contains(OPENING) && expanded.equals(setting.written()));
    }

    /** Wraps a MicroProfile configuration, given with the interface {@code Config}. */
    public static <C> Configuration of(Class<C> api, C config) {
        return of(new ConfigCalls(api, config));
    }

    private static Configuration of(ConfigCalls config) {
        MisreadKeys keys = new MisreadKeys(config);
        return new Configuration(keys::value, keys::names);
    }

    /**
     * Returns the application's MicroProfile configuration if it has one, otherwise the system
     * properties.
     */
    public static Configuration of(ClassLoader application) {
        return find(application)
                .orElseGet(
                        () ->
                                new Configuration(
                                        key ->
                                                new Setting(
                                                        System.getProperty(key),
                                                        System.getProperty(key),
                                                        null,
                                                        0),
                                        () -> System.getProperties().stringPropertyNames()));
    }

    /** Returns the application's MicroProfile configuration, if it has one. */
    public static Optional<Configuration> find(@Nullable ClassLoader application) {
        ConfigCalls found;
        try {
            found = ConfigCalls.of(application);
        } catch (ReflectiveOperationException | LinkageError e) {
            LOG.log(System.Logger.Level.DEBUG, "no MicroProfile Config", e);
            return Optional.empty();
        }
        // A source that fails must not count as an absent configuration.
        return Optional.of(of(found));
    }

    /**
     * Returns the value of a key, if it is set. The value may be an empty string.
     *
     * @throws MpregException {@link ErrorCode#BAD_CONFIGURATION} if it has an expression that
     *     cannot be expanded; the message names key, value and variable
     */
    @Override
    public Optional<String> apply(String key) {
        Setting setting;
        try {
            setting = setting(key);
        } catch (IllegalArgumentException | NoSuchElementException e) {
            throw refusal(key, key + " cannot be read: " + e.getMessage(), e);
        }
        if (setting.written() == null || isUsable(setting)) {
            return Optional.ofNullable(setting.expanded());
        }
        throw refusal(
                key,
                key + " = '" + setting.written() + "' cannot be expanded: " + reason(setting),
                null);
    }

    /** Returns the spelling of a key from the highest source; among equals, the proper one. */
    private Setting setting(String key) {
        Setting best = source.apply(key);
        for (String spelling :
                key.startsWith("mpreg.") ? SettingName.otherSpellings(key) : List.<String>of()) {
            Setting other = source.apply(spelling);
            if (other.written() != null
                    && (best.written() == null || other.ordinal() > best.ordinal())) {
                String value = other.expanded();
                best =
                        new Setting(
                                other.written(),
                                value == null
                                        ? null
                                        : SettingName.withUnit(spelling, value.strip()),
                                other.origin(),
                                other.ordinal());
            }
        }
        return best;
    }

    /** Returns these keys, and defaults for those that are not set. */
    public Configuration withDefaults(String origin, Map<String, String> defaults) {
        return or(
                new Configuration(
                        key ->
                                new Setting(
                                        defaults.get(key),
                                        defaults.get(key),
                                        defaults.containsKey(key) ? origin : null,
                                        Integer.MIN_VALUE),
                        defaults::keySet));
    }

    /** Returns these keys, followed by those of another configuration. */
    public Configuration or(Configuration other) {
        return new Configuration(
                key -> {
                    Setting own = source.apply(key);
                    return own.written() == null ? other.source.apply(key) : own;
                },
                () -> {
                    Set<String> all = new LinkedHashSet<>();
                    names().forEach(all::add);
                    other.names().forEach(all::add);
                    return all;
                });
    }

    /** Returns the configuration of a function, which lists no names unless it is one already. */
    public static Configuration from(Function<String, Optional<String>> keys) {
        return keys instanceof Configuration whole
                ? whole
                : new Configuration(
                        key -> {
                            String value = keys.apply(key).orElse(null);
                            return new Setting(value, value, null, 0);
                        },
                        List::of);
    }

    /** Returns the name of the source of a key that was read, if it has one. */
    public Optional<String> origin(String key) {
        return Optional.ofNullable(setting(key).origin());
    }

    /** Returns the names of all keys that the sources list. */
    public Iterable<String> names() {
        return names.get();
    }

    private String reason(Setting setting) {
        Set<String> missing = new LinkedHashSet<>();
        collectMissing(String.valueOf(setting.written()), missing, MAX_DEPTH);
        if (missing.isEmpty()) {
            return "the expression is incomplete, or expressions are switched off";
        }
        String first = missing.iterator().next();
        return String.join(", ", missing)
                + (missing.size() == 1 ? " is" : " are")
                + " not set; set it, or give a default as in ${"
                + first
                + ":...}"
                + (first.startsWith(LIBERTY_ENVIRONMENT)
                        ? "; environment variables are named without '" + LIBERTY_ENVIRONMENT + "'"
                        : "");
    }

    /** Collects, recursively, the variables of a value that are not set and have no default. */
    private void collectMissing(String text, Set<String> missing, int depth) {
        Matcher variables = VARIABLE.matcher(text);
        while (depth > 0 && variables.find()) {
            if (!variables.group(2).isEmpty()) {
                continue;
            }
            String name = variables.group(1);
            Setting setting = source.apply(name);
            if (setting.written() == null) {
                missing.add(name);
            } else if (!isUsable(setting)) {
                collectMissing(setting.written(), missing, depth - 1);
            }
        }
    }

    private static MpregException refusal(String key, String text, @Nullable Throwable cause) {
        return MpregException.of(
                ErrorCode.BAD_CONFIGURATION, text, Map.of("key", key, "problem", text), cause);
    }
}
