package io.mpreg.engine.admin.resource;

import io.mpreg.api.MpregException;
import io.mpreg.engine.admin.inquiry.Handlers;
import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.Paging;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.federation.spi.FederationPort;
import io.mpreg.engine.gate.Action;
import java.util.List;
import java.util.stream.Stream;

/** Sessions of clients, links to other clusters, and the circuit breakers of both. */
final class ConnectionResource {
    private static final String LINK = "link:";

    private final Handlers handlers;

    ConnectionResource(Handlers handlers) {
        this.handlers = handlers;
    }

    void register() {
        handlers.addList(
                        "listSessions",
                        Paging.by("session", "session").searching("node", "user", "client", "name"),
                        ConnectionResource::sessions)
                .add("endSession", in -> in.run("session.end"))
                .add("endSessions", in -> in.run("session.end"))
                .add("listLinks", ConnectionResource::links)
                .add("getFederationPlan", in -> in.run("federation.plan"))
                .addList(
                        "listBreakers",
                        Paging.by("breaker", "breaker")
                                .searching("kind", "state", "client", "user"),
                        ConnectionResource::breakers)
                .add("session.part", ConnectionResource::hasSession)
                .addAt("openBreaker", this::holder, in -> change(in, "OPEN"))
                .addAt("resetBreaker", this::holder, in -> change(in, "RESET"));
    }

    private static Stream<Row> sessions(Inquiry in) {
        in.authorizeMonitor("session.list");
        return in.node().sessions().descriptions().map(Row::of);
    }

    private static Row links(Inquiry in) {
        Row status = in.run("federation.status", new Row());
        List<Row> edges = List.of();
        List<String> unanswered = List.of();
        if (!status.text("gateway").isEmpty()
                && status.flag("enabled")
                && in.permissions().allows(Action.MONITOR, "federation.plan")) {
            try {
                edges = in.run("federation.plan", new Row()).rows("edges");
            } catch (MpregException silent) {
                // Only the gateway has the graph; its last report of the links is still of use.
                unanswered = List.of(status.text("gateway"));
            }
        }
        return Paging.by("cluster", "cluster")
                .page(in, status.rows("links").stream().map(link -> link(status, link)), unanswered)
                .withFrom(status, "cluster", "enabled")
                .with("edges", edges);
    }

    private static Row link(Row status, Row link) {
        return new Row()
                .withFrom(link, "cluster", "breaker", "received")
                .with("node", status.text("gateway"))
                .with("up", !link.text("state").equals("DOWN"))
                .with("latencyMs", link.number("p50Ms"))
                .with("sent", link.whole("forwarded"))
                .with("queued", status.row("queued").whole(link.text("cluster")))
                .with("details", link);
    }

    private static Stream<Row> breakers(Inquiry in) {
        in.authorizeMonitor("transport.breakers");
        Stream<Row> ofSessions =
                in.node()
                        .sessions()
                        .breakers()
                        .map(Row::of)
                        .map(
                                session ->
                                        breaker(
                                                        in,
                                                        session.text("session"),
                                                        "session",
                                                        session.text("breaker"))
                                                .withFrom(
                                                        session,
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

    private static Row hasSession(Inquiry in) {
        in.permissions().authorize(Action.TRANSPORT, "transport.breaker");
        return new Row()
                .with(
                        "found",
                        in.node()
                                .sessions()
                                .descriptions()
                                .anyMatch(
                                        session ->
                                                in.text("breaker").equals(session.get("session"))));
    }

    private String holder(Inquiry in) {
        if (in.text("breaker").startsWith(LINK)) {
            return in.nodeId();
        }
        Handlers.Gathered all = handlers.gather("session.part", in);
        return all.byNode().entrySet().stream()
                .filter(part -> part.getValue().flag("found"))
                .findFirst()
                .orElseThrow(() -> all.missing("breaker", in.text("breaker")))
                .getKey();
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
