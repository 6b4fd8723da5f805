package io.mpreg.api.cdi.lock;

import io.mpreg.api.cdi.bean.CallsInFlight;
import io.mpreg.api.lock.FencedLock;
import io.mpreg.api.lock.LeadershipListener;
import io.mpreg.wire.text.LogText;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The terms of one leader, over all nodes that its application reaches one after the other. The
 * last call of each term is an end, and no term begins while a call of an earlier one runs.
 *
 * <p><b>Threads.</b> Thread-safe. No monitor is held during a call.
 */
final class Leadership {

    private static final System.Logger LOG = System.getLogger(Leadership.class.getName());

    /** The code that leads. */
    interface Leader {
        void begin(FencedLock lock) throws Exception;

        void end() throws Exception;
    }

    private final String description;
    private final Leader leader;
    private final CallsInFlight running = new CallsInFlight();

    /** Keeps the two ends of one term apart. */
    private final ReentrantLock ending = new ReentrantLock();

    /** The term whose end has not been told. Guarded by this. */
    private @Nullable Term current;

    /**
     * Creates a leadership without a term.
     *
     * @param description the leader and its lock, for the log
     */
    Leadership(String description, Leader leader) {
        this.description = description;
        this.leader = leader;
    }

    /** Returns the listener for the campaign at one node. */
    LeadershipListener listener() {
        return new Campaign();
    }

    /** Tells the end of the present term on this thread, and begins no further one. */
    void stop() {
        Term last;
        synchronized (this) {
            running.stop();
            last = current;
            current = null;
        }
        if (last != null) {
            tellEnd(last);
        }
    }

    /** Waits after {@link #stop} until the leader's calls have returned. */
    void awaitCalls(Duration limit) {
        if (running.await(limit) > 0) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0} is still at work {1} after its end; its lock is released regardless",
                    description,
                    limit);
        }
    }

    private void run(Term term) {
        boolean failed = true;
        try {
            LOG.log(System.Logger.Level.INFO, "{0} begins to lead", description);
            leader.begin(term);
            failed = false;
        } catch (Exception | Error e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    description
                            + " has failed to begin; it gives the leadership up, and competes again later",
                    LogText.of(e));
        } finally {
            // After an end that did not wait, the beginning may have started further work.
            if (failed ? !end(term) : !isCurrent(term)) {
                tellEnd(term);
            }
            running.leave();
        }
        if (failed) {
            term.lock.close();
        }
    }

    private synchronized boolean isCurrent(Term term) {
        return current == term;
    }

    /** Tells the end of a term; returns false if another thread has done so. */
    private boolean end(Term term) {
        synchronized (this) {
            if (current != term || !running.enter()) {
                return false;
            }
            current = null;
        }
        try {
            tellEnd(term);
        } finally {
            running.leave();
        }
        return true;
    }

    private void tellEnd(Term term) {
        ending.lock();
        try {
            leader.end();
            LOG.log(System.Logger.Level.INFO, "{0} has ceased to lead", description);
        } catch (Exception | Error e) {
            LOG.log(System.Logger.Level.WARNING, description + " has failed to end", LogText.of(e));
        } finally {
            ending.unlock();
            term.told.complete(null);
        }
    }

    /**
     * The calls of one node. They come on different threads, so an end can overtake its beginning.
     */
    private final class Campaign implements LeadershipListener {
        // Guarded by the leadership.
        private long elections;
        private long ends;
        private @Nullable Term latest;

        @Override
        public void elected(FencedLock lock) {
            Term term = admit(lock);
            if (term == null) {
                lock.close();
            } else {
                run(term);
            }
        }

        private @Nullable Term admit(FencedLock lock) {
            synchronized (Leadership.this) {
                elections++;
                if (elections <= ends || current != null || !running.isIdle() || !running.enter()) {
                    return null;
                }
                latest = new Term(lock);
                current = latest;
                return latest;
            }
        }

        @Override
        public void deposed() {
            Term term;
            synchronized (Leadership.this) {
                ends++;
                term = latest;
                latest = null;
            }
            if (term != null && !end(term) && !ending.isHeldByCurrentThread()) {
                // The return releases the lock, and another thread may still be telling the end.
                term.told.join();
            }
        }
    }

    /** The lock as its leader sees it: held until the end is told, which is before the release. */
    private final class Term extends ForwardingLock {
        private final CompletableFuture<Void> told = new CompletableFuture<>();

        Term(FencedLock lock) {
            super(lock);
        }

        @Override
        boolean hasEnded() {
            return !isCurrent(this);
        }

        @Override
        public void close() {
            // Otherwise the thread that tells the end releases the lock, when the leader has
            // stopped.
            if (end(this)) {
                lock.close();
            }
        }
    }
}
