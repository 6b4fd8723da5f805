package io.mpreg.api.cdi.rewrite;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.cdi.config.KnownKeys;
import io.mpreg.api.cdi.definition.AnnotationInstance;
import io.mpreg.api.cdi.definition.Annotations;
import io.mpreg.api.config.Configuration;
import io.mpreg.api.queue.MpregBatch;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.queue.MpregReplicas;
import io.mpreg.api.queue.MpregThrottle;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.wire.DurationText;
import io.mpreg.wire.name.SettingName;
import io.mpreg.wire.text.LogText;
import io.mpreg.wire.text.SavedText;
import java.lang.annotation.Annotation;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The keys that replace members of consumers and functions, such as {@code
 * mpreg.consumer.labels.concurrency}. <b>Not</b> thread-safe.
 */
final class Overrides {

    private static final System.Logger LOG = System.getLogger(Overrides.class.getName());
    private static final String CONSUMER = "mpreg.consumer.";
    private static final String FUNCTION = "mpreg.function.";

    /** The members that are numbers or durations. */
    private static final Map<Class<? extends Annotation>, List<String>> MEMBERS =
            Map.of(
                    MpregConsumer.class,
                            List.of(
                                    "concurrency",
                                    "maxRetries",
                                    "maxDepth",
                                    "ackTimeout",
                                    "backoff",
                                    "dedupeWindow",
                                    "maxRunTime"),
                    MpregThrottle.class, List.of("ratePerSecond", "maxInFlight"),
                    MpregReplicas.class, List.of("value"),
                    MpregBatch.class, List.of("value"),
                    MpregFunction.class, List.of("concurrency", "cacheFor"));

    private final Map<Class<?>, Set<String>> keysByClass = new HashMap<>();

    /** Returns the annotations that replace or join those of a method. */
    List<Annotation> of(
            Class<?> bean,
            Map<Class<?>, Annotation> present,
            Supplier<Configuration> configuration) {
        Set<String> known = keysByClass.computeIfAbsent(bean, any -> new HashSet<>());
        List<Annotation> changed = new ArrayList<>();
        BiConsumer<String, Annotation> override =
                (prefix, annotation) ->
                        override(
                                        prefix,
                                        present.getOrDefault(
                                                annotation.annotationType(), annotation),
                                        configuration.get(),
                                        known)
                                .ifPresent(changed::add);
        if (present.get(MpregConsumer.class) instanceof MpregConsumer consumer) {
            Stream.of(
                            consumer,
                            AnnotationInstance.of(MpregThrottle.class, Map.of()),
                            AnnotationInstance.of(MpregReplicas.class, Map.of("value", 1)))
                    .forEach(one -> override.accept(CONSUMER + consumer.queue() + ".", one));
            if (present.get(MpregBatch.class) instanceof MpregBatch batch) {
                override.accept(CONSUMER + consumer.queue() + ".", batch);
            }
        }
        if (present.get(MpregFunction.class) instanceof MpregFunction function) {
            override.accept(FUNCTION + function.value() + ".", function);
        }
        return changed;
    }

    private static Optional<Annotation> override(
            String prefix, Annotation annotation, Configuration configuration, Set<String> known) {
        Map<String, Object> members = Annotations.members(annotation);
        boolean changed = false;
        for (String member : Objects.requireNonNull(MEMBERS.get(annotation.annotationType()))) {
            Object declared = Objects.requireNonNull(members.get(member));
            String key =
                    prefix
                            + (annotation instanceof MpregReplicas
                                    ? "replicas"
                                    : annotation instanceof MpregBatch
                                            ? "batch"
                                            : SettingName.ofKey(member));
            known.add(key);
            Optional<String> set =
                    configuration
                            .apply(key)
                            .map(SavedText::strip)
                            .filter(value -> !value.isEmpty());
            if (set.isPresent()) {
                members.put(
                        member,
                        convert(
                                key,
                                set.get(),
                                declared,
                                annotation instanceof MpregBatch
                                                || (annotation instanceof MpregConsumer
                                                        && member.equals("concurrency"))
                                        ? 1
                                        : 0));
                LOG.log(
                        System.Logger.Level.INFO,
                        "{0} = {1} overrides the annotation",
                        key,
                        set.get());
                changed = true;
            }
        }
        return changed
                ? Optional.of(AnnotationInstance.of(annotation.annotationType(), members))
                : Optional.empty();
    }

    private static Object convert(String key, String text, Object declared, int least) {
        try {
            if (declared instanceof String) {
                DurationText.of(text);
                return text;
            }
            BigDecimal number = new BigDecimal(text);
            if (number.doubleValue() < least) {
                throw new ArithmeticException();
            }
            if (declared instanceof Double) {
                return number.doubleValue();
            }
            return number.intValueExact();
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw MpregRequestException.field(
                    key,
                    "it is '"
                            + LogText.of(text)
                            + "', should be only "
                            + (declared instanceof String
                                    ? "a duration such as 500ms or 30s"
                                    : (declared instanceof Double ? "a number" : "a whole number")
                                            + " from "
                                            + least));
        }
    }

    /** Returns a line for each key that names no member of these beans. */
    List<String> unknown(Set<Class<?>> beans, Configuration configuration) {
        List<String> known =
                beans.stream()
                        .flatMap(bean -> keysByClass.getOrDefault(bean, Set.of()).stream())
                        .toList();
        return Stream.of(CONSUMER, FUNCTION)
                .flatMap(
                        prefix ->
                                new KnownKeys(
                                                prefix,
                                                known.stream()
                                                        .filter(key -> key.startsWith(prefix))
                                                        .toList())
                                        .allUnknown(configuration.names()).stream())
                .map(
                        key ->
                                "configuration key "
                                        + LogText.of(key.name())
                                        + " has no effect, because this application has no such consumer, function or member; "
                                        + key.nearest()
                                                .map(near -> "is " + near + " meant?")
                                                .orElse(
                                                        "name its queue or function, or remove the key"))
                .toList();
    }
}
