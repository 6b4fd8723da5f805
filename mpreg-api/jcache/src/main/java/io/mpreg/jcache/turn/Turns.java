package io.mpreg.jcache.turn;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.cache.CacheClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The turns of one cache object's threads at its keys. A turn is a lock that keeps them from
 * spoiling each other's attempts, and on demand a {@link Claim} that does so for all nodes.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class Turns {
    /** The time for which a dead or stuck holder delays the others. */
    private static final Duration LEASE = Duration.ofSeconds(10);

    /** The locks of the keys that a thread is at. Stripes would let unrelated loaders block. */
    private final Map<String, KeyLock> locks = new ConcurrentHashMap<>();

    private static final class KeyLock {
        final ReentrantLock lock = new ReentrantLock(true);

        /** Guarded by the map. */
        int users;

        /** Guarded by the lock. */
        boolean claimed;

        /** Guarded by the lock. */
        int entries;
    }

    /**
     * Takes the lock of a key. After the lease it goes on without, so that listeners and processors
     * that change each other's keys do not deadlock.
     */
    public Turn take(String name) {
        KeyLock key =
                locks.compute(
                        name,
                        (same, present) -> {
                            KeyLock next = present == null ? new KeyLock() : present;
                            next.users++;
                            return next;
                        });
        try {
            // The timed call fails for an interrupted thread even if the lock is free.
            boolean locked =
                    (!key.lock.hasQueuedThreads() && key.lock.tryLock())
                            || key.lock.tryLock(LEASE.toSeconds(), TimeUnit.SECONDS);
            return new Turn(name, key, locked);
        } catch (InterruptedException e) {
            leave(name);
            Thread.currentThread().interrupt();
            throw interrupted();
        }
    }

    /**
     * Claims the keys of turns in their order. Those in front of the first busy key share their
     * round trips.
     */
    public static void claimAll(CacheClient region, List<Turn> turns) {
        List<Turn> open = turns.stream().filter(turn -> !turn.isWithinOwnClaim()).toList();
        List<Claim> claims =
                open.stream().map(turn -> new Claim(region, turn.name, LEASE)).toList();
        int taken = Claim.takeFree(region, claims);
        for (int i = 0; i < open.size(); i++) {
            if (i < taken) {
                open.get(i).hold(claims.get(i));
            } else {
                open.get(i).claim(region, Duration.ZERO);
            }
        }
    }

    /** Works like {@link Turn#release} for several turns, in the round trips of one. */
    public static void releaseAll(CacheClient region, List<Turn> turns) {
        List<Claim> held = new ArrayList<>();
        for (Turn turn : turns) {
            if (turn.claim != null) {
                held.add(turn.claim);
                turn.forget();
            }
        }
        Claim.releaseAll(region, held);
    }

    private void leave(String name) {
        locks.computeIfPresent(name, (same, key) -> --key.users == 0 ? null : key);
    }

    static MpregException interrupted() {
        return MpregException.of(
                ErrorCode.CANCELLED,
                "the thread was interrupted while it waited for its turn at a key");
    }

    /** One thread's turn at a key. */
    public final class Turn implements AutoCloseable {
        private final String name;
        private final KeyLock key;
        private final boolean locked;
        private final int entry;
        private @Nullable Claim claim;

        private Turn(String name, KeyLock key, boolean locked) {
            this.name = name;
            this.key = key;
            this.locked = locked;
            this.entry = locked ? ++key.entries : 0;
        }

        /** Joins the line if somebody on any node has formed one. */
        public void respectLine(CacheClient region) {
            if (Claim.hasLine(region, name)) {
                claim(region, Duration.ZERO);
            }
        }

        /**
         * Waits until no other node's cache changes the key.
         *
         * @param work the time that the holder is known to need
         */
        public void claim(CacheClient region, Duration work) {
            release();
            if (isWithinOwnClaim()) {
                return;
            }
            Claim next = new Claim(region, name, LEASE.plus(work.multipliedBy(2)));
            hold(next);
            try {
                next.await();
            } catch (MpregLimitException full) {
                // A full region must still take removals, which are atomic without a claim too.
                release();
            } catch (MpregUnavailableException absent) {
                // A release would wait for the node once more.
                forget();
                throw absent;
            }
        }

        /** Returns whether this thread has taken another turn at the key within this one. */
        public boolean wasReentered() {
            return locked && key.entries != entry;
        }

        /** Lets the next in the line go on; the lock stays. */
        public void release() {
            Claim held = claim;
            if (held != null) {
                forget();
                held.release();
            }
        }

        /* A loader or writer may call the cache, within its thread's claim. */
        private boolean isWithinOwnClaim() {
            return locked && key.claimed;
        }

        private void hold(Claim next) {
            claim = next;
            if (locked) {
                key.claimed = true;
            }
        }

        private void forget() {
            claim = null;
            if (locked) {
                key.claimed = false;
            }
        }

        @Override
        public void close() {
            try {
                release();
            } finally {
                if (locked) {
                    key.lock.unlock();
                }
                leave(name);
            }
        }
    }
}
