package io.mpreg.jms.destination;

import jakarta.jms.Queue;
import org.jspecify.annotations.Nullable;

/**
 * A queue, by its name.
 *
 * <pre>{@code
 * Queue orders = new MpregQueue("orders");
 * }</pre>
 *
 * @since 0.3
 */
public final class MpregQueue extends AdministeredDestination implements Queue {

    private static final long serialVersionUID = 1L;

    /** Creates a queue whose name is set later. */
    public MpregQueue() {
        this("");
    }

    /** Creates a queue. */
    public MpregQueue(String name) {
        super(name, false);
    }

    @Override
    public String getQueueName() {
        return name();
    }

    /** Sets the name. */
    public void setQueueName(@Nullable String name) {
        rename(name);
    }
}
