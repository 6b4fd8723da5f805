package io.mpreg.engine.pubsub.cluster;

import io.mpreg.api.Guarantee;
import io.mpreg.api.topic.CopyOptions;
import io.mpreg.api.topic.GroupChoice;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.pubsub.deliver.SubscriberGroup;
import io.mpreg.engine.route.UnifiedMessage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The nodes whose members of one group want one message, and the choice among them. The node with
 * the lowest id sets the strategy, so that all publishers use the same.
 *
 * <p><b>Threads.</b> Confined to one thread.
 */
final class GroupCandidates {
    private record Candidate(Member node, int members, GroupChoice choice, String keyHeader) {}

    private final UnifiedMessage message;
    private final Member self;
    private final GroupTurns turns;

    /** One for each node, sorted by its id. */
    private final List<Candidate> nodes = new ArrayList<>(4);

    private @Nullable SubscriberGroup local;
    private int members;

    GroupCandidates(UnifiedMessage message, Member self, GroupTurns turns) {
        this.message = message;
        this.self = self;
        this.turns = turns;
    }

    void add(RemoteInterest.Members remote) {
        add(
                new Candidate(
                        remote.owner,
                        remote.count,
                        remote.share.choice(),
                        remote.share.keyHeader()));
    }

    void add(SubscriberGroup group) {
        int takers = group.takers(message);
        if (takers > 0) {
            local = group;
            add(new Candidate(self, takers, group.choice(), group.keyHeader()));
        }
    }

    private void add(Candidate next) {
        members += next.members;
        int at = 0;
        while (at < nodes.size() && nodes.get(at).node.node().compareTo(next.node.node()) < 0) {
            at++;
        }
        if (at < nodes.size() && nodes.get(at).node.equals(next.node)) {
            nodes.set(
                    at,
                    new Candidate(
                            next.node,
                            next.members + nodes.get(at).members,
                            next.choice,
                            next.keyHeader));
        } else {
            nodes.add(at, next);
        }
    }

    /** Returns the group on this node; null if no member here wants the message. */
    @Nullable SubscriberGroup local() {
        return local;
    }

    /** Returns the number of nodes. */
    int size() {
        return nodes.size();
    }

    /** Returns the value that sticks to a member; null if the message has none. */
    @Nullable String stickyKey() {
        String header = nodes.get(0).keyHeader;
        return header.isEmpty() ? null : message.headers().values().get(header);
    }

    /**
     * Chooses the provider's node that stores a call. An ordering key always takes the same way.
     */
    Member chooseToStore() {
        return CopyOptions.in(message.headers())
                .orderingKey()
                .map(this::byAffinity)
                .orElseGet(this::choose);
    }

    /** Chooses the node that serves the group. */
    Member choose() {
        String key = stickyKey();
        if (key == null && message.guarantee() == Guarantee.EXACTLY_ONCE) {
            // A duplicate must go to the node that knows the original.
            key = message.id().toString();
        }
        if (key != null) {
            return byAffinity(key);
        }
        int at = 0;
        for (int turn = turns.next(members); turn >= nodes.get(at).members; at++) {
            turn -= nodes.get(at).members;
        }
        return nodes.get(0).choice == GroupChoice.LEAST_LOADED
                ? leastLoaded(at)
                : nodes.get(at).node;
    }

    /** Returns the node after this one, in a ring by id, so that handovers visit each node once. */
    Member successor() {
        for (Candidate one : nodes) {
            if (one.node.node().compareTo(self.node()) > 0) {
                return one.node;
            }
        }
        return nodes.get(0).node;
    }

    private Member byAffinity(String key) {
        return Collections.max(
                        nodes,
                        Comparator.comparingLong(
                                one -> SubscriberGroup.affinity(key, one.node.node())))
                .node;
    }

    private Member leastLoaded(int first) {
        long now = message.timestamp();
        Candidate best = nodes.get(first);
        double least = Double.POSITIVE_INFINITY;
        for (int i = 0; i < nodes.size(); i++) {
            Candidate one = nodes.get((first + i) % nodes.size());
            double load =
                    local != null && one.node.equals(self)
                            ? local.load()
                            : turns.load(one.node, now);
            if (load < least) {
                best = one;
                least = load;
            }
        }
        if (!best.node.equals(self)) {
            turns.loaded(best.node, least + 1.0 / best.members, now);
        }
        return best.node;
    }
}
