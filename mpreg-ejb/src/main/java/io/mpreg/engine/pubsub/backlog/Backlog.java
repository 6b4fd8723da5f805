package io.mpreg.engine.pubsub.backlog;

import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.pubsub.spi.PatternSet;
import io.mpreg.engine.pubsub.spi.PubSubSettings;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.Deadlines;
import io.mpreg.engine.topic.TopicName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What was published lately, by topic: bounded in time and number per topic, and in bytes overall.
 * The newest message of a topic outlives its time and goes only when the bytes are needed.
 *
 * <p><b>Threads.</b> Changed in turns of the {@link Sequencer} only; read by any thread.
 */
public final class Backlog {

    /** How far the account may be off. */
    private static final long BOOKING_STEP = 256 << 10;

    /** A small budget is looked at more often. */
    private static final int MIN_STEPS = 64;

    /** The share that goes at least when memory is short. */
    private static final int FREE_DIVISOR = 16;

    final PubSubSettings settings;
    final Clock clock;
    final Sequencer sequencer;
    private final int maxPerTopic;
    private final long millis;
    private final ConcurrentHashMap<TopicName, TopicLog> logs = new ConcurrentHashMap<>();
    private final SequencedCounter order = new SequencedCounter();
    private final SequencedCounter bytes = new SequencedCounter();
    private final SequencedCounter messages = new SequencedCounter();
    private final MemoryAccount account;
    private final long bookingStep;

    /** Of the bytes, what is booked on the account; guarded by the turn. */
    private long booked;

    public Backlog(PubSubSettings settings, Clock clock, Sequencer sequencer, MemoryBudget memory) {
        this.settings = settings;
        this.clock = clock;
        this.sequencer = sequencer;
        this.maxPerTopic = settings.backlogMessages();
        this.millis = Deadlines.millis(settings.backlogTime());
        this.account =
                memory.account(
                        "pubsub.backlog", wanted -> sequencer.exclusively(() -> free(wanted)));
        this.bookingStep = Math.max(1, Math.min(BOOKING_STEP, memory.limit() / MIN_STEPS));
    }

    public boolean isOff() {
        return settings.backlogMessages() == 0 || settings.backlogBytes() == 0;
    }

    /** Keeps a message; to be called in the turn in which it is dispatched, and before that. */
    public void add(UnifiedMessage message, long now) {
        BacklogEntry kept = new BacklogEntry(message, order.get());
        order.add(1);
        TopicLog log = logs.get(message.topic());
        if (log == null) {
            log = new TopicLog();
            logs.put(message.topic(), log);
        }
        log.add(kept);
        long grown = kept.bytes;
        int more = 1;
        while (log.size() > maxPerTopic) {
            grown -= log.removeOldest();
            more--;
        }
        long expired = now - millis;
        if (log.isDue(expired)) {
            while (log.isStale(expired)) {
                grown -= log.removeOldest();
                more--;
            }
        }
        change(grown, more);
        if (bytes.get() > settings.backlogBytes()) {
            evict(settings.backlogBytes() - settings.backlogBytes() / 10);
        }
        if (Math.abs(bytes.get() - booked) >= bookingStep) {
            book();
        }
    }

    /* What does not fit is not worth to drive out anything else. */
    private void book() {
        long more = bytes.get() - booked;
        if (more > 0 && !account.reserve(more)) {
            evict(booked - booked / 10);
            more = bytes.get() - booked;
        }
        if (more < 0) {
            account.release(-more);
        }
        booked += more;
    }

    /** Gives memory back, as much as there is; in the turn. */
    public void free(long wanted) {
        // Some more than wanted, since all of it is looked through each time.
        evict(bytes.get() - Math.max(wanted, bytes.get() / FREE_DIVISOR));
        long less = booked - bytes.get();
        if (less > 0) {
            account.release(less);
            booked -= less;
        }
    }

    /** The place of the next message in the order of publishing. */
    long end() {
        return order.get();
    }

    /**
     * Everything that is kept of the topics that the patterns see, in order of publishing.
     *
     * @param end the place of the first message that is too late
     */
    List<BacklogEntry> select(PatternSet patterns, long end) {
        List<BacklogEntry> found = new ArrayList<>();
        var only = patterns.literalTopic();
        if (only.isPresent()) {
            TopicLog log = logs.get(only.get());
            if (log != null) {
                log.copyTo(found);
            }
        } else {
            logs.forEach(
                    (topic, log) -> {
                        if (patterns.matches(topic)) {
                            log.copyTo(found);
                        }
                    });
        }
        found.removeIf(kept -> kept.order >= end);
        found.sort(Comparator.comparingLong(kept -> kept.order));
        return found;
    }

    /** The newest message of each topic that the patterns see, the newest first. */
    public List<UnifiedMessage> latest(PatternSet patterns, int limit) {
        var only = patterns.literalTopic();
        if (only.isPresent()) {
            TopicLog log = logs.get(only.get());
            BacklogEntry kept = log == null ? null : log.newest();
            return kept == null ? new ArrayList<>() : new ArrayList<>(List.of(kept.message));
        }
        var newest = new PriorityQueue<BacklogEntry>(Comparator.comparingLong(kept -> kept.order));
        logs.forEach(
                (topic, log) -> {
                    BacklogEntry kept = patterns.matches(topic) ? log.newest() : null;
                    if (kept != null) {
                        newest.add(kept);
                        if (newest.size() > limit) {
                            newest.poll();
                        }
                    }
                });
        List<UnifiedMessage> result = new ArrayList<>(newest.size());
        newest.stream()
                .sorted(Comparator.comparingLong((BacklogEntry kept) -> kept.order).reversed())
                .forEach(kept -> result.add(kept.message));
        return result;
    }

    /** Lets go of what is too old, topic by topic, so that publishers wait for one at the most. */
    public void sweep() {
        long expired = clock.millis() - millis;
        for (TopicLog log : logs.values()) {
            if (log.isStale(expired)) {
                sequencer.exclusively(() -> expire(log, expired));
            }
        }
    }

    private void expire(TopicLog log, long expired) {
        while (log.isStale(expired)) {
            change(-log.removeOldest(), -1);
        }
    }

    public long bytes() {
        return bytes.get();
    }

    public long messages() {
        return messages.get();
    }

    private void change(long grown, int more) {
        if (grown != 0) {
            bytes.add(grown);
        }
        if (more != 0) {
            messages.add(more);
        }
    }

    /* Lets go of the oldest messages, even if they are the newest of their topics. */
    private void evict(long target) {
        List<BacklogEntry> all = new ArrayList<>();
        logs.values().forEach(log -> log.copyTo(all));
        all.sort(Comparator.comparingLong(kept -> kept.order));
        for (int i = 0; i < all.size() && bytes.get() > target; i++) {
            TopicName topic = all.get(i).message.topic();
            TopicLog log = logs.get(topic);
            if (log != null) {
                change(-log.removeOldest(), -1);
                if (log.size() == 0) {
                    logs.remove(topic);
                }
            }
        }
    }
}
