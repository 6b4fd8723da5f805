package io.mpreg.api.cdi.outbox;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.route.Explanation;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The relay's knowledge of which destinations share a receiver. A topic that the node has not
 * explained may share one with any destination.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class SharedReceivers {
    private static final System.Logger LOG = System.getLogger(SharedReceivers.class.getName());
    private static final long VALID_MS = 10_000;
    private static final int MAX_TOPICS = 2000;

    /** The time for questions in each period of validity. An answer waits for a silent node. */
    private static final long ASKING_MS = 1000;

    private final Supplier<MpregClient> node;
    private final LongSupplier millis;
    private final Map<String, Optional<Set<String>>> known = new HashMap<>();
    private long validUntil = Long.MIN_VALUE;
    private long askedMs;

    SharedReceivers(Supplier<MpregClient> node, LongSupplier millis) {
        this.node = node;
        this.millis = millis;
    }

    /** Returns whether the messages for two destinations may reach one queue or subscription. */
    boolean mayShare(String one, String other) {
        if (one.equals(other)) {
            return true;
        }
        if (one.startsWith("CALL ") || other.startsWith("CALL ")) {
            return false;
        }
        if (millis.getAsLong() > validUntil) {
            validUntil = millis.getAsLong() + VALID_MS;
            askedMs = 0;
            known.clear();
        }
        return of(one).flatMap(
                        first -> of(other).map(second -> !Collections.disjoint(first, second)))
                .orElse(true);
    }

    private Optional<Set<String>> of(String destination) {
        if (OutboxTable.isQueue(destination)) {
            return Optional.of(Set.of(destination));
        }
        if (askedMs < ASKING_MS && known.size() < MAX_TOPICS && !OutboxTable.isCut(destination)) {
            return known.computeIfAbsent(destination, this::ask);
        }
        return known.getOrDefault(destination, Optional.empty());
    }

    private Optional<Set<String>> ask(String destination) {
        long began = millis.getAsLong();
        try {
            Explanation route =
                    node.get()
                            .explain(
                                    destination.substring(destination.indexOf(' ') + 1),
                                    Guarantee.AT_LEAST_ONCE);
            Set<String> receivers = new HashSet<>();
            route.receivers().forEach(one -> receivers.add(name(one.system(), one.id())));
            // A queue is excluded while its node is away.
            route.excluded().stream()
                    .filter(one -> one.system() == MpregSystem.QUEUE)
                    .forEach(one -> receivers.add(name(one.system(), one.id())));
            if (!destination.startsWith("PUBLISH ")) {
                receivers.removeIf(one -> one.startsWith(name(MpregSystem.PUBSUB, "")));
            }
            return Optional.of(receivers);
        } catch (MpregException e) {
            LOG.log(System.Logger.Level.DEBUG, "the receivers of a topic stay unknown", e);
            return Optional.empty();
        } finally {
            askedMs += millis.getAsLong() - began;
        }
    }

    /* A queue is named as the destination of a send to it. */
    private static String name(MpregSystem system, String id) {
        return OutboxTable.fitName(
                (system == MpregSystem.QUEUE ? "SEND" : system.name()) + " " + id);
    }
}
