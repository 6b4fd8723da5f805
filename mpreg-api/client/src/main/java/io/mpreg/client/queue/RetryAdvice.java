package io.mpreg.client.queue;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.api.spi.RefusedStage;
import io.mpreg.client.ClientThreads;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Applies the retry delay that a node advises when a queue is full.
 *
 * <p>Occasional sends always reach the node. Once refusals clearly outnumber accepted messages,
 * further sends to that queue are refused locally until the delay has passed, which spares node,
 * network and client. Then a few probes are let through, and two more for each accepted message, so
 * that the client regains its full rate quickly but not at once.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class RetryAdvice {

    /** The excess of refusals that starts a pause, and the number of probes after it. */
    private static final int MANY = 32;

    /** Further sends allowed for each accepted message. */
    private static final int GROWTH = 2;

    /** The allowance at which a queue is no longer tracked. */
    private static final int ENOUGH = 10_000;

    /** The time to wait for the replies to probes. */
    private static final long TRIAL_MS = 100;

    /** The limit of tracked queues. Sends to other queues always reach the node. */
    private static final int MAX_QUEUES = 1024;

    private static final String ADVICE = "retryAfterMs";

    private final ClientThreads threads;
    private final Map<String, Allowance> queues = new ConcurrentHashMap<>(0);

    RetryAdvice(ClientThreads threads) {
        this.threads = threads;
    }

    /** Returns whether no queue is tracked, so that accepted sends need not be reported. */
    boolean isIdle() {
        return queues.isEmpty();
    }

    /** Returns the local refusal of a send, or null if the send may proceed. */
    @Nullable RefusedStage<SendReceipt> refusal(String queue) {
        Allowance known = queues.get(queue);
        return known == null ? null : known.refusal(threads.millis());
    }

    /** Records that the node accepted a message. */
    void accepted(String queue) {
        Allowance known = queues.get(queue);
        if (known != null && known.accepted()) {
            queues.remove(queue, known);
        }
    }

    /** Records that the node refused a message. */
    void refused(String queue, MpregException failure) {
        if (failure.code() == ErrorCode.LIMIT_REACHED
                && failure.details().get(ADVICE) instanceof Number advice) {
            Allowance known = queues.get(queue);
            if (known == null && queues.size() < MAX_QUEUES) {
                known = queues.computeIfAbsent(queue, name -> new Allowance(failure));
            }
            if (known != null) {
                known.refused(failure, threads.millis() + advice.longValue());
            }
        }
    }

    /** The recent refusals and the allowance of one queue. */
    private static final class Allowance {

        /** Refused minus accepted messages. */
        private int balance;

        /** Remaining sends allowed; unlimited until the first pause. */
        private int left = Integer.MAX_VALUE;

        /** The end of the pause, in milliseconds of the monotonic clock. */
        private volatile long until = Long.MIN_VALUE;

        /** True if the pause only waits for the replies to probes. */
        private boolean probing;

        private volatile RefusedStage<SendReceipt> lastRefusal;

        Allowance(MpregException failure) {
            lastRefusal = new RefusedStage<>(failure);
        }

        @Nullable RefusedStage<SendReceipt> refusal(long now) {
            return now < until || !passes(now) ? lastRefusal : null;
        }

        private synchronized boolean passes(long now) {
            if (probing) {
                // No reply came in time: allow more probes.
                probing = false;
                left = MANY;
            }
            if (left == Integer.MAX_VALUE) {
                return true;
            }
            if (left == 0) {
                probing = true;
                until = now + TRIAL_MS;
                return false;
            }
            left--;
            return true;
        }

        /*
         * Returns whether the queue no longer needs tracking.
         */
        synchronized boolean accepted() {
            balance = Math.max(0, balance - 1);
            if (left == Integer.MAX_VALUE) {
                return balance == 0;
            }
            left = Math.min(ENOUGH, left + GROWTH);
            if (probing) {
                probing = false;
                until = Long.MIN_VALUE;
            }
            return left == ENOUGH && balance == 0;
        }

        synchronized void refused(MpregException failure, long next) {
            if (++balance < MANY) {
                return;
            }
            balance = 0;
            left = MANY;
            probing = false;
            lastRefusal = new RefusedStage<>(failure);
            until = next;
        }
    }
}
