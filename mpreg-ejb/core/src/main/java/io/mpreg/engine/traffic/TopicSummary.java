package io.mpreg.engine.traffic;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The most frequent topics of a stream, by the Space-Saving method with evictions in bulk. A
 * topic's count is exact since it last entered the summary, and misses at most {@link #error}
 * earlier messages. That error is 0 up to {@link #CAPACITY} topics, and never more than 4 / {@link
 * #CAPACITY} of all messages.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class TopicSummary {
    static final int CAPACITY = 1_024;

    private static final int INDEX_BITS = 11;
    private static final int INDEX_MASK = (1 << INDEX_BITS) - 1;

    /** The counts of one topic. Entries are reused, so that counting allocates nothing. */
    static final class Entry {
        String topic = "";
        long messages;
        long bytes;

        /** The winner of a majority vote among the publishers. */
        TrafficSource publisher = TrafficMeter.NONE.source();

        private long votes;
        private long missed;

        private long atMost() {
            return messages + missed;
        }
    }

    /** The entries in use, and behind them those for reuse. */
    private final List<Entry> entries = new ArrayList<>();

    /** A hash table of positions in {@link #entries}, from 1. */
    private final short[] index = new short[1 << INDEX_BITS];

    private int size;
    private long error;

    /** Counts a number of messages of one size. */
    @SuppressWarnings("ReferenceEquality") // a meter keeps its source
    void add(String topic, int messages, long bytes, TrafficSource publisher) {
        int position = index[slot(topic)];
        Entry entry = position == 0 ? insert(topic) : entries.get(position - 1);
        entry.messages += messages;
        entry.bytes += messages * bytes;
        if (entry.publisher == publisher) {
            entry.votes += messages;
        } else if (entry.votes >= messages) {
            entry.votes -= messages;
        } else {
            entry.publisher = publisher;
            entry.votes = messages - entry.votes;
        }
    }

    /** Returns the slot that holds a topic, or the free one for it. */
    private int slot(String topic) {
        int slot = (topic.hashCode() * 0x9E3779B9) >>> (Integer.SIZE - INDEX_BITS);
        while (index[slot] != 0 && !entries.get(index[slot] - 1).topic.equals(topic)) {
            slot = (slot + 1) & INDEX_MASK;
        }
        return slot;
    }

    private Entry insert(String topic) {
        if (size == CAPACITY) {
            evict();
        }
        if (size == entries.size()) {
            entries.add(new Entry());
        }
        Entry entry = entries.get(size);
        entry.topic = topic;
        entry.messages = 0;
        entry.bytes = 0;
        entry.votes = 0;
        entry.missed = error;
        index[slot(topic)] = (short) ++size;
        return entry;
    }

    /*
     * Frees at least half of the entries. More than half of them exceed the old error by half a
     * step, so each step uses up step * CAPACITY / 4 messages; that bounds the error.
     */
    private void evict() {
        long step = 1;
        while (above(error + step) > CAPACITY / 2) {
            step *= 2;
        }
        error += step;
        Arrays.fill(index, (short) 0);
        size = 0;
        for (int i = 0; i < CAPACITY; i++) {
            Entry entry = entries.get(i);
            if (entry.atMost() > error) {
                entries.set(i, entries.set(size, entry));
                index[slot(entry.topic)] = (short) ++size;
            }
        }
    }

    private int above(long count) {
        int found = 0;
        for (int i = 0; i < size; i++) {
            found += entries.get(i).atMost() > count ? 1 : 0;
        }
        return found;
    }

    List<Entry> entries() {
        return entries.subList(0, size);
    }

    /** Returns the most messages that the count of any topic misses, also of an absent one. */
    long error() {
        return error;
    }

    void clear() {
        Arrays.fill(index, (short) 0);
        size = 0;
        error = 0;
    }
}
