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
 */
public record NameClaim(boolean attached, long time, String node) {
    public static final String KIND = "durable";

    private static final Comparator<NameClaim> ORDER =
            Comparator.comparing(NameClaim::attached)
                    .thenComparingLong(NameClaim::time)
                    .thenComparing(NameClaim::node);

    public static NameClaim read(BinaryReader in) {
        return new NameClaim(in.octet() != 0, in.number(), in.text());
    }

    public void write(BinaryWriter out) {
        out.octet(attached ? 1 : 0).number(time).text(node);
    }

    public boolean beats(NameClaim other) {
        return ORDER.compare(this, other) > 0;
    }
}
