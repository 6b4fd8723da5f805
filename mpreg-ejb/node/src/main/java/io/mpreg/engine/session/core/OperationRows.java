package io.mpreg.engine.session.core;

import io.mpreg.engine.gate.Action;
import io.mpreg.wire.form.Nothing;
import io.mpreg.wire.form.Operation;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A view of the table of operations through which a system adds its rows.
 *
 * <p><b>Threads.</b> One thread adds all rows, before any is read.
 *
 * @param <H> the first argument of the handlers
 */
public final class OperationRows<H> {

    private final Map<String, OperationRow> rows;
    private final Function<OperationContext, H> target;
    private final BreakerRule breaker;

    private OperationRows(
            Map<String, OperationRow> rows,
            Function<OperationContext, H> target,
            BreakerRule breaker) {
        this.rows = rows;
        this.target = target;
        this.breaker = breaker;
    }

    /** Creates a view that adds to a map, by the names of the operations. */
    public static OperationRows<OperationContext> into(Map<String, OperationRow> rows) {
        return new OperationRows<>(rows, context -> context, BreakerRule.IF_ALLOWED);
    }

    /** Returns a view whose handlers take another first argument. */
    public <T> OperationRows<T> on(Function<H, T> next) {
        return new OperationRows<>(rows, target.andThen(next), breaker);
    }

    /** Returns a view whose rows have another rule than {@link BreakerRule#IF_ALLOWED}. */
    public OperationRows<H> breaker(BreakerRule rule) {
        return new OperationRows<>(rows, target, rule);
    }

    /** Adds an operation whose handler returns the reply. */
    public <Q, R> TypedHandler<Q, R> add(
            Operation<Q, R> operation,
            Action action,
            Threading threading,
            BiFunction<H, Q, R> handler) {
        return addAsync(
                operation,
                action,
                threading,
                (on, request) -> CompletableFuture.completedFuture(handler.apply(on, request)));
    }

    /** Adds an operation whose reply has no fields. */
    public <Q> TypedHandler<Q, Nothing> addVoid(
            Operation<Q, Nothing> operation,
            Action action,
            Threading threading,
            BiConsumer<H, Q> handler) {
        return add(
                operation,
                action,
                threading,
                (on, request) -> {
                    handler.accept(on, request);
                    return Nothing.VALUE;
                });
    }

    /** Adds an operation whose reply comes later. */
    public <Q, R> TypedHandler<Q, R> addAsync(
            Operation<Q, R> operation,
            Action action,
            Threading threading,
            BiFunction<H, Q, CompletionStage<R>> handler) {
        TypedHandler<Q, R> typed =
                new TypedHandler<>(
                        operation,
                        (context, request) -> handler.apply(target.apply(context), request));
        put(operation.name(), operation, action, threading, typed);
        return typed;
    }

    /** Adds an operation whose handler reads the request and replies itself. */
    public void addByHand(
            String name, Action action, Threading threading, ProtocolOperation<H> handler) {
        put(name, null, action, threading, bound(handler));
    }

    /** Adds an operation that has forms, and whose handler applies them itself. */
    public void addByHand(
            Operation<?, ?> operation,
            Action action,
            Threading threading,
            ProtocolOperation<H> handler) {
        put(operation.name(), operation, action, threading, bound(handler));
    }

    /** Adds an operation that touches only the session itself: it needs no permission or worker. */
    public void addOwn(String name, ProtocolOperation<H> handler) {
        put(name, null, null, Threading.READER, bound(handler));
    }

    /** Returns the action of each operation of the whole table that has one, by name. */
    public Map<String, Action> actions() {
        Map<String, Action> actions = new TreeMap<>();
        rows.forEach((name, row) -> row.action().ifPresent(action -> actions.put(name, action)));
        return actions;
    }

    private ProtocolOperation<OperationContext> bound(ProtocolOperation<H> handler) {
        return (context, fields, answer) -> handler.run(target.apply(context), fields, answer);
    }

    private void put(
            String name,
            @Nullable Operation<?, ?> forms,
            @Nullable Action action,
            Threading threading,
            ProtocolOperation<OperationContext> handler) {
        OperationRow row =
                new OperationRow(
                        name,
                        Optional.ofNullable(forms),
                        Optional.ofNullable(action),
                        threading,
                        breaker,
                        handler);
        if (rows.put(name, row) != null) {
            throw new IllegalStateException("operation '" + name + "' is registered twice");
        }
    }
}
