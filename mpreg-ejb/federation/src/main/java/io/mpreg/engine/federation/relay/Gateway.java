package io.mpreg.engine.federation.relay;

import io.mpreg.api.MpregException;
import io.mpreg.api.federation.HopStrategy;
import io.mpreg.engine.federation.core.DropCause;
import io.mpreg.engine.federation.core.FederationHost;
import io.mpreg.engine.federation.graph.ClusterGraph;
import io.mpreg.engine.federation.graph.GraphSettings;
import io.mpreg.engine.federation.graph.RulePlanner;
import io.mpreg.engine.federation.link.LinkTable;
import io.mpreg.engine.federation.protocol.Envelope;
import io.mpreg.engine.federation.protocol.FederationMessage;
import io.mpreg.engine.federation.rule.ClusterDirectory;
import io.mpreg.engine.federation.rule.NameFilter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The routing of envelopes over the links. The source's gateway chooses the whole route; the
 * gateways on it check and pass on, and keep no state.
 *
 * <p><b>Threads.</b> Confined to the link loop.
 */
final class Gateway implements LinkTable.Owner {

    private record Choice(String target, HopStrategy strategy) {}

    final ClusterGraph graph;
    final LinkTable links;
    final ClusterSurvey survey;

    private final FederationHost host;
    private final ClusterDirectory directory;
    private final InboundCheck check;
    private final Consumer<Envelope> arrivals;
    private final Runnable frameEnded;
    private final Runnable refreshLater;

    /** The paths of link queues, which would lose their order if each message chose anew. */
    private final Map<Choice, List<List<String>>> pinned = new HashMap<>();

    private long pinnedVersion;

    Gateway(
            FederationHost host,
            ClusterDirectory directory,
            Consumer<Envelope> arrivals,
            Runnable frameEnded) {
        this.host = host;
        this.directory = directory;
        this.arrivals = arrivals;
        this.frameEnded = frameEnded;
        graph =
                new ClusterGraph(
                        host.self,
                        GraphSettings.defaults().withMaxHops(host.node.routing().maxHops()),
                        host.clock);
        links = new LinkTable(host, graph, this);
        survey =
                new ClusterSurvey(
                        host,
                        graph,
                        directory,
                        question -> send(question, HopStrategy.SHORTEST_PATH));
        check = new InboundCheck(host, survey::areLinked);
        refreshLater =
                host.linkLoop.coalescing(
                        () -> {
                            graph.rules(directory.rules());
                            links.announce();
                            survey.refresh();
                        });
    }

    /** Returns a planner with the latest rules; any thread may call it. */
    RulePlanner planner() {
        graph.rules(directory.rules());
        return graph.planner();
    }

    void heartbeat() {
        links.heartbeat();
        survey.askAgain();
        graphChanged();
    }

    @Override
    public void graphChanged() {
        refreshLater.run();
    }

    /**
     * Routes an envelope of this cluster. An answer, or a question for a neighbour, keeps its route
     * while the first link is up.
     */
    void send(Envelope envelope, HopStrategy strategy) {
        if ((envelope.type().isAnswer() || envelope.type() == Envelope.Type.TIMELINE)
                && links.isUp(envelope.route().get(1))) {
            forward(envelope, 1);
            return;
        }
        List<List<String>> paths =
                envelope.type() == Envelope.Type.STORED
                        ? pinned(envelope.target(), strategy)
                        : graph.paths(envelope.target(), strategy);
        if (paths.isEmpty()) {
            stop(envelope.target(), envelope, DropCause.NO_ROUTE);
            return;
        }
        int copies = envelope.type().isBulk() ? paths.size() : 1;
        for (int i = 0; i < copies; i++) {
            forward(envelope.along(paths.get(i), copies > 1), 1);
        }
    }

    private List<List<String>> pinned(String target, HopStrategy strategy) {
        if (pinnedVersion != graph.version()) {
            pinnedVersion = graph.version();
            pinned.clear();
        }
        return pinned.computeIfAbsent(
                new Choice(target, strategy), absent -> graph.paths(target, strategy));
    }

    private void forward(Envelope envelope, int hop) {
        String next = envelope.route().get(hop);
        FederationMessage message = envelope.content();
        Optional<DropCause> obstacle =
                message != null
                                && NameFilter.blocks(
                                        host.settings.terms(next),
                                        message.operation().kind(),
                                        message.name())
                        ? Optional.of(DropCause.NOT_ALLOWED)
                        : links.send(next, envelope);
        if (obstacle.isPresent()) {
            stop(next, envelope, obstacle.get());
        } else if (message != null) {
            host.events.forwarded(next, envelope);
        }
    }

    @Override
    public void receive(String neighbour, Envelope envelope) {
        boolean isMessage = envelope.type().hasMessage();
        if (!check.isGenuine(neighbour, envelope.route())) {
            // It gets no answer, because the way back is forged too.
            if (isMessage) {
                host.events.dropped(neighbour, envelope, DropCause.FORGED_PATH);
                host.events.warn(
                        "a message of cluster '" + neighbour + "' was dropped",
                        DropCause.FORGED_PATH.error(host.self, envelope));
            }
            return;
        }
        Optional<DropCause> obstacle =
                isMessage ? check.obstacle(neighbour, envelope) : Optional.empty();
        if (obstacle.isPresent()) {
            stop(neighbour, envelope, obstacle.get());
            return;
        }
        if (isMessage) {
            host.events.received(neighbour, envelope);
        }
        if (envelope.target().equals(host.self)) {
            arrivals.accept(envelope);
        } else {
            forward(envelope, envelope.route().indexOf(host.self) + 1);
        }
    }

    @Override
    public void frameEnded() {
        frameEnded.run();
    }

    @Override
    public void unsent(String neighbour, Envelope envelope) {
        stop(neighbour, envelope, DropCause.NO_ROUTE);
    }

    /** Drops an envelope, and tells a sender that waits for an answer. */
    void stop(String link, Envelope envelope, DropCause cause) {
        if (!envelope.type().hasMessage()) {
            return;
        }
        host.events.dropped(link, envelope, cause);
        MpregException error = cause.error(host.self, envelope);
        if (cause != DropCause.NO_ROUTE) {
            host.events.warn("the link to cluster '" + link + "' stops messages", error);
        }
        envelope.refusal(error)
                .ifPresent(
                        answer -> {
                            if (answer.target().equals(host.self)) {
                                arrivals.accept(answer);
                            } else {
                                // The answer starts here, because the rest of the route may be
                                // gone.
                                List<String> back =
                                        answer.route()
                                                .subList(
                                                        answer.route().indexOf(host.self),
                                                        answer.route().size());
                                forward(
                                        new Envelope(
                                                answer.type(),
                                                back,
                                                answer.reference(),
                                                0,
                                                false,
                                                answer.body(),
                                                null),
                                        1);
                            }
                        });
    }
}
