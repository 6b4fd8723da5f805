package io.mpreg.engine.pubsub.cluster;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Ulid;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.topic.TopicName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/** Merges the backlogs of several nodes. */
final class BacklogMerge {
    private static final Comparator<RetainedMessage> BY_TIME =
            Comparator.comparingLong((RetainedMessage one) -> one.message().timestamp())
                    .thenComparingLong(RetainedMessage::origin)
                    .thenComparingLong(RetainedMessage::sequence);

    private BacklogMerge() {}

    /** A message with its place: odd for the local entries, even for the gaps between them. */
    private static final class Placed {
        final RetainedMessage retained;
        int place;
        long millis;

        Placed(RetainedMessage retained, int place) {
            this.retained = retained;
            this.place = place;
            this.millis = retained.millis();
        }

        boolean isLocal() {
            return place % 2 == 1;
        }
    }

    /**
     * Returns each message once. Local entries keep the order in which this node's subscribers saw
     * them, so that "after that message" keeps its meaning. The others are placed by time, as far
     * as the order of their publisher's node allows.
     */
    static List<UnifiedMessage> replay(List<RetainedMessage> local, List<RetainedMessage> fetched) {
        Map<Long, NavigableMap<Long, Placed>> origins = new TreeMap<>();
        NavigableMap<Long, Integer> gaps = new TreeMap<>(Map.of(Long.MIN_VALUE, 0));
        for (int i = 0; i < local.size(); i++) {
            add(origins, new Placed(local.get(i), 2 * i + 1));
            gaps.put(Math.max(gaps.lastKey(), local.get(i).millis()), 2 * i + 2);
        }
        fetched.forEach(
                one -> add(origins, new Placed(one, gaps.floorEntry(one.millis()).getValue())));
        origins.values().forEach(BacklogMerge::keepOrder);
        Set<Ulid> once = new HashSet<>();
        return origins.values().stream()
                .flatMap(origin -> origin.values().stream())
                .sorted(
                        Comparator.comparingInt((Placed one) -> one.place)
                                .thenComparingLong(one -> one.millis))
                .map(one -> one.retained.message())
                .filter(
                        message ->
                                message.guarantee() != Guarantee.EXACTLY_ONCE
                                        || once.add(message.id()))
                .toList();
    }

    private static void add(Map<Long, NavigableMap<Long, Placed>> origins, Placed one) {
        origins.computeIfAbsent(one.retained.origin(), origin -> new TreeMap<>())
                .putIfAbsent(one.retained.sequence(), one);
    }

    /* Moves the fetched messages of one node so that place and time never fall as its sequence rises. */
    private static void keepOrder(NavigableMap<Long, Placed> origin) {
        int floor = 0;
        long millis = Long.MIN_VALUE;
        for (Placed one : origin.values()) {
            if (one.isLocal()) {
                floor = one.place + 1;
            } else {
                floor = Math.max(floor, one.place);
                millis = Math.max(millis, one.millis);
                one.place = floor;
                one.millis = millis;
            }
        }
        int ceiling = Integer.MAX_VALUE;
        for (Placed one : origin.descendingMap().values()) {
            if (one.isLocal()) {
                ceiling = one.place - 1;
            } else {
                one.place = Math.min(ceiling, one.place);
            }
        }
    }

    /** Returns the newest message of each topic, newest first. */
    static List<UnifiedMessage> latest(List<RetainedMessage> candidates, int limit) {
        Map<TopicName, Map<Long, RetainedMessage>> topics = new HashMap<>();
        // Within one node the sequence decides, and an original has a better time than its copy.
        BinaryOperator<RetainedMessage> later =
                BinaryOperator.maxBy(
                        Comparator.comparingLong(RetainedMessage::sequence)
                                .thenComparing(RetainedMessage::original));
        for (RetainedMessage one : candidates) {
            topics.computeIfAbsent(one.message().topic(), topic -> new HashMap<>(4))
                    .merge(one.origin(), one, later);
        }
        return topics.values().stream()
                .map(origins -> Collections.max(origins.values(), BY_TIME))
                .sorted(BY_TIME.reversed())
                .limit(limit)
                .map(RetainedMessage::message)
                .collect(Collectors.toCollection(ArrayList::new));
    }
}
