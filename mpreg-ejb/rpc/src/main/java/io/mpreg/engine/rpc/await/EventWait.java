package io.mpreg.engine.rpc.await;

import io.mpreg.api.MpregSystem;
import io.mpreg.api.Payload;
import io.mpreg.engine.route.InterestKind;
import io.mpreg.engine.route.RouteReceiver;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.rpc.graph.EventPlan;
import io.mpreg.engine.rpc.graph.PayloadTrees;
import io.mpreg.engine.rpc.graph.ValuePath;
import io.mpreg.engine.rpc.spi.RpcHost;
import io.mpreg.engine.rpc.spi.RpcSettings;
import io.mpreg.engine.time.Timers;
import io.mpreg.wire.Payloads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A subscription of a command to an event that it waits for.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class EventWait implements RouteReceiver {

    private final RpcHost host;
    private final EventPlan plan;
    private final EventWaitRegistry registry;
    private final EventWaits.Listener listener;
    private final EventMatcher matcher;
    private final String id;
    private final List<Object> batch = new ArrayList<>(1);
    private Timers.@Nullable Timer timeout;
    private Timers.@Nullable Timer due;
    private long batchBytes;
    private boolean taken;
    private boolean closed;

    EventWait(
            RpcHost host,
            EventPlan plan,
            EventWaitRegistry registry,
            EventWaits.Listener listener) {
        this.host = host;
        this.plan = plan;
        this.registry = registry;
        this.listener = listener;
        this.matcher = new EventMatcher(plan);
        this.id = "wait-" + host.ulids().next();
    }

    @Override
    public InterestKind kind() {
        return InterestKind.HANDLER;
    }

    @Override
    public MpregSystem system() {
        return MpregSystem.RPC;
    }

    @Override
    public Optional<String> remark() {
        return Optional.of("command '" + plan.commandName() + "' waits for it");
    }

    @Override
    public String id() {
        return id;
    }

    void open() {
        host.router().add(plan.pattern(), this);
        synchronized (this) {
            if (!closed && !taken) {
                timeout = host.platform().timers().schedule(plan.timeout(), this::timedOut);
            }
        }
    }

    @Override
    public void accept(UnifiedMessage message) {
        Payload value;
        try {
            if (!matcher.matches(message)) {
                return;
            }
            value = matcher.value(message);
        } catch (ValuePath.Missing e) {
            unreadable(e);
            return;
        }
        if (plan.isBatch()) {
            collect(value);
        } else if (take()) {
            delayed(value);
        }
    }

    private void unreadable(ValuePath.Missing reason) {
        if (take()) {
            close();
            listener.failed(plan, plan.unreadable(reason));
        }
    }

    private synchronized boolean take() {
        if (taken || closed) {
            return false;
        }
        taken = true;
        Timers.cancel(timeout);
        return true;
    }

    /** Delivers the event's value after the configured delay. */
    private void delayed(Payload value) {
        Duration delay = RpcSettings.bounded(plan.spec().delay());
        if (delay.isZero()) {
            arrived(value);
            return;
        }
        synchronized (this) {
            if (!closed) {
                due = host.platform().timers().schedule(delay, () -> arrived(value));
            }
        }
    }

    private void collect(Payload value) {
        Duration within = RpcSettings.bounded(plan.spec().batchTime());
        synchronized (this) {
            if (taken || closed) {
                return;
            }
            batch.add(Payloads.toFrame(value));
            boolean fits = host.requestMemory().reserve(value.size());
            batchBytes += fits ? value.size() : 0;
            // A batch is also complete when memory runs out.
            if (fits && !plan.isFullBatch(batch.size(), batchBytes)) {
                if (batch.size() == 1 && !within.isZero()) {
                    Timers.cancel(timeout);
                    due = host.platform().timers().schedule(within, this::batchDue);
                }
                return;
            }
            take();
            Timers.cancel(due);
        }
        delayed(PayloadTrees.payload(batch));
    }

    private void batchDue() {
        if (take()) {
            delayed(PayloadTrees.payload(batch));
        }
    }

    private void arrived(Payload value) {
        close();
        listener.arrived(plan, value);
    }

    private void timedOut() {
        if (!take()) {
            return;
        }
        close();
        if (plan.fallback().isPresent()) {
            listener.arrived(plan, plan.fallback().get());
        } else {
            listener.failed(plan, plan.missed(plan.timeout()));
        }
    }

    /** Unsubscribes, cancels the timers and releases the batch's memory. */
    void close() {
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
            host.requestMemory().release(batchBytes);
            Timers.cancel(timeout);
            Timers.cancel(due);
        }
        host.router().remove(plan.pattern(), this);
        registry.closed(plan);
    }
}
