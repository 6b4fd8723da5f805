package io.mpreg.engine.admin.resource;

import io.mpreg.api.MpregException;
import io.mpreg.api.federation.FederationClient;
import io.mpreg.api.federation.FederationPlan;
import io.mpreg.api.federation.FederationStatus;
import io.mpreg.api.federation.LinkStatus;
import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.MemberSteps;
import io.mpreg.engine.admin.inquiry.MemberSteps.Step;
import io.mpreg.engine.admin.inquiry.Paging;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.cluster.spi.MemberAnswers;
import io.mpreg.engine.federation.spi.FederationPort;
import io.mpreg.engine.session.spi.BreakerForms;
import io.mpreg.engine.session.spi.BreakerForms.SessionBreaker;
import io.mpreg.engine.session.spi.SessionForms;
import io.mpreg.wire.federation.FederationForms;
import io.mpreg.wire.federation.FederationForms.BreakerAction;
import io.mpreg.wire.form.FieldTypes;
import io.mpreg.wire.form.Operation;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Sessions of clients, links to other clusters, and the circuit breakers of both. */
final class ConnectionResource {
    private static final String LINK = "link:";

    static final Paging SESSIONS =
            Paging.by("session", "session").searching("node", "user", "client", "name");
    static final Paging BREAKERS =
            Paging.by("breaker", "breaker").searching("kind", "state", "client", "user");

    private final Step<Boolean> holds;

    ConnectionResource(MemberSteps steps) {
        holds = steps.add("holds session", FieldTypes.FLAG, ConnectionResource::holds);
    }

    static Row end(Inquiry in) {
        return in.reply(SessionForms.END, in.detached()::endSessions);
    }

    static Row plan(Inquiry in) {
        return in.reply(FederationForms.PLAN, none -> in.client().federation().plan());
    }

    static Stream<Row> sessions(Inquiry in) {
        in.authorize(SessionForms.LIST);
        return in.node().sessions().descriptions().map(Row::of);
    }

    static Row links(Inquiry in) {
        FederationClient federation = in.client().federation();
        FederationStatus status = in.perform(FederationForms.STATUS, none -> federation.status());
        List<FederationPlan.Edge> edges = List.of();
        List<String> unanswered = List.of();
        if (!status.gateway().isEmpty() && status.enabled() && in.monitors(FederationForms.PLAN)) {
            try {
                edges = federation.plan().edges();
            } catch (MpregException silent) {
                // Only the gateway has the graph; its last report of the links is still of use.
                unanswered = List.of(status.gateway());
            }
        }
        return Paging.by("cluster", "cluster")
                .page(in, status.links().stream().map(link -> link(status, link)), unanswered)
                .with("cluster", status.cluster())
                .with("enabled", status.enabled())
                .with("edges", FederationForms.EDGE.list().json(edges));
    }

    private static Row link(FederationStatus status, LinkStatus link) {
        return new Row()
                .with("cluster", link.cluster())
                .with("breaker", link.breaker())
                .with("received", link.received())
                .with("node", status.gateway())
                .with("up", link.state() != LinkStatus.State.DOWN)
                .with("latencyMs", link.p50Ms())
                .with("sent", link.forwarded())
                .with("queued", status.queued().getOrDefault(link.cluster(), 0L))
                .with("details", FederationForms.LINK.json(link));
    }

    static Stream<Row> breakers(Inquiry in) {
        in.authorize(BreakerForms.LIST);
        Stream<Row> ofSessions = in.node().sessions().breakers().map(one -> breaker(in, one));
        Stream<Row> ofLinks =
                in.node().federation().stream()
                        .map(FederationPort::status)
                        .filter(status -> status.gateway().equals(in.nodeId()))
                        .flatMap(status -> status.links().stream())
                        .map(link -> breaker(in, LINK + link.cluster(), "link", link.breaker()));
        return Stream.concat(ofLinks, ofSessions);
    }

    private static Row breaker(Inquiry in, SessionBreaker one) {
        return breaker(in, one.session(), "session", one.breaker())
                .with("forced", one.forced())
                .with("client", one.client())
                .with("user", one.user())
                .with("successRate", one.successRate());
    }

    private static Row breaker(Inquiry in, String id, String kind, String state) {
        return new Row()
                .with("breaker", id)
                .with("kind", kind)
                .with("node", in.nodeId())
                .with("state", state);
    }

    private static boolean holds(Inquiry in) {
        in.authorize(BreakerForms.CHANGE);
        return in.node()
                .sessions()
                .descriptions()
                .anyMatch(session -> in.text("breaker").equals(session.get("session")));
    }

    /** Returns the member that can change the request's breaker. */
    String holder(Inquiry in) {
        if (in.text("breaker").startsWith(LINK)) {
            return in.nodeId();
        }
        MemberAnswers<Boolean> all = holds.everywhere(in);
        return all.byNode().entrySet().stream()
                .filter(Map.Entry::getValue)
                .findFirst()
                .orElseThrow(() -> all.notFound("breaker", in.text("breaker")))
                .getKey();
    }

    static Row change(Inquiry in, BreakerAction action) {
        String id = in.text("breaker");
        Operation<?, ?> operation =
                id.startsWith(LINK) ? FederationForms.BREAKER : BreakerForms.CHANGE;
        return in.perform(operation.name(), request -> change(in, id, action));
    }

    private static Row change(Inquiry in, String id, BreakerAction action) {
        boolean open = action == BreakerAction.OPEN;
        if (!id.startsWith(LINK)) {
            in.detached().changeBreaker(new BreakerForms.Change(id, action));
        } else if (open) {
            in.client().federation().openBreaker(id.substring(LINK.length()));
        } else {
            in.client().federation().resetBreaker(id.substring(LINK.length()));
        }
        return new Row().with("breaker", id).with("state", open ? "OPEN" : "CLOSED");
    }
}
