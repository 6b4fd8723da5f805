package io.mpreg.engine.federation.relay;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.federation.FederationPlan;
import io.mpreg.api.federation.FederationRule;
import io.mpreg.api.federation.LinkStatus;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.federation.core.FederationHost;
import io.mpreg.engine.federation.protocol.Records;
import io.mpreg.engine.federation.rule.RuleFormat;
import io.mpreg.engine.metric.Metric;
import io.mpreg.engine.metric.MetricSink;
import io.mpreg.wire.Fields;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import io.mpreg.wire.federation.PlanForm;
import io.mpreg.wire.json.Json;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The state, plan and breakers of the active gateway, for operators on any node.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class GatewayDesk {

    private record Report(Member from, List<LinkStatus> links) {}

    private final FederationHost host;
    private final Relay relay;
    private final Gateway gateway;
    private final Map<FrameType, UnaryOperator<byte[]>> requests =
            Map.of(
                    FrameType.FEDERATION_PLAN,
                    request -> planHere(),
                    FrameType.FEDERATION_CHECK,
                    this::checkHere,
                    FrameType.FEDERATION_BREAKER,
                    this::breakerHere);
    private volatile @Nullable Report report;

    public GatewayDesk(FederationHost host, Relay relay) {
        this.host = host;
        this.relay = relay;
        this.gateway = relay.gateway;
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
        requests.forEach(
                (type, handler) ->
                        cluster.onRequest(
                                type,
                                (from, body) ->
                                        CompletableFuture.supplyAsync(
                                                () -> handler.apply(body), cluster.workers())));
        cluster.onFrame(
                FrameType.FEDERATION_STATUS,
                (from, bytes, offset, length) ->
                        report =
                                new Report(
                                        from,
                                        BinaryReader.record(bytes, offset, length)
                                                .list(GatewayDesk::read)));
        host.linkLoop.every(
                host.settings.heartbeat(),
                () -> {
                    if (isActive()) {
                        byte[] links =
                                BinaryWriter.record(
                                        out ->
                                                out.list(
                                                        gateway.links.status(),
                                                        (link, to) -> write(to, link)));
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
        return last != null && last.from.equals(relay.election.other())
                ? last.links
                : gateway.links.status();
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
        return PlanForm.read(
                Fields.of(
                        Json.parse(
                                ask(
                                        relay.election.other(),
                                        FrameType.FEDERATION_PLAN,
                                        Records.EMPTY))));
    }

    /** Throws if a rule could circle. */
    public void check(FederationRule rule) {
        ask(
                relay.election.other(),
                FrameType.FEDERATION_CHECK,
                BinaryWriter.record(out -> RuleFormat.write(out, rule)));
    }

    /** Opens or resets a link's breaker on all gateways, so that it holds after a take-over. */
    public void breaker(String cluster, boolean open) {
        if (links().stream().noneMatch(link -> link.cluster().equals(cluster))) {
            throw MpregRequestException.notFound("link", cluster);
        }
        byte[] request = BinaryWriter.record(out -> out.text(cluster).octet(open ? 1 : 0));
        relay.gateways().forEach(member -> ask(member, FrameType.FEDERATION_BREAKER, request));
    }

    private byte[] ask(@Nullable Member member, FrameType type, byte[] request) {
        if (member == null || member.node().equals(host.node.info().node())) {
            return Objects.requireNonNull(requests.get(type)).apply(request);
        }
        Cluster cluster = host.node.cluster().orElseThrow();
        try {
            return cluster.await(cluster.ask(member, Lane.BULK, type, request, host.timeout()));
        } catch (CompletionException e) {
            throw FederationHost.typed(e);
        }
    }

    private byte[] planHere() {
        return Json.write(PlanForm.write(gateway.planner().plan()));
    }

    private byte[] checkHere(byte[] rule) {
        gateway.planner().check(RuleFormat.read(BinaryReader.record(rule)));
        return Records.EMPTY;
    }

    private byte[] breakerHere(byte[] request) {
        BinaryReader in = BinaryReader.record(request);
        gateway.links.breaker(in.text(), in.octet() != 0);
        return Records.EMPTY;
    }

    private static void write(BinaryWriter out, LinkStatus link) {
        Records.constant(out.text(link.cluster()), link.state());
        out.text(link.node())
                .text(link.breaker())
                .text(link.lastError())
                .number(link.connects())
                .number(link.forwarded())
                .number(link.received())
                .number(link.framesSent())
                .number(link.bytesSent())
                .number(link.bytesReceived());
        out.list(
                link.dropped().entrySet(),
                (drops, to) -> to.text(drops.getKey()).number(drops.getValue()));
        out.number(Double.doubleToLongBits(link.p50Ms()))
                .number(Double.doubleToLongBits(link.p99Ms()));
    }

    private static LinkStatus read(BinaryReader in) {
        return new LinkStatus(
                in.text(),
                Records.constant(in, LinkStatus.State.values()),
                in.text(),
                in.text(),
                in.text(),
                in.number(),
                in.number(),
                in.number(),
                in.number(),
                in.number(),
                in.number(),
                in.list(one -> Map.entry(one.text(), one.number())).stream()
                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)),
                Double.longBitsToDouble(in.number()),
                Double.longBitsToDouble(in.number()));
    }
}
