package io.mpreg.engine.queue.host;

import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.spi.QueueSubscription;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.topic.TopicPattern;
import java.util.List;
import java.util.function.UnaryOperator;

/** The changes of a queue that only this node knows. */
public record OwnQueueEditor(OwnQueues queues, LiveQueue queue) implements QueueEditor {
    @Override
    public String maker() {
        return queue.owner();
    }

    @Override
    public StoredQueue definition() {
        return queue.definition();
    }

    @Override
    public void addGroup(String group) {
        queue.join(group);
        queue.save();
    }

    @Override
    public boolean has(QueueBinding binding) {
        return queue.bindings().has(binding);
    }

    @Override
    public boolean bind(QueueBinding binding) {
        boolean changes = !has(binding);
        queue.bindings().bind(binding);
        queue.save();
        return changes;
    }

    @Override
    public List<String> unbind(List<TopicPattern> patterns) {
        List<String> removed = queue.bindings().unbind(patterns);
        if (!removed.isEmpty()) {
            queue.save();
        }
        return removed;
    }

    @Override
    public QueueSettings configure(QueueSpec spec) {
        return queue.changes().configure(spec);
    }

    @Override
    public void unsetRetries() {
        queue.changes().unsetRetries();
    }

    @Override
    public void resubscribe(UnaryOperator<QueueSubscription> change) {
        queue.changes().resubscribe(change);
    }

    @Override
    public boolean delete() {
        return queues.delete(queue);
    }
}
