package io.mpreg.history;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * The history of one fenced lock, and its check.
 *
 * <p>A holder <i>believes</i> from the return of its grant until its release begins or it learns of
 * the loss. A lease <i>may exist</i> from the start of an attempt that is not refused, until its
 * release is answered, a higher fence is granted, or it has lingered since its caller's last word.
 *
 * <table>
 *   <caption>Violations</caption>
 *   <tr><td>{@code overlap}<td>two holders believed at the same time
 *   <tr><td>{@code repeated}<td>two grants have one fence
 *   <tr><td>{@code fell}<td>a caller asked or believed after a higher fence than its own was known
 *   <tr><td>{@code unexplained}<td>an attempt was refused while no lease may have existed
 * </table>
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class LockAudit {
    private static final long NEVER = Long.MAX_VALUE;

    private enum Answer {
        NONE,
        GRANTED,
        REFUSED
    }

    private final LongSupplier nanoTime;
    private final long origin;
    private final long linger;
    private final List<Attempt> attempts = new ArrayList<>();

    /** The ends of the disturbances by their starts. */
    private final NavigableMap<Long, Long> disturbances = new TreeMap<>();

    private long lastMoment;

    /**
     * Starts a history.
     *
     * @param linger the longest time for which an undisturbed cluster keeps a lease after its
     *     caller's last word: the lease's time, a wait that may still end in a grant, and a margin
     */
    public LockAudit(LongSupplier nanoTime, Duration linger) {
        this.nanoTime = nanoTime;
        this.origin = nanoTime.getAsLong();
        this.linger = linger.toNanos();
    }

    /** Returns a time that no other event has, also on a clock that stands still. */
    private long now() {
        lastMoment = Math.max(lastMoment + 1, nanoTime.getAsLong() - origin);
        return lastMoment;
    }

    /** Records an attempt before it starts. */
    public synchronized Attempt acquiring(String caller) {
        Attempt attempt = new Attempt(caller, now());
        attempts.add(attempt);
        return attempt;
    }

    /** Records the start of a fault. Leases may outlast it, and linger anew from its end. */
    public synchronized void disturbed() {
        if (disturbances.isEmpty() || disturbances.lastEntry().getValue() != NEVER) {
            disturbances.put(now(), NEVER);
        }
    }

    /** Records that the cluster is whole again. */
    public synchronized void recovered() {
        disturbances.replaceAll((start, end) -> end == NEVER ? now() : end);
    }

    /** Checks the history so far. Grants count as succeeded. */
    public synchronized AuditResult check() {
        List<Attempt> grants = answered(Answer.GRANTED);
        List<Attempt> uncertain = answered(Answer.NONE);
        List<String> violations = new ArrayList<>();
        NavigableMap<Long, Long> leases = new TreeMap<>();
        uncertain.forEach(attempt -> leases.put(attempt.invoked, latestEnd(attempt)));
        checkBeliefs(grants, violations);
        checkFences(grants, leases, violations);
        checkRefusals(leases, violations);
        return new AuditResult(grants.size(), uncertain.size(), violations);
    }

    /** Returns the number of refused attempts. */
    public synchronized int refusals() {
        return answered(Answer.REFUSED).size();
    }

    private List<Attempt> answered(Answer answer) {
        return attempts.stream().filter(attempt -> attempt.answer == answer).toList();
    }

    private static void checkBeliefs(List<Attempt> grants, List<String> violations) {
        List<Attempt> believers = new ArrayList<>(grants);
        believers.removeIf(grant -> !grant.believed());
        believers.sort(Comparator.comparingLong(grant -> grant.returned));
        Attempt longest = null;
        for (Attempt next : believers) {
            if (longest != null && next.overlaps(longest)) {
                violations.add("overlap: " + longest + ", and " + next);
            }
            if (longest == null || next.beliefEnd() > longest.beliefEnd()) {
                longest = next;
            }
        }
    }

    /** Checks the grants from the highest fence down, and adds the ends of leases by starts. */
    private void checkFences(
            List<Attempt> grants, Map<Long, Long> leases, List<String> violations) {
        List<Attempt> falling = new ArrayList<>(grants);
        falling.sort(Comparator.<Attempt>comparingLong(grant -> grant.fence).reversed());
        Attempt previous = null;
        Attempt firstHigher = null;
        for (Attempt grant : falling) {
            long superseded = firstHigher == null ? NEVER : firstHigher.returned;
            leases.put(grant.invoked, Math.min(latestEnd(grant), superseded));
            if (previous != null && previous.fence == grant.fence) {
                violations.add("repeated: " + grant + ", and " + previous);
            } else if (firstHigher != null
                    && superseded < (grant.believed() ? grant.beliefEnd() : grant.invoked)
                    && !grant.overlaps(firstHigher)) {
                violations.add("fell: " + grant + ", after " + firstHigher);
            }
            firstHigher = grant.returned < superseded ? grant : firstHigher;
            previous = grant;
        }
    }

    private void checkRefusals(NavigableMap<Long, Long> leases, List<String> violations) {
        long latest = 0;
        for (Map.Entry<Long, Long> lease : leases.entrySet()) {
            latest = Math.max(latest, lease.getValue());
            lease.setValue(latest);
        }
        for (Attempt refusal : answered(Answer.REFUSED)) {
            Map.Entry<Long, Long> before = leases.floorEntry(refusal.returned);
            if (before == null || before.getValue() < refusal.invoked) {
                violations.add("unexplained: " + refusal);
            }
        }
    }

    private long latestEnd(Attempt attempt) {
        if (attempt.released != NEVER || attempt.lastWord == NEVER) {
            return attempt.released;
        }
        long from = attempt.lastWord;
        while (from != NEVER) {
            Map.Entry<Long, Long> fault = disturbances.floorEntry(from + linger);
            if (fault == null || fault.getValue() <= from) {
                return from + linger;
            }
            from = fault.getValue();
        }
        return NEVER;
    }

    private static String millis(long moment) {
        return moment == NEVER ? "the end" : moment / 1e6 + " ms";
    }

    /** An attempt to acquire the lock, and the lease that it may get. */
    public final class Attempt {
        private final String caller;
        private final long invoked;
        private Answer answer = Answer.NONE;
        private long fence;
        private long returned = NEVER;
        private long deadline = NEVER;
        private long gaveUp = NEVER;
        private long lastWord = NEVER;
        private long released = NEVER;

        private Attempt(String caller, long invoked) {
            this.caller = caller;
            this.invoked = invoked;
        }

        /** Records a grant. Its holder believes from now on, unless its deadline has passed. */
        public void granted(long fence) {
            synchronized (LockAudit.this) {
                answer = Answer.GRANTED;
                returned = now();
                this.fence = fence;
            }
        }

        /** Records the answer that another holds the lock. */
        public void refused() {
            synchronized (LockAudit.this) {
                answer = Answer.REFUSED;
                returned = now();
            }
        }

        /**
         * Sets the time at which the belief ends by itself, for a holder that no client library
         * tells of a loss: the start of its last successful request plus the lease's time.
         */
        public void believesUntil(long nanoTime) {
            synchronized (LockAudit.this) {
                deadline = nanoTime - origin;
            }
        }

        /**
         * Records that the caller neither believes nor renews from now on: its attempt has failed,
         * its release is about to begin, it has learnt of the loss, or it vanishes.
         */
        public void ended() {
            synchronized (LockAudit.this) {
                lastWord = now();
                gaveUp = Math.min(gaveUp, lastWord);
            }
        }

        /** Records that the caller renews no more, but believes until its deadline. */
        public void silent() {
            synchronized (LockAudit.this) {
                lastWord = now();
            }
        }

        /** Records an answer by which the lease no longer exists, such as that to a release. */
        public void released() {
            synchronized (LockAudit.this) {
                released = Math.min(released, now());
                gaveUp = Math.min(gaveUp, released);
            }
        }

        private long beliefEnd() {
            return Math.min(deadline, gaveUp);
        }

        private boolean believed() {
            return returned < beliefEnd();
        }

        private boolean overlaps(Attempt other) {
            return Math.max(returned, other.returned) < Math.min(beliefEnd(), other.beliefEnd());
        }

        @Override
        public String toString() {
            synchronized (LockAudit.this) {
                String asked = caller + " asked at " + millis(invoked);
                return switch (answer) {
                    case NONE -> asked;
                    case REFUSED -> asked + " and was refused at " + millis(returned);
                    case GRANTED ->
                            "%s, got fence %d at %s and believed until %s"
                                    .formatted(asked, fence, millis(returned), millis(beliefEnd()));
                };
            }
        }
    }
}
