package io.mpreg.jms.feed;

import io.mpreg.api.queue.Refusal;
import io.mpreg.api.spi.CleanCall;
import io.mpreg.jms.error.JmsErrors;
import io.mpreg.jms.message.IncomingMessages;
import io.mpreg.jms.message.MpregMessage;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The last step of a delivery's way: its conversion, and its passing to the acknowledger.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
record Handover(IncomingMessages messages, Acknowledger acknowledger) {

    private static final System.Logger LOG = System.getLogger(Handover.class.getName());

    /**
     * Calls a listener with a delivery that was polled from a feed.
     *
     * @throws JMSException if the listener could not be called; the delivery is given back
     */
    void call(Feed feed, Received received, MessageListener listener) throws JMSException {
        try {
            feed.fill();
            Message message = open(feed, received);
            if (message != null) {
                begin(feed, received);
                acknowledger.handed(received, fails(listener, message, received));
            }
        } catch (RuntimeException | Error e) {
            feed.rewind(List.of(received), Refusal.requeue(e.toString()));
            throw JmsErrors.of(e);
        } finally {
            feed.consumed();
        }
    }

    private static boolean fails(MessageListener listener, Message message, Received received) {
        try {
            CleanCall.run(() -> listener.onMessage(message));
            return false;
        } catch (Throwable e) {
            received.failed(e);
            LOG.log(
                    System.Logger.Level.WARNING,
                    "a listener failed for message " + received.delivery().messageId(),
                    e);
            return true;
        }
    }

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
