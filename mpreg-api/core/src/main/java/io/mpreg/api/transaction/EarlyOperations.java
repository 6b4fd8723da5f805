package io.mpreg.api.transaction;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.queue.QueueType;
import io.mpreg.api.queue.temporary.TemporaryQueue;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The mark of a send or publication that a node takes before it has joined its cluster. An
 * application needs it to send while it starts, because its server may open the cluster's port only
 * afterwards:
 *
 * <pre>{@code
 * DeferredOperation send = operations.send("orders", QueueMessage.of(order));
 * if (transactions.isJoining()) {
 *     send = EarlyOperations.mark(send, Optional.empty());
 * }
 * transactions.execute(operations.nextId(), new TransactionWork(List.of(send), List.of()));
 * }</pre>
 *
 * <p>The node checks permissions and sizes, and keeps the committed transaction on its own disk,
 * also if the queue has replicas. Once it has joined, it chooses the queues and delivers such
 * transactions in order, even to a full queue.
 *
 * @since 0.3
 */
public final class EarlyOperations {

    /** The header that carries the mark. Receivers do not get it. */
    public static final String HEADER = "mpreg.early";

    private static final String ANY_TYPE = "true";

    private static final String BOUND = "bound";

    /** The length of the patterns in a mark beyond which one for all topics takes their place. */
    private static final int MAX_PATTERNS_LENGTH = 1000;

    private EarlyOperations() {}

    /**
     * Marks a send, also by topic, or a publication. Other operations and sends to temporary queues
     * stay as they are.
     *
     * @param created the type of the send's queue if it is missing; empty for the node's default
     */
    public static DeferredOperation mark(DeferredOperation operation, Optional<QueueType> created) {
        String value = created.map(QueueType::name).orElse(ANY_TYPE);
        return withHeaders(operation, headers -> headers.with(HEADER, value));
    }

    /**
     * Marks an operation whose application has yet to make some bindings. The node may refuse them.
     * So a guaranteed publication that matches one of their patterns, but finds no bound queue,
     * becomes a dead letter. Unlike with {@link #mark}, a send waits only for earlier operations on
     * its own queue.
     *
     * @since 0.4
     */
    public static DeferredOperation markBeforeBindings(
            DeferredOperation operation, Collection<String> patterns) {
        boolean guaranteed =
                operation instanceof DeferredOperation.Publish publish
                        && publish.publication().guarantee() != Guarantee.FIRE_AND_FORGET;
        String all = guaranteed ? String.join(" ", patterns) : "";
        String value = (BOUND + " " + (all.length() > MAX_PATTERNS_LENGTH ? "#" : all)).strip();
        return withHeaders(operation, headers -> headers.with(HEADER, value));
    }

    /**
     * Returns whether an operation has its mark from {@link #mark}, and so follows all earlier ones
     * that have.
     *
     * @since 0.4
     */
    public static boolean isStrictlyOrdered(DeferredOperation operation) {
        return headers(operation).get(HEADER).filter(value -> !isBound(value)).isPresent();
    }

    private static boolean isBound(String mark) {
        return mark.equals(BOUND) || mark.startsWith(BOUND + " ");
    }

    /**
     * Returns the patterns that were given to {@link #markBeforeBindings}.
     *
     * @since 0.4
     */
    public static List<String> boundPatterns(DeferredOperation operation) {
        return headers(operation)
                .get(HEADER)
                .filter(EarlyOperations::isBound)
                .map(value -> Arrays.stream(value.split(" ")).skip(1).toList())
                .orElse(List.of());
    }

    /** Returns whether an operation has the mark. */
    public static boolean isMarked(DeferredOperation operation) {
        return headers(operation).get(HEADER).isPresent();
    }

    /** Returns an operation without the mark. */
    public static DeferredOperation unmarked(DeferredOperation operation) {
        return isMarked(operation)
                ? withHeaders(operation, headers -> headers.without(HEADER))
                : operation;
    }

    /**
     * Returns the type that the mark names for a missing queue.
     *
     * @throws MpregRequestException if it names an unknown one
     */
    public static Optional<QueueType> created(DeferredOperation operation) {
        return headers(operation)
                .get(HEADER)
                .filter(value -> !value.equals(ANY_TYPE) && !isBound(value))
                .map(EarlyOperations::type);
    }

    private static QueueType type(String name) {
        try {
            return QueueType.valueOf(name);
        } catch (IllegalArgumentException e) {
            throw MpregRequestException.field(
                    "headers",
                    HEADER + " must be true or one of " + Arrays.toString(QueueType.values()));
        }
    }

    static Headers headers(DeferredOperation operation) {
        if (operation instanceof DeferredOperation.Publish publish) {
            return publish.publication().headers();
        }
        if (operation instanceof DeferredOperation.SendVia routed) {
            return routed.message().headers();
        }
        return operation instanceof DeferredOperation.Send send
                        && !TemporaryQueue.isTemporary(send.queue())
                ? send.message().headers()
                : Headers.NONE;
    }

    static DeferredOperation withHeaders(
            DeferredOperation operation, UnaryOperator<Headers> change) {
        Headers headers = change.apply(headers(operation));
        if (operation instanceof DeferredOperation.Publish publish) {
            return new DeferredOperation.Publish(
                    publish.id(), publish.publication().headers(headers));
        }
        if (operation instanceof DeferredOperation.SendVia routed) {
            return new DeferredOperation.SendVia(
                    routed.id(),
                    routed.topic(),
                    routed.message().headers(headers),
                    routed.strategy(),
                    routed.strategySet());
        }
        return operation instanceof DeferredOperation.Send send
                        && !TemporaryQueue.isTemporary(send.queue())
                ? new DeferredOperation.Send(
                        send.id(), send.queue(), send.message().headers(headers))
                : operation;
    }
}
