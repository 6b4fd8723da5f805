package io.mpreg.reactive;

import io.mpreg.api.MpregException;
import io.mpreg.api.spi.CleanCall;
import io.mpreg.api.spi.ThreadTransaction;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscriber;

/**
 * A message as the application gets it.
 *
 * <p>The stages of {@link #ack} and {@link #nack} are complete at once, and never fail. A server
 * waits for them before it hands over the next message, which would cost a write to disk each, and
 * ends the channel if one fails. A settlement that is lost only repeats the message.
 */
abstract class IncomingMessage implements Message<Object> {

    private final Object payload;

    /** The call of its subscriber, while that runs. */
    private volatile @Nullable Call call;

    private volatile boolean rejected;

    /** The state of that call, which only its thread changes. */
    private static final class Call {
        final Thread thread = Thread.currentThread();
        final ThreadTransaction transaction;
        boolean returned;
        boolean acknowledged;

        Call(ThreadTransaction transaction) {
            this.transaction = transaction;
        }
    }

    IncomingMessage(Object payload) {
        this.payload = payload;
    }

    abstract MpregMetadata metadata();

    abstract void acknowledge();

    abstract void reject(Throwable reason);

    /**
     * Makes a {@link CleanCall} of a subscriber. A server acknowledges as soon as the method
     * returns, even if that has left its transaction open. So an acknowledgement within a
     * transaction waits for the end of the call, and the rollback rejects the message instead.
     */
    void passTo(Subscriber<? super Message<?>> subscriber, ThreadTransaction transaction) {
        Call current = new Call(transaction);
        call = current;
        try {
            CleanCall.call(
                    transaction,
                    () -> {
                        subscriber.onNext(this);
                        current.returned = true;
                        return true;
                    });
        } catch (MpregException e) {
            if (!current.returned) {
                throw e;
            }
            if (!rejected) {
                var unused = nack(e);
            }
        } finally {
            call = null;
        }
        if (current.acknowledged && !rejected) {
            acknowledge();
        }
    }

    @Override
    public Object getPayload() {
        return payload;
    }

    @Override
    public CompletionStage<Void> ack() {
        Call current = call;
        if (current != null
                && current.thread == Thread.currentThread()
                && current.transaction.inTransaction()) {
            current.acknowledged = true;
        } else if (!rejected) {
            acknowledge();
        }
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletionStage<Void> nack(Throwable reason) {
        if (Objects.isNull(reason)) {
            throw new IllegalArgumentException("a rejection needs a reason");
        }
        rejected = true;
        reject(reason);
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public Supplier<CompletionStage<Void>> getAck() {
        return this::ack;
    }

    @Override
    public Function<Throwable, CompletionStage<Void>> getNack() {
        return this::nack;
    }

    @Override
    public <C> C unwrap(Class<C> type) {
        if (type == MpregMetadata.class) {
            return type.cast(metadata());
        }
        if (type == Map.class) {
            return type.cast(metadata().headers().values());
        }
        return Message.super.unwrap(type);
    }

    /** Describes the innermost cause, because a server wraps the exceptions of a method. */
    static String describe(Throwable reason) {
        Throwable root = reason;
        for (int depth = 0;
                depth < 16 && root.getCause() != null && !(root instanceof MpregException);
                depth++) {
            root = root.getCause();
        }
        return ChannelWarning.describe(root);
    }
}
