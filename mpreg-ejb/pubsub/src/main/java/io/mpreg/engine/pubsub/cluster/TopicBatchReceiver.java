package io.mpreg.engine.pubsub.cluster;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.topic.GroupChoice;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.pubsub.cluster.protocol.Assignment;
import io.mpreg.engine.pubsub.cluster.protocol.TopicBatchReader;
import io.mpreg.engine.pubsub.cluster.protocol.TopicBatchWriter;
import io.mpreg.engine.pubsub.cluster.protocol.TopicCodec;
import io.mpreg.engine.pubsub.deliver.BlockedOffers;
import io.mpreg.engine.pubsub.deliver.ExchangeContext;
import io.mpreg.engine.pubsub.deliver.OtherNodes;
import io.mpreg.engine.pubsub.deliver.StorageReport;
import io.mpreg.engine.pubsub.deliver.Subscriber;
import io.mpreg.engine.pubsub.deliver.SubscriberGroup;
import io.mpreg.engine.pubsub.spi.SubscriptionTerms;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.RouteReceiver;
import io.mpreg.engine.route.Target;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.wire.bin.BinaryReader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.IntSupplier;

/**
 * Delivers the batches of other nodes to the receivers on this node.
 *
 * <p><b>Threads.</b> The batches of one node are handled in order, on a worker, because the
 * receiving thread also carries the frames of replicas and calls. That thread handles a batch
 * itself only if it is small and will wait for no store or lock.
 */
final class TopicBatchReceiver {
    /** The records handled under one hold of the sequencer lock. */
    private static final int BURST = 128;

    /** The size of a batch up to which a change of threads costs more than its delivery. */
    private static final int INLINE_BYTES = 2 << 10;

    /** Timestamps are kept if the sender's clock, with the transit, is at most this far off. */
    private static final long IN_STEP_MILLIS = 500;

    private final TopicPeers peers;
    private final LocalExchange local;
    private final ExchangeContext shared;
    private final GroupRelay relay;
    private final RemoteInterests interests;
    private volatile Executor context = Runnable::run;

    TopicBatchReceiver(
            TopicPeers peers, LocalExchange local, GroupRelay relay, RemoteInterests interests) {
        this.peers = peers;
        this.local = local;
        this.shared = local.shared();
        this.relay = relay;
        this.interests = interests;
        peers.cluster.onFrame(
                FrameType.TOPIC_BATCH,
                (from, bytes, offset, length) ->
                        receive(peers.of(from), bytes, offset, length, false));
        peers.cluster.onFrame(
                FrameType.TOPIC_STORED_BATCH,
                (from, bytes, offset, length) ->
                        receive(peers.of(from), bytes, offset, length, true));
        peers.cluster.onFrame(
                FrameType.TOPIC_CREDIT,
                (from, bytes, offset, length) ->
                        peers.of(from)
                                .link
                                .credit(
                                        BinaryReader.record(
                                                        Arrays.copyOfRange(
                                                                bytes, offset, offset + length))
                                                .number()));
    }

    /** Sets the context that runs each delivery on the calling thread. */
    void receiveIn(Executor gathering) {
        context = gathering;
    }

    private void receive(TopicPeer from, byte[] bytes, int offset, int length, boolean stored) {
        long now = peers.clock.millis();
        if (!stored
                && length <= INLINE_BYTES
                && from.inbound.isIdle()
                && !shared.sequencer.isTaken()) {
            context.execute(
                    new Arrival(
                            from,
                            new TopicBatchReader(bytes, offset, length, peers.names, now),
                            now,
                            false));
        } else {
            byte[] copy = Arrays.copyOfRange(bytes, offset, offset + length);
            Arrival arrival =
                    new Arrival(
                            from,
                            new TopicBatchReader(copy, 0, length, peers.names, now),
                            now,
                            stored);
            from.inbound.execute(() -> context.execute(arrival));
        }
    }

    /** The handling of one batch. */
    private final class Arrival implements Runnable, TopicBatchReader.Visitor {
        private final TopicPeer from;
        private final TopicBatchReader batch;
        private final long now;
        private final boolean stored;
        private Set<SubscriberGroup> loadReported = Set.of();
        private int messages;

        Arrival(TopicPeer from, TopicBatchReader batch, long now, boolean stored) {
            this.from = from;
            this.batch = batch;
            this.now = now;
            this.stored = stored;
        }

        @Override
        public void run() {
            long behind = now - batch.sentMillis();
            long shift = behind >= 0 && behind <= IN_STEP_MILLIS ? 0 : behind;
            try {
                boolean more = true;
                while (more) {
                    more = stored ? batch.read(this, shift, BURST) : readBurst(shift);
                }
            } finally {
                peers.received.add(messages);
                if (batch.position() != 0) {
                    // A sender whose window stays shut asks again.
                    peers.cluster.sendBestEffort(
                            from.member,
                            Lane.CONTROL,
                            FrameType.TOPIC_CREDIT,
                            TopicCodec.body(out -> out.number(batch.position())));
                }
            }
        }

        private boolean readBurst(long shift) {
            shared.sequencer.lock();
            try {
                return batch.read(this, shift, BURST);
            } finally {
                shared.sequencer.unlock();
            }
        }

        @Override
        public void message(UnifiedMessage message, long sequence, Assignment assignment) {
            messages++;
            if (assignment.ticket() != 0) {
                confirm(message, sequence, assignment);
            } else if (message.kind() != MessageKind.PUBSUB && assignment.handovers() == 0) {
                UnifiedMessage event =
                        message.with(
                                message.payload(),
                                message.headers().with(OtherNodes.NODE_HEADER, from.member.node()));
                shared.sequencer.exclusively(() -> deliver(event, sequence, assignment));
            } else if (stored) {
                shared.sequencer.exclusively(() -> filterAndDeliver(message, sequence, assignment));
            } else {
                filterAndDeliver(message, sequence, assignment);
            }
        }

        private void filterAndDeliver(
                UnifiedMessage message, long sequence, Assignment assignment) {
            shared.prefilter.before(message);
            deliver(message, sequence, assignment);
        }

        /* Delivers a message, and reports when it is stored and no subscriber blocks it. */
        private void confirm(UnifiedMessage message, long sequence, Assignment assignment) {
            List<BlockedOffers.Offer> blocked = new ArrayList<>(0);
            IntSupplier dispatch =
                    () -> {
                        boolean before = shared.blockedOffers.mayBlock(assignment.blocking());
                        try {
                            return deliver(message, sequence, assignment);
                        } finally {
                            shared.blockedOffers.mayBlock(before);
                            blocked.addAll(shared.blockedOffers.take());
                        }
                    };
            CompletableFuture<StorageReport> report = store(message, dispatch);
            Runnable answer =
                    () -> {
                        blocked.forEach(BlockedOffers.Offer::complete);
                        report.thenAccept(
                                outcomes ->
                                        from.link.send(
                                                out -> out.report(assignment.ticket(), outcomes)));
                    };
            if (blocked.isEmpty()) {
                answer.run();
            } else {
                shared.sequencer.defer(() -> peers.blocking.execute(answer));
            }
        }

        private CompletableFuture<StorageReport> store(
                UnifiedMessage message, IntSupplier dispatch) {
            try {
                if (message.guarantee() != Guarantee.FIRE_AND_FORGET && !shared.isClosed()) {
                    return local.guaranteed().receive(message, dispatch);
                }
                // A stopping node still hands over the messages of its groups.
                shared.sequencer.exclusively(
                        () -> {
                            int unused = dispatch.getAsInt();
                        });
                shared.checkOpen();
                return CompletableFuture.completedFuture(StorageReport.NOTHING);
            } catch (MpregException e) {
                return CompletableFuture.completedFuture(
                        StorageReport.failed(peers.self.node(), e));
            }
        }

        /* Needs the sequencer lock; returns the number of receivers. */
        private int deliver(UnifiedMessage message, long sequence, Assignment assignment) {
            local.pressure().before(message);
            boolean retained = sequence != TopicBatchWriter.NOT_RETAINED;
            if (retained && !local.backlog().isOff()) {
                local.backlog().addReceived(message, from.member.incarnation(), sequence, now);
            }
            boolean beforeSeam = retained && !from.replaying.isEmpty();
            List<Target> targets =
                    shared.prefilter.candidates(shared.router.route(message), message);
            int matched = assignment.groups().size();
            if (matched > 0) {
                serveGroups(message, assignment, targets, beforeSeam);
            }
            for (int i = 0; i < targets.size() && assignment.handovers() == 0; i++) {
                if (targets.get(i).interest() instanceof RouteReceiver receiver
                        && takes(receiver, message)
                        && !(beforeSeam && isReplayed(receiver, message))) {
                    receiver.accept(message);
                    matched++;
                }
            }
            return matched;
        }

        private void serveGroups(
                UnifiedMessage message,
                Assignment assignment,
                List<Target> targets,
                boolean beforeSeam) {
            Map<String, SubscriberGroup> here = new HashMap<>(4);
            for (Target target : targets) {
                if (target.interest() instanceof SubscriberGroup group) {
                    here.put(group.id(), group);
                }
            }
            for (String name : assignment.groups()) {
                SubscriberGroup group = here.get(name);
                if (group != null && group.choice() == GroupChoice.LEAST_LOADED) {
                    reportLoad(group);
                }
                if (group == null || !beforeSeam || !isReplayed(group, message)) {
                    relay.serve(
                            name, group, message, assignment.handovers(), assignment.blocking());
                }
            }
        }

        private void reportLoad(SubscriberGroup group) {
            loadReported = loadReported.isEmpty() ? new HashSet<>() : loadReported;
            if (loadReported.add(group) && !from.link.isFull()) {
                int load = group.load();
                from.link.send(out -> out.load(group.id(), load));
            }
        }

        /* Returns whether a receiver will get the message with its replay. */
        @SuppressWarnings(
                "ReferenceEquality") // each subscription has its own instance of its terms
        private boolean isReplayed(RouteReceiver receiver, UnifiedMessage message) {
            for (SubscriptionTerms terms : from.replaying.values()) {
                if (receiver instanceof Subscriber one
                        ? one.terms() == terms
                        : receiver instanceof SubscriberGroup
                                && terms.group().equals(Optional.of(receiver.id()))
                                && terms.covers(message)) {
                    return true;
                }
            }
            return false;
        }

        @Override
        public void report(long ticket, StorageReport report) {
            shared.sequencer.defer(() -> from.reported(ticket, report));
        }

        @Override
        public void seam(long replay) {
            from.replaying.remove(replay);
        }

        @Override
        public void load(String group, int waiting) {
            GroupTurns turns = interests.group(group);
            if (turns != null) {
                turns.loaded(from.member, waiting, now);
            }
        }
    }

    /* Groups need an assignment, and the sender has served the persistent names. Cache rules ignore the caches of other nodes, whose rules would answer in turn. */
    private static boolean takes(RouteReceiver receiver, UnifiedMessage message) {
        return !(receiver instanceof SubscriberGroup)
                && !receiver.isOnEveryNode()
                && (message.kind() != MessageKind.CACHE || receiver.system() != MpregSystem.CACHE);
    }
}
