package io.mpreg.engine.rpc.run;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.Payload;
import io.mpreg.api.Priority;
import io.mpreg.api.rpc.LevelResult;
import io.mpreg.engine.route.ControlView;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.Provenance;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.rpc.graph.CommandEnd;
import io.mpreg.engine.rpc.graph.PayloadTrees;
import io.mpreg.engine.rpc.spi.RpcHost;
import io.mpreg.engine.topic.Taxonomy;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicTemplate;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.rpc.LevelForm;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The publisher of one request's progress events. It skips topics without subscribers. */
final class ProgressPublisher {

    private final RpcHost host;
    private final RequestIdentity identity;

    /** Created for the first level result that has a subscriber. */
    private @Nullable LevelForm levels;

    ProgressPublisher(RpcHost host, RequestIdentity identity) {
        this.host = host;
        this.identity = identity;
    }

    void commandStarted(CommandRun run) {
        TopicName topic = Taxonomy.RPC_COMMAND_STARTED.topic(id(run));
        if (hasSubscribers(topic)) {
            publish(topic, command(run));
        }
    }

    void commandProgressed(CommandRun run, double percent, String step) {
        TopicName topic = Taxonomy.RPC_COMMAND_PROGRESS.topic(id(run));
        if (hasSubscribers(topic)) {
            Map<String, Object> body = command(run);
            body.put("percent", percent);
            body.put("step", step);
            publish(topic, body);
        }
    }

    void commandEnded(CommandRun run, CommandEnd outcome) {
        TopicTemplate.One template =
                outcome.succeeded() ? Taxonomy.RPC_COMMAND_COMPLETED : Taxonomy.RPC_COMMAND_FAILED;
        TopicName topic = template.topic(id(run));
        if (!hasSubscribers(topic)) {
            return;
        }
        Map<String, Object> body = command(run);
        body.put("status", outcome.status().name());
        outcome.value().ifPresent(value -> body.put("result", PayloadTrees.leaf(value)));
        outcome.skippedBecause().ifPresent(other -> body.put("skippedBecause", other));
        outcome.error()
                .ifPresent(
                        error ->
                                body.put(
                                        "error",
                                        Map.of(
                                                "code", error.code(),
                                                "message", error.message())));
        publish(topic, body);
    }

    void levelStarted(int level) {
        TopicName topic = Taxonomy.RPC_LEVEL_STARTED.topic(Integer.toString(level));
        if (hasSubscribers(topic)) {
            publish(topic, level(level));
        }
    }

    private Map<String, @Nullable Object> level(int level) {
        Map<String, @Nullable Object> body = new LinkedHashMap<>();
        body.put("requestId", identity.requestId());
        body.put("level", level);
        return body;
    }

    void levelCompleted(int level, Optional<LevelResult> result) {
        TopicName topic = Taxonomy.RPC_LEVEL_COMPLETED.topic(Integer.toString(level));
        if (hasSubscribers(topic)) {
            Map<String, @Nullable Object> body = level(level);
            if (result.isPresent()) {
                LevelForm form = levels == null ? new LevelForm() : levels;
                levels = form;
                body.putAll(form.of(result.get()));
            }
            publish(topic, body);
        }
    }

    void resolved(String from, String to) {
        TopicName topic = Taxonomy.RPC_DEPENDENCY_RESOLVED.topic(from, to);
        if (hasSubscribers(topic)) {
            Map<String, Object> body = new LinkedHashMap<>();
            body.put("requestId", identity.requestId());
            body.put("from", from);
            body.put("to", to);
            publish(topic, body);
        }
    }

    /** Returns the command id that topics use. */
    private String id(CommandRun run) {
        return identity.requestId() + ":" + run.plan().name();
    }

    private Map<String, Object> command(CommandRun run) {
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("requestId", identity.requestId());
        body.put("command", run.plan().name());
        body.put("function", run.plan().requirements().function());
        body.put("node", run.node());
        return body;
    }

    private boolean hasSubscribers(TopicName topic) {
        return host.router().reachesAnyone(topic, MessageKind.CONTROL);
    }

    private void publish(TopicName topic, Map<String, ? extends @Nullable Object> body) {
        host.router()
                .dispatch(
                        new UnifiedMessage(
                                host.ulids().next(),
                                topic,
                                MessageKind.CONTROL,
                                Guarantee.FIRE_AND_FORGET,
                                Priority.NORMAL,
                                Payload.json(Json.write(body)),
                                ControlView.headers(identity.correlationId(), identity.principal()),
                                Provenance.local(MpregSystem.RPC, host.node().cluster()),
                                host.platform().clock().millis(),
                                UnifiedMessage.NO_DEADLINE));
    }
}
