package io.mpreg.engine.cache.member;

import io.mpreg.api.Correlation;
import io.mpreg.api.Payload;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.CheckReturnValue;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.SendResult;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;

/**
 * One message in a frame of the type {@link FrameType#CACHE_MESSAGES}.
 *
 * @param number the count of the sender's broadcasts
 * @param correlation the correlation id; empty for none
 */
@SuppressWarnings("ArrayRecordComponent") // never compared, and the bytes are not modified
record PeerPacket(int kind, long number, String correlation, byte[] bytes) {
    /** A message for one peer. */
    static final int DIRECT = 1;

    /** A message for all peers. */
    static final int BROADCAST = 2;

    /** The end of a greeting, which makes up for all earlier broadcasts. */
    static final int GREETED = 3;

    static PeerPacket of(int kind, long number, Payload message) {
        return new PeerPacket(kind, number, Correlation.current().orElse(""), message.bytes());
    }

    /** Returns false for a kind of a later release, whose fields may be others. */
    static boolean isKnown(int kind) {
        return kind >= DIRECT && kind <= GREETED;
    }

    static PeerPacket read(int kind, BinaryReader in) {
        return new PeerPacket(kind, in.number(), in.text(), in.rest());
    }

    /** Writes the fields behind the number. */
    void writeFields(BinaryWriter out) {
        out.text(correlation).rest(bytes);
    }

    /** Sends the message in a frame of its own. */
    @CheckReturnValue
    SendResult sendAlone(Cluster cluster, Member to, Lane lane) {
        BinaryWriter out = new BinaryWriter();
        writeFields(out.begin(kind).number(number));
        out.end();
        return cluster.send(to, lane, FrameType.CACHE_MESSAGES, out.array(), 0, out.size());
    }
}
