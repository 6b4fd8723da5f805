package io.mpreg.engine.cluster.link;

import io.mpreg.engine.cluster.spi.CheckReturnValue;
import io.mpreg.engine.cluster.spi.FrameHandler;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Group;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.SendResult;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.time.HybridClock;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The links of a node, one to each other member of its view.
 *
 * <p>A link gets a new epoch each time its member enters the view. So a member that was excluded
 * without noticing, for example while it slept, learns from the next batch that frames were lost.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class MemberLinks {
    private static final int DRAIN_MILLIS = 1_000;

    private final LinkContext context;
    private final Consumer<Member> interrupted;
    private final Map<Member, Ends> links = new ConcurrentHashMap<>();
    private final AtomicReferenceArray<@Nullable FrameHandler> handlers =
            new AtomicReferenceArray<>(256);
    private final AtomicInteger epochs = new AtomicInteger();
    private volatile Executor receivingCalls = Runnable::run;
    private volatile Executor flushingCalls = Runnable::run;

    private record Ends(LinkSender sender, LinkReceiver receiver) {}

    /**
     * Creates the links of a node that is alone.
     *
     * @param interrupted called when frames to or from a member that is still in the view were lost
     */
    public MemberLinks(
            Group group,
            Executor workers,
            HybridClock clock,
            MemoryBudget memory,
            long laneBytes,
            Consumer<Member> interrupted) {
        this.context = new LinkContext(group, workers, clock, memory, laneBytes);
        this.interrupted = interrupted;
    }

    public void open(Member member) {
        links.put(
                member,
                new Ends(
                        new LinkSender(member, epochs.incrementAndGet(), context),
                        new LinkReceiver(
                                member, context, handlers::get, () -> interrupted.accept(member))));
    }

    /** Closes a link. No handler runs for the member after this returns. */
    public void close(Member member) {
        Ends link = links.remove(member);
        if (link != null) {
            link.receiver.close();
            link.sender.close();
        }
    }

    /** Waits until the group has taken the waiting frames, for about a second at most. */
    public void awaitDrained() {
        try {
            int left = DRAIN_MILLIS;
            for (Ends link : links.values()) {
                left = link.sender.awaitDrained(left);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    public void onFrame(FrameType type, FrameHandler handler) {
        if (!handlers.compareAndSet(type.code(), null, handler)) {
            throw new IllegalStateException(type + " has a handler already");
        }
    }

    @CheckReturnValue
    public SendResult send(Member to, Lane lane, FrameType type, byte[] body) {
        return send(to, lane, type, body, 0, body.length);
    }

    @CheckReturnValue
    public SendResult send(
            Member to, Lane lane, FrameType type, byte[] body, int offset, int length) {
        Ends link = links.get(to);
        return link == null
                ? SendResult.NO_MEMBER
                : link.sender.send(lane, type.code(), body, offset, length);
    }

    /** Sends a frame whose loss something else makes up for. A full lane drops and counts it. */
    public void sendBestEffort(Member to, Lane lane, FrameType type, byte[] body) {
        var unused = send(to, lane, type, body);
    }

    public void gatherCalls(Executor receiving, Executor flushing) {
        receivingCalls = receiving;
        flushingCalls = flushing;
    }

    /** Runs an action that must not block, and flushes what it has gathered at its end. */
    public void gathering(Runnable action) {
        receivingCalls.execute(action);
    }

    @CheckReturnValue
    public SendResult sendGathered(Member to, FrameType type, byte[] body, int length) {
        Ends link = links.get(to);
        if (link == null) {
            return SendResult.NO_MEMBER;
        }
        SendResult result = link.sender.enqueue(Lane.CALLS, type.code(), body, 0, length);
        flushingCalls.execute(link.sender.flusher);
        return result;
    }

    public Executor workers() {
        return context.workers;
    }

    public boolean isOpen(Member member) {
        return links.containsKey(member);
    }

    /** Runs a task on a worker when a lane has room or its member has left. */
    public void whenWritable(Member to, Lane lane, Runnable task) {
        Ends link = links.get(to);
        if (link == null) {
            context.workers.execute(task);
        } else {
            link.sender.whenWritable(lane, task);
        }
    }

    public void receive(Member from, byte[] bytes, int offset, int length) {
        Ends link = links.get(from);
        if (link == null) {
            context.counter(LinkCounter.FROM_NON_MEMBERS).increment();
        } else if (LinkReceiver.isOfLane(Lane.CALLS, bytes, offset, length)) {
            receivingCalls.execute(() -> link.receiver.receive(bytes, offset, length));
        } else {
            link.receiver.receive(bytes, offset, length);
        }
    }

    public void increment(LinkCounter counter) {
        context.counter(counter).increment();
    }

    public long count(LinkCounter counter) {
        return context.counter(counter).sum();
    }
}
