package io.mpreg.engine.queue;

import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Ulid;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.spi.DeliveryTerms;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.StoredHead;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.state.LoadedMessage;
import io.mpreg.engine.queue.state.StreamGroups;
import io.mpreg.engine.queue.stream.LiveStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Gives one group of a stream some messages again, without moving it. Each is stored as an ordinary
 * message for that group, as a redriven dead letter is. It keeps its id and names its epoch, so an
 * inbox that has it skips it. The contents come from the stream, never from the caller.
 */
public final class StreamRedelivery {

    /** The most messages of one request. */
    public static final int MAX_MESSAGES = 200;

    /**
     * A message that a group has had.
     *
     * @param offset its place, if that is known
     * @param epoch that of the group at the time
     */
    public record Wanted(Ulid id, Optional<Long> offset, long epoch) {}

    /** The fate of a wanted message. */
    public enum Outcome {
        STORED,
        /** The stream no longer has it. */
        GONE,
        /** The group was moved or deleted since, so its consumer's rows may have been rebuilt. */
        MOVED
    }

    /** A message that a group has settled. */
    public record Settled(Ulid id, long offset, Optional<String> orderingKey) {}

    /**
     * The settled messages among some consecutive ones.
     *
     * @param next the offset behind those
     * @param epoch the present one of the group
     */
    public record Page(List<Settled> messages, long next, long epoch) {}

    record Request(String group, List<Wanted> messages) {}

    record Range(String group, StreamPosition from) {}

    private final QueuePlacement placement;
    private final LiveQueue queue;
    private final LiveStream stream;

    StreamRedelivery(QueuePlacement placement, LiveQueue queue) {
        this.placement = placement;
        this.queue = queue;
        this.stream = queue.stream("a redelivery");
    }

    /** Reads up to {@link #MAX_MESSAGES}. As a seek does, it leaves out those that have expired. */
    Page settled(Range range) {
        List<LoadedMessage> read = new ArrayList<>();
        long next = stream.read(range.from, MAX_MESSAGES, read);
        long now = queue.shared().millis();
        return queue.call(
                state -> {
                    StreamGroups groups = state.streamGroups();
                    StreamGroups.Place group =
                            groups.placeOf(range.group)
                                    .orElseThrow(
                                            () ->
                                                    MpregRequestException.notFound(
                                                            "group", range.group));
                    List<Settled> settled =
                            read.stream()
                                    .filter(one -> now < one.head().terms().expiresAt())
                                    .filter(one -> groups.hasPassed(range.group, one.offset()))
                                    .map(StreamRedelivery::settled)
                                    .toList();
                    return new Page(settled, next, group.epoch());
                });
    }

    private static Settled settled(LoadedMessage message) {
        return new Settled(
                message.head().id(), message.offset(), message.head().terms().orderingKey());
    }

    /**
     * Returns the outcomes of the first messages, once they are stored. A refusal ends the list.
     */
    List<Outcome> run(Request request) {
        if (!queue.pins().beginJob()) {
            throw queue.moving();
        }
        try {
            List<CompletableFuture<?>> stored = new ArrayList<>();
            List<Outcome> outcomes = send(request, stored);
            queue.shared().store.drive();
            queue.shared().store.awaitReplicas();
            placement.await(Futures.forAll(stored, one -> one));
            return outcomes;
        } finally {
            queue.pins().endJob();
        }
    }

    private List<Outcome> send(Request request, List<CompletableFuture<?>> stored) {
        Map<Ulid, Long> offsets = offsets(request.messages);
        List<Outcome> outcomes = new ArrayList<>();
        for (Wanted one : request.messages) {
            Optional<LoadedMessage> found =
                    Optional.ofNullable(offsets.get(one.id)).flatMap(stream::find);
            Optional<StreamGroups.Place> group =
                    queue.call(state -> state.streamGroups().placeOf(request.group))
                            .filter(place -> place.epoch() == one.epoch);
            if (group.isEmpty() || found.isEmpty()) {
                outcomes.add(group.isEmpty() ? Outcome.MOVED : Outcome.GONE);
                continue;
            }
            try {
                stored.add(queue.writer().resendToGroup(copy(found.get(), group.get())));
            } catch (MpregException refused) {
                if (outcomes.isEmpty()) {
                    throw refused;
                }
                break;
            }
            outcomes.add(Outcome.STORED);
        }
        return outcomes;
    }

    /* A redriven or redelivered message has had no offset, and an import gives new ones. */
    private Map<Ulid, Long> offsets(List<Wanted> wanted) {
        Map<Boolean, List<Wanted>> byPlace =
                wanted.stream().collect(Collectors.partitioningBy(this::isAtItsOffset));
        Map<Ulid, Long> offsets =
                stream.search(
                        byPlace.getOrDefault(false, List.of()).stream()
                                .map(Wanted::id)
                                .collect(Collectors.toSet()));
        byPlace.getOrDefault(true, List.of())
                .forEach(one -> offsets.put(one.id, one.offset.orElseThrow()));
        return offsets;
    }

    private boolean isAtItsOffset(Wanted one) {
        return one.offset
                .flatMap(stream::find)
                .filter(found -> found.head().id().equals(one.id))
                .isPresent();
    }

    private StoredMessage copy(LoadedMessage original, StreamGroups.Place group) {
        MessageContent content = original.content();
        Headers headers = content.headers().with(Headers.EPOCH, Long.toString(group.epoch()));
        return new StoredMessage(
                new StoredHead(
                        queue.number(),
                        original.head().id(),
                        queue.shared().millis(),
                        original.head().terms().resent(0, DeliveryTerms.NEVER),
                        1L << group.number()),
                new MessageContent(content.topic(), headers, content.payload()));
    }
}
