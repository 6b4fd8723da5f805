package io.mpreg.engine.queue;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.DeadLetter;
import io.mpreg.api.queue.QueueInfo;
import io.mpreg.api.queue.RedriveSpec;
import io.mpreg.api.queue.WaitingMessage;
import io.mpreg.engine.queue.cluster.OwnerRequests;
import io.mpreg.engine.queue.cluster.protocol.ArgumentForm;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.client.QueuePage;
import io.mpreg.engine.queue.state.QueueContents;
import io.mpreg.engine.queue.state.QueueState;
import io.mpreg.wire.bin.BinaryReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;

/**
 * An operation of the queue API that runs at the queue's owner. Its name and the components of its
 * records are part of the protocol between nodes.
 *
 * @param <A> the argument
 * @param <R> the result
 */
public final class OwnerOperation<A, R> {
    /** The size at which a page between nodes ends. */
    private static final int PAGE_BYTES = 1 << 20;

    static final OwnerOperation<String, Long> PURGE =
            of(
                    "purge",
                    String.class,
                    Long.class,
                    Effect.REMOVES,
                    (at, queue, none) -> at.purge(queue, QueueState::purge));
    static final OwnerOperation<String, Long> PURGE_DEAD =
            of(
                    "purge dead",
                    String.class,
                    Long.class,
                    Effect.REMOVES,
                    (at, queue, none) -> at.purge(queue, QueueState::purgeDead));
    static final OwnerOperation<Ids, Ids> DROP_OLDEST =
            of("drop oldest", Ids.class, Ids.class, Effect.REMOVES, OwnerOperation::dropOldest);
    static final OwnerOperation<Boolean, Boolean> PAUSE =
            of(
                    "pause",
                    Boolean.class,
                    Boolean.class,
                    Effect.REPEATABLE,
                    (at, queue, paused) -> {
                        at.own(queue).pause(paused);
                        return true;
                    });
    static final OwnerOperation<String, Info> INFO =
            of(
                    "info",
                    String.class,
                    Info.class,
                    Effect.REPEATABLE,
                    (at, queue, none) -> new Info(at.info(queue)));

    static final OwnerOperation<Selection, Listing> LIST =
            of(
                    "list",
                    Selection.class,
                    Listing.class,
                    Effect.REPEATABLE,
                    (at, queue, selection) -> list(at, selection));
    static final OwnerOperation<RedriveSpec, Integer> REDRIVE =
            new OwnerOperation<>(
                    "redrive",
                    RedriveSpec.class,
                    Integer.class,
                    Effect.REMOVES,
                    (at, queue, spec) -> at.redriving(queue, spec, any -> true).begin());
    private static final List<OwnerOperation<?, ?>> ALL =
            List.of(PURGE, PURGE_DEAD, DROP_OLDEST, PAUSE, INFO, LIST, REDRIVE);

    private final String name;
    private final Class<A> argument;
    private final Class<R> result;
    private final Effect effect;
    private final Body<A, CompletableFuture<R>> body;

    /** The ids of messages. */
    public record Ids(List<Ulid> ids) {}

    /** The result of {@code info}. */
    public record Info(Optional<QueueInfo> queue) {}

    /** A request for waiting messages, or for the dead letters with some ids. */
    public record Selection(QueuePage page, boolean dead, List<Ulid> ids) {}

    /** A page of one of the two kinds. */
    public record Listing(
            List<WaitingMessage> waiting, List<DeadLetter> dead, Optional<String> cursor) {}

    /**
     * The effects of operations. One that removes is not repeated, because its count would be
     * wrong.
     */
    private enum Effect {
        REPEATABLE,
        REMOVES
    }

    private interface Body<A, R> {
        R run(QueueAdministration at, String queue, A argument);
    }

    private OwnerOperation(
            String name,
            Class<A> argument,
            Class<R> result,
            Effect effect,
            Body<A, CompletableFuture<R>> body) {
        this.name = name;
        this.argument = argument;
        this.result = result;
        this.effect = effect;
        this.body = body;
    }

    private static <A, R> OwnerOperation<A, R> of(
            String name, Class<A> argument, Class<R> result, Effect effect, Body<A, R> body) {
        return new OwnerOperation<>(
                name,
                argument,
                result,
                effect,
                (at, queue, given) ->
                        CompletableFuture.completedFuture(body.run(at, queue, given)));
    }

    static OwnerOperation<?, ?> named(String name) {
        return ALL.stream()
                .filter(one -> one.name.equals(name))
                .findAny()
                .orElseThrow(
                        () ->
                                MpregException.of(
                                        ErrorCode.PROTOCOL,
                                        "the queue's node does not know the operation '"
                                                + name
                                                + "'; upgrade it"));
    }

    /** Runs the operation for another node. */
    CompletableFuture<R> answer(QueueAdministration at, String queue, BinaryReader in) {
        return body.run(at, queue, ArgumentForm.read(in, argument));
    }

    OwnerRequests.Call<R> call(QueueAdministration at, String queue, A given) {
        return new OwnerRequests.Call<>(
                at.caller(),
                name,
                queue,
                given,
                result,
                effect != Effect.REMOVES,
                () -> body.run(at, queue, given));
    }

    private static Ids dropOldest(QueueAdministration at, String queue, Ids spared) {
        return new Ids(
                at.own(queue).call(state -> QueueContents.dropOldest(state, spared.ids)).stream()
                        .toList());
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
        return new Listing(waiting, dead, cursor);
    }
}
