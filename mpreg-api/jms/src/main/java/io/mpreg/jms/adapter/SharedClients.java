package io.mpreg.jms.adapter;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.jms.link.ConnectionOptions;
import io.mpreg.jms.link.ConnectionScope;
import io.mpreg.jms.link.ConnectionThreads;
import io.mpreg.jms.link.LocalLink;
import io.mpreg.jms.link.NodeLink;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The clients of an adapter, one for each login. A remote one connects at its first use and ends
 * with its last connection. Those of this server's node are as many as the configuration names.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class SharedClients {

    /** Applications start beside the node, and may need it before it is there. */
    private static final long START_MS = 60_000;

    private final ConnectionThreads threads = ConnectionThreads.own();
    private final long startedAt = threads.millis();

    // Guarded by this.
    private final Map<Login, Shared> clients = new HashMap<>();
    private boolean closed;

    SharedClients() {
        // The timer's thread would keep the class loader of the application that first needs it.
        threads.after(Duration.ZERO, () -> {});
    }

    /** The users of a client, by how long they wait for the node of this server. */
    enum User {
        /** Waits through a redeployment, and longer while the server starts. */
        APPLICATION,
        /** Waits only for the first node, so that the first recovery can succeed. */
        TRANSACTION_MANAGER,
        /** Tries again by itself, and must not delay the server's stop. */
        BEAN
    }

    /** Returns the scope of a new connection, without a request to the node. Close its link. */
    synchronized ConnectionScope open(Login login, ConnectionOptions options, User user) {
        if (closed) {
            throw stopped();
        }
        Shared shared = clients.computeIfAbsent(login, Shared::new);
        Handle handle = new Handle(shared, user);
        shared.handles++;
        return shared.scope.sibling(handle, options);
    }

    ConnectionThreads threads() {
        return threads;
    }

    static MpregException stopped() {
        return MpregException.of(
                ErrorCode.UNAVAILABLE,
                "the resource adapter has stopped; restart the application after it");
    }

    private void release(Shared shared) {
        synchronized (this) {
            if (--shared.handles > 0 || shared.login.isLocal()) {
                return;
            }
            clients.remove(shared.login, shared);
        }
        shared.close();
    }

    void close() {
        List<Shared> all;
        synchronized (this) {
            closed = true;
            all = List.copyOf(clients.values());
            clients.clear();
        }
        all.forEach(Shared::close);
        threads.close();
    }

    /** The client of one login. */
    private final class Shared implements NodeLink {
        final Login login;
        final LocalLink local;
        final ConnectionScope scope;
        final Map<Handle, Runnable> lossActions = new ConcurrentHashMap<>();

        /** Guarded by the clients. */
        int handles;

        private final AtomicReference<@Nullable NodeLink> remote = new AtomicReference<>();
        private volatile boolean ended;

        Shared(Login login) {
            this.login = login;
            this.local = new LocalLink(login.application(), login.actsAs());
            this.scope = ConnectionScope.of(this, threads, ConnectionOptions.DEFAULT);
        }

        @Override
        public MpregClient client() {
            return client(User.APPLICATION);
        }

        MpregClient client(User user) {
            if (ended) {
                throw stopped();
            }
            if (login.isLocal()) {
                return local.client(() -> patience(user));
            }
            NodeLink known = remote.get();
            return (known == null ? connect() : known).client();
        }

        private Duration patience(User user) {
            long usual = LocalLink.PATIENCE.toMillis();
            long start = local.hasAttached() ? 0 : startedAt + START_MS - threads.millis();
            return Duration.ofMillis(
                    switch (user) {
                        case APPLICATION -> Math.max(usual, start);
                        case TRANSACTION_MANAGER -> Math.max(0, Math.min(usual, start));
                        case BEAN -> 0;
                    });
        }

        /* Without a lock, so that the waits of several callers for an absent node do not add up. */
        private NodeLink connect() {
            NodeLink made = login.connect(threads);
            NodeLink other = remote.compareAndExchange(null, made);
            if (other != null || ended) {
                made.close();
                return other == null ? made : other;
            }
            made.onLoss(() -> lossActions.values().forEach(Runnable::run));
            return made;
        }

        @Override
        public void close() {
            ended = true;
            NodeLink known = remote.get();
            if (known != null) {
                known.close();
            }
        }
    }

    /** The link of one connection. */
    private final class Handle implements NodeLink {
        private final Shared shared;
        private final User user;
        private final AtomicBoolean open = new AtomicBoolean(true);

        Handle(Shared shared, User user) {
            this.shared = shared;
            this.user = user;
        }

        @Override
        public MpregClient client() {
            return shared.client(user);
        }

        @Override
        public void onLoss(Runnable action) {
            if (!shared.login.isLocal()) {
                shared.lossActions.put(this, action);
            }
        }

        @Override
        public void close() {
            if (open.getAndSet(false)) {
                shared.lossActions.remove(this);
                release(shared);
            }
        }
    }
}
