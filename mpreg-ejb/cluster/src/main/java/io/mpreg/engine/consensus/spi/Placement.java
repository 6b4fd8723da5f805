package io.mpreg.engine.consensus.spi;

import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.List;

/**
 * The nodes to which a group is to move.
 *
 * @param leader the node that is to lead afterwards; empty for any
 */
public record Placement(List<String> nodes, String leader) {
    /** The placement of a group that stays where it is. */
    public static final Placement NONE = new Placement(List.of(), "");

    public void write(BinaryWriter out) {
        out.texts(nodes);
        out.text(leader);
    }

    public static Placement read(BinaryReader in) {
        return new Placement(in.list(BinaryReader::text), in.text());
    }
}
