package io.mpreg.engine.pubsub.cluster;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.pubsub.backlog.Backlog;
import io.mpreg.engine.pubsub.cluster.protocol.Assignment;
import io.mpreg.engine.pubsub.cluster.protocol.Demand;
import io.mpreg.engine.pubsub.cluster.protocol.TopicBatchWriter;
import io.mpreg.engine.pubsub.deliver.ExchangeContext;
import io.mpreg.engine.pubsub.deliver.OtherNodes;
import io.mpreg.engine.pubsub.deliver.StorageOutcomes;
import io.mpreg.engine.pubsub.deliver.Subscriber;
import io.mpreg.engine.pubsub.deliver.SubscriberGroup;
import io.mpreg.engine.pubsub.persistent.NameReceiver;
import io.mpreg.engine.pubsub.publish.Forwarder;
import io.mpreg.engine.route.Interest;
import io.mpreg.engine.route.RouteReceiver;
import io.mpreg.engine.route.RouteResult;
import io.mpreg.engine.route.Target;
import io.mpreg.engine.route.UnifiedMessage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Distributes the messages that begin on this node: to local receivers, and once to each interested
 * node. Each group is served by one node.
 *
 * <p><b>Threads.</b> Publications need the sequencer lock; events come on any thread.
 */
final class Fanout implements Forwarder {

    private static final long RETRY_AFTER_MS = 250;

    private final TopicPeers peers;
    private final ExchangeContext shared;
    private final Backlog backlog;
    private final GroupRelay relay;

    /** Guarded by the sequencer lock. */
    private final List<CompletableFuture<?>> pauses = new ArrayList<>();

    Fanout(TopicPeers peers, Backlog backlog, GroupRelay relay) {
        this.peers = peers;
        this.shared = peers.shared;
        this.backlog = backlog;
        this.relay = relay;
    }

    @Override
    public Distribution plan(UnifiedMessage message, boolean blocking) {
        Plan plan = new Plan(message, shared.router.route(message), blocking);
        if (message.guarantee() != Guarantee.FIRE_AND_FORGET) {

            plan.outcomes = shared.outcomes();
        }
        for (int i = 0; i < plan.stops.size(); i++) {
            TopicPeer peer = plan.stops.get(i).peer;
            if (peer.link.isFull()) {
                throw refusal(message, peer.member.node());
            }
        }
        return plan;
    }

    private MpregException refusal(UnifiedMessage message, String node) {
        peers.refused.increment();
        return MpregLimitException.refusal(
                "the message on '"
                        + message.topic()
                        + "' was not published: node '"
                        + node
                        + "' has receivers for it, and the messages that wait for that node fill their buffer. Publish it again later, or wait for receipts before publishing more",
                Map.of(
                        "node",
                        node,
                        "limit",
                        Math.min(TopicLink.MAX_BYTES, peers.maxBytes),
                        "retryAfterMs",
                        RETRY_AFTER_MS));
    }

    /** Distributes an event, which can neither wait nor be refused. */
    void dispatch(UnifiedMessage event, RouteResult route) {
        Plan plan = new Plan(event, route, false);
        for (Stop stop : plan.stops) {
            if (stop.peer.link.isFull()) {
                peers.lost.increment();
            } else {
                stop.peer.link.send(
                        event, TopicBatchWriter.NOT_RETAINED, stop.assignment(0, false));
            }
        }
        plan.deliverHere();
    }

    @Override
    public @Nullable CompletableFuture<Void> takePause() {
        if (pauses.isEmpty()) {
            return null;
        }
        CompletableFuture<Void> all = Futures.allOf(pauses);
        pauses.clear();
        return all;
    }

    @Override
    public void await(CompletableFuture<?> future) {
        peers.await(future);
    }

    private static <T> List<T> with(List<T> list, T more) {
        List<T> longer = list.isEmpty() ? new ArrayList<>(2) : list;
        longer.add(more);
        return longer;
    }

    /** A node that gets a message. */
    private static final class Stop {
        final TopicPeer peer;
        List<String> groups = List.of();
        boolean blocks;
        boolean stores;

        Stop(TopicPeer peer) {
            this.peer = peer;
        }

        Assignment assignment(long ticket, boolean blocking) {
            return ticket == 0 && groups.isEmpty()
                    ? Assignment.NONE
                    : new Assignment(groups, ticket, blocking, 0);
        }
    }

    /** The receivers of one message. */
    private final class Plan implements Distribution {
        private final UnifiedMessage message;
        private final List<Target> targets;
        private final boolean blocking;
        private List<Stop> stops = List.of();

        /** The groups with candidates on other nodes. */
        private Map<String, GroupCandidates> spanning = Map.of();

        /** The spanning groups that this node serves. */
        private List<SubscriberGroup> served = List.of();

        /** The outcomes of a guaranteed message, whose receipt waits for the nodes' reports. */
        private @Nullable StorageOutcomes outcomes;

        Plan(UnifiedMessage message, RouteResult route, boolean blocking) {
            this.message = message;
            this.targets =
                    NameReceiver.withoutProviders(
                            shared.prefilter.candidates(route, message), message);
            this.blocking = blocking;
            if (route.leavesNode() && OtherNodes.travels(message.topic())) {
                findNodes();
            }
        }

        private void findNodes() {
            List<RemoteInterest> extras = List.of();
            for (int i = 0; i < targets.size(); i++) {
                Interest interest = targets.get(i).interest();
                if (interest instanceof RemoteInterest.Members members) {
                    candidate(members);
                } else if (interest instanceof RemoteInterest remote) {
                    if (remote.demand == Demand.PLAIN) {
                        stop(remote.owner);
                    } else {
                        extras = with(extras, remote);
                    }
                }
            }
            if (!spanning.isEmpty()) {
                placeGroups();
            }
            for (int i = 0; i < extras.size(); i++) {
                Stop stop = find(extras.get(i).owner);
                if (stop != null) {
                    stop.blocks |= extras.get(i).demand == Demand.BLOCKING;
                }
            }
        }

        private void candidate(RemoteInterest.Members members) {
            if (members.wants(message)) {
                spanning = spanning.isEmpty() ? new HashMap<>(4) : spanning;
                spanning.computeIfAbsent(
                                members.id(),
                                name -> new GroupCandidates(message, peers.self, members.turns))
                        .add(members);
            }
        }

        private void placeGroups() {
            for (Target target : targets) {
                if (target.interest() instanceof SubscriberGroup group) {
                    GroupCandidates candidates = spanning.get(group.id());
                    if (candidates != null) {
                        candidates.add(group);
                    }
                }
            }
            spanning.forEach(
                    (name, candidates) -> {
                        boolean stores =
                                message.guarantee() != Guarantee.FIRE_AND_FORGET
                                        && name.startsWith(Permissions.FUNCTION_GROUP);
                        Member node = stores ? candidates.chooseToStore() : candidates.choose();
                        if (node.equals(peers.self)) {
                            served = with(served, Objects.requireNonNull(candidates.local()));
                        } else {
                            Stop stop = stop(node);
                            stop.groups = with(stop.groups, name);
                            stop.stores |= stores;
                        }
                    });
        }

        private @Nullable Stop find(Member node) {
            for (int i = 0; i < stops.size(); i++) {
                if (stops.get(i).peer.member.equals(node)) {
                    return stops.get(i);
                }
            }
            return null;
        }

        private Stop stop(Member node) {
            Stop stop = find(node);
            if (stop == null) {
                stop = new Stop(peers.of(node));
                stops = with(stops, stop);
            }
            return stop;
        }

        @Override
        public int deliver() {
            // Other nodes come first, because a local receiver may publish in turn.
            send(backlog.isOff() ? TopicBatchWriter.NOT_RETAINED : backlog.end() - 1);
            return stops.size() + deliverHere();
        }

        @Override
        public List<Target> targets() {
            return targets;
        }

        @Override
        public void repeat() {
            send(TopicBatchWriter.NOT_RETAINED);
        }

        private void send(long sequence) {
            for (int i = 0; i < stops.size(); i++) {
                Stop stop = stops.get(i);
                boolean waits = blocking && stop.blocks;
                long ticket = outcomes != null || waits ? peers.numbers.incrementAndGet() : 0;
                if (outcomes != null) {
                    var report = stop.peer.expect(ticket, stop.stores, waits);
                    outcomes.expect(report);
                    if (stop.stores) {
                        shared.detours.add(report);
                    }
                } else {
                    CompletableFuture<?> pause =
                            waits ? stop.peer.expect(ticket, false, true) : stop.peer.link.pause();
                    if (pause != null) {
                        pauses.add(pause);
                    }
                }
                stop.peer.link.send(message, sequence, stop.assignment(ticket, waits));
            }
        }

        int deliverHere() {
            int matched = served.size();
            for (int i = 0; i < served.size(); i++) {
                SubscriberGroup group = served.get(i);
                relay.serve(group.id(), group, message, 0, blocking && group.blocks());
            }
            for (int i = 0; i < targets.size(); i++) {
                Interest interest = targets.get(i).interest();
                if (interest instanceof SubscriberGroup group) {
                    if (!spanning.containsKey(group.id())) {
                        group.accept(message);
                        matched += group.wants(message) ? 1 : 0;
                    }
                } else if (interest instanceof Subscriber one) {
                    matched += one.take(message) ? 1 : 0;
                } else if (interest instanceof RouteReceiver receiver) {
                    receiver.accept(message);
                    matched +=
                            receiver instanceof NameReceiver name && name.counts(message) ? 1 : 0;
                }
            }
            return matched;
        }
    }
}
