package io.mpreg.engine.pubsub.deliver;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.topic.SlowConsumerPolicy;
import java.lang.System.Logger;
import java.time.Duration;
import java.util.Map;

/**
 * Ends a subscription that is too slow, on a worker.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class Disconnection implements Runnable {

    private static final Logger LOG = System.getLogger(Disconnection.class.getName());

    private static final Duration RETRY = Duration.ofMillis(250);

    private final ExchangeContext shared;
    private final Runnable end;

    Disconnection(ExchangeContext shared, Runnable end) {
        this.shared = shared;
        this.end = end;
    }

    /** Returns the error that the subscriber receives. */
    public static MpregException failure(
            ExchangeContext shared, String subscription, String topic, String messageId) {
        return MpregException.of(
                ErrorCode.LIMIT_REACHED,
                "subscription '"
                        + subscription
                        + "' on node '"
                        + shared.node.node()
                        + "' has ended, as its policy DISCONNECT demands: its buffer of "
                        + shared.settings.buffer()
                        + " messages or "
                        + shared.settings.bufferBytes()
                        + " bytes was full when a message on '"
                        + topic
                        + "' came, because its listener is slower than the publishers. Subscribe"
                        + " again with a quicker listener, a group, or a policy that drops"
                        + " messages",
                Map.of(
                        "subscription",
                        subscription,
                        "onSlow",
                        SlowConsumerPolicy.DISCONNECT.name(),
                        "limit",
                        shared.settings.buffer(),
                        "limitBytes",
                        shared.settings.bufferBytes(),
                        "topic",
                        topic,
                        "messageId",
                        messageId));
    }

    @Override
    public void run() {
        try {
            shared.platform.workers().execute(end);
        } catch (RuntimeException e) {
            LOG.log(Logger.Level.WARNING, "no thread to end a slow subscription; trying again", e);
            shared.platform.timers().schedule(RETRY, this);
        }
    }
}
