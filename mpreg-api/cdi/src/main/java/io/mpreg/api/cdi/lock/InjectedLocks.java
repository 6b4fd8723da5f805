package io.mpreg.api.cdi.lock;

import io.mpreg.api.Attachment;
import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Registration;
import io.mpreg.api.cdi.node.AttachedNode;
import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.cdi.node.TrackedRegistration;
import io.mpreg.api.cdi.receiver.Listeners;
import io.mpreg.api.lock.FencedLock;
import io.mpreg.api.lock.LeadershipListener;
import io.mpreg.api.lock.LockClient;
import io.mpreg.api.lock.LockInfo;
import io.mpreg.api.lock.LockSpec;
import io.mpreg.wire.text.LogText;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * The locks of the current node, for one application. A campaign survives the node's replacement,
 * and a lock does not.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class InjectedLocks implements LockClient {

    private static final System.Logger LOG = System.getLogger(InjectedLocks.class.getName());

    private final NodeTracker node;
    private final Listeners listeners;
    private final BooleanSupplier inTransaction;
    private final AtomicBoolean warned = new AtomicBoolean();
    private final DirectLocks direct = new DirectLocks();
    private final Set<Registration> campaigns = ConcurrentHashMap.newKeySet();

    /**
     * Creates the locks of an application.
     *
     * @param inTransaction tells whether the calling thread has a JTA transaction
     */
    public InjectedLocks(NodeTracker node, Listeners listeners, BooleanSupplier inTransaction) {
        this.listeners = listeners;
        this.inTransaction = inTransaction;
        this.node = node;
    }

    @Override
    public Optional<FencedLock> tryAcquire(LockSpec spec) {
        return acquire(spec).map(this::watched);
    }

    /** Acquires a lock for a caller that keeps it until its transaction has ended. */
    FencedLock hold(LockSpec spec) {
        return acquire(spec)
                .orElseThrow(
                        () ->
                                MpregException.of(
                                        ErrorCode.TIMED_OUT,
                                        "lock '"
                                                + spec.name()
                                                + "' has not become free in time; raise waitFor, or see its holder with 'mpreg lock ls'",
                                        Map.of("lock", spec.name())));
    }

    private Optional<FencedLock> acquire(LockSpec spec) {
        AttachedNode at = node.attach();
        Optional<FencedLock> lock = at.client().locks().tryAcquire(spec);
        return at.attachment() == Attachment.SHARED ? lock.map(direct::track) : lock;
    }

    /* The node's client knows whether it holds the lock itself. */
    @Override
    public FencedLock acquire(String lock, Duration wait) {
        AttachedNode at = node.attach();
        FencedLock held = at.client().locks().acquire(lock, wait);
        return watched(at.attachment() == Attachment.SHARED ? direct.track(held) : held);
    }

    /** Makes a lock that was taken in a transaction warn if it is closed before that has ended. */
    private FencedLock watched(FencedLock held) {
        if (warned.get() || !inTransaction.getAsBoolean()) {
            return held;
        }
        return new ForwardingLock(held) {
            @Override
            boolean hasEnded() {
                return false;
            }

            @Override
            public void close() {
                if (inTransaction.getAsBoolean() && !warned.getAndSet(true)) {
                    LOG.log(
                            System.Logger.Level.WARNING,
                            "application ''{0}'' releases lock ''{1}'' before its JTA transaction has committed, so the next holder can read the old rows and overwrite the update. An EJB method has a transaction by default. Use @MpregLocked, which waits for the commit",
                            node.application().name(),
                            LogText.of(name()));
                }
                lock.close();
            }
        };
    }

    @Override
    public CompletionStage<Optional<FencedLock>> acquireAsync(LockSpec spec) {
        AttachedNode at = node.attach();
        CompletionStage<Optional<FencedLock>> lock = at.client().locks().acquireAsync(spec);
        return at.attachment() == Attachment.SHARED
                ? direct.track(lock.toCompletableFuture())
                : lock;
    }

    @Override
    public Registration lead(LockSpec spec, LeadershipListener listener) {
        TrackedRegistration<Registration> tracked =
                node.register(
                        listeners.other(
                                "the campaign for lock '" + spec.name() + "'",
                                (client, id) -> client.locks().lead(spec, listener)));
        Registration campaign =
                new Registration() {
                    @Override
                    public String id() {
                        return tracked.id();
                    }

                    @Override
                    public void close() {
                        campaigns.remove(this);
                        node.forget(tracked);
                        tracked.close();
                    }
                };
        campaigns.add(campaign);
        return campaign;
    }

    @Override
    public List<LockInfo> list() {
        return node.client().locks().list();
    }

    @Override
    public boolean revoke(String lock) {
        return node.client().locks().revoke(lock);
    }

    /** Ends the campaigns, while their listeners can still use the application's beans. */
    public void resign() {
        campaigns.forEach(Registration::close);
    }

    /** Releases the locks that no connection will release. */
    public void release() {
        direct.releaseAll();
    }
}
