package io.mpreg.engine.pubsub.deliver;

import io.mpreg.engine.pubsub.buffer.DeliveryBatch;
import io.mpreg.engine.pubsub.buffer.PendingMessages;
import java.util.function.BooleanSupplier;

/**
 * The pauses of a delivering thread between two batches. Taking each message singly would make it
 * contend with the publisher, and giving the thread back would make the publisher wake another one.
 *
 * <p><b>Threads.</b> Stateless.
 */
final class Pacing {

    /** Spins in one pause: a few microseconds. */
    private static final int SPINS = 250;

    /** Pauses while waiting for a message; together shorter than waking a thread takes. */
    private static final int WAIT_PAUSES = 4;

    /** Maximum number of pauses that let a chunk grow. */
    private static final int GATHER_PAUSES = 10;

    /** A chunk of this length is taken at once, before it overflows into the buffer. */
    private static final int LONG_CHUNK = DeliveryBatch.MAX_MESSAGES * 3 / 4;

    /** Messages that a pause must bring for another one to pay. */
    private static final int MIN_GROWTH = 4;

    private Pacing() {}

    /** Spins briefly until a message has arrived; returns whether one has. */
    static boolean await(BooleanSupplier arrived) {
        for (int spin = 0; spin < WAIT_PAUSES * SPINS; spin++) {
            if (arrived.getAsBoolean()) {
                return true;
            }
            Thread.onSpinWait();
        }
        return false;
    }

    /** Spins while the open chunk is short and grows quickly. */
    static void gather(PendingMessages pending) {
        int size = pending.inChunk();
        for (int pause = 0; pause < GATHER_PAUSES && size < LONG_CHUNK; pause++) {
            for (int spin = 0; spin < SPINS; spin++) {
                Thread.onSpinWait();
            }
            int before = size;
            size = pending.inChunk();
            if (size - before < MIN_GROWTH) {
                return;
            }
        }
    }

    /** Lets a publisher run that waits for this processor. */
    @SuppressWarnings("ThreadPriorityCheck") // only speed depends on the yield
    static void giveWay() {
        Thread.yield();
    }
}
