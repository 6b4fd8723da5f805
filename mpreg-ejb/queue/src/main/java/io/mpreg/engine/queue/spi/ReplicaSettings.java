package io.mpreg.engine.queue.spi;

import io.mpreg.api.MpregRequestException;
import io.mpreg.engine.topic.QueueKind;
import io.mpreg.engine.topic.TopicPattern;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;

/**
 * The settings of replicated queues.
 *
 * @param defaults {@code mpreg.queue.replicas}: the nodes that store a new durable queue,
 *     persistent name or federation queue: 1, 3, 5 or 7; {@code auto} for 3 from three nodes on or
 *     with a witness, also for existing queues; or rules such as {@code scratch.#=1, orders.#=3}.
 *     The first match applies. A queue without a match gets 1, but that of an
 *     {@code @MpregSchedule} gets 3 while three nodes run, or two with a witness. A plain number
 *     matches these queues too. See {@code docs/how-to/replication.md}.
 * @param replaceAfter {@code mpreg.queue.replace-after}: the time after which a silent node's
 *     replicas move to other nodes, and its unreplicated queues start empty elsewhere. 0 means
 *     never.
 */
public record ReplicaSettings(List<Rule> defaults, Duration replaceAfter) {
    /** The settings of a node without configuration. */
    public static final ReplicaSettings PRESET =
            new ReplicaSettings(List.of(), Duration.ofMinutes(10));

    /**
     * The number in a rule that means three as soon as the cluster can store that many, and until
     * then one.
     */
    public static final int AUTO = -1;

    public ReplicaSettings {
        defaults = List.copyOf(defaults);
    }

    /** The number of replicas for the queues whose names match a pattern. */
    public record Rule(TopicPattern pattern, int replicas) {
        public Rule {
            if (replicas != AUTO) {
                check(replicas);
            }
        }
    }

    /** Returns a number of replicas if it is valid. */
    public static int check(int replicas) {
        if (replicas < 1 || replicas > 7 || replicas % 2 == 0) {
            throw MpregRequestException.field(
                    "replicas", "it must be 1, 3, 5 or 7, was " + replicas);
        }
        return replicas;
    }

    /** Returns whether any rule says {@code auto}. */
    public boolean hasAuto() {
        return defaults.stream().anyMatch(rule -> rule.replicas == AUTO);
    }

    /** Returns whether the replicas of a queue follow the size of the cluster. */
    public boolean isAuto(String queue) {
        return byRule(queue).orElse(1) == AUTO;
    }

    /**
     * Returns the default in a cluster of some size. The queue of a scheduled method is all that
     * remembers a due time, so it gets replicas unasked.
     */
    public int replicas(String queue, int nodes) {
        int rule = byRule(queue).orElse(QueueKind.of(queue) == QueueKind.SCHEDULE ? AUTO : 1);
        if (rule != AUTO) {
            return rule;
        }
        return nodes >= 3 ? 3 : 1;
    }

    private OptionalInt byRule(String queue) {
        return defaults.stream()
                .filter(rule -> rule.pattern.matchesName(queue))
                .mapToInt(Rule::replicas)
                .findFirst();
    }
}
