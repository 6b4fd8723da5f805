package io.mpreg.engine.topic;

import io.mpreg.wire.name.SegmentMatcher;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A set of patterns, indexed by the hash of their leading literal segments. Unlike the topic table,
 * it also matches names of queues and regions that are not valid topics.
 *
 * <p><b>Threads.</b> Immutable.
 */
public final class NamePatterns {
    private record Entry(int hash, String pattern, @Nullable Entry next) {}

    private final List<TopicPattern> patterns;
    private final @Nullable Entry[] buckets;

    public NamePatterns(List<TopicPattern> patterns) {
        this.patterns = List.copyOf(patterns);
        this.buckets = new Entry[Integer.highestOneBit(4 * patterns.size() + 1)];
        for (TopicPattern pattern : patterns) {
            int hash = literalPrefix(pattern.value()).hashCode();
            int slot = hash & (buckets.length - 1);
            buckets[slot] = new Entry(hash, pattern.value(), buckets[slot]);
        }
    }

    private static String literalPrefix(String pattern) {
        int wildcard = pattern.replace('#', '*').indexOf('*');
        return wildcard < 0 ? pattern : pattern.substring(0, Math.max(0, wildcard - 1));
    }

    /** Returns whether any pattern matches a name. */
    public boolean matches(String name) {
        if (patterns.isEmpty()) {
            return false;
        }
        int hash = 0;
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            if (c == '.' && matches(hash, name)) {
                return true;
            }
            hash = 31 * hash + c;
        }
        return matches(hash, name) || matches(0, name);
    }

    private boolean matches(int hash, String name) {
        for (Entry entry = buckets[hash & (buckets.length - 1)];
                entry != null;
                entry = entry.next) {
            if (entry.hash == hash && SegmentMatcher.matches(entry.pattern, name)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether one pattern alone covers the given one. */
    public boolean covers(TopicPattern wanted) {
        return patterns.stream().anyMatch(pattern -> pattern.covers(wanted));
    }
}
