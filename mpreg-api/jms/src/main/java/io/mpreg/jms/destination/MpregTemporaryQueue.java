package io.mpreg.jms.destination;

import io.mpreg.jms.error.JmsAction;
import jakarta.jms.TemporaryQueue;
import org.jspecify.annotations.Nullable;

/** A queue that ends with the connection that created it. */
public final class MpregTemporaryQueue extends TemporaryDestination implements TemporaryQueue {

    private static final long serialVersionUID = 1L;

    /**
     * Creates the queue's handle.
     *
     * @param delete deletes the queue; null if the handle is not its creator's
     */
    public MpregTemporaryQueue(String nativeName, @Nullable JmsAction delete) {
        super(nativeName, false, delete);
    }

    @Override
    public String getQueueName() {
        return name();
    }
}
