package io.mpreg.client.route;

import io.mpreg.api.federation.FederationClient;
import io.mpreg.api.federation.FederationKind;
import io.mpreg.api.federation.FederationMode;
import io.mpreg.api.federation.FederationPlan;
import io.mpreg.api.federation.FederationRule;
import io.mpreg.api.federation.FederationStatus;
import io.mpreg.api.federation.HopStrategy;
import io.mpreg.api.federation.LinkStatus;
import io.mpreg.client.connection.Connection;
import io.mpreg.client.request.ClientFailures;
import io.mpreg.client.request.Request;
import io.mpreg.wire.Fields;
import io.mpreg.wire.federation.PlanForm;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The federation's links and rules over a connection. */
public record RemoteFederation(Connection connection) implements FederationClient {

    @Override
    public FederationStatus status() {
        Fields reply = ask(Request.op("federation.status"));
        return new FederationStatus(
                reply.text("cluster"),
                reply.flag("enabled"),
                reply.choice("mode", FederationMode.class, FederationMode.STRICT_ISOLATION),
                reply.text("gateway", ""),
                reply.objects("links").stream().map(RemoteFederation::link).toList(),
                reply.texts("reachable"),
                counts(reply.object("queued")));
    }

    @Override
    public List<FederationRule> rules() {
        return ask(Request.op("federation.rules")).objects("rules").stream()
                .map(RemoteFederation::rule)
                .toList();
    }

    @Override
    public boolean put(FederationRule rule) {
        Request request =
                Request.op("federation.rule.put")
                        .with("rule", rule.id())
                        .with("pattern", rule.pattern())
                        .unlessEmpty("targets", List.copyOf(rule.targets()))
                        .unlessEmpty("kinds", rule.kinds().stream().map(Enum::name).toList())
                        .with("priority", rule.priority())
                        .with("enabled", rule.enabled())
                        .with("strategy", rule.strategy().name())
                        .with("stripPrefix", rule.stripPrefix())
                        .with("addPrefix", rule.addPrefix());
        return ask(request).flag("created");
    }

    @Override
    public boolean remove(String id) {
        return ask(Request.op("federation.rule.remove").with("rule", id)).flag("removed");
    }

    @Override
    public FederationPlan plan() {
        return PlanForm.read(ask(Request.op("federation.plan")));
    }

    @Override
    public void openBreaker(String cluster) {
        ask(Request.op("federation.breaker").with("cluster", cluster).with("action", "OPEN"));
    }

    @Override
    public void resetBreaker(String cluster) {
        ask(Request.op("federation.breaker").with("cluster", cluster).with("action", "RESET"));
    }

    private Fields ask(Request request) {
        return ClientFailures.await(connection.request(request));
    }

    private static LinkStatus link(Fields link) {
        return new LinkStatus(
                link.text("cluster"),
                link.choice("state", LinkStatus.State.class, LinkStatus.State.DOWN),
                link.text("node", ""),
                link.text("breaker"),
                link.text("lastError", ""),
                link.whole("connects"),
                link.whole("forwarded"),
                link.whole("received"),
                link.whole("framesSent"),
                link.whole("bytesSent"),
                link.whole("bytesReceived"),
                counts(link.object("dropped")),
                link.number("p50Ms"),
                link.number("p99Ms"));
    }

    private static FederationRule rule(Fields rule) {
        return new FederationRule(
                rule.text("rule"),
                rule.text("pattern"),
                Set.copyOf(rule.texts("targets")),
                RemoteRouting.constants(rule.texts("kinds"), FederationKind.class),
                rule.integer("priority"),
                rule.flag("enabled"),
                rule.choice("strategy", HopStrategy.class, HopStrategy.SHORTEST_PATH),
                rule.text("stripPrefix", ""),
                rule.text("addPrefix", ""));
    }

    private static Map<String, Long> counts(Fields object) {
        return object.each(value -> value instanceof Number count ? count.longValue() : 0L);
    }
}
