package io.mpreg.engine.pubsub.cluster;

import io.mpreg.engine.cluster.spi.Catalog;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.pubsub.cluster.protocol.Demand;
import io.mpreg.engine.pubsub.cluster.protocol.GroupShare;
import io.mpreg.engine.pubsub.deliver.ExchangeContext;
import io.mpreg.engine.route.InterestKind;
import io.mpreg.engine.route.Router;
import io.mpreg.engine.topic.PatternSummary;
import io.mpreg.engine.topic.TopicPattern;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Registers the catalog entries of other nodes in the router, which drops the affected routes at
 * once.
 *
 * <p><b>Threads.</b> Changes take the sequencer lock, so a publication sees an entry or its
 * replacement, never neither.
 */
final class RemoteInterests {
    private record Key(Member owner, String kind, String name) {}

    private final Router router;
    private final Map<Key, RemoteInterest> interests = new HashMap<>();
    private final Map<Key, Integer> patterns = new HashMap<>();
    private final Map<Key, RemoteInterest.Members> shares = new HashMap<>();
    private final Map<String, Integer> sharesByGroup = new HashMap<>();
    private final Map<String, GroupTurns> groups = new ConcurrentHashMap<>();
    private final AtomicLong entries = new AtomicLong();

    RemoteInterests(Catalog catalog, ExchangeContext shared) {
        this.router = shared.router;
        for (Demand demand : Demand.values()) {
            catalog.watch(
                    demand.kind(),
                    (owner, key, value) ->
                            shared.sequencer.exclusively(
                                    () -> pattern(owner, demand, key, value != null)));
        }
        catalog.watch(
                GroupShare.KIND,
                (owner, key, value) ->
                        shared.sequencer.exclusively(
                                () -> share(new Key(owner, GroupShare.KIND, key), value)));
    }

    /** Returns the state of a group with members on other nodes; null if it has none. */
    @Nullable GroupTurns group(String name) {
        return groups.get(name);
    }

    /** Returns the number of entries of other nodes. */
    long size() {
        return entries.get();
    }

    private void pattern(Member owner, Demand demand, String entry, boolean present) {
        TopicPattern pattern = TopicPattern.of(entry);
        Key key = new Key(owner, demand.kind(), "subscribers");
        RemoteInterest interest =
                interests.computeIfAbsent(
                        key,
                        absent ->
                                new RemoteInterest(
                                        owner, demand, InterestKind.SUBSCRIPTION, key.name));
        if (present && router.add(pattern, interest)) {
            patterns.merge(key, 1, Integer::sum);
            entries.incrementAndGet();
        } else if (!present && router.remove(pattern, interest)) {
            PatternSummary.releases(patterns, key);
            entries.decrementAndGet();
        }
        if (!patterns.containsKey(key)) {
            interests.remove(key);
        }
    }

    private void share(Key key, byte @Nullable [] value) {
        RemoteInterest.Members known = shares.get(key);
        if (value != null && known != null) {
            known.count = GroupShare.Counted.of(value).members();
        } else if (value != null) {
            add(key, GroupShare.Counted.of(value));
        } else if (known != null) {
            shares.remove(key);
            entries.decrementAndGet();
            known.share.patterns().patterns().forEach(pattern -> router.remove(pattern, known));
            known.turns.forget(key.owner);
            if (PatternSummary.releases(sharesByGroup, known.id())) {
                groups.remove(known.id());
            }
        }
    }

    private void add(Key key, GroupShare.Counted entry) {
        GroupShare share = entry.share();
        RemoteInterest.Members added =
                new RemoteInterest.Members(
                        key.owner,
                        share,
                        groups.computeIfAbsent(share.group(), name -> new GroupTurns()));
        added.count = entry.members();
        shares.put(key, added);
        entries.incrementAndGet();
        sharesByGroup.merge(share.group(), 1, Integer::sum);
        share.patterns().patterns().forEach(pattern -> router.add(pattern, added));
    }
}
