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
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Recent messages by topic, limited in age and number per topic and in bytes overall. The newest
 * message of a topic is exempt from the age limit and is evicted only to free memory.
 *
 * <p><b>Threads.</b> Written under the {@link Sequencer} lock; read by any thread.
 */
public final class Backlog {

    /** The result of {@link #lostUntil} if no message is gone. */
    public static final long NOTHING_LOST = Long.MIN_VALUE;

    /** The sequence number before all messages. */
    public static final long BEGINNING = -1;

    /** Bytes by which the memory account may lag. */
    private static final long BOOKING_STEP = 256 << 10;

    /** Minimum number of booking steps in the budget, so that a small budget gets small steps. */
    private static final int MIN_STEPS = 64;

    /** A memory shortage frees at least the backlog's size divided by this. */
    private static final int FREE_DIVISOR = 16;

    final PubSubSettings settings;
    final Clock clock;
    final Sequencer sequencer;
    final long startedAt;
    private final int maxPerTopic;
    private final long millis;
    private final ConcurrentHashMap<TopicName, TopicLog> logs = new ConcurrentHashMap<>();
    private final SequencedCounter order = new SequencedCounter();
    private final SequencedCounter bytes = new SequencedCounter();
    private final SequencedCounter messages = new SequencedCounter();
    private final MemoryAccount account;
    private final long bookingStep;

    /** Bytes booked on the account; guarded by the sequencer lock. */
    private long booked;

    /** The latest timestamp in a topic that was evicted whole, and whose name is forgotten. */
    private volatile long forgottenUntil = NOTHING_LOST;

    public Backlog(PubSubSettings settings, Clock clock, Sequencer sequencer, MemoryBudget memory) {
        this.settings = settings;
        this.clock = clock;
        this.sequencer = sequencer;
        this.startedAt = clock.millis();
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

    /**
     * Retains a message. Call it before the dispatch, without releasing the sequencer lock in
     * between.
     */
    public void add(UnifiedMessage message, long now) {
        add(new BacklogEntry(message, order.get()), now);
    }

    /** Retains a message of another node, like {@link #add(UnifiedMessage, long)}. */
    public void addReceived(UnifiedMessage message, long origin, long sequence, long now) {
        add(new BacklogEntry.Received(message, order.get(), origin, sequence, now), now);
    }

    private void add(BacklogEntry entry, long now) {
        UnifiedMessage message = entry.message;
        order.add(1);
        TopicLog log = logs.get(message.topic());
        if (log == null) {
            log = new TopicLog();
            logs.put(message.topic(), log);
        }
        log.add(entry);
        long grown = entry.bytes;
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

    /* If the budget is used up, the backlog shrinks instead of displacing other data. */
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

    /** Frees the wanted bytes, as far as possible. Needs the sequencer lock. */
    public void free(long wanted) {
        // Free more than needed, because each eviction scans the whole backlog.
        evict(bytes.get() - Math.max(wanted, bytes.get() / FREE_DIVISOR));
        long less = booked - bytes.get();
        if (less > 0) {
            account.release(less);
            booked -= less;
        }
    }

    /** Returns the sequence number of the next message. */
    public long end() {
        return order.get();
    }

    /**
     * Returns the retained messages that match the patterns, in publication order.
     *
     * @param end the first sequence number to leave out
     */
    public List<BacklogEntry> select(PatternSet patterns, long end) {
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
        found.removeIf(entry -> entry.order >= end);
        found.sort(BacklogEntry.BY_ORDER);
        return found;
    }

    /**
     * Returns the latest timestamp that a message may have which matches the patterns and is no
     * longer kept. Call it after {@link #select}.
     *
     * @param from the sequence number before which losses do not count
     */
    public long lostUntil(PatternSet patterns, long from) {
        if (isOff()) {
            return clock.millis();
        }
        Stream<TopicLog> matching =
                patterns.literalTopic()
                        .map(only -> Stream.ofNullable(logs.get(only)))
                        .orElseGet(
                                () ->
                                        logs.entrySet().stream()
                                                .filter(one -> patterns.matches(one.getKey()))
                                                .map(Map.Entry::getValue));
        long lost = matching.mapToLong(log -> log.lostUntil(from)).max().orElse(NOTHING_LOST);
        return Math.max(lost, forgottenUntil);
    }

    /**
     * Returns the newest entry of a topic below a sequence number and, if that was received, the
     * newest own one before it.
     */
    public List<BacklogEntry> newest(TopicName topic, long end) {
        TopicLog log = logs.get(topic);
        List<BacklogEntry> all = new ArrayList<>();
        if (log != null) {
            log.copyTo(all);
        }
        List<BacklogEntry> found = new ArrayList<>(2);
        for (int i = all.size() - 1; i >= 0; i--) {
            BacklogEntry entry = all.get(i);
            boolean own = !(entry instanceof BacklogEntry.Received);
            if (entry.order < end && (own || found.isEmpty())) {
                found.add(entry);
                if (own) {
                    break;
                }
            }
        }
        return found;
    }

    /** Returns the newest message of each matching topic, newest first. */
    public List<UnifiedMessage> latest(PatternSet patterns, int limit) {
        var only = patterns.literalTopic();
        if (only.isPresent()) {
            TopicLog log = logs.get(only.get());
            BacklogEntry entry = log == null ? null : log.newest();
            return entry == null ? new ArrayList<>() : new ArrayList<>(List.of(entry.message));
        }
        var newest = new PriorityQueue<BacklogEntry>(BacklogEntry.BY_ORDER);
        logs.forEach(
                (topic, log) -> {
                    BacklogEntry entry = patterns.matches(topic) ? log.newest() : null;
                    if (entry != null) {
                        newest.add(entry);
                        if (newest.size() > limit) {
                            newest.poll();
                        }
                    }
                });
        List<UnifiedMessage> result = new ArrayList<>(newest.size());
        newest.stream()
                .sorted(BacklogEntry.BY_ORDER.reversed())
                .forEach(entry -> result.add(entry.message));
        return result;
    }

    /**
     * Removes old messages, locking for one topic at a time so that publishers wait only briefly.
     */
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

    /* Evicts the oldest messages, even if they are the newest of their topics. */
    private void evict(long target) {
        List<BacklogEntry> all = new ArrayList<>();
        logs.values().forEach(log -> log.copyTo(all));
        all.sort(BacklogEntry.BY_ORDER);
        for (int i = 0; i < all.size() && bytes.get() > target; i++) {
            TopicName topic = all.get(i).message.topic();
            TopicLog log = logs.get(topic);
            if (log != null) {
                change(-log.removeOldest(), -1);
                if (log.size() == 0) {
                    forgottenUntil = Math.max(forgottenUntil, log.lostUntil(BEGINNING));
                    logs.remove(topic);
                }
            }
        }
    }
}
