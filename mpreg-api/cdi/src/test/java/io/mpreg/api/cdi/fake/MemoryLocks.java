package io.mpreg.api.cdi.fake;

import io.mpreg.api.Registration;
import io.mpreg.api.lock.FencedLock;
import io.mpreg.api.lock.LeadershipListener;
import io.mpreg.api.lock.LockSpec;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** The campaigns at a {@link MemoryNode}. A test calls their listeners itself. */
public final class MemoryLocks {

    public final BlockingQueue<LeadershipListener> campaigns = new LinkedBlockingQueue<>();
    private final MemoryNode node;

    MemoryLocks(MemoryNode node) {
        this.node = node;
    }

    /** Returns a lock that is always held, and runs an action when it is closed. */
    public static FencedLock granted(long fence, Runnable onClose) {
        return Partial.of(FencedLock.class, new Grant("", fence, true, onClose));
    }

    record Grant(String name, long fence, boolean isHeld, Runnable onClose) {
        void onLost(Runnable unusedAction) {}

        void close() {
            onClose.run();
        }
    }

    Optional<FencedLock> tryAcquire(LockSpec spec) {
        String what = "lock " + spec.name();
        node.add(what);
        return Optional.of(
                Partial.of(
                        FencedLock.class,
                        new Grant(spec.name(), 1, true, () -> node.remove(what))));
    }

    Registration lead(LockSpec spec, LeadershipListener listener) {
        String what = "campaign " + spec.name();
        campaigns.add(listener);
        node.add(what);
        return new Registration() {
            @Override
            public String id() {
                return spec.name();
            }

            @Override
            public void close() {
                node.remove(what);
            }
        };
    }
}
