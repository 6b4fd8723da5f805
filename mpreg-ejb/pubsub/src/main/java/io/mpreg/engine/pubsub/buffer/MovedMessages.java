package io.mpreg.engine.pubsub.buffer;

import io.mpreg.api.Ulid;
import io.mpreg.engine.pubsub.spi.SubscriptionTerms;
import io.mpreg.engine.route.UnifiedMessage;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The merge of a durable name's messages from another node with those collected here.
 *
 * <p><b>Threads.</b> Needs the subscriber's lock.
 */
public final class MovedMessages {
    /** The difference up to which the timestamps of two nodes say nothing about order. */
    public static final long CLOCK_TOLERANCE_MILLIS = 500;

    private MovedMessages() {}

    /**
     * Merges moved messages with those here. Of a message that both nodes have, the moved one
     * stays. The order is: clearly older ones of this node; the moved ones; the rest. Messages that
     * came here before the first common one go ahead of the common end of the moved ones.
     */
    public static void merge(
            PendingMessages pending, List<UnifiedMessage> moved, SubscriptionTerms terms) {
        if (moved.isEmpty()) {
            return;
        }
        Set<Ulid> onlyMoved = new HashSet<>();
        moved.forEach(message -> onlyMoved.add(message.id()));
        Set<Ulid> ids = Set.copyOf(onlyMoved);
        List<UnifiedMessage> here = new ArrayList<>();
        int beforeCommon = -1;
        for (UnifiedMessage message : pending.drain()) {
            if (ids.contains(message.id())) {
                beforeCommon = beforeCommon < 0 ? here.size() : beforeCommon;
                onlyMoved.remove(message.id());

            } else {
                here.add(message);
            }
        }
        List<UnifiedMessage> wanted = moved.stream().filter(terms::covers).toList();

        int older = (int) here.stream().takeWhile(olderThan(moved)).count();
        int between = Math.max(older, beforeCommon);
        int commonEnd = wanted.size();
        while (between > older
                && commonEnd > 0
                && !onlyMoved.contains(wanted.get(commonEnd - 1).id())) {
            commonEnd--;
        }
        here.subList(0, older).forEach(pending.replay()::addLast);
        wanted.subList(0, commonEnd).forEach(pending.replay()::addLast);
        Stream.of(
                        here.subList(older, between),
                        wanted.subList(commonEnd, wanted.size()),
                        here.subList(between, here.size()))
                .flatMap(List::stream)
                .forEach(pending.replay()::addLast);
    }

    /**
     * Tests for an earlier time. Within the tolerance of the clocks, the ids must agree with it.
     */
    private static Predicate<UnifiedMessage> olderThan(List<UnifiedMessage> moved) {
        long time = moved.stream().mapToLong(UnifiedMessage::timestamp).min().orElseThrow();
        Ulid id = moved.stream().map(UnifiedMessage::id).min(Ulid::compareTo).orElseThrow();
        return message ->
                message.timestamp()
                        < time - (message.id().compareTo(id) < 0 ? 0 : CLOCK_TOLERANCE_MILLIS);
    }
}
