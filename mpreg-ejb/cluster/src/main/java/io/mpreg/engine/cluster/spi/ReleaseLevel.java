package io.mpreg.engine.cluster.spi;

import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.Comparator;

/**
 * A release without its patch number. As the level of a cluster, it is the release whose frames and
 * records every node can read.
 */
public record ReleaseLevel(int major, int minor) implements Comparable<ReleaseLevel> {
    public static final ReleaseLevel V0_4 = new ReleaseLevel(0, 4);
    public static final ReleaseLevel V0_5 = new ReleaseLevel(0, 5);
    public static final ReleaseLevel V0_6 = new ReleaseLevel(0, 6);

    /** The oldest release that shares a cluster with this one, and so the lowest level. */
    public static final ReleaseLevel PREVIOUS = V0_5;

    /** This release. */
    public static final ReleaseLevel CURRENT = V0_6;

    private static final Comparator<ReleaseLevel> ORDER =
            Comparator.comparingInt(ReleaseLevel::major).thenComparingInt(ReleaseLevel::minor);

    public boolean isBelow(ReleaseLevel other) {
        return compareTo(other) < 0;
    }

    /** Returns the higher of the two. */
    public ReleaseLevel max(ReleaseLevel other) {
        return isBelow(other) ? other : this;
    }

    @Override
    public int compareTo(ReleaseLevel other) {
        return ORDER.compare(this, other);
    }

    public void write(BinaryWriter out) {
        out.number(major).number(minor);
    }

    public static ReleaseLevel read(BinaryReader in) {
        return new ReleaseLevel((int) in.number(), (int) in.number());
    }

    @Override
    public String toString() {
        return major + "." + minor;
    }
}
