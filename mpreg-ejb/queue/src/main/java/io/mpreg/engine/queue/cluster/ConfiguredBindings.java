package io.mpreg.engine.queue.cluster;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.engine.cluster.spi.Freshness;
import io.mpreg.engine.queue.cluster.directory.OwnerContext;
import io.mpreg.engine.time.SerialLoop;
import java.lang.System.Logger;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/**
 * The bindings of a member's configuration, which it can make only once it is current. As a {@link
 * Freshness} it counts as current only after that, so that no message is routed without them.
 *
 * <p><b>Threads.</b> Thread-safe. One loop makes the bindings.
 */
public final class ConfiguredBindings implements Freshness {
    private static final Logger LOG = System.getLogger(ConfiguredBindings.class.getName());

    private final Freshness member;
    private final Consumer<QueueBinding> declare;
    private final SerialLoop.Step loop;
    private final Queue<QueueBinding> pending;

    /**
     * The messages that wait for the next attempt. The gate, the only caller of {@link
     * #whenCurrent}, counts each against its limit until it has left this queue.
     */
    private final Queue<CompletableFuture<Void>> waiting = new ConcurrentLinkedQueue<>();

    private volatile boolean closed;

    // Used by the loop.
    private boolean warned;

    /**
     * Creates the bindings of a member that has not started.
     *
     * @param declare makes one binding, and blocks
     */
    ConfiguredBindings(OwnerContext context, Consumer<QueueBinding> declare) {
        this.member = context.cluster().standing();
        this.declare = declare;
        this.loop = context.workers().loop().step(this::attempt);
        this.pending = new ConcurrentLinkedQueue<>(context.shared().settings.bindings());
        context.registry().onCurrent(this::retry);
    }

    /** Returns the error for a binding that a node cannot make. */
    public static MpregException refusal(QueueBinding binding, MpregException cause) {
        return MpregException.of(
                cause.code(),
                "mpreg.queue.bindings: queue '"
                        + binding.queue()
                        + "' cannot be bound to '"
                        + binding.patterns().get(0)
                        + "': "
                        + cause.getMessage(),
                cause.details(),
                cause);
    }

    /** Returns whether no binding is left to make. */
    public boolean isDone() {
        return pending.isEmpty();
    }

    /** Makes the remaining bindings in the background, if the member is current. */
    void retry() {
        if (!isDone() && member.isCurrent()) {
            loop.wake();
        }
    }

    private void attempt() {
        List<CompletableFuture<Void>> due = takeWaiting();
        try {
            for (QueueBinding next; (next = pending.peek()) != null; pending.remove()) {
                make(next);
            }
            due.forEach(message -> message.complete(null));
        } catch (RuntimeException e) {
            if (!warned && !closed) {
                warned = true;
                LOG.log(
                        Logger.Level.WARNING,
                        "{0}. The node is not ready, and routes nothing with a guarantee, until that succeeds",
                        e.getMessage());
            }
            due.forEach(message -> message.completeExceptionally(e));
        }
    }

    private void make(QueueBinding binding) {
        try {
            declare.accept(binding);
        } catch (MpregException e) {
            // A binding that exceeds a limit or is invalid is logged and skipped. Failing would
            // keep the node from ever becoming ready, so no operator could reach it to correct
            // that.
            if (e.code() != ErrorCode.LIMIT_REACHED && e.code() != ErrorCode.BAD_REQUEST) {
                throw refusal(binding, e);
            }
            LOG.log(
                    Logger.Level.ERROR,
                    "{0}: {1}. The node goes on without that binding",
                    e.code().id(),
                    refusal(binding, e).getMessage());
        }
    }

    private List<CompletableFuture<Void>> takeWaiting() {
        List<CompletableFuture<Void>> all = new ArrayList<>();
        for (CompletableFuture<Void> next; (next = waiting.poll()) != null; ) {
            all.add(next);
        }
        return all;
    }

    @Override
    public boolean isCurrent() {
        return isDone() && member.isCurrent();
    }

    @Override
    public CompletableFuture<Void> whenCurrent() {
        return member.whenCurrent()
                .thenCompose(
                        current ->
                                isDone() ? CompletableFuture.completedFuture(null) : nextAttempt());
    }

    private CompletableFuture<Void> nextAttempt() {
        CompletableFuture<Void> made = new CompletableFuture<>();
        waiting.add(made);
        loop.wake();
        if (closed) {
            close();
        }
        return made;
    }

    void close() {
        closed = true;
        takeWaiting().forEach(message -> message.completeExceptionally(OwnerContext.stopping()));
    }
}
