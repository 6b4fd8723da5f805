package io.mpreg.api.cdi.carrier;

import io.mpreg.api.cdi.definition.DefinitionErrors;
import io.mpreg.api.cdi.definition.UnseenAnnotations;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.edition.EditionOption;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

/**
 * The places of an application at which carried values would be lost or mixed. The container
 * discovers carriers in any order, so the places are collected first and judged at the end.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class CarrierChecks {

    private static final String CHANNELS = "org.eclipse.microprofile.reactive.messaging.";
    private static final Set<String> OF_CHANNELS =
            Set.of(CHANNELS + "Incoming", CHANNELS + "Outgoing", CHANNELS + "Channel");

    private final Carriers carriers;
    private final Queue<Class<?>> types = new ConcurrentLinkedQueue<>();
    private final Queue<Key> keys = new ConcurrentLinkedQueue<>();
    private final Queue<Method> asynchronous = new ConcurrentLinkedQueue<>();

    private final Queue<Method> batches = new ConcurrentLinkedQueue<>();

    /** A key expression with the values that it uses. */
    private record Key(String place, Collection<String> names, boolean needsRequired) {}

    public CarrierChecks(Carriers carriers) {
        this.carriers = carriers;
    }

    /** Notes a class of the application. */
    public void type(Class<?> type) {
        types.add(type);
    }

    /**
     * Notes a key expression.
     *
     * @param needsRequired whether it must use every required value
     */
    public void key(
            Class<? extends Annotation> annotation,
            Method method,
            Collection<String> names,
            boolean needsRequired) {
        keys.add(
                new Key(
                        "@" + annotation.getSimpleName() + " on " + DefinitionErrors.name(method),
                        names,
                        needsRequired));
    }

    /** Notes a receiver whose body runs on another thread than its call. */
    public void asynchronous(Method receiver) {
        asynchronous.add(receiver);
    }

    /** Notes a method that takes batches, and is not shared. */
    public void batch(Method receiver) {
        batches.add(receiver);
    }

    /** Returns the definition errors. */
    public List<String> problems() {
        List<String> problems = new ArrayList<>(carriers.problems());
        for (Key key : keys) {
            for (String name : key.names()) {
                if (!carriers.names().contains(name)) {
                    problems.add(
                            "%s: {carried.%s} needs a bean with @MpregCarrier(\"%2$s\")"
                                    .formatted(key.place(), name));
                }
            }
            for (String name : carriers.requiredNames()) {
                if (key.needsRequired() && !key.names().contains(name)) {
                    problems.add(
                            "%s: the key lacks {carried.%s}, so one entry would serve every %2$s. Put that into the key, or add @MpregShared if the entry is the same for all"
                                    .formatted(key.place(), name));
                }
            }
        }
        if (!carriers.requiredNames().isEmpty()) {
            asynchronous.forEach(method -> problems.add(leavesThread(method)));
        }
        return problems.stream().distinct().toList();
    }

    /** Returns the error for an edition that would drop or undo the work that lacks a value. */
    public Optional<String> problemIn(Edition edition) {
        return carriers.requiredNames().stream()
                .findFirst()
                .filter(any -> !edition.has(EditionOption.LONG_RETRIES))
                .map(
                        name ->
                                "the carrier of '%s' is required, which needs %s=true, as from edition 0.5 on; otherwise work without the value would be dropped or undone"
                                        .formatted(name, EditionOption.LONG_RETRIES.key()));
    }

    /** Returns the warnings, and forgets the classes. */
    public List<String> warnings() {
        Set<String> warnings = new TreeSet<>();
        if (!carriers.isEmpty()) {
            asynchronous.forEach(method -> warnings.add(leavesThread(method)));
            if (carriers.requiredNames().isEmpty()) {
                batches.forEach(method -> warnings.add(getsNone(method)));
            }
            types.stream()
                    .filter(UnseenAnnotations::isOfApplication)
                    .filter(type -> !type.getName().matches("io\\.mpreg\\.(jms|reactive)\\..*"))
                    .filter(type -> !Carriers.isShared(null, type))
                    .forEach(type -> inspect(type, warnings));
        }
        types.clear();
        return List.copyOf(warnings);
    }

    private String getsNone(Method batch) {
        return "%s takes batches, which get only required values, so it runs without %s. Require the carrier, or add @MpregShared"
                .formatted(DefinitionErrors.name(batch), carriers.names());
    }

    private String leavesThread(Method method) {
        return "%s is asynchronous, so its body would run without the carried values %s. Remove @Asynchronous, since a receiver has threads of its own, or add @MpregShared"
                .formatted(DefinitionErrors.name(method), carriers.names());
    }

    /* By their names, because this jar may see none of these APIs. */
    private void inspect(Class<?> type, Set<String> warnings) {
        try {
            List<Field> fields = List.of(type.getDeclaredFields());
            if (has(type, Set.of("jakarta.ejb.MessageDriven"))
                    || fields.stream().anyMatch(CarrierChecks::sendsByJms)) {
                warnings.add(
                        "%s uses Jakarta Messaging, which neither captures nor restores the carried values %s. Use @MpregConsumer and the injected client, or add @MpregShared to the class"
                                .formatted(type.getName(), carriers.names()));
            }
            if (Stream.<AnnotatedElement>concat(
                            fields.stream(),
                            Stream.concat(
                                    Stream.of(type.getDeclaredMethods())
                                            .filter(method -> !Carriers.isShared(method, type)),
                                    Stream.of(type.getDeclaredConstructors())
                                            .flatMap(one -> Stream.of(one.getParameters()))))
                    .anyMatch(member -> has(member, OF_CHANNELS))) {
                warnings.add(
                        "%s uses channels, which neither capture nor restore the carried values %s. Use @MpregConsumer and the injected client; or read and set the values in the headers, and add @MpregShared to the class"
                                .formatted(type.getName(), carriers.names()));
            }
        } catch (LinkageError optionalDependency) {
            // The container cannot use the class either.
        }
    }

    private static boolean sendsByJms(Field field) {
        String type = field.getType().getName();
        return type.equals("jakarta.jms.JMSContext")
                || (type.startsWith("jakarta.jms.") && type.endsWith("ConnectionFactory"));
    }

    private static boolean has(AnnotatedElement element, Set<String> annotations) {
        return Stream.of(element.getAnnotations())
                .anyMatch(one -> annotations.contains(one.annotationType().getName()));
    }
}
