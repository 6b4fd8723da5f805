package io.mpreg.engine.admin.resource;

import io.mpreg.api.MpregException;
import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.MemberSteps;
import io.mpreg.engine.admin.inquiry.MemberSteps.Step;
import io.mpreg.engine.admin.inquiry.Paging;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.cluster.spi.MemberAnswers;
import io.mpreg.engine.federation.spi.FederationPort;
import io.mpreg.engine.gate.Action;
import io.mpreg.wire.Fields;
import io.mpreg.wire.form.FieldTypes;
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
        return in.run("session.end");
    }

    static Row plan(Inquiry in) {
        return in.run("federation.plan");
    }

    static Stream<Row> sessions(Inquiry in) {
        in.authorizeMonitor("session.list");
        return in.node().sessions().descriptions().map(Row::of);
    }

    static Row links(Inquiry in) {
        Fields status = Fields.of(in.run("federation.status", new Row()));
        List<?> edges = List.of();
        List<String> unanswered = List.of();
        if (!status.text("gateway").isEmpty()
                && status.flag("enabled")
                && in.permissions().allows(Action.MONITOR, "federation.plan")) {
            try {
                edges = Fields.of(in.run("federation.plan", new Row())).items("edges");
            } catch (MpregException silent) {
                // Only the gateway has the graph; its last report of the links is still of use.
                unanswered = List.of(status.text("gateway"));
            }
        }
        return Paging.by("cluster", "cluster")
                .page(
                        in,
                        status.objects("links").stream().map(link -> link(status, link)),
                        unanswered)
                .withFrom(status.fields(), "cluster", "enabled")
                .with("edges", edges);
    }

    private static Row link(Fields status, Fields link) {
        return new Row()
                .withFrom(link.fields(), "cluster", "breaker", "received")
                .with("node", status.text("gateway"))
                .with("up", !link.text("state").equals("DOWN"))
                .with("latencyMs", link.number("p50Ms"))
                .with("sent", link.whole("forwarded"))
                .with("queued", status.object("queued").whole(link.text("cluster")))
                .with("details", link.fields());
    }

    static Stream<Row> breakers(Inquiry in) {
        in.authorizeMonitor("transport.breakers");
        Stream<Row> ofSessions =
                in.node()
                        .sessions()
                        .breakers()
                        .map(Fields::of)
                        .map(
                                session ->
                                        breaker(
                                                        in,
                                                        session.text("session"),
                                                        "session",
                                                        session.text("breaker"))
                                                .withFrom(
                                                        session.fields(),
                                                        "forced",
                                                        "client",
                                                        "user",
                                                        "successRate"));
        Stream<Row> ofLinks =
                in.node().federation().stream()
                        .map(FederationPort::status)
                        .filter(status -> status.gateway().equals(in.nodeId()))
                        .flatMap(status -> status.links().stream())
                        .map(link -> breaker(in, LINK + link.cluster(), "link", link.breaker()));
        return Stream.concat(ofLinks, ofSessions);
    }

    private static Row breaker(Inquiry in, String id, String kind, String state) {
        return new Row()
                .with("breaker", id)
                .with("kind", kind)
                .with("node", in.nodeId())
                .with("state", state);
    }

    private static boolean holds(Inquiry in) {
        in.permissions().authorize(Action.TRANSPORT, "transport.breaker");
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

    static Row open(Inquiry in) {
        return change(in, "OPEN");
    }

    static Row reset(Inquiry in) {
        return change(in, "RESET");
    }

    private static Row change(Inquiry in, String action) {
        String id = in.text("breaker");
        Row request = new Row().with("action", action);
        if (id.startsWith(LINK)) {
            in.run("federation.breaker", request.with("cluster", id.substring(LINK.length())));
        } else {
            in.run("transport.breaker", request.with("session", id));
        }
        return new Row()
                .with("breaker", id)
                .with("state", action.equals("OPEN") ? "OPEN" : "CLOSED");
    }
}
