package io.mpreg.engine.queue.cluster;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.transaction.Acknowledgement;
import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.cluster.spi.Standing;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.queue.cluster.directory.OwnerContext;
import io.mpreg.engine.queue.cluster.directory.QueueDirectory;
import io.mpreg.engine.queue.definition.KnownQueue;
import io.mpreg.engine.queue.definition.QueueHome;
import io.mpreg.engine.queue.host.HoldRequest;
import io.mpreg.engine.queue.host.HoldWriter;
import io.mpreg.engine.queue.host.OwnHolds;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.spi.HoldId;
import io.mpreg.engine.queue.spi.client.HoldOutcome;
import io.mpreg.engine.queue.spi.client.HoldPart;
import io.mpreg.engine.queue.spi.client.HoldSummary;
import io.mpreg.engine.queue.spi.client.QueueHolds;
import io.mpreg.wire.form.FieldTypes;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.form.Nothing;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The holds in the queues of a cluster. A request goes to the store that its part names, not to the
 * queue's home: the home can change while its node is away, and a settlement there would find
 * nothing. Only the replicas of a queue are reached through their leader.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class ClusterHolds implements QueueHolds {

    // Values of HoldPart.store, besides HoldPart.OWN. They name the store that holds a
    // transaction's acknowledgements. Transaction coordinators write them to their journals, so
    // they must not change.
    private static final String REPLICAS = "replicas";
    private static final String NODE = HoldPart.NODE;

    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final Form<HoldRequest> REQUEST = Form.exact(HoldRequest.class).build();

    private static final MemberQuestion<HoldRequest, Nothing> IN_OWN_STORE =
            MemberQuestion.of(FrameType.QUEUE_HOLD, BodyCodec.of(REQUEST), BodyCodec.NOTHING)
                    .in(Lane.MESSAGES)
                    .within(PATIENCE);

    private static final MemberQuestion<OwnerRequests.Request<HoldRequest>, Optional<Nothing>>
            IN_REPLICAS =
                    OwnerRequests.question(FrameType.REPLICA_HOLD, REQUEST, Nothing.FORM)
                            .within(PATIENCE);

    private static final MemberQuestion<String, Nothing> FORGET =
            MemberQuestion.of(
                    FrameType.QUEUE_FORGET_HOLDS, BodyCodec.of(FieldTypes.TEXT), BodyCodec.NOTHING);

    private final LostStores lost = new LostStores();
    private final OwnerContext context;
    private final QueueDirectory directory;
    private final OwnerRequests requests;
    private final OwnHolds own;

    ClusterHolds(OwnerContext context, QueueDirectory directory, OwnerRequests requests) {
        this.context = context;
        this.directory = directory;
        this.requests = requests;
        this.own = new OwnHolds(context.host(), new HoldWriter());
        context.cluster()
                .questions()
                .answerLater(
                        IN_OWN_STORE,
                        context.workers(),
                        (from, request) -> own.run(request).thenApply(done -> Nothing.VALUE));
        requests.serve(IN_REPLICAS, (caller, request) -> asLeader(request.argument()));
        requests.allowWhileLeaving(IN_REPLICAS);
        context.cluster()
                .questions()
                .answer(
                        FORGET,
                        node -> {
                            lost.forgotten(node);
                            return Nothing.VALUE;
                        });
        context.cluster().onJoined(member -> lost.returned(member.node()));
    }

    /** Tells all members that no settlement is to wait for a node. It blocks for a moment. */
    public void forget(String node) {
        context.await(context.cluster().questions().askAll(FORGET, node));
    }

    @Override
    public List<HoldPart> locate(List<Acknowledgement> acknowledgements) {
        return HoldRequest.parts(acknowledgements, this::storeOf);
    }

    /*
     * Returns the name of the store that has the queue now, where a transaction's acknowledgements
     * are to be held until it ends. An outdated answer is harmless: that store does not have the
     * delivery in flight, so it refuses to hold the acknowledgement.
     */
    private String storeOf(String queue) {
        KnownQueue known = directory.find(queue);
        if (known == null || known.home().equals(context.here())) {
            return HoldPart.OWN;
        }
        return known.home().replicated() ? REPLICAS : NODE + known.home().id();
    }

    @Override
    public CompletableFuture<Void> hold(Caller caller, HoldId id, HoldPart part) {
        return run(new HoldRequest(caller, id, part, Optional.empty()));
    }

    @Override
    public CompletableFuture<Void> settle(
            Caller caller, HoldId id, HoldPart part, HoldOutcome outcome) {
        return run(new HoldRequest(caller, id, part, Optional.of(outcome)));
    }

    @Override
    public CompletableFuture<Void> holdInOrder(Caller caller, HoldId id, HoldPart part) {
        return own.holdInOrder(caller, id, part);
    }

    @Override
    public CompletableFuture<Void> settleInOrder(
            Caller caller, HoldId id, HoldPart part, HoldOutcome outcome) {
        return own.settleInOrder(caller, id, part, outcome);
    }

    @Override
    public List<HoldSummary> list(String queue) {
        return own.list(queue);
    }

    @Override
    public CompletableFuture<Integer> end(String queue, Ulid transaction, HoldOutcome outcome) {
        return own.end(queue, transaction, outcome);
    }

    private CompletableFuture<Void> run(HoldRequest request) {
        String store = request.part().store();
        if (request.part().isOwn()) {
            return own.run(request);
        }
        return CompletableFuture.completedFuture(request)
                .thenCompose(store.equals(REPLICAS) ? this::atLeader : this::atNode)
                .thenApply(done -> null);
    }

    private CompletableFuture<Nothing> atNode(HoldRequest request) {
        String node = request.part().store().substring(NODE.length());
        Optional<Member> member = context.cluster().member(node);
        if (member.isPresent()) {
            return context.cluster().questions().ask(member.get(), IN_OWN_STORE, request);
        }
        if (request.outcome().isPresent() && isGivenUp(node)) {
            return CompletableFuture.completedFuture(Nothing.VALUE);
        }
        String queue = request.part().queue();
        throw MpregException.of(
                ErrorCode.UNAVAILABLE,
                "node '"
                        + node
                        + "', which has the messages of queue '"
                        + queue
                        + "', is away; start it, or forget it if it is gone for good",
                Map.of("queue", queue, "node", node));
    }

    private boolean isGivenUp(String node) {
        Standing standing = context.cluster().standing();
        return standing.isCurrent()
                && !standing.nodes().contains(node)
                && context.definitions().at(QueueHome.node(node)).isEmpty()
                && lost.isLost(node, context.now());
    }

    private CompletableFuture<Nothing> atLeader(HoldRequest request) {
        return requests.run(
                new OwnerRequests.Call<>(
                        IN_REPLICAS,
                        new OwnerRequests.Request<>(
                                request.caller(), request.part().queue(), request),
                        true,
                        () -> asLeader(request)));
    }

    private CompletableFuture<Nothing> asLeader(HoldRequest request) {
        String name = request.part().queue();
        KnownQueue known = context.definitions().find(name);
        LiveQueue queue = directory.served(name);
        if (known != null && queue == null) {
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE,
                    "this node does not lead queue '" + name + "' now; try again",
                    Map.of("uncertain", false));
        }
        if (known != null && known.provisional() && request.outcome().isEmpty()) {
            // A provisional queue was defined without a majority, and may yet be replaced by
            // another queue of the same name. The transaction's commit or rollback would then go to
            // that other queue, and the messages here would stay held for ever. So refuse to hold
            // them.
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE,
                    "the cluster has not agreed on queue '"
                            + name
                            + "' yet; try again when a majority of the nodes runs",
                    Map.of("queue", name));
        }
        return request.runIn(queue, own.writer(), false).thenApply(done -> Nothing.VALUE);
    }
}
