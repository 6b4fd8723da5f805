package io.mpreg.jms.work;

import io.mpreg.jms.error.JmsErrors;
import io.mpreg.jms.feed.Received;
import io.mpreg.jms.link.Waits;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The mode in which the application acknowledges all messages that it has got. Their number is
 * bounded by the depths of their queues.
 */
final class ClientAcknowledgements implements SessionWork {

    // Guarded by this.
    private List<Received> seen = new ArrayList<>();
    private boolean closed;

    @Override
    public int mode() {
        return Session.CLIENT_ACKNOWLEDGE;
    }

    @Override
    public synchronized void handing(Received received) {
        seen.add(received);
    }

    @Override
    public void acknowledge() throws JMSException {
        List<Received> all;
        synchronized (this) {
            if (closed) {
                throw closed();
            }
            all = drain();
        }
        List<CompletableFuture<Boolean>> outcomes =
                all.stream().map(Received::acknowledge).toList();
        int lost = 0;
        for (int i = 0; i < all.size(); i++) {
            CompletableFuture<Boolean> outcome = outcomes.get(i);
            if (!JmsErrors.call(() -> Waits.result(outcome))) {
                all.get(i).dropFollowers();
                lost++;
            }
        }
        if (lost > 0) {
            throw JmsErrors.illegalState(
                    lost
                            + " of "
                            + all.size()
                            + " messages were not acknowledged, because the connection or their"
                            + " queue was lost meanwhile; expect them again");
        }
    }

    static JMSException closed() {
        return JmsErrors.illegalState(
                "the session of this message is closed; acknowledge before you close it");
    }

    private synchronized List<Received> drain() {
        List<Received> all = seen;
        seen = new ArrayList<>();
        return all;
    }

    @Override
    public void recover() {
        Received.redeliver(drain(), "the session has recovered");
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        Received.redeliver(drain(), "the session was closed without an acknowledgement");
    }
}
