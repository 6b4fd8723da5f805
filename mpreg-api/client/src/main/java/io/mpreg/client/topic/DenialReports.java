package io.mpreg.client.topic;

import io.mpreg.api.Message;
import io.mpreg.client.connection.Connection;
import io.mpreg.client.request.Request;
import io.mpreg.wire.text.LogText;
import io.mpreg.wire.topic.TopicForms;
import java.util.concurrent.Semaphore;

/**
 * Tells the node of publications whose sender a listener has refused.
 *
 * <p><b>Bounds.</b> Beyond 256 open reports, further denials are only logged, so that they cannot
 * use up the connection's requests.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class DenialReports {
    private static final System.Logger LOG = System.getLogger(DenialReports.class.getName());
    private static final int MAX_OPEN = 256;

    private final Connection connection;
    private final Semaphore slots = new Semaphore(MAX_OPEN);

    DenialReports(Connection connection) {
        this.connection = connection;
    }

    void report(String subscription, Message<?> message, String reason) {
        if (!slots.tryAcquire()) {
            log(message, reason);
            return;
        }
        TopicForms.Denial denial =
                new TopicForms.Denial(message.principal(), message.topic(), reason, subscription);
        connection
                .request(Request.of(TopicForms.DENY, denial))
                .whenComplete(
                        (reply, failure) -> {
                            slots.release();
                            if (failure != null) {
                                log(message, reason);
                            }
                        });
    }

    private static void log(Message<?> message, String reason) {
        LOG.log(
                System.Logger.Level.WARNING,
                "a message on {0} is denied: {1}",
                message.topic(),
                LogText.message(reason));
    }
}
