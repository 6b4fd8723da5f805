package io.mpreg.engine.queue.live;

import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.queue.spi.QueueSubscription;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.spi.StreamStore;
import io.mpreg.engine.queue.spi.client.ConsumerEnd;
import io.mpreg.engine.queue.state.ConsumerState;
import io.mpreg.engine.queue.state.QueueState;
import io.mpreg.engine.queue.stream.LiveStream;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The changes of a running queue's settings, up to its becoming a stream.
 *
 * <p><b>Threads.</b> Thread-safe. Each change blocks until it is stored.
 */
public final class SettingsChanges {
    private final LiveQueue queue;
    private final DefinitionWriter definition;

    SettingsChanges(LiveQueue queue, DefinitionWriter definition) {
        this.queue = queue;
        this.definition = definition;
    }

    /**
     * Changes the settings that a specification names, and returns all settings once they are
     * stored.
     */
    public QueueSettings configure(QueueSpec spec) {
        return definition.inTurn(
                () -> {
                    queue.checkOpen();
                    QueueSettings changed = QueueArguments.changed(spec, queue.settings());
                    boolean own = QueueArguments.ownRetries(spec, queue.ownRetries());
                    if (differs(changed, own)) {
                        change(changed, own, () -> {});
                    }
                    return changed;
                });
    }

    /** Makes a default number of retries count as not set. */
    public void unsetRetries() {
        definition.inTurn(
                () -> {
                    queue.checkOpen();
                    change(queue.settings(), false, () -> {});
                    return true;
                });
    }

    private boolean differs(QueueSettings changed, boolean ownRetries) {
        return !changed.equals(queue.settings()) || ownRetries != queue.ownRetries();
    }

    /** Takes the settings and bindings that the cluster has agreed on, and stores them. */
    public void conform(QueueSettings agreed, boolean ownRetries, List<QueueBinding> bound) {
        definition.inTurn(
                () -> {
                    queue.checkOpen();
                    change(
                            QueueArguments.changed(agreed, queue.settings()),
                            ownRetries,
                            () -> {
                                queue.bindings().clear();
                                bound.forEach(queue.bindings()::bind);
                            });
                    return true;
                });
    }

    /** Changes the durable name that a subscription queue collects for, and stores it. */
    public void resubscribe(UnaryOperator<QueueSubscription> change) {
        LiveSubscription live = queue.subscription().orElseThrow();
        definition.inTurn(
                () -> {
                    queue.checkOpen();
                    QueueSubscription next = change.apply(live.terms());
                    change(
                            next.settings(queue.settings().replicas()),
                            false,
                            () -> live.configure(next));
                    return true;
                });
    }

    /** Stores the queue's part in a change of its replicas. */
    public void storeTransit(StoredQueue.Transit transit) {
        definition.storeTransit(transit);
    }

    /*
     * When a queue becomes a stream, its definition is saved before its log takes any write.
     * Messages that are sent until then are stored as ordinary ones.
     */
    private void change(QueueSettings changed, boolean ownRetries, Runnable beforeSave) {
        StreamStore log =
                changed.isStream() && queue.stream().isEmpty()
                        ? queue.shared().store.stream(definition.last().withSettings(changed))
                        : null;
        if (differs(changed, ownRetries)) {
            queue.settings(changed, ownRetries);
        }
        beforeSave.run();
        queue.save();
        if (log != null) {
            queue.call(s -> becomeStream(s, log))
                    .forEach(
                            ended ->
                                    LiveQueue.local(ended)
                                            .reportEnd(QueueArguments.noSelector(queue.name())));
        }
        queue.stream().ifPresent(LiveStream::watch);
    }

    /** Returns the consumers that have ended, because a stream serves no selector. */
    private List<ConsumerState> becomeStream(QueueState s, StreamStore log) {
        List<ConsumerState> selecting = s.groups().selecting();
        selecting.forEach(consumer -> s.detach(consumer, ConsumerEnd.CLOSED));
        queue.beginStream(log);
        s.streamGroups().beginAtZero();
        return selecting;
    }
}
