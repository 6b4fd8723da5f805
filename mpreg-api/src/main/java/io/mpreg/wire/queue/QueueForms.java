package io.mpreg.wire.queue;

import static io.mpreg.wire.form.FieldTypes.FLAG;
import static io.mpreg.wire.form.FieldTypes.TEXT;
import static io.mpreg.wire.form.FieldTypes.WHOLE;

import io.mpreg.api.queue.Dedupe;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueInfo;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.QueueStats;
import io.mpreg.api.queue.QueueType;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.form.Nothing;
import io.mpreg.wire.form.Operation;
import java.util.List;

/** The operations that define, show and empty queues. */
public final class QueueForms {

    private static final Form<String> QUEUE = TEXT.in("queue");

    public static final Form<QueueSpec> SPEC =
            Form.builder(QueueSpec.class)
                    .rename("name", "queue")
                    .rename("order", "type")
                    .rename("timeToLive", "ttlMs")
                    .rename("duplicates", "dedupe")
                    .rename("keepsDead", "deadLetter")
                    .rename("oneActive", "singleActive")
                    .atLeast("maxDepth", 1)
                    .atLeast("maxRetries", 0)
                    .atLeast("replicas", 1)
                    .order(
                            "queue type ackTimeoutMs ttlMs backoffMs dedupe dedupeWindowMs"
                                    + " durability delayMs singleActive deadLetter replicas")
                    .build();

    public static final Form<QueueSettings> SETTINGS =
            Form.builder(QueueSettings.class)
                    .rename("timeToLive", "ttlMs")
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
                    .build();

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
                            .build());

    private QueueForms() {}
}
