package io.mpreg.it.compatibility.twin.program;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The nodes, configuration and faults of a program.
 *
 * @param members the nodes of the cluster, or 0 for the kit's single node, which cannot restart
 */
public record Setup(int members, Map<String, String> keys, List<Fault> faults) {
    /** The last round. Round 0 prepares, and the faults are over before the last. */
    public static final int LAST_ROUND = 6;

    private static final String OUTBOX = "mpreg.client.outbox";
    private static final String REPLICAS = "mpreg.queue.replicas";

    static Setup choose(Dice dice, String edition) {
        // The heartbeats of several nodes cost ten times as much as a program on one.
        int members = dice.chance(16) ? dice.oneOf(2, 3, 3, 3, 3) : dice.oneOf(0, 0, 0, 1);
        Map<String, String> keys = new TreeMap<>();
        if (!edition.equals("none")) {
            keys.put("mpreg.client.compatibility", edition);
        }
        if (dice.chance(members > 1 ? 85 : 60)) {
            keys.put("mpreg.client.test-transactions", "true");
            keys.put("mpreg.client.transactions", "JOIN");
            if (dice.chance(75)) {
                keys.put(OUTBOX, Database.NAME);
            }
        }
        if (members == 2) {
            keys.put("mpreg.cluster.witness", Database.NAME);
        } else if (members == 3 && dice.chance(40)) {
            keys.put(REPLICAS, "auto");
        }
        List<Fault> faults =
                dice.chance(members == 0 ? 15 : 90) ? Fault.choose(dice, members) : List.of();
        return new Setup(members, keys, faults);
    }

    static List<String> nodes(int members) {
        return List.of("a", "b", "c").subList(0, Math.max(1, members));
    }

    /** Returns the nodes that run and are not cut off in a round. */
    List<String> healthy(int round) {
        return nodes(members).stream()
                .filter(node -> faults.stream().noneMatch(fault -> fault.removes(node, round)))
                .toList();
    }

    public boolean isCalm() {
        return faults.isEmpty();
    }

    public boolean isClustered() {
        return members > 1;
    }

    /** Returns whether queues have replicas, and so a leader that is elected by chance. */
    public boolean isReplicated() {
        return members == 2 || keys.containsKey(REPLICAS);
    }

    public boolean hasOutbox() {
        return keys.containsKey(OUTBOX);
    }

    @Override
    public String toString() {
        return (members == 0 ? "single node" : "cluster of " + members) + " with " + keys;
    }
}
