package io.mpreg.engine.queue.live;

import io.mpreg.engine.queue.capacity.BoundedCounter;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.state.Candidate;
import io.mpreg.engine.queue.state.Candidate.Verdict;
import io.mpreg.engine.selector.MessageSelector;
import java.lang.System.Logger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The part of a scan that runs outside the queue's lock: it reads the messages and evaluates the
 * selector.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @param readAhead the node's budget for messages that are read together
 */
record ScanReader(QueueStore store, BoundedCounter readAhead) {

    private static final Logger LOG = System.getLogger(ScanReader.class.getName());

    /** Returns a verdict for each candidate. */
    List<Verdict> examine(List<Candidate> batch, MessageSelector selector) {
        if (selector.isAll()) {
            return Collections.nCopies(batch.size(), Verdict.MATCHES);
        }
        long[] refs = new long[batch.size()];
        int uncached = 0;
        long bytes = 0;
        for (Candidate candidate : batch) {
            if (candidate.cached() == null) {
                refs[uncached++] = candidate.ref();
                bytes += candidate.size();
            }
        }
        @Nullable MessageContent[] read = new @Nullable MessageContent[uncached];
        boolean together = uncached > 1 && readAhead.take(bytes);
        try {
            if (together) {
                readTogether(refs, read);
            }
            List<Verdict> verdicts = new ArrayList<>(batch.size());
            int next = 0;
            for (Candidate candidate : batch) {
                MessageContent cached = candidate.cached();
                verdicts.add(examine(candidate, cached != null ? cached : read[next++], selector));
            }
            return verdicts;
        } finally {
            readAhead.release(together ? bytes : 0);
        }
    }

    private void readTogether(long[] refs, @Nullable MessageContent[] into) {
        try {
            store.readTogether(refs, into.length, into);
        } catch (RuntimeException e) {
            LOG.log(Logger.Level.DEBUG, "messages are read one by one", e);
        }
    }

    private Verdict examine(
            Candidate candidate, @Nullable MessageContent known, MessageSelector selector) {
        MessageContent content;
        try {
            content = known != null ? known : store.read(candidate.ref());
        } catch (RuntimeException e) {
            // Usually the read fails because another consumer has finished the message. If the
            // record is damaged, the attempt to deliver it reports that.
            return Verdict.UNREADABLE;
        }
        return selector.matches(
                        candidate.id(), candidate.sentAt(), candidate.priority(), content.headers())
                ? Verdict.MATCHES
                : Verdict.SKIPPED;
    }
}
