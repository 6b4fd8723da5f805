package io.mpreg.jms.destination;

import io.mpreg.api.spi.Advice;
import io.mpreg.jms.error.JmsErrors;
import jakarta.jms.Destination;
import jakarta.jms.InvalidDestinationException;
import java.io.Serializable;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A queue or topic of MPREG. Two destinations are equal if they stand for the same one.
 *
 * <p><b>Threads.</b> Thread-safe. Set the properties of a bean before its first use.
 *
 * @since 0.3
 */
public abstract sealed class MpregDestination implements Destination, Serializable
        permits AdministeredDestination, TemporaryDestination {

    private static final long serialVersionUID = 1L;

    private final boolean topic;
    private volatile Name name;

    /** A name with all that follows from it, which each send needs. */
    private record Name(String given, String escaped, boolean valid, boolean pattern)
            implements Serializable {

        static Name of(String given, boolean topic) {
            ForeignNames.meaning(given, topic)
                    .ifPresent(
                            meaning ->
                                    Advice.warn(
                                            meaning,
                                            "MPREG takes the name '"
                                                    + given
                                                    + "' literally. Elsewhere it is "
                                                    + meaning));
            String escaped = topic ? NameEscape.topic(given) : NameEscape.queue(given);
            return new Name(
                    given,
                    escaped,
                    !given.isEmpty() && StandardCharsets.UTF_8.newEncoder().canEncode(given),
                    escaped.contains("*") || escaped.contains("#"));
        }
    }

    MpregDestination(String name, boolean topic) {
        this.topic = topic;
        this.name = Name.of(Objects.requireNonNull(name, "name"), topic);
    }

    final void rename(@Nullable String given) {
        name = Name.of(given == null ? "" : given, topic);
    }

    /** Returns the name as the application wrote it. */
    public final String name() {
        return name.given();
    }

    /**
     * Returns the name of MPREG's queue, topic or pattern, in which characters outside its grammar
     * are escaped with {@code %}. The node checks the length.
     *
     * @throws InvalidDestinationException if the name is empty or has half a character
     */
    public final String nativeName() throws InvalidDestinationException {
        Name present = name;
        if (!present.valid()) {
            throw JmsErrors.invalidDestination(
                    "the name of the "
                            + (topic ? "topic" : "queue")
                            + (present.given().isEmpty()
                                    ? " is empty; give it one"
                                    : " has half a surrogate pair; use whole characters"));
        }
        return present.escaped();
    }

    /** Returns whether this is a topic and not a queue. */
    public final boolean isTopic() {
        return topic;
    }

    /** Returns whether this destination ends with the connection that created it. */
    public abstract boolean isTemporary();

    /** Returns whether this is a topic with wildcards, which has subscribers but no producers. */
    public final boolean isPattern() {
        return name.pattern();
    }

    /** Returns whether text that is sent here is a JSON document, and not a JSON string. */
    public boolean sendsJson() {
        return false;
    }

    @Override
    public final boolean equals(@Nullable Object other) {
        return other instanceof MpregDestination that
                && topic == that.topic
                && name.escaped().equals(that.name.escaped());
    }

    @Override
    public final int hashCode() {
        return 31 * name.escaped().hashCode() + Boolean.hashCode(topic);
    }

    @Override
    public final String toString() {
        return name();
    }
}
