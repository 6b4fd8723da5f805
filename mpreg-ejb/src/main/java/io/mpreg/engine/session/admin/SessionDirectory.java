package io.mpreg.engine.session.admin;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.session.core.PendingReply;
import io.mpreg.engine.session.core.SessionCore;
import io.mpreg.engine.session.core.SessionHost;
import io.mpreg.engine.session.core.WireValues;
import io.mpreg.wire.Fields;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.ws.CloseCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/**
 * Lists and ends the sessions of all nodes. The operator's node authorizes the request. Queries and
 * answers between nodes are JSON objects.
 *
 * <p><b>Threads.</b> Stateless. It runs on workers, because closing a channel may block.
 */
public final class SessionDirectory {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int DEFAULT_LIMIT = 1000;

    /** The answers of nodes, and the ids of those that gave none. */
    private record Answers(List<Fields> given, List<String> unanswered) {
        long total() {
            return given.stream().mapToLong(answer -> answer.whole("total")).sum();
        }
    }

    private SessionDirectory() {}

    /** Answers the queries of other nodes from now on. */
    public static void serve(SessionHost host, Cluster cluster) {
        serve(host, cluster, FrameType.SESSION_LIST, query -> listHere(host, query));
        serve(host, cluster, FrameType.SESSION_END, query -> endHere(host, query));
    }

    private static void serve(
            SessionHost host, Cluster cluster, FrameType type, Function<Fields, Fields> handler) {
        cluster.onRequest(
                type,
                (from, query) ->
                        CompletableFuture.supplyAsync(
                                () -> write(handler.apply(read(query))),
                                host.platform().workers()));
    }

    static void list(SessionCore session, Fields fields, PendingReply reply) {
        long limit = fields.integer("limit", DEFAULT_LIMIT, 1);
        Fields query =
                new Fields(
                        fields.has("user")
                                ? Map.of("limit", limit, "user", fields.text("user", ""))
                                : Map.of("limit", limit));
        Answers answers =
                withOthers(listHere(session.host(), query), session, FrameType.SESSION_LIST, query);
        List<?> oldest =
                answers.given().stream()
                        .flatMap(answer -> answer.objects("sessions").stream())
                        .sorted(Comparator.comparing(one -> one.text("session")))
                        .limit(limit)
                        .map(Fields::fields)
                        .toList();
        reply.ok("sessions", oldest, "total", answers.total(), "unanswered", answers.unanswered());
    }

    static void end(SessionCore session, Fields fields, PendingReply reply) {
        String id = fields.text("session", "");
        String user = fields.text("user", "");
        String reason =
                "an operator has ended this session"
                        + fields.optionalText("reason")
                                .map(text -> ": " + Fields.shortened(text))
                                .orElse("");
        if (id.isEmpty() == user.isEmpty()) {
            throw fields.invalid("session", "specify either a session or a user");
        }
        boolean single = user.isEmpty();
        Fields query =
                new Fields(
                        Map.of(
                                single ? "session" : "user",
                                single ? id : user,
                                "reason",
                                reason,
                                "by",
                                session.id()));
        Fields here = endHere(session.host(), query);
        Answers answers =
                single && here.whole("total") > 0
                        ? new Answers(List.of(here), List.of())
                        : withOthers(here, session, FrameType.SESSION_END, query);
        if (single && answers.total() == 0) {
            throw answers.unanswered().isEmpty()
                    ? MpregRequestException.notFound("session", id)
                    : MpregException.of(
                            ErrorCode.UNAVAILABLE,
                            "the session may be on one of the nodes "
                                    + answers.unanswered()
                                    + ", which did not answer; try again");
        }
        reply.ok("ended", answers.total(), "unanswered", answers.unanswered());
        if (matches(query, session)) {
            session.close(CloseCode.POLICY, reason);
        }
    }

    private static Fields listHere(SessionHost host, Fields query) {
        List<SessionCore> found = select(host, query);
        return new Fields(
                Map.of(
                        "total",
                        (long) found.size(),
                        "sessions",
                        found.stream()
                                .limit(query.whole("limit"))
                                .map(SessionDirectory::describe)
                                .toList()));
    }

    /* The operator's own session stays open for the reply. */
    private static Fields endHere(SessionHost host, Fields query) {
        query.optionalText("user").ifPresent(host::userEnded);
        List<SessionCore> found = select(host, query);
        for (SessionCore session : found) {
            if (!session.id().equals(query.text("by"))) {
                session.close(CloseCode.POLICY, query.text("reason"));
            }
        }
        return new Fields(Map.of("total", (long) found.size()));
    }

    private static List<SessionCore> select(SessionHost host, Fields query) {
        return host.sessions().stream()
                .filter(session -> matches(query, session))
                .sorted(Comparator.comparing(SessionCore::id))
                .toList();
    }

    /* Registries such as LDAP accept any case of a name, which must not evade a revocation. */
    private static boolean matches(Fields query, SessionCore session) {
        return query.optionalText("session").map(session.id()::equals).orElse(true)
                && query.optionalText("user")
                        .map(
                                user ->
                                        Caller.folded(user)
                                                .equals(
                                                        Caller.folded(
                                                                session.caller().principal())))
                        .orElse(true);
    }

    public static Map<String, Object> describe(SessionCore session) {
        Caller caller = session.caller();
        return WireValues.object(
                "session",
                session.id(),
                "node",
                session.host().node().node(),
                "user",
                caller.principal(),
                "roles",
                caller.roles().stream().sorted().toList(),
                "client",
                caller.application(),
                "name",
                session.name(),
                "openedAt",
                session.host().timestamps().text(session.openedAt()));
    }

    /** Asks the other nodes, and waits for their answers. */
    private static Answers withOthers(
            Fields here, SessionCore session, FrameType type, Fields query) {
        Answers answers = new Answers(new ArrayList<>(List.of(here)), new ArrayList<>());
        Cluster cluster = session.client().cluster().orElse(null);
        if (cluster == null) {
            return answers;
        }
        Map<String, CompletableFuture<byte[]>> asked = new TreeMap<>();
        for (Member member : cluster.members()) {
            if (!member.equals(cluster.self())) {
                asked.put(
                        member.node(), cluster.ask(member, Lane.BULK, type, write(query), TIMEOUT));
            }
        }
        asked.forEach(
                (node, answer) -> {
                    try {
                        answers.given().add(read(cluster.await(answer)));
                    } catch (CompletionException noAnswer) {
                        answers.unanswered().add(node);
                    }
                });
        return answers;
    }

    private static byte[] write(Fields object) {
        byte[] json = Json.write(object.fields());
        return new BinaryWriter().begin(0).sized(json).end().toBytes();
    }

    private static Fields read(byte[] frame) {
        BinaryReader in = new BinaryReader(frame, 0, frame.length, null);
        in.next();
        return Fields.of(Json.parse(in.sized()));
    }
}
