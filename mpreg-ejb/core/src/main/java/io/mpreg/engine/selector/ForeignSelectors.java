package io.mpreg.engine.selector;

import io.mpreg.api.spi.Advice;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The extensions of Artemis, ActiveMQ and Liberty's engine, which selectors here do not have. */
final class ForeignSelectors {
    private static final Pattern SYNTAX =
            Pattern.compile(
                    "(?i)\\s*((?:no_)?(?:hyphenated_props|convert_string_expressions):|X(?:PATH|QUERY)(?=\\s*')|REGEX(?=\\s*\\())");
    private static final Pattern FIELDS =
            Pattern.compile(
                    "AMQ(?:Address|Size)|JMS(?:Redelivered|Destination|XDeliveryCount|XAppID|XProducerTXID|_IBM_Exception\\w+|ActiveMQBroker(?:In|Out)Time)|SI_[A-Z]\\w+");
    private static final Map<String, String> COUNTERPARTS =
            Map.of(
                    "AMQPriority",
                    "JMSPriority",
                    "AMQTimestamp",
                    "JMSTimestamp",
                    "AMQExpiration",
                    "JMSExpiration",
                    "AMQDurable",
                    "JMSDeliveryMode",
                    "AMQUserID",
                    "JMSMessageID",
                    "AMQGroupID",
                    "JMSXGroupID");

    private ForeignSelectors() {}

    /** Returns the extension that begins at a place of a selector, if there is one. */
    static Optional<String> syntax(String text, int at) {
        return Optional.of(SYNTAX.matcher(text).region(at, text.length()))
                .filter(Matcher::lookingAt)
                .map(found -> found.group(1));
    }

    /** Warns of a name that another broker fills itself. */
    static void checkName(String name) {
        if (name.equals("JMSExpiration") || name.equals("JMSXGroupSeq")) {
            Advice.warn(
                    "a selector names "
                            + name
                            + ", which is 0 in ActiveMQ if it is not set; here test that with IS NULL");
        }
        String standard = COUNTERPARTS.get(name);
        if (standard != null || FIELDS.matcher(name).matches()) {
            Advice.warn(
                    "a selector names "
                            + name
                            + ", which another broker fills itself; here it is a header that only a sender sets"
                            + (standard == null ? "" : ", so use " + standard));
        }
    }
}
