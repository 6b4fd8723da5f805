package io.mpreg.engine.federation.relay;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.federation.FederationPlan;
import io.mpreg.api.federation.FederationRule;
import io.mpreg.api.federation.LinkStatus;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.Questions;
import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.federation.core.FederationHost;
import io.mpreg.engine.federation.rule.RuleFormat;
import io.mpreg.engine.metric.Metric;
import io.mpreg.engine.metric.MetricSink;
import io.mpreg.wire.form.Nothing;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The state, plan and breakers of the active gateway, for operators on any node.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class GatewayDesk {

    private record Report(Member from, List<LinkStatus> links) {}

    private record Breaker(String cluster, boolean open) {}

    private static final BodyCodec<List<LinkStatus>> STATUS = BodyCodec.listOf(LinkStatus.class);
    private static final MemberQuestion<Nothing, FederationPlan> PLAN =
            MemberQuestion.of(FrameType.FEDERATION_PLAN, Nothing.class, FederationPlan.class);
    private static final MemberQuestion<Breaker, Nothing> BREAKER =
            MemberQuestion.of(FrameType.FEDERATION_BREAKER, Breaker.class, Nothing.class);
    private static final MemberQuestion<FederationRule, Nothing> CHECK =
            MemberQuestion.of(
                    FrameType.FEDERATION_CHECK,
                    BodyCodec.<FederationRule>binary(
                            (rule, out) -> RuleFormat.write(out, rule), RuleFormat::read),
                    BodyCodec.NOTHING);

    private final FederationHost host;
    private final Relay relay;
    private final Gateway gateway;
    private final Questions questions;
    private final Function<String, Map<String, Long>> held;
    private volatile @Nullable Report report;

    /** Creates a desk, with a function that gives the held arrivals of a link by queue. */
    public GatewayDesk(FederationHost host, Relay relay, Function<String, Map<String, Long>> held) {
        this.held = held;
        this.host = host;
        this.relay = relay;
        this.gateway = relay.gateway;
        this.questions = Questions.of(host.node.cluster(), host.node.info().node());
        questions.answer(PLAN, nothing -> gateway.planner().plan());
        questions.answer(CHECK, this::checkHere);
        questions.answer(BREAKER, this::breakerHere);
        host.node.cluster().ifPresent(this::join);
        host.storeLoop.every(
                host.settings.silence(),
                () ->
                        gateway.graph
                                .planner()
                                .circles()
                                .forEach(
                                        circle ->
                                                host.events.warn(
                                                        "the rules form a circle",
                                                        MpregException.of(
                                                                ErrorCode.BAD_CONFIGURATION,
                                                                circle))));
    }

    private void join(Cluster cluster) {

        cluster.onFrame(
                FrameType.FEDERATION_STATUS,
                (from, bytes, offset, length) ->
                        report =
                                new Report(
                                        from,
                                        STATUS.read(
                                                Arrays.copyOfRange(
                                                        bytes, offset, offset + length))));
        host.linkLoop.every(
                host.settings.heartbeat(),
                () -> {
                    if (isActive()) {
                        byte[] links = STATUS.write(ownLinks());
                        cluster.members().stream()
                                .filter(member -> !member.equals(cluster.self()))
                                .forEach(
                                        member ->
                                                cluster.sendBestEffort(
                                                        member,
                                                        Lane.BULK,
                                                        FrameType.FEDERATION_STATUS,
                                                        links));
                    }
                });
    }

    /** Returns whether this node holds the links. */
    public boolean isActive() {
        return activeNode().equals(host.node.info().node());
    }

    /** Returns the node that holds the links; empty if none does. */
    public String activeNode() {
        Member active = relay.election.active();
        return active == null ? "" : active.node();
    }

    public List<LinkStatus> links() {
        Report last = report;
        return last != null && last.from.equals(relay.election.other()) ? last.links : ownLinks();
    }

    private List<LinkStatus> ownLinks() {
        return gateway.links.status().stream()
                .map(link -> link.withHeld(held.apply(link.cluster())))
                .toList();
    }

    public void report(MetricSink out) {
        links().forEach(
                        link ->
                                out.value(
                                        Metric.LINK_UP,
                                        link.state() == LinkStatus.State.DOWN ? 0 : 1,
                                        link.cluster(),
                                        link.cluster()));
        gateway.links.report(out);
    }

    public long refusedAnnouncements() {
        return gateway.graph.refusedAnnouncements();
    }

    public FederationPlan plan() {
        return ask(relay.election.other(), PLAN, Nothing.VALUE);
    }

    /** Throws if a rule could circle. */
    public void check(FederationRule rule) {
        ask(relay.election.other(), CHECK, rule);
    }

    /** Opens or resets a link's breaker on all gateways, so that it holds after a take-over. */
    public void breaker(String cluster, boolean open) {
        if (links().stream().noneMatch(link -> link.cluster().equals(cluster))) {
            throw MpregRequestException.notFound("link", cluster);
        }
        relay.gateways().forEach(member -> ask(member, BREAKER, new Breaker(cluster, open)));
    }

    private <Q, A> A ask(@Nullable Member member, MemberQuestion<Q, A> question, Q request) {
        Member to = Objects.requireNonNullElse(member, questions.self());
        return questions.await(questions.ask(to, question.within(host.timeout()), request));
    }

    private Nothing checkHere(FederationRule rule) {
        gateway.planner().check(rule);
        return Nothing.VALUE;
    }

    private Nothing breakerHere(Breaker order) {
        gateway.links.breaker(order.cluster, order.open);
        return Nothing.VALUE;
    }
}
