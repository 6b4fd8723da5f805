package io.mpreg.engine.lock;

import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;

/**
 * A request for a lock, as it waits and as it holds.
 *
 * @param holder the user or application, for people
 * @param via the node of the request
 * @param detached true if the lease outlasts its connection, and so its node
 */
record Claim(LeaseId id, String holder, Member via, long ttlMs, boolean detached) {

    void write(BinaryWriter out) {
        id.write(out);
        out.text(holder).text(via.node()).fixed(via.incarnation()).number(ttlMs).flag(detached);
    }

    static Claim read(BinaryReader in) {
        return new Claim(
                LeaseId.read(in),
                in.text(),
                new Member(in.text(), in.fixed()),
                in.number(),
                in.flag());
    }
}
