package io.mpreg.engine.transport;

import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.traffic.TrafficMeter;
import io.mpreg.engine.transport.spi.Channel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The send loop of a connection, with one frame in flight at a time. A lone message leaves
 * immediately. Messages that arrive during a send, or are held back, wait in the {@link
 * FramePlanner}.
 *
 * <p>The outbox is bounded in messages and bytes. If it refuses a message, the owner ends the
 * connection, because nothing may be lost silently. Sources of pushes avoid this by pacing
 * themselves with {@link Outgoing#completed}.
 *
 * <p><b>Failure.</b> If encoding or sending throws, the outbox closes and notifies its owner.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. The sending thread encodes the
 * messages, outside the lock.
 */
public final class Outbox {

    private static final byte[] NOTHING = {};

    /** One object for all flushes, so that {@link Cork} holds it once. */
    final Runnable flusher = this::flush;

    private final Framing framing;
    private final Channel channel;
    private final TransportCounts counts;
    private volatile TrafficMeter traffic = TrafficMeter.NONE;
    private final Consumer<Throwable> onFailure;
    private final Object lock = new Object();

    // Guarded by lock.
    private final FramePlanner planner;
    private final OutboxMemory memory;

    /** Size of the frame in flight, not counting a part of a long message. */
    private long inFlightBytes;

    private boolean sending;
    private boolean pingDue;
    private @Nullable Probe probeDue;
    private boolean closed;

    /**
     * Creates an outbox.
     *
     * @param account the memory account for waiting bytes
     * @param onFailure receives the failure that closed the outbox, and must end the connection
     */
    public Outbox(
            OutboxSettings settings,
            Framing framing,
            Channel channel,
            TransportCounts counts,
            MemoryAccount account,
            Consumer<Throwable> onFailure) {
        this.planner = new FramePlanner(settings);
        this.framing = framing;
        this.channel = channel;
        this.counts = counts;
        this.memory = new OutboxMemory(account);
        this.onFailure = onFailure;
    }

    /** Counts the outgoing frames for a client. */
    public void countIn(TrafficMeter meter) {
        traffic = meter;
    }

    /**
     * Queues a message and sends it as soon as no frame is in flight.
     *
     * @param urgent whether the message goes before pushes
     * @return false if there is no room for the message
     */
    public boolean offer(Outgoing message, boolean urgent) {
        return enqueue(message, urgent, false);
    }

    /**
     * Queues a message until {@link #flush}, or until enough messages wait for a frame.
     *
     * @param urgent whether the message goes before pushes
     * @return false if there is no room for the message
     */
    public boolean hold(Outgoing message, boolean urgent) {
        return enqueue(message, urgent, true);
    }

    /**
     * Queues publications for one recipient until {@link #flush}, or until a frame is full.
     *
     * @param messages the publications by index; read under the lock
     * @param replayed the number of leading publications that come from the backlog
     * @return false if a publication did not fit; the later ones are not queued either
     */
    public boolean hold(
            Recipient to, IntFunction<UnifiedMessage> messages, int count, int replayed) {
        boolean taken = true;
        synchronized (lock) {
            if (closed) {
                return true;
            }
            for (int i = 0; i < count && taken; i++) {
                taken = planner.addPublication(to, messages.apply(i), i < replayed);
            }
            memory.update(planner.bytes() + inFlightBytes);
            if (sending || !planner.hasFullFrame()) {
                return taken;
            }
            sending = true;
        }
        pump();
        return taken;
    }

    private boolean enqueue(Outgoing message, boolean urgent, boolean corked) {
        synchronized (lock) {
            if (closed) {
                return true;
            }
            if (!planner.add(message, urgent)) {
                return false;
            }
            memory.update(planner.bytes() + inFlightBytes);
            if (sending || (corked && !planner.isWorthAFrame())) {
                return true;
            }
            sending = true;
        }
        pump();
        return true;
    }

    /** Sends the waiting messages, now or after the frame in flight. */
    public void flush() {
        synchronized (lock) {
            if (sending || planner.messages() == 0) {
                return;
            }
            sending = true;
        }
        pump();
    }

    /** Applies the peer's capabilities to later frames. */
    public void configure(PeerCapabilities capabilities) {
        synchronized (lock) {
            planner.configure(capabilities);
        }
        framing.configure(capabilities);
    }

    /** Sends a ping as soon as no frame is in flight. */
    public void ping() {
        synchronized (lock) {
            if (closed) {
                return;
            }
            pingDue = true;
            if (sending) {
                return;
            }
            sending = true;
        }
        pump();
    }

    /** A request for proof that the peer has read what was sent. */
    public interface Probe {

        /** Returns the threads for a probe that may block. */
        Executor workers();

        /** Reports that the probe leaves now, and returns the action for its answer. */
        Runnable begin();
    }

    /** Sends a probe as soon as no frame is in flight. The last one must have been answered. */
    public void probe(Probe probe) {
        synchronized (lock) {
            if (closed) {
                return;
            }
            probeDue = probe;
            if (sending) {
                return;
            }
            sending = true;
        }
        pump();
    }

    /** Returns the number of waiting bytes. */
    public long bytes() {
        synchronized (lock) {
            return planner.bytes();
        }
    }

    /** Returns the number of waiting messages. */
    public int messages() {
        synchronized (lock) {
            return planner.messages();
        }
    }

    /** Discards all waiting and future messages. */
    public void close() {
        synchronized (lock) {
            closed = true;
            inFlightBytes = 0;
            memory.update(0);
            planner.clear();
        }
    }

    private void fail(Throwable failure) {
        try {
            close();
        } finally {
            onFailure.accept(failure);
        }
    }

    /*
     * Sends frames until nothing waits or a send completes asynchronously.
     */
    private void pump() {
        try {
            sendAll();
        } catch (RuntimeException | Error e) {
            fail(e);
        }
    }

    private void sendAll() {
        List<Outgoing> batch = new ArrayList<>();
        while (next(batch)) {
            byte[] frame = encode(batch);
            if (frame.length == 0) {
                complete(batch);
                batch = new ArrayList<>();
                continue;
            }
            int messages = 0;
            for (int i = 0; i < batch.size(); i++) {
                messages += batch.get(i).messages();
            }
            counts.sent(messages, frame.length);
            traffic.delivered(messages, frame.length);
            Send flight = new Send(batch);
            channel.send(frame, flight);
            if (!flight.completedInline()) {
                return;
            }
            batch = new ArrayList<>();
        }
    }

    /*
     * Takes the next frame, or gives up or passes on the sender's role and returns false.
     */
    private boolean next(List<Outgoing> batch) {
        boolean ping = false;
        Probe probe;
        synchronized (lock) {
            probe = closed ? null : probeDue;
            probeDue = null;
            if (probe == null) {
                ping = pingDue && !closed;
                pingDue = false;
                inFlightBytes = planner.nextFrame(batch);
                memory.update(planner.bytes() + inFlightBytes);
                sending = ping || !batch.isEmpty();
                if (!sending) {
                    return false;
                }
            }
        }
        if (probe != null) {
            return send(probe);
        }
        if (ping) {
            // Otherwise an idle connection would keep the buffer of its longest frame.
            framing.trim();
            channel.ping();
        }
        return true;
    }

    /* Returns false if a worker has taken over the sender's role. */
    private boolean send(Probe probe) {
        if (channel.probeBlocks()) {
            try {
                probe.workers().execute(() -> sendAndPump(probe));
                return false;
            } catch (RejectedExecutionException noThread) {
                // A stopping server creates no threads.
            }
        }
        channel.probe(probe.begin());
        return true;
    }

    private void sendAndPump(Probe probe) {
        try {
            channel.probe(probe.begin());
            sendAll();
        } catch (RuntimeException | Error e) {
            fail(e);
        }
    }

    private byte[] encode(List<Outgoing> batch) {
        List<Outgoing> wanted = batch;
        for (int i = 0; i < batch.size(); i++) {
            if (!batch.get(i).isWanted()) {
                wanted = batch.stream().filter(Outgoing::isWanted).toList();
                break;
            }
        }
        return wanted.isEmpty() ? NOTHING : framing.frame(wanted);
    }

    private static void complete(List<Outgoing> batch) {
        int next;
        for (int i = 0; i < batch.size(); i = next) {
            Outgoing first = batch.get(i);
            next = i + 1;
            while (next < batch.size() && batch.get(next).completesWith(first)) {
                next++;
            }
            first.completed(next - i);
        }
    }

    /** A frame in flight. */
    private final class Send implements Channel.Sent {

        private static final int CALLING = 0;
        private static final int RETURNED = 1;
        private static final int COMPLETED = 2;

        /** Cleared after the send, because containers retain their last callback. */
        private volatile List<Outgoing> batch;

        private final AtomicInteger state = new AtomicInteger(CALLING);

        Send(List<Outgoing> batch) {
            this.batch = batch;
        }

        /**
         * Returns whether the send has already completed. If not, its callback resumes the loop.
         */
        boolean completedInline() {
            return !state.compareAndSet(CALLING, RETURNED);
        }

        @Override
        public void sent() {
            List<Outgoing> gone = batch;
            batch = List.of();
            try {
                complete(gone);
            } catch (RuntimeException | Error e) {
                fail(e);
                return;
            }
            if (!state.compareAndSet(CALLING, COMPLETED)
                    && state.compareAndSet(RETURNED, COMPLETED)) {
                pump();
            }
        }

        @Override
        public void failed(String reason) {
            batch = List.of();
            close();
        }
    }
}
