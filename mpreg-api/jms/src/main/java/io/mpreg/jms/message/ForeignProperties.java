package io.mpreg.jms.message;

import io.mpreg.api.spi.Advice;
import io.mpreg.jms.error.JmsErrors;
import jakarta.jms.JMSException;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The properties by which senders steer Artemis, ActiveMQ and Liberty's engine. Each acts as it did
 * there, or is named in a warning.
 */
final class ForeignProperties {
    static final String DUPLICATE_ID = "_AMQ_DUPL_ID";
    private static final String DUE = "_AMQ_SCHED_DELIVERY";
    private static final String DELAY = "AMQ_SCHEDULED_DELAY";
    private static final String GROUP = "_AMQ_GROUP_ID";

    /** Marks a message that has had its {@link #DELAY}, so that it can be forwarded at once. */
    private static final String JOB = "scheduledJobId";

    private static final Pattern WITHOUT_EFFECT =
            Pattern.compile(
                    "_AMQ_(?:LVQ_NAME|ROUTING_TYPE)|AMQ_SCHEDULED_(?:PERIOD|REPEAT|CRON)|AMQ_SCHEDULER_ACTION|_HQ_(?:SCHED_DELIVERY|DUPL_ID|LVQ_NAME|GROUP_ID)|JMS_IBM_(?:Report_\\w+|Character_Set|Encoding|Retain)");

    private ForeignProperties() {}

    /** Adds the headers that the properties imply, and returns the terms with their delay. */
    static SendTerms apply(
            MpregMessage message, boolean topic, SendTerms terms, Map<String, Object> headers)
            throws JMSException {
        long delay = terms.deliveryDelay();
        for (Map.Entry<String, ?> property : message.properties().values().entrySet()) {
            String name = property.getKey();
            Object value = property.getValue();
            if (value == null) {
                continue;
            }
            if (name.equals(DUE)) {
                delay = Math.max(delay, Math.max(0, millis(name, value)) - terms.now());
            } else if (name.equals(DELAY) && !message.propertyExists(JOB)) {
                delay = Math.max(delay, millis(name, value));
                headers.put(JOB, JmsHeaders.ID_PREFIX + terms.id());
            } else if (name.equals(GROUP)) {
                headers.put(JmsHeaders.GROUP_ID, value.toString());
            } else if (name.equals("JMSXGroupSeq") && value.toString().startsWith("-")) {
                Advice.warn(
                        "a negative JMSXGroupSeq closes a group in ActiveMQ and Artemis; MPREG only passes it on");
            } else if (name.equals(DUPLICATE_ID)
                    ? topic
                    : name.indexOf('_') >= 0 && WITHOUT_EFFECT.matcher(name).matches()) {
                Advice.warn(
                        "the property "
                                + name
                                + " steers another broker; on a "
                                + (topic ? "topic" : "queue")
                                + " of MPREG it is only passed on (see docs/reference/other-products.md)");
            }
        }
        return delay == terms.deliveryDelay()
                ? terms
                : new SendTerms(
                        terms.id(),
                        terms.now(),
                        terms.deliveryMode(),
                        terms.priority(),
                        terms.timeToLive(),
                        delay);
    }

    /** Warns a consumer that asks for a flag which only another broker sets. */
    static void checkRead(String name) {
        if ("JMSXGroupFirstForConsumer".equals(name)) {
            Advice.warn(
                    "MPREG never sets ActiveMQ's "
                            + name
                            + "; keep no state of a group in its consumer");
        }
    }

    private static long millis(String name, Object value) throws JMSException {
        try {
            return value instanceof Number number
                    ? number.longValue()
                    : Long.parseLong(value.toString().strip());
        } catch (NumberFormatException e) {
            throw JmsErrors.messageFormat(
                    "the property " + name + " must be a number of milliseconds");
        }
    }
}
