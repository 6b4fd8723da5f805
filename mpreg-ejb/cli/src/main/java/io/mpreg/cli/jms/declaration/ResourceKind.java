package io.mpreg.cli.jms.declaration;

import java.util.Locale;
import java.util.Optional;

/** The kind of object behind a JNDI name. */
public enum ResourceKind {
    QUEUE,
    TOPIC,
    /** A queue or a topic. */
    DESTINATION,
    FACTORY;

    /** Returns the kind of an interface of Jakarta Messaging, also by its old name. */
    public static Optional<ResourceKind> of(String type) {
        if (!type.matches("(jakarta|javax)\\.jms\\.\\w+")) {
            return Optional.empty();
        }
        return switch (type.substring(type.lastIndexOf('.') + 1)) {
            case "Queue" -> Optional.of(QUEUE);
            case "Topic" -> Optional.of(TOPIC);
            case "Destination" -> Optional.of(DESTINATION);
            case "ConnectionFactory", "QueueConnectionFactory", "TopicConnectionFactory" ->
                    Optional.of(FACTORY);
            default -> Optional.empty();
        };
    }

    /** Returns the name of the interface. */
    public String type() {
        return "jakarta.jms."
                + switch (this) {
                    case QUEUE -> "Queue";
                    case TOPIC -> "Topic";
                    case DESTINATION -> "Destination";
                    case FACTORY -> "ConnectionFactory";
                };
    }

    /** Returns the word for messages and options. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
