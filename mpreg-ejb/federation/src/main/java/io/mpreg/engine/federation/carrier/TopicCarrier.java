package io.mpreg.engine.federation.carrier;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Priority;
import io.mpreg.api.federation.FederationKind;
import io.mpreg.api.topic.CopyOptions;
import io.mpreg.engine.federation.core.FederationHost;
import io.mpreg.engine.federation.durable.LinkQueues;
import io.mpreg.engine.federation.protocol.Envelope;
import io.mpreg.engine.federation.protocol.FederationCodec;
import io.mpreg.engine.federation.protocol.FederationMessage;
import io.mpreg.engine.federation.protocol.RemoteCluster;
import io.mpreg.engine.federation.relay.Relay;
import io.mpreg.engine.federation.rule.ClusterDirectory;
import io.mpreg.engine.federation.rule.Export;
import io.mpreg.engine.federation.rule.ExportTable;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.pubsub.spi.PublicationExport;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.Target;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Publications to other clusters. This cluster's rules also forward those that arrive, to clusters
 * for which no earlier rule has decided.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class TopicCarrier implements PublicationExport {

    private record Registered(TopicPattern pattern, ClusterInterest interest) {}

    private final FederationHost host;
    private final ClusterDirectory directory;
    private final Relay relay;
    private final LinkQueues queues;

    /** Guarded by the directory. */
    private Set<Registered> registered = Set.of();

    /** The model of further publications. It is immutable, so threads share it without a lock. */
    private @Nullable Envelope latest;

    public TopicCarrier(
            FederationHost host, ClusterDirectory directory, Relay relay, LinkQueues queues) {
        this.host = host;
        this.directory = directory;
        this.relay = relay;
        this.queues = queues;
        directory.onChange(this::register);
    }

    private void register() {
        ExportTable table = directory.table();
        Set<Registered> now = new HashSet<>();
        for (RemoteCluster cluster : table.clusters()) {
            table.rules(FederationKind.PUBSUB, cluster.name())
                    .forEach(
                            rule ->
                                    now.add(
                                            new Registered(
                                                    rule.pattern(),
                                                    new ClusterInterest(cluster.reach()))));
        }
        now.stream()
                .filter(one -> !registered.contains(one))
                .forEach(one -> host.node.router().add(one.pattern, one.interest));
        registered.stream()
                .filter(one -> !now.contains(one))
                .forEach(one -> host.node.router().remove(one.pattern, one.interest));
        registered = now;
    }

    private List<Export> exports(String topic) {
        return directory.table().exports(FederationKind.PUBSUB, topic);
    }

    @Override
    public int forward(Caller publisher, UnifiedMessage message, List<Target> targets) {
        List<Export> all = exports(message.topic().value());
        if (all.isEmpty() || ForeignIdentity.isForeign(publisher)) {
            return 0;
        }
        List<Export> chosen = choose(all, message, targets);
        chosen.forEach(export -> send(export, outbound(message, export, all), chosen.size() > 1));
        return chosen.size();
    }

    @Override
    public boolean isArrival(Caller publisher) {
        return ForeignIdentity.isForeign(publisher);
    }

    @Override
    public Optional<Shipment> plan(Caller publisher, UnifiedMessage message, int acks) {
        List<Export> all = exports(message.topic().value());
        if (all.isEmpty() || ForeignIdentity.isForeign(publisher)) {
            return Optional.empty();
        }
        List<Export> chosen = choose(all, message, host.node.router().route(message).targets());
        if (chosen.isEmpty()) {
            return Optional.empty();
        }
        chosen.forEach(export -> checkCopyOptions(export, message));
        long weight =
                chosen.stream()
                        .mapToLong(export -> host.settings.terms(export.cluster()).weight())
                        .sum();
        if (weight < acks) {
            throw MpregRequestException.field(
                    "requiredAcks",
                    "the rules send '"
                            + message.topic()
                            + "' to the clusters "
                            + chosen.stream().map(Export::cluster).toList()
                            + ", whose weight is "
                            + weight
                            + ", not "
                            + acks);
        }
        return Optional.of(
                new Shipment() {
                    @Override
                    public int clusters() {
                        return chosen.size();
                    }

                    @Override
                    public void checkRoom(BiConsumer<String, CompletableFuture<?>> refusals) {
                        for (Export export : chosen) {
                            try {
                                queues.checkRoom(export.cluster());
                            } catch (MpregException e) {
                                refusals.accept(
                                        LinkQueues.PREFIX + export.cluster(),
                                        CompletableFuture.failedFuture(e));
                            }
                        }
                    }

                    @Override
                    public CompletableFuture<?> store(
                            Predicate<String> lacking,
                            BiConsumer<String, CompletableFuture<?>> writes) {
                        CompletableFuture<?> quorum =
                                message.guarantee() == Guarantee.QUORUM
                                        ? queues.quorum(message.id(), acks)
                                        : CompletableFuture.completedFuture(true);
                        for (Export export : chosen) {
                            String queue = LinkQueues.PREFIX + export.cluster();
                            if (lacking.test(queue)) {
                                writes.accept(
                                        queue,
                                        queues.store(
                                                export,
                                                outbound(message, export, all),
                                                chosen.size() > 1,
                                                true));
                            }
                        }
                        return quorum;
                    }
                });
    }

    private static void checkCopyOptions(Export export, UnifiedMessage message) {
        if (export.bound()
                && !export.target().summary().heedsCopies()
                && message.headers().values().containsKey(CopyOptions.HEADER)) {
            throw MpregRequestException.field(
                    CopyOptions.HEADER,
                    "cluster '"
                            + export.cluster()
                            + "' has a queue that is bound to '"
                            + message.topic()
                            + "', and is too old for the options of its copies; upgrade that cluster");
        }
    }

    /* The route has applied the policies and the header targetCluster. */
    private List<Export> choose(List<Export> all, UnifiedMessage message, List<Target> targets) {
        // A guaranteed message goes to the cluster that it names even without a known receiver;
        // otherwise this cluster's queues would get it.
        boolean named = message.targetCluster().isPresent();
        List<Export> chosen = new ArrayList<>(all.size());
        for (Export export : all) {
            boolean wanted =
                    named
                            ? message.guarantee() != Guarantee.FIRE_AND_FORGET
                                    || export.wants(message.guarantee())
                            : isWanted(
                                    export,
                                    message.topic(),
                                    message.priority(),
                                    message.guarantee());
            if (wanted && isRouted(export.cluster(), targets)) {
                chosen.add(export);
            }
        }
        return chosen;
    }

    private boolean isWanted(
            Export export, TopicName topic, Priority priority, Guarantee guarantee) {
        return export.wants(guarantee)
                && !LocalPreference.keepsPublication(
                        host.node.router(), topic, priority, guarantee, export);
    }

    private static boolean isRouted(String cluster, List<Target> targets) {
        for (int i = 0; i < targets.size(); i++) {
            if (targets.get(i).interest() instanceof ClusterInterest interest
                    && interest.id().equals(cluster)) {
                return true;
            }
        }
        return false;
    }

    private FederationMessage outbound(UnifiedMessage message, Export export, List<Export> all) {
        // A message for one cluster names this one as covered, which forbids all forwarding.
        List<String> covered =
                message.targetCluster().isPresent() ? List.of(host.self) : covered(List.of(), all);
        return new FederationMessage(
                message.id(),
                FederationMessage.Operation.PUBLISH,
                export.name(),
                message.guarantee(),
                message.priority(),
                message.deadline() == UnifiedMessage.NO_DEADLINE
                        ? 0
                        : Math.max(1, message.deadline() - message.timestamp()),
                List.of(),
                covered,
                ForeignIdentity.outbound(message.headers()),
                message.payload(),
                FederationCodec.EMPTY);
    }

    private List<String> covered(List<String> before, List<Export> all) {
        return before.isEmpty() && all.size() == 1
                ? before
                : Stream.concat(before.stream(), all.stream().map(Export::cluster))
                        .filter(cluster -> !cluster.equals(host.self))
                        .distinct()
                        .toList();
    }

    private void send(Export export, FederationMessage message, boolean shared) {
        relay.send(envelope(export.cluster(), message, shared), export.rule().strategy());
    }

    private Envelope envelope(String target, FederationMessage message, boolean shared) {
        Envelope model = latest;
        if (model != null
                && !shared
                && model.target().equals(target)
                && message.isLike(model.message())) {
            return model.sibling(message.id(), message.payload());
        }
        Envelope made =
                new Envelope(
                        Envelope.Type.MESSAGE,
                        List.of(host.self, target),
                        Envelope.Reference.NONE,
                        0,
                        shared,
                        message.toBytes(),
                        message);
        if (made.suitsBlock()) {
            latest = made;
        }
        return made;
    }

    /**
     * Publishes an arrival here, and then forwards it by this cluster's rules unless it was
     * refused. A full link queue refuses it first, because its source will repeat it.
     */
    CompletionStage<?> onward(Envelope envelope, Supplier<CompletableFuture<?>> publishHere) {
        List<Export> all = exports(envelope.message().name());
        return all.isEmpty() || envelope.message().covered().contains(envelope.source())
                ? publishHere.get()
                : forwardArrival(envelope, all, publishHere);
    }

    private CompletionStage<?> forwardArrival(
            Envelope envelope, List<Export> all, Supplier<CompletableFuture<?>> publishHere) {
        FederationMessage message = envelope.message();
        List<String> path = envelope.path();
        List<Export> open =
                all.stream()
                        .filter(
                                export ->
                                        !path.contains(export.cluster())
                                                && !message.covered().contains(export.cluster()))
                        .toList();
        if (open.isEmpty()) {
            return publishHere.get();
        }
        TopicName topic = TopicName.of(message.name());
        List<Target> targets =
                host.node.router().route(topic, MessageKind.PUBSUB, message.priority()).targets();
        List<Export> chosen =
                open.stream()
                        .filter(one -> isRouted(one.cluster(), targets))
                        .filter(
                                one ->
                                        isWanted(
                                                one,
                                                topic,
                                                message.priority(),
                                                message.guarantee()))
                        .toList();
        if (message.guarantee() != Guarantee.FIRE_AND_FORGET) {
            try {
                chosen.forEach(export -> queues.checkRoom(export.cluster()));
            } catch (MpregException e) {
                return CompletableFuture.failedFuture(e);
            }
        }
        CompletableFuture<?> stored = publishHere.get();
        if (stored.isCompletedExceptionally()) {
            return stored;
        }
        for (Export export : chosen) {
            FederationMessage onward =
                    new FederationMessage(
                            message.id(),
                            message.operation(),
                            export.name(),
                            message.guarantee(),
                            message.priority(),
                            envelope.life().map(Duration::toMillis).orElse(0L),
                            path.subList(0, path.size() - 1),
                            covered(message.covered(), open),
                            message.headers(),
                            message.payload(),
                            message.options());
            if (message.guarantee() == Guarantee.FIRE_AND_FORGET) {
                send(export, onward, chosen.size() > 1);
                continue;
            }
            CompletableFuture<?> write = queues.store(export, onward, chosen.size() > 1, true);
            if (write.isCompletedExceptionally()) {
                return write;
            }
            stored = CompletableFuture.allOf(stored, write);
        }
        return stored;
    }
}
