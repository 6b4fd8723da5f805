package io.mpreg.wire.queue;

import static io.mpreg.wire.form.FieldTypes.FLAG;
import static io.mpreg.wire.form.FieldTypes.INTEGER;
import static io.mpreg.wire.form.FieldTypes.PATTERNS;
import static io.mpreg.wire.form.FieldTypes.TEXT;
import static io.mpreg.wire.form.FieldTypes.WHOLE;

import io.mpreg.api.Guarantee;
import io.mpreg.api.queue.Dedupe;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueInfo;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.QueueStats;
import io.mpreg.api.queue.QueueType;
import io.mpreg.wire.form.FieldTypes;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.form.Nothing;
import io.mpreg.wire.form.Operation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/** The operations that define, bind, show and empty queues. */
public final class QueueForms {

    /**
     * The reply to {@code queue.create}.
     *
     * @param differs the settings that an existing queue does not have, by their fields
     * @param replicas present if the request named them; a node of version 0.1 ignores the field
     */
    public record Creation(boolean created, Map<String, Object> differs, OptionalInt replicas) {}

    /** The patterns to remove from the bindings of a queue; none stands for all. */
    public record Unbinding(String queue, List<String> patterns) {}

    private static final Form<String> QUEUE = TEXT.in("queue");

    public static final Form<QueueSpec> SPEC =
            Form.builder(QueueSpec.class)
                    .rename("name", "queue")
                    .rename("order", "type")
                    .rename("timeToLive", "ttlMs")
                    .rename("duplicates", "dedupe")
                    .rename("keepsDead", "deadLetter")
                    .rename("oneActive", "singleActive")
                    .rename("retainTime", "retainMs")
                    .atLeast("maxDepth", 1)
                    .atLeast("maxRetries", 0)
                    .atLeast("replicas", 1)
                    .atLeast("retainBytes", 1)
                    .order(
                            "queue type ackTimeoutMs ttlMs backoffMs dedupe dedupeWindowMs"
                                    + " durability delayMs singleActive deadLetter replicas")
                    .build();

    public static final Form<QueueSettings> SETTINGS =
            Form.builder(QueueSettings.class)
                    .rename("timeToLive", "ttlMs")
                    .rename("retainTime", "retainMs")
                    .preset("type", QueueType.FIFO)
                    .preset("dedupe", Dedupe.OFF)
                    .preset("durability", Durability.DISK)
                    .preset("replicas", 1)
                    .build();

    public static final Form<QueueStats> STATS =
            Form.builder(QueueStats.class)
                    .rename("processingP50Ms", "processing.p50")
                    .rename("processingP95Ms", "processing.p95")
                    .rename("processingP99Ms", "processing.p99")
                    .omitPreset("held")
                    .build();

    public static final Operation<QueueSpec, Creation> CREATE =
            Operation.of(
                    "queue.create",
                    SPEC,
                    Form.builder(Creation.class).omitPreset("differs").build());

    public static final Operation<QueueSpec, QueueSettings> CONFIGURE =
            Operation.of("queue.configure", SPEC, SETTINGS.in("config"));

    public static final Operation<String, Boolean> DELETE =
            Operation.of("queue.delete", QUEUE, FLAG.in("deleted"));

    public static final Operation<String, Long> PURGE =
            Operation.of("queue.purge", QUEUE, WHOLE.in("purged"));

    public static final Operation<String, Long> PURGE_DEAD =
            Operation.of("queue.dlq.purge", QUEUE, WHOLE.in("purged"));

    public static final Operation<String, Nothing> PAUSE =
            Operation.of("queue.pause", QUEUE, Nothing.FORM);

    public static final Operation<String, Nothing> RESUME =
            Operation.of("queue.resume", QUEUE, Nothing.FORM);

    public static final Operation<Nothing, List<String>> LIST =
            Operation.of("queue.list", Nothing.FORM, TEXT.list().in("queues"));

    public static final Operation<String, QueueInfo> INFO =
            Operation.of(
                    "queue.info",
                    QUEUE,
                    Form.builder(QueueInfo.class)
                            .rename("name", "queue")
                            .rename("settings", "config")
                            .as("settings", SETTINGS)
                            .as("stats", STATS)
                            .nullable("leader")
                            .inline("stream", StreamForms.INFO.orAbsent())
                            .build());

    /**
     * The options that a binding has got. The reply repeats them, because an older node ignores
     * them.
     */
    public record Bound(Optional<Guarantee> guarantee, boolean all) {}

    public static final Operation<QueueBinding, Bound> BIND =
            Operation.of(
                    "queue.bind",
                    Form.builder(QueueBinding.class)
                            .as("patterns", FieldTypes.notEmpty(PATTERNS))
                            .preset("priority", 0)
                            .preset("weight", 1)
                            .atLeast("weight", 1)
                            .preset("enabled", true)
                            .omitPreset("all")
                            .build(),
                    Form.builder(Bound.class).omitPreset("all").build());

    public static final Operation<Unbinding, Integer> UNBIND =
            Operation.of(
                    "queue.unbind",
                    Form.builder(Unbinding.class)
                            .as("patterns", PATTERNS)
                            .omitPreset("patterns")
                            .build(),
                    INTEGER.in("removed"));

    private QueueForms() {}
}
