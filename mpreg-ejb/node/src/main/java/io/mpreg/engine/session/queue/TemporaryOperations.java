package io.mpreg.engine.session.queue;

import static io.mpreg.engine.gate.Action.CONSUME;
import static io.mpreg.engine.session.core.Threading.WORKER;

import io.mpreg.api.MpregException;
import io.mpreg.engine.cluster.spi.ErrorCodec;
import io.mpreg.engine.queue.spi.client.SessionQueue;
import io.mpreg.engine.session.core.OperationRows;
import io.mpreg.engine.session.core.SessionCore;
import io.mpreg.engine.transport.Outgoing;
import io.mpreg.wire.json.JsonWriter;
import io.mpreg.wire.queue.TemporaryForms;
import io.mpreg.wire.queue.TemporaryForms.Claim;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The temporary queues of one session. They end with it if the client has closed it, and otherwise
 * wait for the client's next session.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class TemporaryOperations {
    private final SessionCore session;
    private final Set<SessionQueue> queues = ConcurrentHashMap.newKeySet();

    public TemporaryOperations(SessionCore session) {
        this.session = session;
    }

    public static void operations(OperationRows<TemporaryOperations> rows) {
        rows.add(TemporaryForms.CREATE, CONSUME, WORKER, TemporaryOperations::create);
        rows.addVoid(TemporaryForms.RESUME, CONSUME, WORKER, TemporaryOperations::resume);
    }

    private Claim create(TemporaryForms.Wanted wanted) {
        SessionQueue queue = session.client().queues().createForSession(wanted.type());
        keep(queue);
        return new Claim(queue.name(), queue.key());
    }

    private void resume(Claim claim) {
        keep(session.client().queues().takeOver(claim.queue(), claim.key()));
    }

    private void keep(SessionQueue queue) {
        if (queues.add(queue)) {
            queue.ended()
                    .whenComplete(
                            (none, failure) -> {
                                if (queues.remove(queue) && failure != null) {
                                    session.send(
                                            new Ended(queue.name(), ErrorCodec.typed(failure)),
                                            true);
                                }
                            });
        }
        if (session.isClosed()) {
            close();
        }
    }

    public void close() {
        for (SessionQueue queue : Set.copyOf(queues)) {
            if (!queues.remove(queue)) {
                continue;
            }
            if (session.isClosedByClient()) {
                queue.close();
            } else {
                queue.abandon();
            }
        }
    }

    private record Ended(String queue, MpregException why) implements Outgoing {
        private static final int ENVELOPE = 120;

        @Override
        public int size() {
            return ENVELOPE + 2 * queue.length() + String.valueOf(why.getMessage()).length();
        }

        @Override
        public void write(JsonWriter out) {
            out.begin()
                    .field("op", TemporaryForms.ENDED)
                    .field("queue", queue)
                    .field("code", why.code().id())
                    .field("message", why.getMessage())
                    .field("details", why.details())
                    .end();
        }
    }
}
