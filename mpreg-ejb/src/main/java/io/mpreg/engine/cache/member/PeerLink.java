package io.mpreg.engine.cache.member;

import io.mpreg.api.MpregLimitException;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.SendResult;
import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.wire.bin.BinaryWriter;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * The ordered queue of messages and requests for one peer. Writers only enqueue; a worker gathers
 * their messages into frames.
 *
 * <p><b>Bounds.</b> Beyond {@value #LANES} times the size of a lane, or the node's memory, messages
 * are dropped and counted until the queue is empty. The peer is then greeted again, sees the gap
 * and repairs it.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class PeerLink {
    private static final int LANES = 8;
    private static final int FRAME_BYTES = 60 << 10;

    /** The frames that a requester sends itself: its change, and the request behind it. */
    private static final int INLINE_FRAMES = 2;

    /** The bytes that may wait even if memory is short, as it normally is with full caches. */
    private static final int GRANTED_BYTES = 1 << 20;

    private final Cluster cluster;
    private final Member member;
    private final MemoryAccount memory;
    private final LongAdder dropped;
    private final Runnable greet;
    private final Deque<Step> steps = new ArrayDeque<>();
    private long bytes;
    private boolean draining;
    private boolean overflowed;

    /** Whether the drain still waits for its worker, so that a request may take it over. */
    private boolean unclaimed;

    /** The last step, while it can take more messages. */
    private @Nullable Batch open;

    /** The sending of one frame. */
    private interface Step {
        /** Returns false if the lane is full. */
        boolean send();
    }

    PeerLink(
            Cluster cluster,
            Member member,
            MemoryAccount memory,
            LongAdder dropped,
            Runnable greet) {
        this.cluster = cluster;
        this.member = member;
        this.memory = memory;
        this.dropped = dropped;
        this.greet = greet;
    }

    /** Enqueues a message; the caller may hold locks. */
    void send(PeerPacket packet) {
        synchronized (this) {
            overflowed = overflowed || !book(packet.heap());
            if (overflowed) {
                dropped.increment();
                return;
            }
            Batch batch = open;
            if (batch == null || batch.heap >= FRAME_BYTES) {
                batch = new Batch();
                open = batch;
                steps.add(batch);
            }
            batch.packets.add(packet);
            batch.heap += packet.heap();
            if (draining) {
                return;
            }
            draining = true;
            unclaimed = true;
        }
        cluster.workers().execute(this::claimDrain);
    }

    private void claimDrain() {
        synchronized (this) {
            if (!unclaimed) {
                return;
            }
            unclaimed = false;
        }
        drain();
    }

    private boolean book(int more) {
        if (bytes < GRANTED_BYTES) {
            memory.add(more);
        } else if (bytes >= LANES * cluster.settings().laneBytes() || !memory.reserve(more)) {
            return false;
        }
        bytes += more;
        return true;
    }

    /** Sends a request behind all earlier messages, unless its reply is given up before that. */
    void ask(FrameType type, byte[] body, Duration timeout, CompletableFuture<byte[]> reply) {
        synchronized (this) {
            open = null;
            steps.add(() -> reply.isDone() || tryAsk(type, body, timeout, reply));
            if (draining && !unclaimed) {
                return;
            }
            draining = true;
            unclaimed = false;
        }
        for (int frame = 0; frame < INLINE_FRAMES; frame++) {
            if (!sendNext()) {
                return;
            }
        }
        continueOnWorker();
    }

    private boolean tryAsk(
            FrameType type, byte[] body, Duration timeout, CompletableFuture<byte[]> reply) {
        CompletableFuture<byte[]> asked =
                cluster.ask(member, Lane.INVALIDATION, type, body, timeout);
        if (asked.handle((answer, failure) -> failure instanceof MpregLimitException)
                .getNow(false)) {
            return false;
        }
        var unused =
                asked.handle(
                        (answer, failure) ->
                                failure == null
                                        ? reply.complete(answer)
                                        : reply.completeExceptionally(failure));
        return true;
    }

    private void continueOnWorker() {
        synchronized (this) {
            if (steps.isEmpty() && !overflowed) {
                draining = false;
                return;
            }
        }
        cluster.workers().execute(this::drain);
    }

    private void drain() {
        boolean more = true;
        while (more) {
            more = sendNext();
        }
    }

    /** Sends one frame, and returns whether this thread is still the one that drains. */
    private boolean sendNext() {
        Step step;
        boolean recovered;
        synchronized (this) {
            step = steps.poll();
            if (steps.isEmpty()) {
                open = null;
            }
            draining = step != null;
            recovered = overflowed && bytes == 0;
            overflowed &= !recovered;
        }
        if (recovered) {
            greet.run();
        }
        if (step == null || step.send()) {
            return step != null;
        }
        synchronized (this) {
            steps.addFirst(step);
        }
        cluster.whenWritable(member, Lane.INVALIDATION, this::drain);
        return false;
    }

    /** Consecutive messages that share a frame. */
    private final class Batch implements Step {
        final List<PeerPacket> packets = new ArrayList<>();
        int heap;

        @Override
        public boolean send() {
            BinaryWriter out = PeerPacket.frame(packets);
            if (cluster.send(
                            member,
                            Lane.INVALIDATION,
                            FrameType.CACHE_MESSAGES,
                            out.array(),
                            0,
                            out.size())
                    == SendResult.FULL) {
                return false;
            }
            memory.release(heap);
            synchronized (PeerLink.this) {
                bytes -= heap;
            }
            return true;
        }
    }
}
