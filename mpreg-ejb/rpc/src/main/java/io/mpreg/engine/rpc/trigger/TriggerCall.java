package io.mpreg.engine.rpc.trigger;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.rpc.history.ResultPublication;
import io.mpreg.engine.rpc.provider.FunctionDescriptor;
import io.mpreg.engine.rpc.provider.FunctionFailureLog;
import io.mpreg.wire.rpc.CallScope;
import io.mpreg.wire.rpc.TriggeredCalls;
import io.mpreg.wire.text.LogText;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The call that a publication causes at one provider, and the publication of its result.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class TriggerCall {
    static final String COMMAND = "call";

    final FunctionDescriptor descriptor;
    final ClientContext provider;
    final CircleGuard circles;
    final QueueInlet inlet;
    private final TopicTriggers triggers;
    private final TopicClient topics;
    private final FunctionFailureLog losses;

    /** The context of the latest publisher, because compiling permissions is costly. */
    private volatile @Nullable ClientContext lastCaller;

    TriggerCall(TopicTriggers triggers, FunctionDescriptor descriptor, Caller provider) {
        this.triggers = triggers;
        this.descriptor = descriptor;
        this.provider = triggers.context(provider);
        this.topics = triggers.client(provider);
        this.circles = triggers.guard(descriptor.name());
        this.inlet = new QueueInlet(triggers, descriptor.spec());
        this.losses = new FunctionFailureLog(descriptor.name(), triggers.host.platform().clock());
    }

    /** Returns the client that subscribes and publishes on behalf of the provider. */
    TopicClient topics() {
        return topics;
    }

    int concurrency() {
        int own = descriptor.spec().concurrency();
        return own == 0 ? triggers.host.settings().concurrency() : own;
    }

    /** Returns the request for a message. That of a guaranteed one has the same id each time. */
    RpcRequest request(UnifiedMessage message) {
        RpcRequest request =
                RpcRequest.of(Command.of(COMMAND, descriptor.name(), message.payload()))
                        .correlationId(correlationId(message))
                        .headers(circles.headers(message))
                        .priority(message.priority());
        if (message.guarantee() != Guarantee.FIRE_AND_FORGET) {
            request = request.requestId(TriggeredCalls.id(message.id(), descriptor.name()));
        }
        return message.deadline() == UnifiedMessage.NO_DEADLINE
                ? request
                : request.deadline(Instant.ofEpochMilli(message.deadline()));
    }

    /** Returns the provider's application, with the publisher's name and roles. */
    ClientContext caller(UnifiedMessage message) {
        Caller caller =
                new Caller(
                        provider.caller().application(),
                        message.headers().principal().orElse(""),
                        message.headers().roles(),
                        provider.caller().origin(),
                        provider.caller().baseName());
        ClientContext known = lastCaller;
        if (known == null || !known.caller().equals(caller)) {
            known = triggers.context(caller);
            lastCaller = known;
        }
        return known;
    }

    /**
     * Returns the publication of a guaranteed message's result, if the function has a topic for it.
     */
    Optional<ResultPublication> publication(UnifiedMessage message, Optional<String> resultTopic) {
        return resultTopic.map(
                topic ->
                        ResultPublication.of(
                                descriptor,
                                topic,
                                message,
                                provider.caller(),
                                resultHeaders(message)));
    }

    Headers resultHeaders(UnifiedMessage message) {
        return CallScope.seenBy(descriptor.spec(), circles.headers(message));
    }

    static String correlationId(UnifiedMessage message) {
        String given = message.correlationId();
        return given.isBlank() ? message.id().toString() : given;
    }

    /** Counts and logs a message whose call or result is given up. */
    void lost(UnifiedMessage message, MpregException why) {
        triggers.countLost(1);
        losses.failed("for message " + message.id() + " on " + LogText.of(message.topic()), why);
    }
}
