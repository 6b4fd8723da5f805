package io.mpreg.engine.queue.live;

import io.mpreg.engine.queue.state.QueueEffects.Death;
import io.mpreg.engine.queue.state.QueueEffects.Fate;
import io.mpreg.engine.time.Scheduler;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The log of the messages that one queue gives up. The first is logged at once, and the further
 * ones of each minute in one line with their count.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class DeadLetterLog {

    private static final Logger LOG = System.getLogger(DeadLetterLog.class.getName());
    private static final Duration QUIET = Duration.ofMinutes(1);

    private final String queue;
    private final Scheduler workers;

    // Guarded by this.
    private boolean quiet;
    private long count;
    private @Nullable Death last;

    DeadLetterLog(String queue, Scheduler workers) {
        this.queue = queue;
        this.workers = workers;
    }

    synchronized void add(Death death) {
        last = death;
        count += death.count();
        if (!quiet) {
            flush();
        }
    }

    private synchronized void flush() {
        quiet = last != null;
        if (last != null) {
            LOG.log(Logger.Level.WARNING, line(last));
            last = null;
            count = 0;
            workers.after(QUIET, this::flush);
        }
    }

    private String line(Death death) {
        String name = LogText.of(queue);
        return "message "
                + death.id()
                + " of queue '"
                + name
                + (death.group().isEmpty() ? "" : "' for group '" + LogText.of(death.group()))
                + (death.fate() == Fate.DEAD_LETTER ? "' is a dead letter" : "' is dropped")
                + (count == 1 ? "" : ", as the last of " + count + " within a minute")
                + ": "
                + LogText.message(death.cause().reason())
                + death.cause()
                        .exception()
                        .map(one -> " (" + LogText.of(one.type()) + ")")
                        .orElse("")
                + switch (death.fate()) {
                    case DEAD_LETTER ->
                            ". See 'mpreg queue dead %s', remove the cause, and run 'mpreg queue redrive %s'"
                                    .formatted(name, name);
                    case DROPPED ->
                            ". To keep such messages, run 'mpreg queue configure %s deadLetter=true'"
                                    .formatted(name);
                    case EXPIRED ->
                            ". To get dead letters instead, set a maxRetries whose tries end before that limit";
                };
    }
}
