package io.mpreg.jms.destination;

import jakarta.jms.Topic;
import org.jspecify.annotations.Nullable;

/**
 * A topic, by its name. For a subscriber, a segment {@code *} stands for any one segment and {@code
 * #} for any number of them.
 *
 * <pre>{@code
 * Topic placed = new MpregTopic("orders.eu.placed");
 * }</pre>
 *
 * @since 0.3
 */
public final class MpregTopic extends AdministeredDestination implements Topic {

    private static final long serialVersionUID = 1L;

    /** Creates a topic whose name is set later. */
    public MpregTopic() {
        this("");
    }

    /** Creates a topic. */
    public MpregTopic(String name) {
        super(name, true);
    }

    @Override
    public String getTopicName() {
        return name();
    }

    /** Sets the name. */
    public void setTopicName(@Nullable String name) {
        rename(name);
    }
}
