package io.mpreg.engine.queue.cluster.consume;

import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.SendResult;
import io.mpreg.engine.queue.cluster.directory.OwnerContext;
import io.mpreg.engine.queue.cluster.directory.StepLoop;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.ArrayDeque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The ordered entries from this node to one member, in one direction between consumers and owners.
 * The entries that gather while a worker wakes up share a frame. The consumers' credit bounds them.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class ConsumerChannel {
    // To the owner. Each entry begins with the attachment and a ticket, which is 0 if no answer is
    // wanted.
    static final int ATTACH = 1;
    static final int DETACH = 2;
    static final int CREDIT = 3;
    static final int ACK = 4;
    static final int NACK = 5;
    static final int EXTEND = 6;
    static final int KEEP_ALIVE = 7;

    // To the consumer. Each entry begins with the attachment or the ticket.
    static final int DELIVERY = 8;
    static final int ENDED = 9;
    static final int ANSWER = 10;
    static final int FAILURE = 11;
    static final int RESET = 12;
    static final int RANK = 13;

    private static final int FRAME_BYTES = 56 << 10;
    private static final int CONGESTED_FRAMES = 64;
    private final OwnerContext context;
    private final Member to;
    private final FrameType type;
    private final StepLoop loop;
    private final ArrayDeque<byte[]> frames = new ArrayDeque<>();
    private BinaryWriter open = new BinaryWriter();
    private volatile boolean blocked;

    ConsumerChannel(OwnerContext context, Member to, FrameType type) {
        this.context = context;
        this.to = to;
        this.type = type;
        this.loop = new StepLoop(context, this::send);
    }

    void write(int entry, long subject, Consumer<BinaryWriter> fields) {
        synchronized (this) {
            fields.accept(open.begin(entry).number(subject));
            if (open.end().size() >= FRAME_BYTES) {
                seal();
            }
        }
        loop.wake();
    }

    synchronized boolean isCongested() {
        return frames.size() >= CONGESTED_FRAMES;
    }

    /** Sends the waiting entries on the calling thread. */
    void flush() {
        loop.wakeHere();
    }

    private void seal() {
        frames.add(open.toBytes());
        context.memory().add(open.size());
        if (open.size() > 2 * FRAME_BYTES) {
            open = new BinaryWriter();
        } else {
            open.clear();
        }
    }

    private synchronized byte @Nullable [] next() {
        if (frames.isEmpty() && !open.isEmpty()) {
            seal();
        }
        return frames.peek();
    }

    private void send() {
        byte[] frame;
        while (!blocked && (frame = next()) != null) {
            if (context.cluster().send(to, Lane.MESSAGES, type, frame) == SendResult.FULL) {
                blocked = true;
                context.cluster()
                        .whenWritable(
                                to,
                                Lane.MESSAGES,
                                () -> {
                                    blocked = false;
                                    loop.wake();
                                });
                return;
            }
            synchronized (this) {
                context.memory().release(frames.remove().length);
            }
        }
    }

    String node() {
        return to.node();
    }
}
