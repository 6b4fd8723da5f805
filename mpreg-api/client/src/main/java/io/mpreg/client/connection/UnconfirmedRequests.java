package io.mpreg.client.connection;

import io.mpreg.api.MpregException;
import io.mpreg.client.link.Link;
import io.mpreg.client.request.LinkTerms;
import io.mpreg.client.request.Request;
import io.mpreg.wire.text.LogText;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The requests of one link whose replies nobody waits for. They have ids of a range of their own,
 * so two counters replace their entries in {@link PendingRequests}. The node treats them like any
 * other request.
 *
 * <p><b>Bounds.</b> Nothing is sent while 4,096 requests, half of the node's limit or about 8 MiB
 * are unanswered.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads; replies arrive one at a time.
 */
final class UnconfirmedRequests {

    private static final System.Logger LOG = System.getLogger(UnconfirmedRequests.class.getName());

    /** Other requests would need centuries to reach this id. */
    private static final long BASE = 1L << 55;

    private static final int MAX_REQUESTS = 4096;
    private static final long MAX_BYTES = 8 << 20;

    private final String target;
    private final AtomicLong sent = new AtomicLong(BASE);
    private final AtomicLong answered = new AtomicLong(BASE);
    private long refused;

    UnconfirmedRequests(String target) {
        this.target = target;
    }

    /** Returns whether an id belongs to an unconfirmed request. */
    static boolean owns(long id) {
        return id > BASE;
    }

    /**
     * Sends a request of about this size; returns false if the window is full or the link refuses.
     */
    boolean send(Request request, int bytes, Link link, LinkTerms terms) {
        long open = open();
        if (open >= Math.min(MAX_REQUESTS, terms.maxRequests() / 2) || open * bytes >= MAX_BYTES) {
            return false;
        }
        request.limitTo(terms);
        try {
            link.send(request, sent.incrementAndGet(), open < PendingRequests.FEW);
            return true;
        } catch (MpregException e) {
            // The caller sends it with a confirmation, which waits for a new link or throws.
            ended(1);
            return false;
        } catch (RuntimeException | Error e) {
            ended(1);
            throw e;
        }
    }

    /** Returns the number of unanswered requests. */
    int open() {
        long done = answered.get();
        return (int) (sent.get() - done);
    }

    /** Counts requests that were answered, or could not be sent. */
    void ended(int requests) {
        answered.addAndGet(requests);
    }

    /** Logs the first refusal, the second, the fourth, and so on. */
    void refused(MpregException why) {
        if (Long.bitCount(++refused) == 1) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0} has refused an unconfirmed publication ({1} on this connection): {2}",
                    target,
                    refused,
                    LogText.of(why).toString());
        }
    }

    /** Logs the requests that a broken link may have lost. */
    void linkLost() {
        if (open() > 0) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "up to {0} unconfirmed publications are lost with the connection to {1}",
                    open(),
                    target);
        }
    }
}
