package io.mpreg.jms.message;

import io.mpreg.api.Headers;
import java.util.Set;

/**
 * The headers that carry a message's fields, and the rule for a property of the same name.
 *
 * <p>A property is the header of its name, so that selectors and native clients find it. One whose
 * name is taken travels under {@link #ESCAPED}, and one that is null under {@link #NULL}.
 */
final class JmsHeaders {

    /** The {@link BodyKind}. It marks a message as the provider's. */
    static final String BODY = "mpreg.jms.body";

    static final String ITEM_TYPES = "mpreg.jms.items";
    static final String ESCAPED = "mpreg.jms.property.";
    static final String NULL = "mpreg.jms.null.";

    /** Apart from MPREG's correlation id, which a send may inherit from its thread. */
    static final String CORRELATION_ID = "JMSCorrelationID";

    static final String TIMESTAMP = "JMSTimestamp";
    static final String PRIORITY = "JMSPriority";
    static final String DELIVERY_MODE = "JMSDeliveryMode";
    static final String EXPIRATION = "JMSExpiration";
    static final String DELIVERY_TIME = "JMSDeliveryTime";
    static final String REPLY_TO = "JMSReplyTo";
    static final String TYPE = "JMSType";

    static final String GROUP_ID = "JMSXGroupID";
    static final String GROUP_SEQUENCE = "JMSXGroupSeq";
    static final String DELIVERY_COUNT = "JMSXDeliveryCount";
    static final String USER_ID = "JMSXUserID";

    static final String NON_PERSISTENT = "NON_PERSISTENT";
    static final String ID_PREFIX = "ID:";

    private static final Set<String> TAKEN =
            Set.of(
                    Headers.CORRELATION_ID,
                    CORRELATION_ID,
                    TIMESTAMP,
                    PRIORITY,
                    DELIVERY_MODE,
                    EXPIRATION,
                    DELIVERY_TIME,
                    REPLY_TO,
                    TYPE);

    private JmsHeaders() {}

    /** Returns whether the header of that name is no property. */
    static boolean isTaken(String name) {
        return name.startsWith("mpreg.")
                || TAKEN.contains(name)
                || name.strip().equalsIgnoreCase(Headers.PRINCIPAL)
                || name.strip().equalsIgnoreCase(Headers.ROLES);
    }

    /** Returns whether the provider sets that property on receipt, whatever the sender says. */
    static boolean isSetOnReceipt(String name) {
        return name.equals(DELIVERY_COUNT) || name.equals(USER_ID);
    }
}
