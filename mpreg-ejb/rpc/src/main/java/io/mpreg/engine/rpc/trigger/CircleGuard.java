package io.mpreg.engine.rpc.trigger;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.MpregSystem;
import io.mpreg.concurrent.RateLimit;
import io.mpreg.engine.monitor.Event;
import io.mpreg.engine.route.ControlView;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.rpc.provider.FunctionFailureLog;
import io.mpreg.engine.rpc.spi.RpcHost;
import io.mpreg.engine.topic.Taxonomy;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.wire.rpc.CallScope;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/**
 * The check that stops messages which keep calling one function. The header {@link Headers#CHAIN}
 * lists the causes of a message: a function, then a topic and a function for each further call. A
 * chain without this function is a pipeline, and has no limit.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class CircleGuard {

    private static final TopicName ALERT =
            Taxonomy.MONITORING_ALERT.topic("warning", "call_circle");
    private static final Duration ALERT_PAUSE = Duration.ofSeconds(1);

    private final RpcHost host;
    private final String function;
    private final int maxHops;
    private final LongAdder stopped;
    private final FunctionFailureLog log;
    private final RateLimit alerts;

    CircleGuard(RpcHost host, String function, int maxHops, LongAdder stopped) {
        this.host = host;
        this.function = function;
        this.maxHops = maxHops;
        this.stopped = stopped;
        this.log = new FunctionFailureLog(function, host.platform().clock());
        this.alerts = new RateLimit(ALERT_PAUSE, host.platform().clock()::nanos);
    }

    /** Returns the headers of the call that a message causes. */
    Headers headers(UnifiedMessage message) {
        String chain = message.headers().values().get(Headers.CHAIN);
        Headers own = Headers.NONE;
        if (chain != null) {
            own = Headers.of(Headers.CHAIN, chain + " " + message.topic() + " " + function);
        } else if (message.topic().isControl()) {
            // The events about this call may call the function again.
            own = Headers.of(Headers.CHAIN, function);
        }
        return CallScope.inherit(message.headers(), own);
    }

    /** Returns the headers of a call without the hop that {@link #headers} has added. */
    static Headers ofMessage(Headers call) {
        String chain = call.get(Headers.CHAIN).orElse("");
        int end = chain.lastIndexOf(' ', chain.lastIndexOf(' ') - 1);
        return end < 0 ? call : call.with(Headers.CHAIN, chain.substring(0, end));
    }

    /** Returns whether a message must not call the function, and reports its circle. */
    boolean stops(UnifiedMessage message) {
        String chain = message.headers().values().get(Headers.CHAIN);
        if (chain == null) {
            return false;
        }
        List<String> steps = List.of(chain.split(" ", -1));
        int calls = (steps.size() + 1) / 2;
        for (int at = steps.size() - 1; at >= 0 && calls >= maxHops; at -= 2) {
            if (steps.get(at).equals(function)) {
                report(
                        message,
                        calls,
                        message.topic()
                                + " -> "
                                + String.join(" -> ", steps.subList(at, steps.size()))
                                + " -> "
                                + message.topic());
                return true;
            }
        }
        return false;
    }

    private void report(UnifiedMessage message, int calls, String circle) {
        String text =
                "the circle "
                        + circle
                        + " was stopped after "
                        + calls
                        + " calls (mpreg.router.max-hops); publish on a topic that does not lead back to the function";
        Map<String, String> facts =
                Map.of(
                        "function",
                        function,
                        "topic",
                        message.topic().value(),
                        "circle",
                        circle,
                        "code",
                        ErrorCode.LIMIT_REACHED.id(),
                        "message",
                        text);
        stopped.increment();
        log.failed("for message " + message.id(), MpregLimitException.of(text, maxHops));
        if (host.monitor().watches(MpregSystem.RPC)) {
            host.monitor()
                    .record(
                            new Event(
                                    message.id(),
                                    message.correlationId(),
                                    "rpc.circle",
                                    MpregSystem.RPC,
                                    null,
                                    message.topic(),
                                    0,
                                    false,
                                    facts));
        }
        if (alerts.allows()) {
            String user = message.headers().principal().orElse("");
            host.events().publish(ALERT, facts, ControlView.headers(message.correlationId(), user));
        }
    }
}
