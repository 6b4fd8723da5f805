package io.mpreg.engine.queue.cluster.directory;

import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.queue.definition.KnownQueue;
import io.mpreg.engine.queue.definition.QueueDefinition;
import io.mpreg.engine.queue.host.QueueEditor;
import io.mpreg.engine.queue.live.QueueArguments;
import io.mpreg.engine.queue.live.QueueBindings;
import io.mpreg.engine.queue.spi.QueueSubscription;
import io.mpreg.engine.queue.spi.ReplicaSettings;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.topic.TopicPattern;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;

/**
 * The changes of a queue in the registry. Any node makes them, also while the queue's owner is
 * away.
 */
public record SharedQueueEditor(OwnerContext context, QueueCreation creation, KnownQueue queue)
        implements QueueEditor {

    /** The time for which a caller waits for another number of replicas. */
    private static final Duration REPLICAS = Duration.ofSeconds(5);

    @Override
    public String maker() {
        return queue.definition().maker();
    }

    @Override
    public StoredQueue definition() {
        return queue.definition().toStored(queue.id());
    }

    @Override
    public void addGroup(String group) {
        change(present -> present.withGroups(List.of(group), false));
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
        if (spec.replicas().orElse(1) > 1) {
            context.host().replication().admitNumber(queue.name());
        }
        QueueDefinition wanted = configured(spec, queue.definition());
        if (wanted.change().wanted() != 0
                && wanted.change().wanted() != queue.definition().change().wanted()) {
            creation.admitReplicas(queue, wanted.change().wanted());
        }
        QueueDefinition changed = configured(spec, change(present -> configured(spec, present)));
        if (spec.replicas().isEmpty() || changed.change().wanted() == 0) {
            return changed.settings();
        }
        context.awaitDone(
                context.workers().until(() -> latest().change().wanted() == 0, REPLICAS), REPLICAS);
        return changed.settings().withReplicas(latest().settings().replicas());
    }

    private QueueDefinition latest() {
        return Objects.requireNonNullElse(context.definitions().find(queue.name()), queue)
                .definition();
    }

    /*
     * A different number of replicas is only recorded as a request. The settings keep the present
     * number until the queue has been relocated.
     */
    private static QueueDefinition configured(QueueSpec spec, QueueDefinition present) {
        int has = present.settings().replicas();
        int asked = spec.replicas().orElse(has);
        QueueDefinition next =
                present.with(
                                QueueArguments.changed(spec, present.settings().withReplicas(asked))
                                        .withReplicas(has))
                        .withOwnRetries(QueueArguments.ownRetries(spec, present.ownRetries()));
        return spec.replicas().isEmpty()
                ? next
                : next.withAuto(false)
                        .withChange(
                                change ->
                                        change.wanting(
                                                asked == has ? 0 : ReplicaSettings.check(asked)));
    }

    @Override
    public void unsetRetries() {
        change(present -> present.withOwnRetries(false));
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
