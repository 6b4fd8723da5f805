package io.mpreg.engine.lock;

import io.mpreg.engine.consensus.spi.UnknownFormat;
import io.mpreg.engine.registry.spi.DefinitionKind;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;

/**
 * The definition of a lock that is held. It has no time: each leader gives the lease its whole time
 * to live again.
 *
 * @param revoked true if it is not to be renewed
 */
record StoredLease(Claim claim, long fence, boolean revoked) {

    static final DefinitionKind KIND = DefinitionKind.of("lock");

    private static final int VERSION = 1;

    byte[] toBytes() {
        return BinaryWriter.record(
                out -> claim.write(out.octet(VERSION).number(fence).flag(revoked)));
    }

    static StoredLease of(byte[] bytes) {
        BinaryReader in = BinaryReader.record(bytes);
        int version = in.octet();
        if (version != VERSION) {
            throw UnknownFormat.of("lock version", version);
        }
        long fence = in.number();
        boolean revoked = in.flag();
        return new StoredLease(Claim.read(in), fence, revoked);
    }
}
