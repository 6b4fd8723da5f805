package io.mpreg.engine.session.admin;

import io.mpreg.api.MpregRequestException;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.Questions;
import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.MemberAnswers;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.session.core.OperationContext;
import io.mpreg.engine.session.core.PendingReply;
import io.mpreg.engine.session.core.SessionCore;
import io.mpreg.engine.session.core.SessionHost;
import io.mpreg.engine.session.core.WireValues;
import io.mpreg.engine.session.spi.SessionForms;
import io.mpreg.engine.session.spi.SessionForms.Ended;
import io.mpreg.engine.session.spi.SessionForms.Ending;
import io.mpreg.engine.session.spi.SessionForms.Listed;
import io.mpreg.engine.session.spi.SessionForms.Listing;
import io.mpreg.wire.Fields;
import io.mpreg.wire.form.FieldTypes;
import io.mpreg.wire.ws.CloseCode;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Predicate;

/**
 * Lists and ends the sessions of all nodes. The operator's node authorizes the request.
 *
 * <p><b>Threads.</b> Stateless. It runs on workers, because closing a channel may block.
 */
public final class SessionDirectory {

    /** The order to end sessions. That of the operator, {@code by}, stays open for the reply. */
    private record Order(Ending ending, String by) {}

    private static final MemberQuestion<Listing, Listed> LIST =
            MemberQuestion.of(FrameType.SESSION_LIST, Listing.class, Listed.class);

    /** It yields the number of sessions, and has time for closing their channels. */
    private static final MemberQuestion<Order, Long> END =
            MemberQuestion.of(
                            FrameType.SESSION_END,
                            BodyCodec.of(Order.class),
                            BodyCodec.of(FieldTypes.WHOLE))
                    .within(Duration.ofSeconds(5));

    private SessionDirectory() {}

    /** Answers the other nodes from now on. */
    public static void serve(SessionHost host, Cluster cluster) {
        Executor workers = host.platform().workers();
        cluster.questions().answer(LIST, workers, listing -> listHere(host, listing));
        cluster.questions().answer(END, workers, order -> endHere(host, order));
    }

    static Listed list(OperationContext context, Listing listing) {
        MemberAnswers<Listed> answers =
                withOthers(listHere(context.host(), listing), context, LIST, listing);
        return new Listed(
                answers.stream()
                        .flatMap(answer -> answer.sessions().stream())
                        .sorted(Comparator.comparing(one -> String.valueOf(one.get("session"))))
                        .limit(listing.limit())
                        .toList(),
                answers.stream().mapToLong(Listed::total).sum(),
                answers.silent());
    }

    /** Ends sessions for a caller who is authorized, except that of the request itself. */
    public static Ended end(OperationContext context, Ending ending) {
        boolean single = ending.user().isEmpty();
        if (ending.session().isEmpty() == single) {
            throw MpregRequestException.field("session", "specify either a session or a user");
        }
        Order order = new Order(ending, context.session().map(SessionCore::id).orElse(""));
        long here = endHere(context.host(), order);
        if (single && here > 0) {
            return new Ended(here, List.of());
        }
        MemberAnswers<Long> answers = withOthers(here, context, END, order);
        long ended = answers.stream().mapToLong(Long::longValue).sum();
        if (single && ended == 0) {
            throw answers.notFound("session", ending.session());
        }
        return new Ended(ended, answers.silent());
    }

    /* The operator's own session may be among them, and ends after the reply. */
    static void endAndReply(OperationContext context, Fields fields, PendingReply reply) {
        Ending ending = SessionForms.END.request().read(fields);
        reply.okWith(SessionForms.END, end(context, ending));
        context.session().filter(own -> ends(ending, own)).ifPresent(own -> close(own, ending));
    }

    private static Listed listHere(SessionHost host, Listing listing) {
        List<SessionCore> found =
                select(host, one -> listing.user().map(user -> isOf(user, one)).orElse(true));
        return new Listed(
                found.stream().limit(listing.limit()).map(SessionDirectory::describe).toList(),
                found.size(),
                List.of());
    }

    private static long endHere(SessionHost host, Order order) {
        if (!order.ending.user().isEmpty()) {
            host.userEnded(order.ending.user());
        }
        List<SessionCore> found = select(host, one -> ends(order.ending, one));
        found.stream()
                .filter(one -> !one.id().equals(order.by))
                .forEach(one -> close(one, order.ending));
        return found.size();
    }

    private static List<SessionCore> select(SessionHost host, Predicate<SessionCore> wanted) {
        return host.sessions().stream()
                .filter(wanted)
                .sorted(Comparator.comparing(SessionCore::id))
                .toList();
    }

    private static boolean ends(Ending ending, SessionCore session) {
        return ending.user().isEmpty()
                ? session.id().equals(ending.session())
                : isOf(ending.user(), session);
    }

    /* Registries such as LDAP accept any case of a name, which must not evade a revocation. */
    private static boolean isOf(String user, SessionCore session) {
        return Caller.folded(user).equals(Caller.folded(session.caller().principal()));
    }

    private static void close(SessionCore session, Ending ending) {
        session.close(
                CloseCode.POLICY,
                "an operator has ended this session"
                        + ending.reason().map(text -> ": " + Fields.shortened(text)).orElse(""));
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
            A own, OperationContext context, MemberQuestion<Q, A> question, Q request) {
        String self = context.host().node().node();
        Questions questions = Questions.of(context.client().cluster(), self);
        return questions.await(questions.askOthers(question, request)).with(self, own);
    }
}
