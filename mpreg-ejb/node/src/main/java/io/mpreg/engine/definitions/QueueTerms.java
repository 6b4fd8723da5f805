package io.mpreg.engine.definitions;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.definitions.spi.Section;
import io.mpreg.engine.definitions.spi.Shapes;
import io.mpreg.engine.queue.QueueCatalog;
import io.mpreg.engine.queue.spi.StoredQueue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The settings of a queue as a file states them, and the rules for changing them. */
record QueueTerms(QueueCatalog catalog) {

    private static final String RETRIES = "maxRetries";
    private static final Duration FOREVER = Duration.ofMillis(Long.MAX_VALUE);

    /** Returns the specification that names every setting, with zero for no limit. */
    static QueueSpec spec(String name, QueueSettings settings) {
        return spec(name, settings, true);
    }

    /** Returns that specification, with or without the retries. */
    static QueueSpec spec(String name, QueueSettings settings, boolean withRetries) {
        QueueSpec.Builder spec =
                QueueSpec.builder(name)
                        .type(settings.type())
                        .ackTimeout(settings.ackTimeout())
                        .timeToLive(settings.timeToLive().orElse(Duration.ZERO))
                        .backoff(settings.backoff())
                        .dedupe(settings.dedupe())
                        .dedupeWindow(settings.dedupeWindow())
                        .deadLetter(settings.deadLetter())
                        .durability(settings.durability())
                        .singleActive(settings.singleActive())
                        .delay(settings.delay())
                        .replicas(settings.replicas())
                        .ratePerSecond(settings.ratePerSecond().orElse(0))
                        .maxInFlight(settings.maxInFlight().orElse(0))
                        .unusedTimeout(settings.unusedTimeout().orElse(Duration.ZERO));
        if (withRetries) {
            spec.maxRetries(settings.maxRetries());
        }
        if (!settings.isStream()) {
            spec.maxDepth(settings.maxDepth());
        }
        settings.retainTime().ifPresent(spec::retainTime);
        settings.retainBytes().ifPresent(spec::retainBytes);
        return spec.build();
    }

    static SortedMap<String, Object> settings(String name, QueueSettings settings) {
        return Shapes.QUEUE.settings(spec(name, settings));
    }

    /**
     * Returns the change of a queue by a file, for which a number of retries that is set differs
     * from an equal default.
     */
    static Optional<Change> change(StoredQueue queue, boolean ownRetries, QueueSettings wanted) {
        Map<String, Object> has = new TreeMap<>(settings(queue.name(), queue.settings()));
        Map<String, Object> next = new TreeMap<>(settings(queue.name(), wanted));
        if (queue.settings().maxRetries() == wanted.maxRetries()
                && queue.ownRetries() != ownRetries) {
            (queue.ownRetries() ? next : has).remove(RETRIES);
        }
        return Change.between(Section.QUEUES.kind(), queue.name(), has, next)
                .map(change -> loss(queue.settings(), wanted).map(change::losing).orElse(change));
    }

    /** Returns the settings that differ from the node's defaults, and retries that were set. */
    SortedMap<String, Object> chosen(String name, QueueSettings settings, boolean ownRetries) {
        // The default number of replicas depends on the durability.
        int replicas =
                catalog.settings(QueueSpec.builder(name).durability(settings.durability()).build())
                        .replicas();
        QueueSettings defaults = catalog.settings(QueueSpec.named(name)).withReplicas(replicas);
        return SectionHandler.withoutDefaults(
                settings(name, settings), Shapes.QUEUE.settings(spec(name, defaults, !ownRetries)));
    }

    /**
     * Throws unless a queue can get the wanted settings.
     *
     * @param given the settings that the file names
     */
    static void checkChange(QueueSpec given, QueueSettings has, QueueSettings wanted) {
        String name = given.name();
        Map<String, Object> present = settings(name, has);
        Map<String, Object> next = settings(name, wanted);
        for (String key : List.of("type", "durability", "singleActive")) {
            if (!present.getOrDefault(key, "").equals(next.get(key))) {
                throw fixed(key, present.get(key), "which cannot change");
            }
        }
        for (String key : List.of("retainTime", "retainBytes")) {
            if (present.containsKey(key) && !next.containsKey(key)) {
                throw fixed(key, present.get(key), "which can change but not go");
            }
        }
        if (wanted.replicas() < has.replicas() && given.replicas().isEmpty()) {
            throw MpregException.of(
                    ErrorCode.CONFLICT,
                    "it has "
                            + has.replicas()
                            + " replicas, and would lose some by default; write \"replicas\": "
                            + has.replicas()
                            + " to keep them, or "
                            + wanted.replicas()
                            + " to give them up");
        }
        QueueCatalog.changed(spec(name, wanted.withReplicas(has.replicas())), has);
    }

    private static MpregException fixed(String key, @Nullable Object value, String rule) {
        return MpregException.of(
                ErrorCode.CONFLICT,
                "it has "
                        + key
                        + " "
                        + value
                        + ", "
                        + rule
                        + "; write that into the file, or delete the queue first",
                Map.of("field", key));
    }

    /** Returns what a change of settings may cost. */
    private static Optional<String> loss(QueueSettings has, QueueSettings wanted) {
        List<String> losses = new ArrayList<>();
        if (wanted.isStream() && !has.isStream()) {
            losses.add("it becomes a stream for good");
        }
        if (isShorter(wanted.retainTime(), has.retainTime())
                || wanted.retainBytes().orElse(Long.MAX_VALUE)
                        < has.retainBytes().orElse(Long.MAX_VALUE)) {
            losses.add("the messages beyond the retention are lost");
        }
        if (isShorter(wanted.unusedTimeout(), has.unusedTimeout())) {
            losses.add("it is deleted with its messages after that time without a consumer");
        }
        if (wanted.replicas() < has.replicas()) {
            losses.add("its messages are on fewer disks");
        }
        return losses.stream().reduce((one, other) -> one + ", and " + other);
    }

    private static boolean isShorter(Optional<Duration> one, Optional<Duration> other) {
        return one.orElse(FOREVER).compareTo(other.orElse(FOREVER)) < 0;
    }
}
