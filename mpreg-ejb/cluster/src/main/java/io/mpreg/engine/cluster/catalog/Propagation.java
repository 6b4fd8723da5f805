package io.mpreg.engine.cluster.catalog;

import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.time.Timers;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The wait until all members have this member's changes. One round of confirmations is in flight;
 * callers that arrive meanwhile share the next.
 *
 * <p><b>Threads.</b> Thread-safe. Futures complete outside its lock.
 */
final class Propagation {
    private final OwnEntries own;
    private final Timers timers;
    private final Duration timeout;
    private final Map<Member, Long> confirmed = new LinkedHashMap<>();

    /** The members that missed a round and have not answered since. */
    private final Set<Member> silent = new HashSet<>();

    private final Set<Member> awaited = new HashSet<>();
    private @Nullable Round round;
    private @Nullable CompletableFuture<Void> next;

    private record Round(long version, CompletableFuture<Void> done, Timers.Timer timer) {}

    Propagation(OwnEntries own, Timers timers, Duration timeout) {
        this.own = own;
        this.timers = timers;
        this.timeout = timeout;
    }

    CompletableFuture<Void> await() {
        CompletableFuture<Void> mine;
        synchronized (this) {
            if (next == null) {
                next = new CompletableFuture<>();
            }
            mine = next.copy();
        }
        advance();
        return mine;
    }

    synchronized void add(Member member) {
        confirmed.put(member, 0L);
    }

    void drop(Member member) {
        synchronized (this) {
            confirmed.remove(member);
            silent.remove(member);
            awaited.remove(member);
        }
        advance();
    }

    /** Asks a member again whose confirmation may have been lost. */
    synchronized void retry(Member member) {
        if (silent.remove(member) || awaited.contains(member)) {
            own.sendVersion(CatalogFrame.CONFIRM, member);
        }
    }

    void confirmed(Member member, long version) {
        synchronized (this) {
            confirmed.replace(member, version);
            silent.remove(member);
            if (round != null && version >= round.version) {
                awaited.remove(member);
            }
        }
        advance();
    }

    private void timedOut(long version) {
        synchronized (this) {
            if (round != null && round.version == version) {
                silent.addAll(awaited);
                awaited.clear();
            }
        }
        advance();
    }

    private void advance() {
        CompletableFuture<Void> done;
        while ((done = nextFinished()) != null) {
            done.complete(null);
        }
    }

    private synchronized @Nullable CompletableFuture<Void> nextFinished() {
        if (!awaited.isEmpty()) {
            return null;
        }
        Round finished = round;
        if (finished != null) {
            round = null;
            finished.timer.cancel();
            return finished.done;
        }
        CompletableFuture<Void> done = next;
        if (done == null) {
            return null;
        }
        next = null;
        long version = own.flush();
        confirmed.forEach(
                (member, has) -> {
                    if (has < version) {
                        own.sendVersion(CatalogFrame.CONFIRM, member);
                        if (!silent.contains(member)) {
                            awaited.add(member);
                        }
                    }
                });
        if (awaited.isEmpty()) {
            return done;
        }
        round = new Round(version, done, timers.schedule(timeout, () -> timedOut(version)));
        return null;
    }
}
