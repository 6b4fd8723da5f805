package io.mpreg.engine.queue;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.queue.host.QueueEditor;
import io.mpreg.engine.queue.live.QueueArguments;
import io.mpreg.engine.queue.live.QueueBindings;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import io.mpreg.engine.queue.spi.ReplicaSettings;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.topic.QueueKind;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The definitions of the clients' queues, and the checks of a change without making it. Its callers
 * check permissions.
 *
 * <p><b>Threads.</b> Thread-safe. Methods may block until the node is current.
 */
public final class QueueCatalog {

    private final QueuePlacement placement;

    QueueCatalog(QueuePlacement placement) {
        this.placement = placement;
    }

    /** Throws if a name or setting is wrong, whatever the defaults of a node are. */
    public static void check(QueueSpec spec) {
        QueueArguments.check(spec.name());
        QueueArguments.settings(spec, QueueEngineSettings.defaults().queue());
        spec.replicas().ifPresent(ReplicaSettings::check);
    }

    /** Returns bindings as a queue stores them, or throws if it cannot have them all. */
    public static List<QueueBinding> checkBindings(String queue, List<QueueBinding> bindings) {
        return QueueBindings.of(queue, bindings).all();
    }

    /** Throws if a queue cannot have these consumer groups. */
    public static void checkGroups(Collection<String> groups) {
        groups.forEach(ClientConsumers::checkGroup);
        if (groups.size() > Long.SIZE) {
            throw MpregRequestException.field(
                    "groups",
                    "the queue would have " + groups.size() + "; the limit is " + Long.SIZE);
        }
    }

    /** Returns the settings that a change would give a queue, or throws its refusal. */
    public static QueueSettings changed(QueueSpec change, QueueSettings present) {
        return QueueArguments.changed(change, present);
    }

    /** Returns the names of the queues that this node knows of. It never blocks. */
    public List<String> names() {
        return placement.names().toList();
    }

    /** Returns a queue of any node. */
    public Optional<StoredQueue> find(String name) {
        return placement.editor(name).map(QueueEditor::definition).map(this::withWantedReplicas);
    }

    /** Returns the queues of all nodes outside {@code mpreg.}, also those whose owner is away. */
    public SortedMap<String, StoredQueue> all() {
        SortedMap<String, StoredQueue> all = new TreeMap<>();
        placement
                .names()
                .filter(name -> !QueueKind.of(name).isReserved())
                .flatMap(name -> find(name).stream())
                .forEach(queue -> all.put(queue.name(), queue));
        return all;
    }

    /*
     * Reports the requested number of replicas while a change is still running. With the present
     * number, an import of definitions would request the same change again.
     */
    private StoredQueue withWantedReplicas(StoredQueue queue) {
        return placement
                .replicaChange(queue.name())
                .map(change -> queue.withReplicas(change.wanted()))
                .orElse(queue);
    }

    /** Returns a specification with the defaults of this node filled in. */
    public QueueSettings settings(QueueSpec spec) {
        return placement.served().withDefaults(spec);
    }

    /** Gives a queue a consumer group, which gets the messages from now on. */
    public void addGroup(String queue, String group) {
        placement
                .editor(queue)
                .orElseThrow(() -> MpregRequestException.notFound("queue", queue))
                .addGroup(group);
    }

    /** Returns whether a specification sets a number of retries that equals the default. */
    public static boolean ownRetries(QueueSpec spec) {
        return QueueArguments.ownRetries(spec, false);
    }

    /** Makes a queue's default number of retries count as not set. */
    public void unsetRetries(String queue) {
        placement
                .editor(queue)
                .filter(one -> one.definition().ownRetries())
                .ifPresent(QueueEditor::unsetRetries);
    }

    /** Returns whether a queue exists and has a consumer group. */
    public boolean hasGroup(String queue, String group) {
        return placement
                .editor(queue)
                .filter(one -> one.definition().groupNames().contains(group))
                .isPresent();
    }
}
