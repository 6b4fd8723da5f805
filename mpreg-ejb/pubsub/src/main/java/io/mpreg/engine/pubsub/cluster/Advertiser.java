package io.mpreg.engine.pubsub.cluster;

import io.mpreg.api.topic.SlowConsumerPolicy;
import io.mpreg.engine.cluster.spi.Catalog;
import io.mpreg.engine.pubsub.cluster.protocol.Demand;
import io.mpreg.engine.pubsub.cluster.protocol.GroupShare;
import io.mpreg.engine.pubsub.deliver.ExchangeContext;
import io.mpreg.engine.pubsub.deliver.Subscriber;
import io.mpreg.engine.route.Interest;
import io.mpreg.engine.route.InterestKind;
import io.mpreg.engine.topic.PatternSummary;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;

/**
 * Keeps this node's interests in the catalog. A new entry is written at once. An old one is
 * withdrawn by a worker, so that it never goes before its replacement has come.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class Advertiser {
    private static final byte[] NO_VALUE = {};

    private record Key(String kind, String key) {}

    /** The number of a share's members, and the key of its entry. */
    private record Members(String key, int count) {}

    /** The demands of a subscriber beyond the plain one. */
    private record Extras(Set<Demand> demands, Set<TopicPattern> patterns) {}

    private final Catalog catalog;
    private final int exactPatterns;
    private final ExchangeContext shared;
    private final Executor workers;

    // Guarded by this. Control patterns have their own summaries, because "#" does not see control
    // topics.
    private final Map<Demand, PatternSummary> data = new EnumMap<>(Demand.class);
    private final Map<Demand, PatternSummary> control = new EnumMap<>(Demand.class);

    private final Map<GroupShare, Members> shares = new HashMap<>();
    private final Map<Subscriber, Extras> extras = new HashMap<>();
    private long lastShare;

    /** Entries that wait for the next withdrawal. */
    private Set<Key> obsolete = new HashSet<>();

    private boolean withdrawing;

    Advertiser(int exactPatterns, Catalog catalog, ExchangeContext shared, Executor workers) {
        this.exactPatterns = exactPatterns;
        this.catalog = catalog;
        this.shared = shared;
        this.workers = workers;
    }

    /** Advertises or withdraws a registration, if other nodes send to its kind. */
    void registration(TopicPattern pattern, Interest interest, boolean added) {
        boolean plain =
                interest instanceof Subscriber || interest.kind() == InterestKind.CACHE_RULE;
        if (plain) {
            change(() -> count(Demand.PLAIN, pattern, added));
        }
    }

    /** Advertises whether a subscriber blocks publishers now. */
    void subscriber(Subscriber subscriber) {

        Set<Demand> demands = EnumSet.noneOf(Demand.class);

        if (subscriber.terms().onSlow() == SlowConsumerPolicy.BLOCK) {
            demands.add(Demand.BLOCKING);
        }
        change(
                () -> {
                    Extras before = extras.remove(subscriber);
                    if (!demands.isEmpty() && !subscriber.isEnded()) {
                        Extras now = new Extras(demands, subscriber.terms().patterns().patterns());
                        extras.put(subscriber, now);
                        count(now, true);
                    }
                    if (before != null) {
                        count(before, false);
                    }
                });
    }

    /** Changes the number of a share's members. */
    void members(GroupShare share, int more) {
        change(
                () -> {
                    Members before = shares.remove(share);
                    Members now =
                            before == null
                                    ? new Members(share.group() + ' ' + ++lastShare, more)
                                    : new Members(before.key, before.count + more);
                    if (now.count > 0) {
                        shares.put(share, now);
                        catalog.put(
                                GroupShare.KIND,
                                now.key,
                                new GroupShare.Counted(share, now.count).toBytes());
                    } else {
                        obsolete.add(new Key(GroupShare.KIND, now.key));
                    }
                });
    }

    private void count(Extras of, boolean added) {
        of.demands.forEach(demand -> of.patterns.forEach(pattern -> count(demand, pattern, added)));
    }

    private void count(Demand demand, TopicPattern pattern, boolean added) {
        PatternSummary summary =
                (pattern.value().startsWith(TopicName.CONTROL_PREFIX) ? control : data)
                        .computeIfAbsent(demand, this::summary);
        if (added) {
            summary.add(pattern.value());
        } else {
            summary.remove(pattern.value());
        }
    }

    private PatternSummary summary(Demand demand) {
        return new PatternSummary(
                exactPatterns,
                key -> enter(demand.kind(), key),
                key -> obsolete.add(new Key(demand.kind(), key)));
    }

    private void enter(String kind, String key) {
        Key entry = new Key(kind, key);
        if (!obsolete.remove(entry)) {
            catalog.put(kind, key, NO_VALUE);
        }
    }

    private void change(Runnable edit) {
        synchronized (this) {
            edit.run();
            if (withdrawing || obsolete.isEmpty()) {
                return;
            }
            withdrawing = true;
        }
        // A subscription is replaced under the sequencer lock, so its new entries come first.
        shared.sequencer.defer(
                () -> workers.execute(() -> shared.sequencer.exclusively(this::withdraw)));
    }

    /** Withdraws the entries that are no longer needed. */
    synchronized void withdraw() {
        obsolete.forEach(entry -> catalog.remove(entry.kind, entry.key));
        obsolete = new HashSet<>();
        withdrawing = false;
    }
}
