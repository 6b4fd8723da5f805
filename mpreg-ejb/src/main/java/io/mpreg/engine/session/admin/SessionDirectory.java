package io.mpreg.engine.session.admin;

import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.Questions;
import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.MemberAnswers;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.session.core.PendingReply;
import io.mpreg.engine.session.core.SessionCore;
import io.mpreg.engine.session.core.SessionHost;
import io.mpreg.engine.session.core.WireValues;
import io.mpreg.wire.Fields;
import io.mpreg.wire.form.FieldTypes;
import io.mpreg.wire.ws.CloseCode;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * Lists and ends the sessions of all nodes. The operator's node authorizes the request.
 *
 * <p><b>Threads.</b> Stateless. It runs on workers, because closing a channel may block.
 */
public final class SessionDirectory {

    private static final int DEFAULT_LIMIT = 1000;

    /** The sessions with an id, those of a user, or all. */
    private record Selection(Optional<String> session, Optional<String> user) {
        /* Registries such as LDAP accept any case of a name, which must not evade a revocation. */
        boolean matches(SessionCore one) {
            return session.map(one.id()::equals).orElse(true)
                    && user.map(
                                    name ->
                                            Caller.folded(name)
                                                    .equals(
                                                            Caller.folded(
                                                                    one.caller().principal())))
                            .orElse(true);
        }
    }

    private record Listing(Selection of, int limit) {}

    private record Listed(int total, List<Map<String, Object>> sessions) {}

    /** The order to end sessions. That of the operator, {@code by}, stays open for the reply. */
    private record Ending(Selection of, String reason, String by) {}

    private static final MemberQuestion<Listing, Listed> LIST =
            MemberQuestion.of(FrameType.SESSION_LIST, Listing.class, Listed.class);

    /** It yields the number of sessions, and has time for closing their channels. */
    private static final MemberQuestion<Ending, Integer> END =
            MemberQuestion.of(
                            FrameType.SESSION_END,
                            BodyCodec.of(Ending.class),
                            BodyCodec.of(FieldTypes.INTEGER))
                    .within(Duration.ofSeconds(5));

    private SessionDirectory() {}

    /** Answers the queries of other nodes from now on. */
    public static void serve(SessionHost host, Cluster cluster) {
        Executor workers = host.platform().workers();
        cluster.questions().answer(LIST, workers, listing -> listHere(host, listing));
        cluster.questions().answer(END, workers, ending -> endHere(host, ending));
    }

    static void list(SessionCore session, Fields fields, PendingReply reply) {
        int limit = fields.integer("limit", DEFAULT_LIMIT, 1);
        Listing listing =
                new Listing(new Selection(Optional.empty(), fields.optionalText("user")), limit);
        MemberAnswers<Listed> answers =
                withOthers(listHere(session.host(), listing), session, LIST, listing);
        List<?> oldest =
                answers.stream()
                        .flatMap(answer -> answer.sessions.stream())
                        .sorted(Comparator.comparing(one -> String.valueOf(one.get("session"))))
                        .limit(limit)
                        .toList();
        long total = answers.stream().mapToLong(Listed::total).sum();
        reply.ok("sessions", oldest, "total", total, "unanswered", answers.silent());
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
        Selection selection =
                new Selection(
                        Optional.of(id).filter(any -> single),
                        Optional.of(user).filter(any -> !single));
        Ending ending = new Ending(selection, reason, session.id());
        int here = endHere(session.host(), ending);
        MemberAnswers<Integer> answers =
                single && here > 0
                        ? new MemberAnswers<>(Map.of(session.host().node().node(), here), List.of())
                        : withOthers(here, session, END, ending);
        long ended = answers.stream().mapToLong(Integer::longValue).sum();
        if (single && ended == 0) {
            throw answers.notFound("session", id);
        }
        reply.ok("ended", ended, "unanswered", answers.silent());
        if (selection.matches(session)) {
            session.close(CloseCode.POLICY, reason);
        }
    }

    private static Listed listHere(SessionHost host, Listing listing) {
        List<SessionCore> found = select(host, listing.of);
        return new Listed(
                found.size(),
                found.stream().limit(listing.limit).map(SessionDirectory::describe).toList());
    }

    private static int endHere(SessionHost host, Ending ending) {
        ending.of.user.ifPresent(host::userEnded);
        List<SessionCore> found = select(host, ending.of);
        for (SessionCore session : found) {
            if (!session.id().equals(ending.by)) {
                session.close(CloseCode.POLICY, ending.reason);
            }
        }
        return found.size();
    }

    private static List<SessionCore> select(SessionHost host, Selection selection) {
        return host.sessions().stream()
                .filter(selection::matches)
                .sorted(Comparator.comparing(SessionCore::id))
                .toList();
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
    private static <Q, A> MemberAnswers<A> withOthers(
            A own, SessionCore session, MemberQuestion<Q, A> question, Q request) {
        String self = session.host().node().node();
        Questions questions = Questions.of(session.client().cluster(), self);
        return questions.await(questions.askOthers(question, request)).with(self, own);
    }
}
