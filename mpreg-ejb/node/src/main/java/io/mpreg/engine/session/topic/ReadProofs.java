package io.mpreg.engine.session.topic;

import io.mpreg.engine.session.core.SessionCore;
import io.mpreg.engine.transport.Outbox;
import io.mpreg.engine.transport.Outgoing;
import io.mpreg.wire.json.JsonWriter;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Executor;

/**
 * Acknowledges the messages of persistent names for a client that does not, once its connection
 * proves that it has read them. One probe is under way at a time, and covers all that was sent
 * before it.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class ReadProofs implements Outbox.Probe {

    private final SessionCore session;

    // Guarded by this.
    /** For each durable name, the last mark that has left the outbox since the last probe. */
    private Map<String, Follower> sent = new LinkedHashMap<>();

    private boolean probing;

    ReadProofs(SessionCore session) {
        this.session = session;
    }

    /** Asks for the proof of a mark whose message the feed has just pushed. */
    void expect(SubscriptionFeed feed, long mark) {
        session.send(new Follower(feed, mark), false);
    }

    private void left(Follower last) {
        synchronized (this) {
            sent.put(last.feed.durable(), last);
            if (probing) {
                return;
            }
            probing = true;
        }
        session.outbox().probe(this);
    }

    @Override
    public Executor workers() {
        return session.host().platform().workers();
    }

    @Override
    public synchronized Runnable begin() {
        Map<String, Follower> covered = sent;
        sent = new LinkedHashMap<>();
        return () -> read(covered);
    }

    private void read(Map<String, Follower> covered) {
        covered.values().forEach(last -> last.feed.read(last.mark));
        synchronized (this) {
            probing = !sent.isEmpty();
            if (!probing) {
                return;
            }
        }
        session.outbox().probe(this);
    }

    /** Follows a message through the outbox, and is never written. */
    private final class Follower implements Outgoing {

        private final SubscriptionFeed feed;
        private final long mark;

        Follower(SubscriptionFeed feed, long mark) {
            this.feed = feed;
            this.mark = mark;
        }

        @Override
        public int size() {
            return 0;
        }

        @Override
        public boolean isWanted() {
            return false;
        }

        @Override
        public void write(JsonWriter out) {
            throw new IllegalStateException("it is never wanted");
        }

        @Override
        public void completed() {
            left(this);
        }
    }
}
