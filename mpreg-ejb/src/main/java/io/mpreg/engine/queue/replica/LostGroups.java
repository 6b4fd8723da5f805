package io.mpreg.engine.queue.replica;

import io.mpreg.engine.consensus.ConsensusGroups;
import io.mpreg.engine.consensus.GroupDirectory;
import io.mpreg.engine.consensus.spi.LostGroup;
import io.mpreg.engine.queue.definition.KnownQueue;
import io.mpreg.engine.queue.definition.QueueDefinitions;
import io.mpreg.engine.queue.definition.QueueHome;
import java.lang.System.Logger;
import java.util.List;
import java.util.stream.Stream;

/**
 * The groups that hold queues and have no majority among the members, and their recovery.
 *
 * <p><b>Threads.</b> Thread-safe. Every method blocks.
 */
public record LostGroups(ReplicatedQueues replicas, QueueDefinitions definitions) {
    private static final Logger LOG = System.getLogger(LostGroups.class.getName());

    /** Returns the groups that need a recovery. */
    public List<LostGroup> find() {
        ConsensusGroups groups = replicas.groups();
        return definitions.homes().stream()
                .filter(QueueHome::replicated)
                .map(QueueHome::id)
                .sorted()
                .filter(this::lacksMajority)
                .map(
                        group ->
                                new LostGroup(
                                        group,
                                        groups.recovery().best(group),
                                        definitions.at(QueueHome.group(group))))
                .toList();
    }

    /* A leader goes on announcing itself for some seconds after its followers have gone. */
    private boolean lacksMajority(String group) {
        GroupDirectory directory = replicas.groups().directory();
        int members =
                directory.all().stream()
                        .filter(
                                known ->
                                        known.status().id().equals(group)
                                                && known.leader().isPresent())
                        .mapToInt(known -> known.status().members().size())
                        .findFirst()
                        .orElseGet(() -> size(group));
        return directory.holders(group).size() <= members / 2;
    }

    private int size(String group) {
        return queues(group)
                .mapToInt(queue -> queue.definition().settings().replicas())
                .findFirst()
                .orElse(0);
    }

    private Stream<KnownQueue> queues(String group) {
        return definitions.at(QueueHome.group(group)).stream()
                .flatMap(name -> Stream.ofNullable(definitions.find(name)))
                .filter(queue -> queue.home().equals(QueueHome.group(group)));
    }

    /**
     * Continues a group from its best replica; without one, its queues start empty in another
     * group.
     */
    public void recover(LostGroup group) {
        List<KnownQueue> queues = queues(group.id()).toList();
        if (queues.isEmpty()) {
            return;
        }
        String successor =
                group.source()
                        .map(
                                survivor ->
                                        replicas.groups()
                                                .recovery()
                                                .continueAt(survivor, group.id()))
                        .orElseGet(
                                () -> replicas.chooseGroup(queues.get(0).name(), size(group.id())));
        definitions.moveAll(queues, queue -> QueueHome.group(successor));
        LOG.log(
                Logger.Level.WARNING,
                "replica group {0} has lost its majority; its {1} queues continue in group {2}, {3}",
                group.id(),
                queues.size(),
                successor,
                group.source()
                        .map(survivor -> "from the replica on node '" + survivor.node() + "'")
                        .orElse("empty"));
    }
}
