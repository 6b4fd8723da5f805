package io.mpreg.engine.cluster.catalog;

import io.mpreg.engine.cluster.link.MemberLinks;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.function.BiConsumer;

/**
 * The frames of the catalog. All travel in the control lane, so they keep their order. One that a
 * full lane refuses is dropped: gossip repairs the loss.
 */
enum CatalogFrame {
    /** The changes that lead to a version of the sender's entries from the one before. */
    DELTA(FrameType.CATALOG_DELTA),
    /** All entries of the sender. */
    SNAPSHOT(FrameType.CATALOG_SNAPSHOT),
    /** A request for a snapshot, with the version that the sender has. */
    FETCH(FrameType.CATALOG_FETCH),
    /** The version of the sender's entries. */
    VERSION(FrameType.CATALOG_VERSION),
    /** The same, with a request for the receiver's. */
    PROBE(FrameType.CATALOG_PROBE),
    /** The same, with a request for {@link #CONFIRMED} once the receiver has that version. */
    CONFIRM(FrameType.CATALOG_CONFIRM),
    /** The version of the receiver's entries that the sender has. */
    CONFIRMED(FrameType.CATALOG_CONFIRMED),
    /** Hashes of all versions that the sender has. */
    DIGEST(FrameType.CATALOG_DIGEST),
    /** Members, each with the version that the sender has. */
    VERSIONS(FrameType.CATALOG_VERSIONS);

    private final FrameType type;

    CatalogFrame(FrameType type) {
        this.type = type;
    }

    void send(MemberLinks links, Member to, byte[] body) {
        links.sendBestEffort(to, Lane.CONTROL, type, body);
    }

    void send(MemberLinks links, Member to, long version) {
        send(links, to, BinaryWriter.record(out -> out.number(version)));
    }

    void handle(MemberLinks links, BiConsumer<Member, BinaryReader> handler) {
        links.onFrame(
                type,
                (from, bytes, at, length) ->
                        handler.accept(from, BinaryReader.record(bytes, at, length)));
    }
}
