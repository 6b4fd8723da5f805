package io.mpreg.engine.cache.member;

import io.mpreg.api.Correlation;
import io.mpreg.api.Payload;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.List;

/**
 * One message in a frame of the type {@link CacheFrames#MESSAGES}.
 *
 * @param number the count of the sender's broadcasts
 * @param correlation the correlation id; empty for none
 */
@SuppressWarnings("ArrayRecordComponent") // never compared, and the bytes are not modified
record PeerPacket(int kind, long number, String correlation, byte[] bytes) {
    /** The end of the list, after which a later release may append bytes. */
    static final int END = 0;

    /** A message for one peer. */
    static final int DIRECT = 1;

    /** A message for all peers. */
    static final int BROADCAST = 2;

    /** The end of a greeting, which makes up for all earlier broadcasts. */
    static final int GREETED = 3;

    private static final int OVERHEAD = 96;

    static PeerPacket of(int kind, long number, Payload message) {
        return new PeerPacket(kind, number, Correlation.current().orElse(""), message.bytes());
    }

    static PeerPacket read(int kind, BinaryReader in) {
        return new PeerPacket(kind, in.number(), in.text(), in.rest());
    }

    static BinaryWriter frame(List<PeerPacket> packets) {
        BinaryWriter out = new BinaryWriter();
        for (PeerPacket one : packets) {
            out.begin(one.kind).number(one.number).text(one.correlation).rest(one.bytes).end();
        }
        return out.begin(END).end();
    }

    int heap() {
        return OVERHEAD + correlation.length() + bytes.length;
    }
}
