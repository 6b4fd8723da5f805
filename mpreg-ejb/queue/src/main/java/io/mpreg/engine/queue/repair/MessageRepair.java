package io.mpreg.engine.queue.repair;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Ulid;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.WriteResult;
import io.mpreg.engine.queue.spi.BrowsePosition;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.MessageEdit;
import io.mpreg.engine.queue.spi.client.MessageState;
import io.mpreg.engine.queue.state.Copy;
import io.mpreg.engine.queue.state.DeadLetters;
import io.mpreg.engine.queue.state.Repairs;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Removes, releases and edits single messages of a queue. Each method searches the queue on the
 * caller's thread, and its result completes when the change is stored. An orderly move of the queue
 * comes before or after it.
 */
public final class MessageRepair {
    /** The most ids of one request. */
    public static final int MAX_IDS = 1_000;

    private final LiveQueue queue;

    public MessageRepair(LiveQueue queue) {
        this.queue = queue;
    }

    /** Removes ready and delayed messages, and returns the ids of those that were waiting. */
    public CompletableFuture<List<Ulid>> remove(List<Ulid> ids) {
        if (queue.stream().isPresent()) {
            throw ofStream(queue, "removed");
        }
        // Search the delayed messages first. One that becomes ready during the search is then still
        // found among the ready ones.
        return change(ids, List.of(MessageState.DELAYED, MessageState.READY), Repairs::remove);
    }

    /** Makes delayed messages ready, and returns the ids of those that were delayed. */
    public CompletableFuture<List<Ulid>> release(List<Ulid> ids) {
        return change(ids, List.of(MessageState.DELAYED), Repairs::release);
    }

    /** Ends the tries of messages, and returns the ids of those that were waiting for one. */
    public CompletableFuture<List<Ulid>> reject(List<Ulid> ids) {
        if (!queue.settings().deadLetter()) {
            throw MpregRequestException.field(
                    "queue",
                    "'"
                            + queue.name()
                            + "' keeps no dead letters; move or remove the message instead");
        }
        return change(ids, List.of(MessageState.DELAYED), Repairs::reject);
    }

    /** Ends the pauses of all copies that wait for another try, and returns their number. */
    public CompletableFuture<Integer> retry() {
        return asJob(
                () -> {
                    List<WriteResult> writes = new ArrayList<>();
                    for (Copy copy : queue.call(at -> at.repairs().awaitingTry())) {
                        WriteResult stored = new WriteResult();
                        if (queue.call(stored, at -> at.repairs().tryNow(copy))) {
                            writes.add(stored);
                        }
                    }
                    return Futures.allOf(writes).thenApply(stored -> writes.size());
                });
    }

    private CompletableFuture<List<Ulid>> change(
            List<Ulid> ids, List<MessageState> states, BiPredicate<Repairs, Copy> command) {
        if (ids.size() > MAX_IDS) {
            throw MpregRequestException.field(
                    "messageIds", "there are " + ids.size() + "; the limit is " + MAX_IDS);
        }
        Set<Ulid> wanted = Set.copyOf(ids);
        return asJob(
                () -> {
                    Set<Ulid> changed = new HashSet<>();
                    List<WriteResult> writes = new ArrayList<>();
                    for (MessageState state : ids.isEmpty() ? List.<MessageState>of() : states) {
                        find(state, wanted)
                                .forEach(
                                        copy -> {
                                            WriteResult stored = new WriteResult();
                                            writes.add(stored);
                                            if (queue.call(
                                                    stored,
                                                    at -> command.test(at.repairs(), copy))) {
                                                changed.add(copy.id());
                                            }
                                        });
                    }
                    // The result says which messages were not found. A deposed leader could be
                    // wrong about that, so confirm the leadership before answering.
                    WriteResult leads = new WriteResult();
                    queue.shared().store.confirmLead(leads);
                    writes.add(leads);
                    return Futures.allOf(writes)
                            .thenApply(
                                    stored ->
                                            ids.stream()
                                                    .distinct()
                                                    .filter(changed::contains)
                                                    .toList());
                });
    }

    private CopyIterator find(MessageState state, Set<Ulid> ids) {
        return new CopyIterator(queue, state, BrowsePosition.START, CopyIterator.among(ids));
    }

    /**
     * Changes the content of a waiting message or a dead letter, and returns its state. It keeps
     * its id, its place and its attempts.
     *
     * @param change makes the edit from the present content
     */
    public CompletableFuture<MessageState> edit(
            Ulid id, Function<MessageContent, MessageEdit> change) {
        return asJob(
                () -> {
                    Map<Copy, MessageState> found = locate(id);
                    Copy copy = only(id, found.keySet());
                    Repairs.Editing editing =
                            queue.call(at -> at.repairs().beginEdit(copy))
                                    .orElseThrow(() -> conflict(id, obstacle(copy)));
                    WriteResult stored = new WriteResult();
                    try {
                        queue.shared()
                                .store
                                .edit(
                                        copy.ref(),
                                        change.apply(queue.read(copy.ref())),
                                        queue.settings().durability(),
                                        stored);
                    } catch (RuntimeException refused) {
                        stored.completeExceptionally(refused);
                    }
                    return stored.whenComplete(
                                    (ref, failure) -> {
                                        queue.pins().edited();
                                        queue.run(at -> at.repairs().endEdit(editing));
                                    })
                            .thenApply(ref -> Objects.requireNonNull(found.get(copy)));
                });
    }

    /*
     * The states are searched one after the other, and a message may be delivered meanwhile. So the
     * deliveries in flight are searched both first and last.
     */
    private Map<Copy, MessageState> locate(Ulid id) {
        Map<Copy, MessageState> found = new LinkedHashMap<>();
        for (MessageState state :
                List.of(
                        MessageState.UNACKED,
                        MessageState.DELAYED,
                        MessageState.READY,
                        MessageState.UNACKED)) {
            find(state, Set.of(id)).forEach(copy -> found.put(copy, state));
        }
        for (DeadLetters.Dead dead : queue.call(at -> at.deadLetters().all())) {
            if (dead.copy().id().equals(id)) {
                found.put(dead.copy(), MessageState.DEAD);
            }
        }
        found.keySet().removeIf(Copy::isStreamed);
        return found;
    }

    private Copy only(Ulid id, Set<Copy> copies) {
        if (copies.isEmpty()) {
            throw queue.stream().isPresent()
                    ? ofStream(queue, "edited")
                    : MpregRequestException.notFound("message", id.toString());
        }
        long messages = copies.stream().map(Copy::ref).distinct().count();
        if (messages > 1) {
            throw conflict(
                    id,
                    "is there "
                            + messages
                            + " times, and an edit changes one message; consume, redrive or discard the others");
        }
        return copies.iterator().next();
    }

    private String obstacle(Copy copy) {
        if (copy.terms().isDirected()) {
            return "is a "
                    + copy.terms().guarantee()
                    + ", which can be edited only as a dead letter";
        }
        return queue.call(at -> at.repairs().moveOf(copy)).isPresent()
                ? "is set aside for a move, whose target may have it; see 'queue why'"
                : "is with a consumer, a transaction or another request; pause the queue, and try again when it waits";
    }

    private MpregException conflict(Ulid id, String why) {
        return MpregException.of(
                ErrorCode.CONFLICT,
                "message " + id + " of queue '" + queue.name() + "' " + why,
                Map.of("queue", queue.name(), "messageId", id.toString()));
    }

    static MpregException ofStream(LiveQueue queue, String verb) {
        return MpregRequestException.field(
                "queue",
                "'"
                        + queue.name()
                        + "' is a stream, whose retained messages cannot be "
                        + verb
                        + "; seek a group beyond them");
    }

    private <T> CompletableFuture<T> asJob(Supplier<CompletableFuture<T>> work) {
        if (!queue.pins().beginJob()) {
            throw queue.moving();
        }
        CompletableFuture<T> outcome =
                CompletableFuture.completedFuture(work)
                        .thenCompose(Supplier::get)
                        .whenComplete((result, failure) -> queue.pins().endJob());
        queue.shared().store.drive();
        return outcome;
    }
}
