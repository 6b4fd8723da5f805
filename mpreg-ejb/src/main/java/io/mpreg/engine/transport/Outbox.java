package io.mpreg.engine.transport;

import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.transport.spi.Channel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/**
 * What waits for the one send that a connection takes at a time. A lone message leaves at once;
 * what came while a send was under way, or was held back by its sender, leaves as one frame.
 *
 * <p>Two classes of traffic: replies and control go first, pushes get at least a quarter of each
 * frame. Bounded in messages and bytes over both: who offers to a full outbox is told so and ends
 * the connection, because nothing that was promised may be lost silently. To keep it from getting
 * there is the task of those who push: {@link Outgoing#completed} tells them when there is room
 * again.
 *
 * <p><b>Failure.</b> Whatever a message or the connection throws while a frame is written or sent,
 * the outbox closes and reports it, so that its owner ends the connection.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. Messages are written by whoever sends.
 */
public final class Outbox {

    private static final byte[] NOTHING = {};

    private final Framing framing;
    private final Channel channel;
    private final TransportCounts counts;
    private final Consumer<Throwable> onFailure;
    private final Object lock = new Object();

    // Guarded by lock.
    private final FramePlanner planner;
    private final OutboxMemory memory;

    /** The bytes of the frame under way, apart from those of a message in parts. */
    private long inFlightBytes;

    private boolean sending;
    private boolean pingDue;
    private boolean closed;

    /**
     * @param account where the bytes that wait are booked
     * @param broken learns what was thrown when the outbox can send nothing more; must end the
     *     connection
     */
    public Outbox(
            OutboxSettings settings,
            Framing framing,
            Channel channel,
            TransportCounts counts,
            MemoryAccount account,
            Consumer<Throwable> broken) {
        this.planner = new FramePlanner(settings);
        this.framing = framing;
        this.channel = channel;
        this.counts = counts;
        this.memory = new OutboxMemory(account);
        this.onFailure = broken;
    }

    /**
     * Takes a message, and sends it as soon as no send is under way.
     *
     * @param first whether it goes before pushes
     * @return false if there is no room for it; nothing is taken then
     */
    public boolean offer(Outgoing message, boolean first) {
        return enqueue(message, first, false);
    }

    /**
     * Takes a message that may wait for {@link #flush}, as long as it and those before it are not
     * worth a frame.
     *
     * @param first whether it goes before pushes
     * @return false if there is no room for it; nothing is taken then
     */
    public boolean hold(Outgoing message, boolean first) {
        return enqueue(message, first, true);
    }

    /**
     * Takes pushes for one receiver, which may wait for {@link #flush} until they fill a frame.
     *
     * @return false if there was no room for one of them; those behind it are not taken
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

    private boolean enqueue(Outgoing message, boolean first, boolean corked) {
        synchronized (lock) {
            if (closed) {
                return true;
            }
            if (!planner.add(message, first)) {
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

    /** Sends what waits, unless a send is under way, which takes it along. */
    public void flush() {
        synchronized (lock) {
            if (sending || planner.messages() == 0) {
                return;
            }
            sending = true;
        }
        pump();
    }

    /** Says what the other end can undo from now on. */
    public void configure(PeerCapabilities as) {
        synchronized (lock) {
            planner.configure(as);
        }
        framing.configure(as);
    }

    /** Sends a ping as soon as no send is under way. */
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

    /** How many bytes wait. */
    public long bytes() {
        synchronized (lock) {
            return planner.bytes();
        }
    }

    /** How many messages wait. */
    public int messages() {
        synchronized (lock) {
            return planner.messages();
        }
    }

    /** Forgets what waits, and takes nothing more. */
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

    /* Sends as long as there is something and each send is through before its call returns. */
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
            counts.sent(batch.size(), frame.length);
            Send flight = new Send(batch);
            channel.send(frame, flight);
            if (!flight.completedInline()) {
                return;
            }
            batch = new ArrayList<>();
        }
    }

    /* Whether there is something to send; if not, the next one who comes sends. */
    private boolean next(List<Outgoing> batch) {
        boolean ping;
        synchronized (lock) {
            ping = pingDue && !closed;
            pingDue = false;
            inFlightBytes = planner.nextFrame(batch);
            memory.update(planner.bytes() + inFlightBytes);
            sending = ping || !batch.isEmpty();
            if (!sending) {
                return false;
            }
        }
        if (ping) {
            channel.ping();
        }
        return true;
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

    /** One send under way. */
    private final class Send implements Channel.Sent {

        private static final int CALLING = 0;
        private static final int RETURNED = 1;
        private static final int COMPLETED = 2;

        /** Emptied when it is sent: containers hold the last one whom they told of a send. */
        private volatile List<Outgoing> batch;

        private final AtomicInteger state = new AtomicInteger(CALLING);

        Send(List<Outgoing> batch) {
            this.batch = batch;
        }

        /** Whether it is through now, when its call has returned; if not, it goes on later. */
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
