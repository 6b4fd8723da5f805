package io.mpreg.engine.rpc.spi;

import io.mpreg.api.queue.WaitingMessage;
import java.util.function.Predicate;

/** Shows the messages that wait in a queue, one at a time, so that a full queue needs no heap. */
@FunctionalInterface
public interface QueueVisitor {

    /**
     * Shows the messages until there is none left or the visitor has seen enough.
     *
     * @param each returns whether it wants another one
     */
    void visit(String queue, Predicate<? super WaitingMessage> each);
}
