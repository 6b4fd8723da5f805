package io.mpreg.engine.queue;

import static io.mpreg.engine.queue.cluster.OwnerRequests.question;

import io.mpreg.api.Headers;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.DeadLetter;
import io.mpreg.api.queue.ExceptionText;
import io.mpreg.api.queue.QueueInfo;
import io.mpreg.api.queue.RedriveSpec;
import io.mpreg.api.queue.WaitingMessage;
import io.mpreg.api.stream.StreamPage;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.api.stream.StreamStart;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.queue.cluster.OwnerRequests;
import io.mpreg.engine.queue.cluster.OwnerRequests.Request;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.StreamStore;
import io.mpreg.engine.queue.spi.client.QueuePage;
import io.mpreg.engine.queue.state.QueueContents;
import io.mpreg.engine.queue.state.QueueState;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.wire.form.FieldType;
import io.mpreg.wire.form.FieldTypes;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.form.Nothing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import java.util.function.Function;

/**
 * An operation of the queue API that runs at the queue's owner. The components of its records are
 * part of the protocol between nodes.
 *
 * @param <A> the argument
 * @param <R> the result
 */
final class OwnerOperation<A, R> {
    /** The size at which a page between nodes ends. */
    static final int PAGE_BYTES = 1 << 20;

    private static final FieldType<List<Ulid>> IDS = FieldTypes.ULID.list();

    static final OwnerOperation<Nothing, Long> PURGE =
            of(
                    question(FrameType.QUEUE_PURGE, Nothing.FORM, FieldTypes.WHOLE),
                    Effect.ONCE,
                    (at, queue, none) -> at.purge(queue, QueueState::purge));
    static final OwnerOperation<Nothing, Long> PURGE_DEAD =
            of(
                    question(FrameType.QUEUE_PURGE_DEAD, Nothing.FORM, FieldTypes.WHOLE),
                    Effect.ONCE,
                    (at, queue, none) -> at.purge(queue, QueueState::purgeDead));
    static final OwnerOperation<List<Ulid>, List<Ulid>> DROP_OLDEST =
            of(
                    question(FrameType.QUEUE_DROP_OLDEST, IDS, IDS),
                    Effect.ONCE,
                    OwnerOperation::dropOldest);
    static final OwnerOperation<List<Ulid>, List<Ulid>> REMOVE =
            new OwnerOperation<>(
                    question(FrameType.QUEUE_REMOVE, IDS, IDS),
                    Effect.ONCE,
                    (at, queue, ids) -> at.messages().remove(queue, ids));

    static final OwnerOperation<Boolean, Nothing> PAUSE =
            of(
                    question(FrameType.QUEUE_PAUSE, FieldTypes.FLAG, Nothing.FORM),
                    Effect.REPEATABLE,
                    (at, queue, paused) -> {
                        at.own(queue).pause(paused);
                        return Nothing.VALUE;
                    });
    static final OwnerOperation<Nothing, Boolean> DELETE_TEMPORARY =
            of(
                    question(FrameType.QUEUE_DELETE_TEMPORARY, Nothing.FORM, FieldTypes.FLAG),
                    Effect.ONCE,
                    (at, queue, none) -> at.deleteTemporary(queue));
    static final OwnerOperation<Nothing, Info> INFO =
            of(
                    question(FrameType.QUEUE_INFO, Nothing.FORM, form(Info.class)),
                    Effect.REPEATABLE,
                    (at, queue, none) -> new Info(at.info(queue), at.pastConsumers(queue)));
    static final OwnerOperation<Selection, Listing> LIST =
            of(
                    question(FrameType.QUEUE_LIST, form(Selection.class), form(Listing.class)),
                    Effect.REPEATABLE,
                    (at, queue, selection) -> list(at, selection));

    /*
     * A redrive can take hours, so the request has no useful timeout. The wait also ends if the
     * owner leaves the cluster.
     */
    static final OwnerOperation<RedriveSpec, Integer> REDRIVE =
            new OwnerOperation<>(
                    question(FrameType.QUEUE_REDRIVE, form(RedriveSpec.class), FieldTypes.INTEGER)
                            .within(Duration.ofDays(1)),
                    Effect.ONCE,
                    (at, queue, spec) -> at.redriving(queue, spec, any -> true).begin());

    static final OwnerOperation<Reading, StreamPage> READ =
            of(
                    PageAnswer.to(
                            question(
                                    FrameType.STREAM_READ,
                                    form(Reading.class),
                                    form(StreamPage.class))),
                    Effect.REPEATABLE,
                    OwnerOperation::read);

    static final OwnerOperation<Move, StreamStart> SEEK =
            of(
                    question(FrameType.STREAM_SEEK, form(Move.class), form(StreamStart.class)),
                    Effect.ONCE,
                    (at, queue, move) ->
                            at.own(queue).stream("queue.seek").seek(move.group, move.from));

    static final OwnerOperation<String, Boolean> DELETE_GROUP =
            of(
                    question(FrameType.STREAM_DELETE_GROUP, FieldTypes.TEXT, FieldTypes.FLAG),
                    Effect.ONCE,
                    (at, queue, group) -> at.own(queue).deleteGroup(group));

    static final OwnerOperation<StreamRedelivery.Request, List<StreamRedelivery.Outcome>>
            REDELIVER =
                    of(
                            question(
                                            FrameType.STREAM_REDELIVER,
                                            form(StreamRedelivery.Request.class),
                                            FieldTypes.choice(StreamRedelivery.Outcome.class)
                                                    .list())
                                    .within(Duration.ofMinutes(5)),
                            Effect.ONCE,
                            (at, queue, request) -> at.redelivery(queue).run(request));

    static final OwnerOperation<StreamRedelivery.Range, StreamRedelivery.Page> SETTLED =
            of(
                    question(
                            FrameType.STREAM_SETTLED,
                            form(StreamRedelivery.Range.class),
                            form(StreamRedelivery.Page.class)),
                    Effect.REPEATABLE,
                    (at, queue, range) -> {
                        // The page has ordering keys, which are part of the messages.
                        at.readable(queue);
                        return at.redelivery(queue).settled(range);
                    });

    private final MemberQuestion<Request<A>, Optional<R>> question;
    private final Effect effect;
    private final Body<A, CompletableFuture<R>> body;

    /**
     * The result of {@code info}.
     *
     * @param pastConsumers see {@link QueueState#pastConsumers}
     */
    record Info(Optional<QueueInfo> queue, OptionalLong pastConsumers) {}

    /** A request for waiting messages, or for the dead letters with some ids. */
    record Selection(QueuePage page, boolean dead, List<Ulid> ids) {}

    /**
     * A page of one of the two kinds.
     *
     * @param exception that of the dead letter, if the request has named just one
     */
    record Listing(
            List<WaitingMessage> waiting,
            List<DeadLetter> dead,
            Optional<String> cursor,
            Optional<ExceptionText> exception) {}

    /** A request for a page of a stream. */
    record Reading(StreamPosition from, int limit, Optional<String> pattern) {}

    /** The new position of a group. */
    record Move(String group, StreamPosition from) {}

    /**
     * The effects of operations. A second removal would report a wrong count, and a second seek
     * would repeat the messages since the first.
     */
    private enum Effect {
        REPEATABLE,
        ONCE
    }

    private interface Body<A, R> {
        R run(QueueAdministration at, String queue, A argument);
    }

    private OwnerOperation(
            MemberQuestion<Request<A>, Optional<R>> question,
            Effect effect,
            Body<A, CompletableFuture<R>> body) {
        this.question = question;
        this.effect = effect;
        this.body = body;
    }

    private static <A, R> OwnerOperation<A, R> of(
            MemberQuestion<Request<A>, Optional<R>> question, Effect effect, Body<A, R> body) {
        return new OwnerOperation<>(
                question,
                effect,
                (at, queue, given) ->
                        CompletableFuture.completedFuture(body.run(at, queue, given)));
    }

    private static <T extends Record> Form<T> form(Class<T> record) {
        return Form.exact(record).build();
    }

    /** Runs the operations of other nodes from now on, each with the access of its caller. */
    static void serveAll(
            OwnerRequests requests, Function<ClientContext, QueueAdministration> access) {
        List.of(
                        PURGE,
                        PURGE_DEAD,
                        DROP_OLDEST,
                        REMOVE,
                        PAUSE,
                        DELETE_TEMPORARY,
                        INFO,
                        LIST,
                        REDRIVE,
                        READ,
                        SEEK,
                        REDELIVER,
                        SETTLED,
                        DELETE_GROUP)
                .forEach(operation -> operation.serve(requests, access));
    }

    private void serve(
            OwnerRequests requests, Function<ClientContext, QueueAdministration> access) {
        requests.serve(
                question,
                (caller, request) ->
                        body.run(access.apply(caller), request.queue(), request.argument()));
    }

    OwnerRequests.Call<A, R> call(QueueAdministration at, String queue, A given) {
        return new OwnerRequests.Call<>(
                question,
                new Request<>(at.caller(), queue, given),
                effect != Effect.ONCE,
                () -> body.run(at, queue, given));
    }

    private static List<Ulid> dropOldest(QueueAdministration at, String queue, List<Ulid> spared) {
        return at.own(queue).call(state -> QueueContents.dropOldest(state, spared)).stream()
                .toList();
    }

    /**
     * Returns a {@link #READ} that reads a given page into a sink instead, if this node has the
     * stream. The result has no messages then.
     */
    static OwnerOperation<Reading, StreamPage> readInto(
            Reading wanted, StreamStore.RecordSink sink) {
        return of(
                READ.question,
                Effect.REPEATABLE,
                (at, queue, ofOtherNode) ->
                        at.readable(queue).stream("queue.read")
                                .scan(
                                        wanted.from,
                                        wanted.limit,
                                        wanted.pattern.map(TopicPattern::of),
                                        PAGE_BYTES,
                                        sink));
    }

    private static StreamPage read(QueueAdministration at, String queue, Reading wanted) {
        return at.readable(queue).stream("queue.read")
                .read(wanted.from, wanted.limit, wanted.pattern.map(TopicPattern::of), PAGE_BYTES);
    }

    private static Listing list(QueueAdministration at, Selection selection) {
        List<WaitingMessage> waiting = new ArrayList<>();
        List<DeadLetter> dead = new ArrayList<>();
        AtomicLong bytes = new AtomicLong();
        BiPredicate<Headers, Payload> fits =
                (headers, payload) ->
                        bytes.getAndAdd(
                                        new MessageContent(Optional.empty(), headers, payload)
                                                .size())
                                < PAGE_BYTES;
        Optional<String> cursor =
                selection.dead
                        ? at.listDeadLetters(
                                selection.page,
                                selection.ids,
                                one -> fits.test(one.headers(), one.payload()) && dead.add(one))
                        : at.browse(
                                selection.page,
                                one -> fits.test(one.headers(), one.payload()) && waiting.add(one));
        Optional<ExceptionText> exception =
                selection.dead && selection.ids.size() == 1
                        ? at.readable(selection.page.queue())
                                .call(
                                        state ->
                                                state.deadLetters()
                                                        .exceptionOf(selection.ids.get(0)))
                        : Optional.empty();
        return new Listing(waiting, dead, cursor, exception);
    }
}
