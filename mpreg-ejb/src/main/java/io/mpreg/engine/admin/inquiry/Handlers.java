package io.mpreg.engine.admin.inquiry;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.session.SingleRequests;
import io.mpreg.wire.Fields;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import io.mpreg.wire.json.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The named handlers of inquiries, which run on this node or on other members. A member checks the
 * forwarded caller against its own rules.
 *
 * <p><b>Threads.</b> Thread-safe once {@link #serve} was called. Handlers may block.
 */
public final class Handlers {
    private static final Duration GATHER_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration FORWARD_TIMEOUT = Duration.ofSeconds(30);

    /** The answers of all members, this node's first, and the ids of those that gave none. */
    public record Gathered(Map<String, Row> byNode, List<String> unanswered) {
        /** Returns the {@code items} of all answers. */
        public Stream<Row> items() {
            return byNode.values().stream().flatMap(part -> part.rows("items").stream());
        }

        /** Returns the error for a thing that no answer has. */
        public MpregException missing(String kind, String name) {
            return unanswered.isEmpty()
                    ? MpregRequestException.notFound(kind, name)
                    : MpregException.of(
                            ErrorCode.UNAVAILABLE,
                            kind
                                    + " '"
                                    + name
                                    + "' may be on one of the nodes "
                                    + unanswered
                                    + ", which did not answer; try again");
        }
    }

    private final LocalNode node;
    private final SingleRequests protocol;
    private final Map<String, Function<Inquiry, Row>> byName = new HashMap<>();

    public Handlers(LocalNode node) {
        this.node = node;
        this.protocol = node.sessions().singleRequests();
    }

    /** Adds a handler. Members of other versions know it by this name, which must not change. */
    public Handlers add(String name, Function<Inquiry, Row> handler) {
        byName.put(name, handler);
        return this;
    }

    /**
     * Adds a list to which each member contributes rows. A member sends only its candidates for the
     * page.
     */
    public Handlers addList(String name, Paging paging, Function<Inquiry, Stream<Row>> own) {
        add(name + ".part", in -> paging.candidates(in, own.apply(in)));
        return add(name, in -> paging.merge(in, gather(name + ".part", in)));
    }

    /** Adds a handler that runs on the member that a function names. */
    public Handlers addAt(
            String name, Function<Inquiry, String> place, Function<Inquiry, Row> handler) {
        add(name + ".here", handler);
        return add(name, in -> at(place.apply(in), name + ".here", in));
    }

    /** Answers other members from now on. */
    public void serve(Executor workers) {
        node.cluster()
                .ifPresent(
                        cluster ->
                                cluster.onRequest(
                                        FrameType.ADMIN_INQUIRY,
                                        (from, body) ->
                                                CompletableFuture.supplyAsync(
                                                        () -> write(answer(read(body))), workers)));
    }

    public Inquiry inquiry(Caller caller, Row fields) {
        return new Inquiry(node, protocol, node.sessions().client(caller), fields);
    }

    /** Runs a handler on this node. */
    public Row run(String name, Inquiry in) {
        Function<Inquiry, Row> handler = byName.get(name);
        if (handler == null) {
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE,
                    "node '" + in.nodeId() + "' does not know '" + name + "'; upgrade it");
        }
        return handler.apply(in);
    }

    /** Runs a handler on one member. */
    public Row at(String member, String name, Inquiry in) {
        if (member.equals(in.nodeId())) {
            return run(name, in);
        }
        Member other =
                node.cluster()
                        .flatMap(cluster -> cluster.member(member))
                        .orElseThrow(() -> MpregRequestException.notFound("node", member));
        return result(in.await(ask(other, name, in, FORWARD_TIMEOUT)));
    }

    /** Runs a handler on all members. Only this node's error fails the inquiry. */
    public Gathered gather(String name, Inquiry in) {
        Gathered all = new Gathered(new LinkedHashMap<>(), new ArrayList<>());
        all.byNode.put(in.nodeId(), run(name, in));
        Map<String, CompletableFuture<byte[]>> asked = new TreeMap<>();
        for (Member member : node.cluster().map(Cluster::members).orElse(List.of())) {
            if (!member.node().equals(in.nodeId())) {
                var unused = asked.put(member.node(), ask(member, name, in, GATHER_TIMEOUT));
            }
        }
        asked.forEach(
                (member, answer) -> {
                    try {
                        all.byNode.put(member, result(in.await(answer)));
                    } catch (MpregException silent) {
                        all.unanswered.add(member);
                    }
                });
        return all;
    }

    private CompletableFuture<byte[]> ask(
            Member member, String name, Inquiry in, Duration timeout) {
        Caller caller = in.caller();
        Row question =
                new Row()
                        .with("handler", name)
                        .with("application", caller.application())
                        .with("principal", caller.principal())
                        .with("roles", List.copyOf(caller.roles()))
                        .with("fields", in.given());
        return node.cluster()
                .orElseThrow()
                .ask(member, Lane.BULK, FrameType.ADMIN_INQUIRY, write(question), timeout);
    }

    /* Errors travel in the answer, because the cluster's own refusals have no details. */
    private Row answer(Row question) {
        Caller caller =
                new Caller(
                        question.text("application"),
                        question.text("principal"),
                        Set.copyOf(Fields.of(question).texts("roles")),
                        Caller.Origin.REMOTE);
        try {
            return new Row()
                    .with(
                            "result",
                            run(question.text("handler"), inquiry(caller, question.row("fields"))));
        } catch (MpregException e) {
            return new Row()
                    .with("code", e.code().id())
                    .with("message", e.getMessage())
                    .with("details", e.details());
        }
    }

    private static Row result(byte[] frame) {
        Row answer = read(frame);
        if (answer.containsKey("code")) {
            throw SingleRequests.error(Fields.of(answer));
        }
        return answer.row("result");
    }

    private static byte[] write(Row object) {
        byte[] json = Json.write(object);
        return new BinaryWriter().begin(0).number(json.length).rest(json).end().toBytes();
    }

    private static Row read(byte[] frame) {
        BinaryReader in = new BinaryReader(frame, 0, frame.length, null);
        in.next();
        return Row.of(Json.message(in.bytes(in.number())));
    }
}
