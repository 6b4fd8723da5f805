package io.mpreg.api.cdi.node;

import io.mpreg.api.MpregClient;
import io.mpreg.api.cdi.security.Callers;
import io.mpreg.api.cdi.security.ServerSecurity;
import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.spi.Identity;
import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteMpregClient;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The clients with which an application acts as its callers, one for each user.
 *
 * <p><b>Bounds.</b> Beyond 1,000 users the least recently used client is dropped. A bridged one is
 * closed once its open requests have ended.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class CallerClients implements AutoCloseable {
    static final int MAX_CLIENTS = 1_000;

    /** The time for a thread that has just got a dropped client to make its request. */
    private static final Duration GRACE = Duration.ofSeconds(5);

    private final Application application;
    private final Callers callers;
    private final Map<Identity, AttachedNode> clients = new LinkedHashMap<>(16, 0.75f, true);
    private final Set<RemoteMpregClient> bridged = ConcurrentHashMap.newKeySet();

    CallerClients(Application application) {
        this.application = application;
        this.callers =
                new Callers(
                        ServerSecurity.find(),
                        application.settings().identity().actsAsCaller(),
                        application.threads()::millis);
    }

    Callers callers() {
        return callers;
    }

    /** Returns the attachment for this thread, given the application's own. */
    AttachedNode acting(AttachedNode own) {
        if (!callers.actsAsCaller()) {
            return own;
        }
        Identity caller = callers.current();
        return caller.isNone() ? own : of(caller, own);
    }

    synchronized AttachedNode of(Identity caller, AttachedNode own) {
        AttachedNode known = clients.get(caller);
        if (known != null && known.node().equals(own.node())) {
            return known;
        }
        AttachedNode made = new AttachedNode(open(caller, own), own.attachment(), own.node());
        clients.put(caller, made);
        if (clients.size() > MAX_CLIENTS) {
            Iterator<AttachedNode> oldest = clients.values().iterator();
            if (oldest.next().client() instanceof RemoteMpregClient session) {
                closeWhenIdle(session);
            }
            oldest.remove();
        }
        return made;
    }

    private MpregClient open(Identity caller, AttachedNode own) {
        if (own.node().isPresent()) {
            return own.node()
                    .get()
                    .as(caller)
                    .client(application.name(), application.codec(), application.context());
        }
        RemoteMpregClient session =
                MpregClients.bridge(
                        application.name(),
                        caller,
                        new ApplicationCodec.Unbound(application.codec()),
                        new BorrowedThreads(application.threads()));
        bridged.add(session);
        return session;
    }

    private void closeWhenIdle(RemoteMpregClient session) {
        application
                .threads()
                .after(
                        GRACE,
                        () -> {
                            if (session.openRequests() > 0) {
                                closeWhenIdle(session);
                            } else if (bridged.remove(session)) {
                                session.close();
                            }
                        });
    }

    /** Drops the clients of a node that was replaced, so that its classes can be unloaded. */
    synchronized void forget() {
        clients.clear();
    }

    @Override
    public void close() {
        forget();
        bridged.forEach(RemoteMpregClient::close);
        bridged.clear();
    }
}
