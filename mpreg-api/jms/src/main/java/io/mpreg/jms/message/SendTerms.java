package io.mpreg.jms.message;

import io.mpreg.api.Ulid;
import io.mpreg.jms.error.JmsErrors;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;

/**
 * The values that a producer gives to one message. Times are in milliseconds.
 *
 * @param now the time of the send, since 1970
 * @param timeToLive the lifetime, which includes the delay; no limit unless it is positive
 * @param deliveryDelay the delay; none unless it is positive
 */
public record SendTerms(
        Ulid id, long now, int deliveryMode, int priority, long timeToLive, long deliveryDelay) {

    static final int MAX_PRIORITY = 9;

    /** Checks a delivery mode. */
    public static void checkDeliveryMode(int mode) throws JMSException {
        if (mode != DeliveryMode.PERSISTENT && mode != DeliveryMode.NON_PERSISTENT) {
            throw JmsErrors.badRequest(
                    "deliveryMode: it is "
                            + mode
                            + "; use DeliveryMode.PERSISTENT or DeliveryMode.NON_PERSISTENT");
        }
    }

    /** Checks a priority. */
    public static void checkPriority(int priority) throws JMSException {
        if (priority < 0 || priority > MAX_PRIORITY) {
            throw JmsErrors.badRequest("priority: it is " + priority + "; use 0 to 9");
        }
    }

    /** Returns the end of the lifetime; 0 for none. */
    long expiration() {
        return timeToLive > 0 ? after(timeToLive) : 0;
    }

    long deliveryTime() {
        return deliveryDelay > 0 ? after(deliveryDelay) : now;
    }

    private long after(long millis) {
        return now + Math.min(millis, Long.MAX_VALUE - now);
    }
}
