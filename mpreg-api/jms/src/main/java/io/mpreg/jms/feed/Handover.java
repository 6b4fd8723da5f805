package io.mpreg.jms.feed;

import io.mpreg.api.queue.Refusal;
import io.mpreg.jms.message.IncomingMessages;
import io.mpreg.jms.message.MpregMessage;
import jakarta.jms.JMSException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The last step of a delivery's way: its conversion, and its passing to the acknowledger.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
record Handover(IncomingMessages messages, Acknowledger acknowledger) {

    /** Returns the message of a delivery; null if it has expired, which settles it. */
    @Nullable MpregMessage open(Feed feed, Received received) {
        MpregMessage message = messages.of(received.delivery(), feed.destination());
        if (message.isExpired(System.currentTimeMillis())) {
            received.acknowledge();
            return null;
        }
        message.onAcknowledge(acknowledger::acknowledge);
        return message;
    }

    /** Makes a delivery the acknowledger's, or gives it back unseen if that refuses. */
    void begin(Feed feed, Received received) throws JMSException {
        try {
            acknowledger.handing(received);
        } catch (JMSException e) {
            feed.rewind(List.of(received), Refusal.release());
            throw e;
        }
    }
}
