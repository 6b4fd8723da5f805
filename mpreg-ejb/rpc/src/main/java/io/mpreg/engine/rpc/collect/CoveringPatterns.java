package io.mpreg.engine.rpc.collect;

import io.mpreg.engine.pubsub.spi.PatternSet;
import io.mpreg.engine.topic.TopicPattern;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The few patterns that are collected for many awaited ones. Up to a limit these are the awaited
 * patterns themselves; then similar ones are joined, such as {@code orders.17.paid} and {@code
 * orders.18.paid} into {@code orders.*.paid}. A cover outlives its last user for a while, since
 * every change is one of the cluster's definitions.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class CoveringPatterns {

    static final int LIMIT = 64;

    /** A collected pattern. */
    static final class Cover {
        final TopicPattern pattern;

        /** True while every node is known to collect it. */
        boolean confirmed;

        /**
         * True if it was collected before this period, and so for all stored requests that it
         * covers.
         */
        boolean inherited;

        private int users;

        /** True if it has had no user since the last sweep. */
        private boolean stale;

        private @Nullable Cover successor;

        private Cover(TopicPattern pattern) {
            this.pattern = pattern;
        }

        /** Returns this cover, or the wider one that has taken its place. */
        Cover present() {
            Cover last = this;
            while (last.successor != null) {
                last = last.successor;
            }
            return last;
        }
    }

    private final List<Cover> all = new ArrayList<>();

    /** Returns the cover of a pattern, which has one more user until {@link #release}. */
    Cover use(TopicPattern pattern) {
        Cover cover = find(pattern);
        cover.users++;
        cover.stale = false;
        return cover;
    }

    /** Ends a use; returns whether that was the last one of the cover. */
    boolean release(Cover cover) {
        return --cover.present().users == 0;
    }

    /** Takes note of a pattern that is collected, though it may have no user. */
    void adopt(TopicPattern pattern) {
        find(pattern);
    }

    private Cover find(TopicPattern pattern) {
        for (Cover cover : all) {
            if (PatternSet.includes(cover.pattern, pattern)) {
                return cover;
            }
        }
        Cover added = add(pattern);
        if (all.size() > LIMIT) {
            add(PatternJoin.best(patterns()));
        }
        return added.present();
    }

    private Cover add(TopicPattern pattern) {
        Cover wider = new Cover(pattern);
        for (Cover cover : all) {
            if (PatternSet.includes(pattern, cover.pattern)) {
                cover.successor = wider;
                wider.users += cover.users;
            }
        }
        all.removeIf(cover -> cover.successor != null);
        all.add(wider);
        return wider;
    }

    List<Cover> all() {
        return List.copyOf(all);
    }

    List<TopicPattern> patterns() {
        return all.stream().map(cover -> cover.pattern).toList();
    }

    boolean hasUnused() {
        return all.stream().anyMatch(cover -> cover.users == 0);
    }

    /** Removes and returns the patterns that have had no user since the last sweep. */
    List<TopicPattern> sweep() {
        List<TopicPattern> gone =
                all.stream().filter(cover -> cover.stale).map(cover -> cover.pattern).toList();
        all.removeIf(cover -> cover.stale);
        all.forEach(cover -> cover.stale = cover.users == 0);
        return gone;
    }
}
