package io.mpreg.engine.rpc.collect;

import io.mpreg.engine.pubsub.spi.PatternSet;
import io.mpreg.engine.rpc.spi.AwaitedTopics;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.engine.topic.TopicTable;
import io.mpreg.engine.topic.table.TrieTable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The waiters by their patterns, each of which uses a cover.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class WaiterIndex {

    /**
     * The waiters of one pattern, in their order. Most patterns have one, which needs no set of its
     * own size.
     */
    private static final class Entry {
        final String pattern;
        final CoveringPatterns.Cover cover;
        Set<AwaitedTopics.Waiter> waiters;

        Entry(AwaitedTopics.Waiter first, String pattern, CoveringPatterns.Cover cover) {
            this.pattern = pattern;
            this.cover = cover;
            this.waiters = Set.of(first);
        }
    }

    private final CoveringPatterns covers;
    private final Map<String, Entry> byPattern = new HashMap<>();
    private final TopicTable<Entry> wildcards = new TrieTable<>();

    WaiterIndex(CoveringPatterns covers) {
        this.covers = covers;
    }

    /** Adds a waiter unless it is there, and returns its cover. */
    CoveringPatterns.Cover add(AwaitedTopics.Waiter waiter) {
        Entry entry = byPattern.get(waiter.pattern());
        if (entry == null) {
            TopicPattern pattern = TopicPattern.of(waiter.pattern());
            entry = new Entry(waiter, pattern.value(), covers.use(pattern));
            byPattern.put(entry.pattern, entry);
            if (!pattern.isLiteral()) {
                wildcards.add(pattern, entry);
            }
        } else if (!entry.waiters.contains(waiter)) {
            if (entry.waiters.size() == 1) {
                entry.waiters = new LinkedHashSet<>(entry.waiters);
            }
            entry.waiters.add(waiter);
        }
        return entry.cover.present();
    }

    /** Removes a waiter if it is there; returns whether its cover has no user now. */
    boolean remove(AwaitedTopics.Waiter waiter) {
        Entry entry = byPattern.get(waiter.pattern());
        if (entry == null || !entry.waiters.contains(waiter)) {
            return false;
        }
        if (entry.waiters.size() > 1) {
            entry.waiters.remove(waiter);
            return false;
        }
        byPattern.remove(entry.pattern);
        TopicPattern pattern = TopicPattern.of(entry.pattern);
        if (!pattern.isLiteral()) {
            wildcards.remove(pattern, entry);
        }
        return covers.release(entry.cover);
    }

    /** Returns the waiters whose patterns see a topic. */
    List<AwaitedTopics.Waiter> find(TopicName topic) {
        Entry literal = byPattern.get(topic.value());
        List<AwaitedTopics.Waiter> found =
                new ArrayList<>(literal == null ? Set.of() : literal.waiters);
        String realm = PatternSet.realm(topic.value());
        wildcards.values(
                topic,
                entry -> {
                    if (PatternSet.realm(entry.pattern).equals(realm)) {
                        found.addAll(entry.waiters);
                    }
                });
        return found;
    }
}
