package io.mpreg.engine.rpc.spi;

import io.mpreg.api.queue.WaitingMessage;
import java.util.function.Predicate;

/**
 * A reader of a queue's waiting messages. It loads one at a time, so that a full queue does not
 * fill the heap.
 */
@FunctionalInterface
public interface QueueVisitor {

    /**
     * Passes the messages to a callback.
     *
     * @param each returns whether to continue
     */
    void visit(String queue, Predicate<? super WaitingMessage> each);
}
