package io.mpreg.engine.rpc.run;

import io.mpreg.api.Headers;
import io.mpreg.api.Payload;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.rpc.LevelResult;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.topic.Publication;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.route.ControlView;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.rpc.graph.CommandEnd;
import io.mpreg.engine.rpc.provider.Measurement;
import io.mpreg.engine.rpc.spi.RpcHost;
import io.mpreg.engine.topic.Taxonomy;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicTemplate;
import io.mpreg.wire.Payloads;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.rpc.CallScope;
import io.mpreg.wire.rpc.LevelForm;
import io.mpreg.wire.rpc.ResultForm;
import io.mpreg.wire.rpc.RpcForms;
import io.mpreg.wire.rpc.WorkflowOptions;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The publisher of one request's events, on the caller's own topic or on those control topics that
 * have receivers.
 */
final class ProgressPublisher {

    private final RpcHost host;
    private final RequestIdentity identity;
    private final ProgressTerms terms;
    private final Headers context;

    /** Null unless the caller has named a topic. */
    private final @Nullable Consumer<Publication> own;

    /** Created for the first level result that is published. */
    private @Nullable LevelForm levels;

    ProgressPublisher(
            RequestServices services,
            RequestIdentity identity,
            RpcRequest request,
            ClientContext caller) {
        this.host = services.host();
        this.identity = identity;
        this.terms = ProgressTerms.of(request, caller);
        this.context = WorkflowOptions.removedFrom(request.headers());
        this.own =
                terms.topic() == null ? null : services.callerTopics().publisher(caller.caller());
    }

    void commandStarted(CommandRun run) {
        TopicName topic = topic(run, Taxonomy.RPC_COMMAND_STARTED, "started");
        if (isWanted(topic)) {
            Map<String, @Nullable Object> body = command(run);
            run.estimatedMs().ifPresent(time -> body.put("estimatedMs", Math.round(time)));
            publish(topic, run, body);
        }
    }

    void commandProgressed(CommandRun run, double percent, String step) {
        TopicName topic = topic(run, Taxonomy.RPC_COMMAND_PROGRESS, "progress");
        if (isWanted(topic)) {
            Map<String, @Nullable Object> body = command(run);
            body.put("percent", percent);
            body.put("step", step);
            run.estimatedLeftMs(host.platform().clock().nanos())
                    .ifPresent(time -> body.put("estimatedLeftMs", Math.round(time)));
            publish(topic, run, body);
        }
    }

    /**
     * Publishes the end of a command.
     *
     * @param awaited whether other requests or cache rules need it on the control topic
     */
    void commandEnded(CommandRun run, CommandEnd outcome, boolean awaited) {
        TopicTemplate.One template =
                outcome.succeeded() ? Taxonomy.RPC_COMMAND_COMPLETED : Taxonomy.RPC_COMMAND_FAILED;
        if (own != null && awaited) {
            ended(template.topic(id(run)), run, outcome);
        }
        ended(topic(run, template, outcome.succeeded() ? "completed" : "failed"), run, outcome);
    }

    private void ended(TopicName topic, CommandRun run, CommandEnd outcome) {
        if (isWanted(topic)) {
            Map<String, @Nullable Object> body = ending(run, outcome);
            outcome.value().ifPresent(value -> body.put("result", Payloads.toFrame(value)));
            publish(topic, run, body);
        }
    }

    /** Publishes the times and the cost of a call under its function's name. */
    void functionEnded(TopicName topic, CommandRun run, CommandEnd outcome) {
        Map<String, @Nullable Object> body = ending(run, outcome);
        CommandOutcome times = run.report();
        body.put("waitedMs", Math.round(times.waitedMs()));
        body.put("durationMs", Math.round(times.durationMs()));
        Measurement taken = run.measurement();
        if (taken != null) {
            body.put("queuedMs", Math.round(taken.queuedNanos() / 1e6));
            body.put("runningMs", Math.round(taken.ranNanos() / 1e6));
            taken.usage().ifPresent(usage -> body.put("usage", RpcForms.USAGE.json(usage)));
        }
        publish(topic, run, body);
    }

    void levelStarted(int level) {
        TopicName topic = topic(level, Taxonomy.RPC_LEVEL_STARTED, "started");
        if (isWanted(topic)) {
            publish(topic, level(level));
        }
    }

    void levelCompleted(int level, Optional<LevelResult> result) {
        TopicName topic = topic(level, Taxonomy.RPC_LEVEL_COMPLETED, "completed");
        if (isWanted(topic)) {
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
        if (own == null && isWanted(topic)) {
            Map<String, @Nullable Object> body = request();
            body.put("from", from);
            body.put("to", to);
            publish(topic, body);
        }
    }

    private TopicName topic(CommandRun run, TopicTemplate.One control, String event) {
        return own == null
                ? control.topic(id(run))
                : TopicName.of(terms.ofCommand(run.plan().name(), event));
    }

    private TopicName topic(int level, TopicTemplate.One control, String event) {
        return own == null
                ? control.topic(Integer.toString(level))
                : TopicName.of(terms.ofLevel(level, event));
    }

    /** Returns the command id that control topics use. */
    private String id(CommandRun run) {
        return identity.requestId() + ":" + run.plan().name();
    }

    private Map<String, @Nullable Object> request() {
        Map<String, @Nullable Object> body = new LinkedHashMap<>();
        body.put("requestId", identity.requestId());
        if (terms.metadata() != null) {
            body.put("metadata", terms.metadata());
        }
        return body;
    }

    private Map<String, @Nullable Object> level(int level) {
        Map<String, @Nullable Object> body = request();
        body.put("level", level);
        return body;
    }

    private Map<String, @Nullable Object> command(CommandRun run) {
        Map<String, @Nullable Object> body = request();
        body.put("command", run.plan().name());
        body.put("function", run.plan().requirements().function());
        body.put("node", run.node());
        return body;
    }

    private Map<String, @Nullable Object> ending(CommandRun run, CommandEnd outcome) {
        Map<String, @Nullable Object> body = command(run);
        body.put("status", outcome.status().name());
        outcome.skippedBecause().ifPresent(other -> body.put("skippedBecause", other));
        outcome.error().ifPresent(error -> body.put("error", ResultForm.error(error)));
        return body;
    }

    /* The caller's publications enter the backlog, so a subscriber may still come. */
    private boolean isWanted(TopicName topic) {
        return !topic.isControl() || host.router().reachesAnyone(topic, MessageKind.CONTROL);
    }

    private void publish(TopicName topic, CommandRun about, Map<String, @Nullable Object> body) {
        about.published();
        publish(topic, body);
    }

    private void publish(TopicName topic, Map<String, @Nullable Object> body) {

        Headers headers =
                CallScope.inherit(
                        context,
                        ControlView.headers(identity.correlationId(), identity.principal()));
        if (own != null && !topic.isControl()) {
            Payload payload = Payload.json(Json.write(body));
            own.accept(Publication.on(topic.value()).payload(payload).headers(headers));
        } else {
            host.events().publish(topic, body, headers);
        }
    }
}
