package io.mpreg.jms.destination;

import io.mpreg.api.spi.StartupHold;
import io.mpreg.jms.error.JmsErrors;
import jakarta.jms.Destination;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.TemporaryTopic;
import jakarta.jms.Topic;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The conversions of names and of other providers' objects to destinations.
 *
 * <p><b>Threads.</b> Stateless.
 */
public final class Destinations {

    private Destinations() {}

    /** Returns the address of a destination for a {@link StartupHold}. */
    public static String holdAddress(MpregDestination destination) throws JMSException {
        return destination.isTopic()
                ? StartupHold.TOPICS
                : StartupHold.queue(destination.nativeName());
    }

    /**
     * Returns a destination whose name is valid. One of another provider stands for MPREG's of the
     * same name, because servers make such objects for an application's definitions.
     *
     * @throws InvalidDestinationException if it is null, has no name, or is a temporary one of
     *     another provider
     */
    public static MpregDestination of(@Nullable Destination destination) throws JMSException {
        if (destination instanceof MpregDestination own) {
            return checked(own);
        }
        if (destination instanceof TemporaryQueue || destination instanceof TemporaryTopic) {
            throw JmsErrors.invalidDestination(
                    "the temporary destination '"
                            + destination
                            + "' belongs to another provider; create one with a session of MPREG");
        }
        // Some providers have one class for both kinds.
        if (destination instanceof Queue queue && queue.getQueueName() != null) {
            return queue(queue.getQueueName());
        }
        if (destination instanceof Topic topic) {
            return topic(topic.getTopicName());
        }
        throw JmsErrors.invalidDestination(
                "the destination is " + destination + "; give a queue or topic that has a name");
    }

    /** Returns the queue of a valid name. */
    public static MpregQueue queue(@Nullable String name) throws InvalidDestinationException {
        return checked(new MpregQueue(Objects.requireNonNullElse(name, "")));
    }

    /** Returns the topic of a valid name. */
    public static MpregTopic topic(@Nullable String name) throws InvalidDestinationException {
        return checked(new MpregTopic(Objects.requireNonNullElse(name, "")));
    }

    private static <D extends MpregDestination> D checked(D destination)
            throws InvalidDestinationException {
        destination.nativeName();
        return destination;
    }

    /**
     * Escapes a part of the name of a queue or lock, such as a client id. Different parts give
     * different results, which have only ASCII letters, digits and {@code _ - %}.
     */
    public static String escape(String part) {
        return NameEscape.part(part);
    }

    /** Returns the kind and name of a destination as one text, such as {@code queue:orders}. */
    public static String address(MpregDestination destination) {
        return (destination.isTemporary() ? "temporary-" : "")
                + (destination.isTopic() ? "topic:" : "queue:")
                + destination.name();
    }

    /** Returns the destination of an {@linkplain #address address}, if the text is one. */
    public static Optional<MpregDestination> ofAddress(String address) {
        int colon = address.indexOf(':');
        String name = address.substring(colon + 1);
        return Optional.ofNullable(
                switch (address.substring(0, Math.max(colon, 0))) {
                    case "queue" -> new MpregQueue(name);
                    case "topic" -> new MpregTopic(name);
                    case "temporary-queue" -> new MpregTemporaryQueue(name, null);
                    case "temporary-topic" -> new MpregTemporaryTopic(name, null);
                    default -> null;
                });
    }
}
