package io.mpreg.jms.work;

import io.mpreg.api.MpregException;
import io.mpreg.jms.feed.Received;
import io.mpreg.jms.link.Waits;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The modes that acknowledge each message when its receive or its listener returns.
 *
 * <p>The application does not wait for an acknowledgement, but its next message does, so that a
 * crash repeats one message at most. With {@code DUPS_OK_ACKNOWLEDGE} many may be under way.
 */
final class AutomaticAcknowledgements implements SessionWork {

    private static final int LAZY_WINDOW = 256;

    private final int mode;

    // Guarded by this.
    private final List<Received> inHand = new ArrayList<>();
    private final Deque<Unconfirmed> unconfirmed = new ArrayDeque<>();
    private boolean closed;

    AutomaticAcknowledgements(int mode) {
        this.mode = mode;
    }

    @Override
    public int mode() {
        return mode;
    }

    @Override
    public void awaitTurn() {
        confirm(mode == Session.DUPS_OK_ACKNOWLEDGE ? LAZY_WINDOW : 0);
    }

    private void confirm(int mayStay) {
        for (Unconfirmed one = oldest(mayStay); one != null; one = oldest(mayStay)) {
            if (!one.isConfirmed()) {
                one.received.dropFollowers();
            }
            synchronized (this) {
                unconfirmed.remove(one);
            }
        }
    }

    private synchronized @Nullable Unconfirmed oldest(int mayStay) {
        Unconfirmed first = unconfirmed.peek();
        return first != null && (unconfirmed.size() > mayStay || first.outcome.isDone())
                ? first
                : null;
    }

    @Override
    public synchronized void handing(Received received) {
        inHand.add(received);
    }

    @Override
    public void handed(Received received, boolean failed) {
        synchronized (this) {
            if (!inHand.remove(received)) {
                // The listener has called recover.
                return;
            }
        }
        if (failed) {
            Received.redeliver(List.of(received), "the message listener failed");
            return;
        }
        Unconfirmed one = new Unconfirmed(received, received.acknowledge());
        synchronized (this) {
            unconfirmed.add(one);
        }
    }

    @Override
    public synchronized void acknowledge() throws JMSException {
        if (closed) {
            throw ClientAcknowledgements.closed();
        }
    }

    @Override
    public void recover() {
        List<Received> seen;
        synchronized (this) {
            seen = List.copyOf(inHand);
            inHand.clear();
        }
        Received.redeliver(seen, "the session has recovered");
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        confirm(0);
    }

    private record Unconfirmed(Received received, CompletableFuture<Boolean> outcome) {

        boolean isConfirmed() {
            try {
                return Waits.result(outcome);
            } catch (MpregException silence) {
                return false;
            }
        }
    }
}
