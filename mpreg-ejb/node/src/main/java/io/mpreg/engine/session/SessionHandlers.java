package io.mpreg.engine.session;

import io.mpreg.engine.session.cache.CacheOperations;
import io.mpreg.engine.session.core.OperationContext;
import io.mpreg.engine.session.core.SessionCore;
import io.mpreg.engine.session.core.SessionHost;
import io.mpreg.engine.session.lock.LockOperations;
import io.mpreg.engine.session.queue.ConsumerOperations;
import io.mpreg.engine.session.queue.TemporaryOperations;
import io.mpreg.engine.session.rpc.ProviderOperations;
import io.mpreg.engine.session.spi.SessionClient;
import io.mpreg.engine.session.topic.TopicOperations;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The stateful operation handlers of a session. Each is created on first use, so an idle session
 * has none.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class SessionHandlers implements OperationContext {

    private final SessionCore session;
    private volatile @Nullable TopicOperations topics;
    private volatile @Nullable ConsumerOperations consumers;
    private volatile @Nullable ProviderOperations providers;
    private volatile @Nullable CacheOperations cache;
    private volatile @Nullable LockOperations locks;
    private @Nullable TemporaryOperations temporaries;

    SessionHandlers(SessionCore session) {
        this.session = session;
    }

    SessionCore core() {
        return session;
    }

    @Override
    public SessionHost host() {
        return session.host();
    }

    @Override
    public SessionClient client() {
        return session.client();
    }

    @Override
    public Optional<SessionCore> session() {
        return Optional.of(session);
    }

    TopicOperations topics() {
        TopicOperations known = topics;
        if (known != null) {
            return known;
        }
        synchronized (this) {
            if (topics == null) {
                topics = new TopicOperations(session);
            }
            return topics;
        }
    }

    ConsumerOperations consumers() {
        ConsumerOperations known = consumers;
        if (known != null) {
            return known;
        }
        synchronized (this) {
            if (consumers == null) {
                consumers = new ConsumerOperations(session);
            }
            return consumers;
        }
    }

    ProviderOperations providers() {
        ProviderOperations known = providers;
        if (known != null) {
            return known;
        }
        synchronized (this) {
            if (providers == null) {
                providers = new ProviderOperations(session);
            }
            return providers;
        }
    }

    CacheOperations cache() {
        CacheOperations known = cache;
        if (known != null) {
            return known;
        }
        synchronized (this) {
            if (cache == null) {
                cache = new CacheOperations(this);
                if (session.isClosed()) {
                    cache.close();
                }
            }
            return cache;
        }
    }

    LockOperations locks() {
        LockOperations known = locks;
        if (known != null) {
            return known;
        }
        synchronized (this) {
            if (locks == null) {
                locks = new LockOperations(session);
            }
            return locks;
        }
    }

    synchronized TemporaryOperations temporaries() {
        if (temporaries == null) {
            temporaries = new TemporaryOperations(session);
        }
        return temporaries;
    }

    /** Ends everything that was registered through the session. */
    synchronized void close() {
        session.client().disconnected(session.isClosedByClient() && !session.isEndExpected());
        if (topics != null) {
            topics.close();
        }
        if (consumers != null) {
            consumers.close();
        }
        if (temporaries != null) {
            temporaries.close();
        }
        if (providers != null) {
            providers.close();
        }
        if (locks != null) {
            locks.close();
        }
        if (cache != null) {
            cache.close();
        }
    }
}
