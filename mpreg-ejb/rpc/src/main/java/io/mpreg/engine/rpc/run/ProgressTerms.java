package io.mpreg.engine.rpc.run;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.rpc.ProgressOptions;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.rpc.graph.Graph;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.wire.json.RawJson;
import io.mpreg.wire.rpc.CallWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The validated progress options of a request.
 *
 * @param topic the caller's own topic; null for the control topics
 * @param metadata the encoded metadata; null if there are none
 */
record ProgressTerms(@Nullable String topic, @Nullable RawJson metadata) {

    private static final ProgressTerms PLAIN = new ProgressTerms(null, null);
    private static final Duration MIN_INTERVAL = Duration.ofMillis(10);
    private static final int MAX_METADATA_BYTES = 16 << 10;
    private static final List<String> COMMAND_EVENTS =
            List.of("started", "progress", "completed", "failed");
    private static final List<String> LEVEL_EVENTS = List.of("started", "completed");

    static ProgressTerms of(RpcRequest request, ClientContext caller) {
        if (!request.progress()) {
            return PLAIN;
        }
        ProgressOptions options = request.progressOptions();
        if (options.every().filter(time -> time.compareTo(MIN_INTERVAL) < 0).isPresent()) {
            throw MpregRequestException.field(
                    "progress.everyMs", "it must be at least " + MIN_INTERVAL.toMillis());
        }
        RawJson metadata =
                options.metadata().isEmpty()
                        ? null
                        : new CallWriter(caller.codec()).metadata(options);
        if (metadata != null && metadata.utf8().length > MAX_METADATA_BYTES) {
            throw MpregRequestException.field(
                    "progress.metadata",
                    "it has "
                            + metadata.utf8().length
                            + " bytes; every event repeats it, so the limit is "
                            + MAX_METADATA_BYTES);
        }
        return new ProgressTerms(options.topic().orElse(null), metadata);
    }

    /** Checks that the caller may publish every event that the graph can cause. */
    void authorize(Graph graph, ClientContext caller) {
        if (topic == null) {
            return;
        }
        admit(topic, caller);
        List<String> topics = new ArrayList<>();
        graph.commands()
                .forEach(
                        plan ->
                                COMMAND_EVENTS.forEach(
                                        event -> topics.add(ofCommand(plan.name(), event))));
        for (int level = 0; level < graph.levels().size(); level++) {
            for (String event : LEVEL_EVENTS) {
                topics.add(ofLevel(level, event));
            }
        }
        for (String each : topics) {
            admit(each, caller);
            caller.permissions().authorize(Action.PUBLISH, each);
        }
    }

    private static void admit(String name, ClientContext caller) {
        try {
            caller.gate().admitPublish(caller.caller(), TopicName.of(name));
        } catch (MpregRequestException e) {
            throw MpregRequestException.field(
                    "progress.topic",
                    "events cannot be published there: " + e.details().get("reason"));
        }
    }

    String ofCommand(String name, String event) {
        return topic + ".command." + name + "." + event;
    }

    String ofLevel(int level, String event) {
        return topic + ".level." + level + "." + event;
    }
}
