package io.mpreg.engine.federation.carrier;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.Priority;
import io.mpreg.api.federation.FederationKind;
import io.mpreg.api.federation.HopStrategy;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.engine.federation.core.FederationHost;
import io.mpreg.engine.federation.durable.ArrivalLines;
import io.mpreg.engine.federation.durable.LinkQueues;
import io.mpreg.engine.federation.protocol.Envelope;
import io.mpreg.engine.federation.protocol.FederationCodec;
import io.mpreg.engine.federation.protocol.FederationMessage;
import io.mpreg.engine.federation.rule.ClusterDirectory;
import io.mpreg.engine.federation.rule.Export;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.queue.QueueExport;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.client.OrderedSends;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.time.Deadlines;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import io.mpreg.wire.text.LogText;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Sends to and from the queues of other clusters.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class QueueCarrier implements QueueExport {

    private static final int GUARANTEE_SET = 1;
    private static final int LIFE_SET = 2;

    /** Read only by the first releases; later ones hold every refused arrival. */
    private static final int PARK = 4;

    private static final int ROTATIONS = 256;

    private final FederationHost host;
    private final ClusterDirectory directory;
    private final LinkQueues queues;
    private final ArrivalLines held;
    private final Random random;
    private final ForeignIdentity<QueueClient> clients;
    private final AtomicIntegerArray turns = new AtomicIntegerArray(ROTATIONS);

    public QueueCarrier(
            FederationHost host, ClusterDirectory directory, LinkQueues queues, ArrivalLines held) {
        this.held = held;
        this.host = host;
        this.directory = directory;
        this.queues = queues;
        random = new Random(host.newSeries());
        clients = new ForeignIdentity<>(host, host.node.queues());
    }

    @Override
    public Diversion divert(
            Caller sender,
            String name,
            Optional<SendStrategy> strategy,
            Headers headers,
            Predicate<String> servedHere) {
        String named = headers.values().get(UnifiedMessage.TARGET_CLUSTER);
        if (sender.origin() == Caller.Origin.NODE
                || ForeignIdentity.isForeign(sender)
                || host.self.equals(named)) {
            return Diversion.NONE;
        }
        List<Export> all = directory.table().exports(FederationKind.QUEUE, name);
        if (strategy.isPresent() && !all.isEmpty()) {
            all =
                    all.stream()
                            .filter(
                                    export ->
                                            host.node
                                                    .router()
                                                    .limit(
                                                            TopicName.of(name),
                                                            MessageKind.QUEUE,
                                                            new ClusterInterest(
                                                                    export.target().reach()))
                                                    .isEmpty())
                            .toList();
        }
        if (named != null) {
            return to(
                    List.of(
                            all.stream()
                                    .filter(export -> export.cluster().equals(named))
                                    .findFirst()
                                    .orElseThrow(
                                            () ->
                                                    MpregException.of(
                                                            ErrorCode.FORBIDDEN,
                                                            "no federation rule lets '"
                                                                    + name
                                                                    + "' go to cluster '"
                                                                    + LogText.of(named)
                                                                    + "', or a blocked pattern or a policy stops it; see federation.rules",
                                                            Map.of(
                                                                    "field",
                                                                    UnifiedMessage
                                                                            .TARGET_CLUSTER)))),
                    false);
        }
        if (all.isEmpty()) {
            return Diversion.NONE;
        }
        boolean here = servedHere.test(name);
        if (strategy.isPresent()) {
            return byBindings(name, all, strategy.get(), here);
        }
        return here ? Diversion.NONE : byName(name, all);
    }

    private Diversion byName(String queue, List<Export> all) {
        Optional<Export> holder =
                all.stream()
                        .filter(Export::queue)
                        .findFirst()
                        .or(
                                () ->
                                        all.stream()
                                                .filter(
                                                        export ->
                                                                namesQueues(export)
                                                                        && export.rule()
                                                                                        .targets()
                                                                                        .size()
                                                                                == 1)
                                                .findFirst());
        // A send that stayed here would create the queue, which would then get all later sends too.
        if (holder.isEmpty()
                && all.stream().anyMatch(export -> namesQueues(export) && !export.current())) {
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE,
                    "queue '"
                            + queue
                            + "' may be in a cluster that is not reachable now; try again, or name the cluster in the header targetCluster",
                    Map.of("queue", queue));
        }
        return to(holder.stream().toList(), false);
    }

    private static boolean namesQueues(Export export) {
        return export.rule().kinds().contains(FederationKind.QUEUE);
    }

    private Diversion byBindings(
            String topic, List<Export> all, SendStrategy strategy, boolean here) {
        List<Export> possible =
                all.stream().filter(export -> export.bound() || !export.current()).toList();
        if (strategy == SendStrategy.FANOUT_ALL) {
            return LocalPreference.keepsSend(host.node.router(), TopicName.of(topic))
                    ? Diversion.NONE
                    : to(possible, here);
        }
        if (here || possible.isEmpty()) {
            return Diversion.NONE;
        }
        Comparator<Export> surest =
                Comparator.comparing(Export::bound).thenComparing(Export::current);
        Export best = Collections.max(possible, surest);
        List<Export> equal =
                possible.stream().filter(export -> surest.compare(export, best) == 0).toList();
        return to(
                List.of(
                        switch (strategy) {
                            case PRIORITY_WEIGHTED -> equal.get(0);
                            case RANDOM_SELECTION -> equal.get(random.nextInt(equal.size()));
                            case LOAD_BALANCED -> inTurn(topic, leastQueued(equal));
                            default -> inTurn(topic, equal);
                        }),
                false);
    }

    private Export inTurn(String topic, List<Export> all) {
        int turn = turns.getAndIncrement(Math.floorMod(topic.hashCode(), ROTATIONS));
        return all.get(Math.floorMod(turn, all.size()));
    }

    private List<Export> leastQueued(List<Export> all) {
        return all.size() == 1
                ? all
                : all.stream()
                        .collect(
                                Collectors.groupingBy(
                                        export -> queues.backlog(export.cluster()),
                                        TreeMap::new,
                                        Collectors.toList()))
                        .firstEntry()
                        .getValue();
    }

    private Diversion to(List<Export> chosen, boolean here) {
        return chosen.isEmpty()
                ? Diversion.NONE
                : new Diversion(
                        chosen.stream().map(export -> queues.open(export.cluster())).toList(),
                        here);
    }

    @Override
    public QueueMessage entry(
            String linkQueue,
            String name,
            Optional<SendStrategy> strategy,
            QueueMessage message,
            MessageContent content) {
        // The rule of a prepared transaction may have gone since.
        Optional<Export> export =
                directory.table().export(FederationKind.QUEUE, name, LinkQueues.target(linkQueue));
        long delay =
                Math.max(
                        Deadlines.millis(message.delay()),
                        message.deliverAt()
                                .map(
                                        time ->
                                                Math.max(0, Deadlines.millis(time))
                                                        - host.clock.millis())
                                .orElse(0L));
        byte[] options =
                BinaryWriter.record(
                        out -> {
                            FederationCodec.constant(out, strategy.orElse(SendStrategy.FANOUT_ALL));
                            out.octet(
                                            (message.guaranteeSet() ? GUARANTEE_SET : 0)
                                                    | (message.timeToLive().isPresent()
                                                            ? LIFE_SET
                                                            : 0)
                                                    | (message.park() ? PARK : 0))
                                    .text(content.topic().orElse(""))
                                    .number(Integer.toUnsignedLong(message.priority()))
                                    .number(delay)
                                    .text(message.dedupeId().orElse(""))
                                    .text(message.orderingKey().orElse(""))
                                    .number(message.requiredAcks());
                        });
        return LinkQueues.entry(
                new FederationMessage(
                        message.messageId().orElseThrow(),
                        strategy.isPresent()
                                ? FederationMessage.Operation.SEND_VIA
                                : FederationMessage.Operation.SEND,
                        export.map(Export::name).orElse(name),
                        message.guarantee(),
                        Priority.NORMAL,
                        message.timeToLive().map(Deadlines::millis).orElse(0L),
                        List.of(),
                        List.of(),
                        ForeignIdentity.outbound(content.headers()),
                        content.payload(),
                        options),
                export.map(one -> one.rule().strategy()).orElse(HopStrategy.SHORTEST_PATH),
                strategy.equals(Optional.of(SendStrategy.FANOUT_ALL)));
    }

    @Override
    public void checkRoom(String linkQueue) {
        queues.checkRoom(LinkQueues.target(linkQueue));
    }

    @Override
    public CompletableFuture<SendReceipt> store(
            String linkQueue, QueueMessage entry, boolean admitted) {
        return queues.store(LinkQueues.target(linkQueue), entry, admitted);
    }

    /* The node itself sends the copies of a publication, with the headers of its publisher. */
    @Override
    public boolean isArrival(Caller sender, Headers headers) {
        return ForeignIdentity.isForeign(sender)
                || (sender.origin() == Caller.Origin.NODE
                        && ForeignIdentity.source(headers).isPresent());
    }

    @Override
    public CompletableFuture<SendReceipt> deliver(OrderedSends.Send send) {
        return held.deliver(
                ForeignIdentity.source(send.content().headers()).orElseThrow(), send.onlyOnce());
    }

    /** Sends a message of another cluster. */
    public CompletionStage<?> arrive(Envelope envelope) {
        FederationMessage sent = envelope.message();
        BinaryReader in = BinaryReader.record(sent.options());
        SendStrategy strategy = FederationCodec.constant(in, SendStrategy.values());
        int flags = in.octet();
        QueueMessage message =
                new QueueMessage(
                        sent.payload(),
                        text(in),
                        ForeignIdentity.inbound(envelope),
                        Optional.of(sent.id()),
                        sent.guarantee(),
                        (int) in.number(),
                        Duration.ofMillis(Math.max(0, in.number() - envelope.ageMs())),
                        (flags & LIFE_SET) == 0
                                ? Optional.empty()
                                : Optional.of(envelope.life().orElse(Duration.ZERO)),
                        text(in),
                        text(in),
                        (int) in.number(),
                        Optional.empty(),
                        Optional.empty(),
                        (flags & GUARANTEE_SET) != 0,
                        /* park= */ true);
        QueueClient client = clients.of(envelope.source());
        return sent.operation() == FederationMessage.Operation.SEND
                ? client.sendAsync(sent.name(), message)
                : client.sendViaAsync(sent.name(), message, strategy);
    }

    private static Optional<String> text(BinaryReader in) {
        return Optional.of(in.text()).filter(text -> !text.isEmpty());
    }
}
