package io.mpreg.engine.cluster.catalog;

import io.mpreg.engine.cluster.link.MemberLinks;
import io.mpreg.engine.cluster.spi.FrameBody;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.wire.bin.BinaryReader;
import java.util.function.BiConsumer;

/**
 * The frames of the catalog. All travel in the control lane, so they keep their order. One that a
 * full lane refuses is dropped: gossip repairs the loss.
 */
enum CatalogFrame {
    /** The changes that lead to a version of the sender's entries from the one before. */
    DELTA(3),
    /** All entries of the sender. */
    SNAPSHOT(4),
    /** A request for a snapshot, with the version that the sender has. */
    FETCH(5),
    /** The version of the sender's entries. */
    VERSION(6),
    /** The same, with a request for the receiver's. */
    PROBE(7),
    /** The same, with a request for {@link #CONFIRMED} once the receiver has that version. */
    CONFIRM(8),
    /** The version of the receiver's entries that the sender has. */
    CONFIRMED(9),
    /** Hashes of all versions that the sender has. */
    DIGEST(10),
    /** Members, each with the version that the sender has. */
    VERSIONS(11);

    @SuppressWarnings("ImmutableEnumChecker") // A record of a number and a string.
    private final FrameType type;

    CatalogFrame(int code) {
        type = new FrameType(code, name());
    }

    void send(MemberLinks links, Member to, byte[] body) {
        links.send(to, Lane.CONTROL, type, body);
    }

    void send(MemberLinks links, Member to, long version) {
        send(links, to, FrameBody.write(out -> out.number(version)));
    }

    void handle(MemberLinks links, BiConsumer<Member, BinaryReader> handler) {
        links.onFrame(
                type,
                (from, bytes, at, length) ->
                        handler.accept(from, FrameBody.read(bytes, at, length)));
    }
}
