package io.mpreg.engine.pubsub.event;

import io.mpreg.api.MpregSystem;
import io.mpreg.engine.monitor.EventRun;
import io.mpreg.engine.pubsub.spi.MessageBatch;
import io.mpreg.engine.route.UnifiedMessage;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tells the monitor of deliveries, each before its listener runs, and counts them: several at once
 * while they are quick.
 *
 * <p><b>Threads.</b> Belongs to the thread that delivers.
 */
public final class DeliveryRecorder {

    static final String TYPE = "message.delivered";

    private static final int MAX_RUN = 64;

    /** Within how many milliseconds deliveries are one run. */
    private static final long RUN_MILLIS = 1;

    /** How many deliveries pass between two looks at the clock. */
    private static final int CLOCK_INTERVAL = 8;

    private final ExchangeEvents events;
    private final boolean watched;
    private @Nullable EventRun run;
    private int length = 1;
    private int left;
    private int coming;
    private boolean first;
    private int unwatched;
    private long since;
    private long now;

    public DeliveryRecorder(ExchangeEvents events) {
        this.events = events;
        this.watched = events.monitor.watches(MpregSystem.PUBSUB);
    }

    /**
     * Begins with messages that have left the mailbox. Places in the order of events are taken for
     * these only: later ones may be the effects of these.
     */
    public void begin(int messages) {
        coming = messages;
        first = true;
    }

    /** Notes that a message is handed to a listener. */
    public void add(UnifiedMessage message, boolean replayed, Map<String, String> details) {
        if (!watched) {
            if (++unwatched == MAX_RUN) {
                count();
            }
            return;
        }
        if (left == 0 || left % CLOCK_INTERVAL == 0 && isSlow()) {
            next(details);
        }
        left--;
        coming--;
        EventRun to = run;
        if (to == null) {
            events.monitor.record(events.delivered(message, now, replayed, details));
            unwatched++;
        } else {
            to.add(
                    message.id(),
                    ExchangeEvents.correlation(message),
                    message.topic(),
                    now,
                    ExchangeEvents.latency(message, now, replayed));
        }
    }

    /** Notes that messages are handed to a listener that takes all of them at once. */
    public void addAll(MessageBatch batch, Map<String, String> details) {
        int count = batch.count();
        unwatched += watched ? 0 : count;
        now = watched ? events.clock.millis() : now;
        int next;
        for (int from = 0; watched && from < count; from = next) {
            next = Math.min(count, from + MAX_RUN);
            long place =
                    batch.isReplayed(from)
                            ? -1
                            : events.monitor.reserve(MpregSystem.PUBSUB, next - from);
            if (place >= 0) {
                EventRun told = events.told.run(batch, from, next - from, now, details);
                events.monitor.place(place, told, now);
                events.monitor.countAll(told);
            } else {
                record(batch, from, next, details);
            }
            unwatched += next - from;
        }
    }

    private void record(MessageBatch batch, int from, int to, Map<String, String> details) {
        for (int i = from; i < to; i++) {
            events.monitor.record(
                    events.delivered(batch.get(i), now, batch.isReplayed(i), details));
        }
    }

    private boolean isSlow() {
        now = events.clock.millis();
        return now - since > RUN_MILLIS;
    }

    /* A run is as long as the listener is likely to take within a moment. */
    private void next(Map<String, String> details) {
        count();
        now = events.clock.millis();
        // Before the first one the listener was idle: its speed is what it was then.
        if (!first || length == 1) {
            length = now - since > RUN_MILLIS ? 1 : Math.min(MAX_RUN, 2 * length);
        }
        first = false;
        begin(Math.min(length, Math.max(1, coming)), details);
    }

    private void begin(int messages, Map<String, String> details) {
        since = now;
        left = messages;
        long place = events.monitor.reserve(MpregSystem.PUBSUB, messages);
        if (place >= 0) {
            EventRun begun = new EventRun(TYPE, MpregSystem.PUBSUB, details, messages);
            events.monitor.place(place, begun, now);
            run = begun;
        }
    }

    /** Counts what was noted. */
    public void end() {
        if (length > 1 && run != null && isSlow()) {
            length = 1;
        }
        count();
        left = 0;
    }

    private void count() {
        int all = unwatched;
        EventRun noted = run;
        if (noted != null) {
            events.monitor.countAll(noted);
            all += noted.size();
            run = null;
        }
        if (all > 0) {
            events.delivered.add(all);
        }
        unwatched = 0;
    }
}
