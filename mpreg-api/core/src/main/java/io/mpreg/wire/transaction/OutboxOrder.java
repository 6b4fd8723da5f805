package io.mpreg.wire.transaction;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.transaction.DeferredOperation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * The operations of one delivery from an outbox that must wait for a refused one: those for its
 * destination, and those with its ordering key that share a receiver with it.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
public final class OutboxOrder {
    private final BiPredicate<DeferredOperation, DeferredOperation> shareReceiver;
    private final Map<String, MpregException> byDestination = new HashMap<>();
    private final Map<String, List<DeferredOperation>> byKey = new HashMap<>();

    /** Creates the order of a client, for which a topic may lead to any queue. */
    public OutboxOrder() {
        this(
                (one, other) ->
                        !(one instanceof DeferredOperation.Send
                                && other instanceof DeferredOperation.Send));
    }

    /** Creates the order of a node, which knows whether two messages share a receiver. */
    public OutboxOrder(BiPredicate<DeferredOperation, DeferredOperation> shareReceiver) {
        this.shareReceiver = shareReceiver;
    }

    /** Returns whether an outbox gives up after a refusal, so that later operations may pass. */
    public static boolean isFinal(MpregException refusal) {
        return RefusalKind.isFinal(refusal, ErrorCode.PROTOCOL);
    }

    /** Returns the kind of an operation with its queue, topic, region or workflow. */
    public static String destination(DeferredOperation operation) {
        return operation.kind()
                + " "
                + (operation instanceof DeferredOperation.Call call
                        ? DeferredCall.workflow(call)
                        : operation.target());
    }

    /** Returns the ordering key of a message, or of the copies of a publication. */
    public static Optional<String> key(DeferredOperation operation) {
        try {
            return switch (operation.kind()) {
                case SEND -> ((DeferredOperation.Send) operation).message().orderingKey();
                case SEND_VIA -> ((DeferredOperation.SendVia) operation).message().orderingKey();
                case PUBLISH ->
                        ((DeferredOperation.Publish) operation)
                                .publication()
                                .copies()
                                .orderingKey();
                case INVALIDATE, CALL -> Optional.empty();
            };
        } catch (MpregRequestException malformed) {
            // The node refuses this operation for good.
            return Optional.empty();
        }
    }

    /** Lets later operations wait for a refused one, unless the refusal is final. */
    public void refused(DeferredOperation operation, MpregException refusal) {
        if (!isFinal(refusal)) {
            byDestination.putIfAbsent(destination(operation), refusal);
            key(operation)
                    .ifPresent(
                            key ->
                                    byKey.computeIfAbsent(key, any -> new ArrayList<>())
                                            .add(operation));
        }
    }

    /** Returns the refusal that an operation must wait for, and then counts it as refused too. */
    public Optional<MpregException> holdBack(DeferredOperation operation) {
        if (byDestination.isEmpty()) {
            return Optional.empty();
        }
        Optional<MpregException> earlier =
                Optional.ofNullable(byDestination.get(destination(operation)))
                        .or(() -> refusalOfKey(operation));
        earlier.ifPresent(refusal -> refused(operation, refusal));
        return earlier;
    }

    private Optional<MpregException> refusalOfKey(DeferredOperation operation) {
        return key(operation).map(byKey::get).orElse(List.of()).stream()
                .filter(other -> shareReceiver.test(other, operation))
                .findFirst()
                .map(other -> byDestination.get(destination(other)));
    }
}
