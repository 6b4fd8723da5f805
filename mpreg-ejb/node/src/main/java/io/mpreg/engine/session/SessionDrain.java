package io.mpreg.engine.session;

import io.mpreg.engine.session.core.SessionCore;
import io.mpreg.engine.time.Timers;
import io.mpreg.engine.transport.Outgoing;
import io.mpreg.wire.bin.Feature;
import io.mpreg.wire.json.JsonWriter;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The request to clients to move to another node, and the wait until they have. */
final class SessionDrain implements Outgoing {
    private static final Duration POLL = Duration.ofMillis(20);
    static final Duration LIMIT = Duration.ofSeconds(3);
    private static final int SIZE = 24;

    private final List<SessionCore> sessions;
    private final Timers timers;
    private final CompletableFuture<Void> done = new CompletableFuture<>();

    SessionDrain(Collection<SessionCore> all, Timers timers) {
        this.sessions = all.stream().filter(session -> session.supports(Feature.LEAVING)).toList();
        this.timers = timers;
    }

    CompletableFuture<Void> start() {
        sessions.forEach(session -> session.send(this, true));
        poll(LIMIT);
        return done;
    }

    private void poll(Duration left) {
        if (left.isZero() || sessions.stream().allMatch(SessionCore::isClosed)) {
            done.complete(null);
        } else {
            timers.schedule(POLL, () -> poll(left.minus(POLL)));
        }
    }

    @Override
    public int size() {
        return SIZE;
    }

    @Override
    public void write(JsonWriter out) {
        out.begin().field("op", "node.leaving").end();
    }
}
