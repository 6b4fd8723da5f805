package io.mpreg.engine.cache.cluster.protocol;

import io.mpreg.engine.time.VectorClock;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Binary encoding of fingerprints, consistency checks and their replies. */
final class CheckCodec {

    private CheckCodec() {}

    static void write(DataOutputStream out, RegionFingerprints fingerprints) throws IOException {
        out.writeByte(fingerprints.sums().size());
        for (long sum : fingerprints.sums()) {
            out.writeLong(sum);
        }
    }

    static RegionFingerprints fingerprints(DataInputStream in) throws IOException {
        int size = in.readUnsignedByte();
        List<Long> sums = new ArrayList<>(size);
        for (int i = 0; i < size; i++) {
            sums.add(in.readLong());
        }
        return new RegionFingerprints(sums);
    }

    static void write(DataOutputStream out, PeerMessage.Check check) throws IOException {
        out.writeLong(check.round());
        write(out, check.fingerprints());
        out.writeBoolean(check.repair());
    }

    static PeerMessage.Check check(DataInputStream in, String region) throws IOException {
        return new PeerMessage.Check(region, in.readLong(), fingerprints(in), in.readBoolean());
    }

    static void write(DataOutputStream out, PeerMessage.Checked checked) throws IOException {
        out.writeLong(checked.round());
        out.writeLong(checked.entries());
        write(out, checked.fingerprints());
        WriteRecordCodec.write(out, checked.held());
        out.writeInt(checked.lines().size());
        for (PeerMessage.Line line : checked.lines()) {
            out.writeUTF(line.key());
            out.writeLong(line.fingerprint());
        }
        out.writeBoolean(checked.cut());
    }

    static PeerMessage.Checked checked(DataInputStream in, String region) throws IOException {
        long round = in.readLong();
        long entries = in.readLong();
        RegionFingerprints fingerprints = fingerprints(in);
        VectorClock held = WriteRecordCodec.clock(in);
        List<PeerMessage.Line> lines = new ArrayList<>();
        for (int i = in.readInt(); i > 0; i--) {
            lines.add(new PeerMessage.Line(in.readUTF(), in.readLong()));
        }
        return new PeerMessage.Checked(
                region, round, entries, fingerprints, held, lines, in.readBoolean());
    }
}
