package io.mpreg.engine.pubsub.cluster.protocol;

import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.Comparator;

/**
 * A node's copy of a durable name, as its catalog shows it. The copy with the greatest claim takes
 * in the others.
 *
 * @param attached whether it has a listener
 * @param time the hybrid clock when a subscriber came or the node adopted it; 0 after a restart
 * @param inProcess whether its listener is an application in the node's JVM
 * @param perNode whether that application has listened on several nodes at once, so that each node
 *     keeps its copy
 */
public record NameClaim(
        boolean attached, long time, String node, boolean inProcess, boolean perNode) {
    public static final String KIND = "durable";

    private static final Comparator<NameClaim> ORDER =
            Comparator.comparing(NameClaim::attached)
                    .thenComparingLong(NameClaim::time)
                    .thenComparing(NameClaim::node);

    public static NameClaim read(BinaryReader in) {
        return new NameClaim(in.flag(), in.number(), in.text(), in.flag(), in.flag());
    }

    public void write(BinaryWriter out) {
        out.flag(attached).number(time).text(node).flag(inProcess).flag(perNode);
    }

    /** Returns whether this copy stays on its node in spite of another. */
    public boolean staysBeside(NameClaim other) {
        return perNode || (other.perNode && (inProcess || time == 0));
    }

    public NameClaim asPerNode() {
        return new NameClaim(attached, time, node, inProcess, true);
    }

    public boolean beats(NameClaim other) {
        return ORDER.compare(this, other) > 0;
    }
}
