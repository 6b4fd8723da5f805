package io.mpreg.engine.queue.cluster.directory;

import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.queue.binding.QueueBindings;
import io.mpreg.engine.queue.definition.KnownQueue;
import io.mpreg.engine.queue.definition.QueueDefinition;
import io.mpreg.engine.queue.host.QueueEditor;
import io.mpreg.engine.queue.live.QueueArguments;
import io.mpreg.engine.queue.spi.subscription.QueueSubscription;
import io.mpreg.engine.topic.TopicPattern;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The changes of a queue in the registry. Any node makes them, also while the queue's owner is
 * away.
 */
public record SharedQueueEditor(OwnerContext context, KnownQueue queue) implements QueueEditor {
    @Override
    public String maker() {
        return queue.definition().maker();
    }

    @Override
    public boolean has(QueueBinding binding) {
        return bindings(queue.definition()).has(binding);
    }

    @Override
    public boolean bind(QueueBinding binding) {
        return !bindings(
                        change(
                                present -> {
                                    QueueBindings all = bindings(present);
                                    all.bind(binding);
                                    return present.withBindings(all.all());
                                }))
                .has(binding);
    }

    @Override
    public List<String> unbind(List<TopicPattern> patterns) {
        return bindings(
                        change(
                                present -> {
                                    QueueBindings all = bindings(present);
                                    all.unbind(patterns);
                                    return present.withBindings(all.all());
                                }))
                .unbind(patterns);
    }

    @Override
    public QueueSettings configure(QueueSpec spec) {
        return QueueArguments.changed(
                spec,
                change(present -> present.with(QueueArguments.changed(spec, present.settings())))
                        .settings());
    }

    @Override
    public void resubscribe(UnaryOperator<QueueSubscription> edit) {
        change(present -> present.withSubscription(edit));
    }

    @Override
    public boolean delete() {
        return context.await(context.definitions().delete(queue));
    }

    private QueueDefinition change(UnaryOperator<QueueDefinition> edit) {
        return context.await(context.definitions().update(queue, edit));
    }

    private static QueueBindings bindings(QueueDefinition of) {
        return QueueBindings.of(of.name(), of.bindings());
    }
}
