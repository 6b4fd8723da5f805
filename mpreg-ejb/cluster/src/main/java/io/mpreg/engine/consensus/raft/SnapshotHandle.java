package io.mpreg.engine.consensus.raft;

import io.mpreg.engine.consensus.log.ReplicaLog;
import io.mpreg.engine.consensus.spi.MachineFiles;
import io.mpreg.engine.consensus.spi.MachineImage;
import io.mpreg.engine.consensus.spi.Placement;
import io.mpreg.engine.consensus.spi.TermSpan;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import org.jspecify.annotations.Nullable;

/** The single chunk of a snapshot: its bytes until they are stored, afterwards nothing. */
final class SnapshotHandle {
    /** True if it comes from the leader. */
    final boolean received;

    private byte @Nullable [] bytes;

    SnapshotHandle(byte @Nullable [] bytes, boolean received) {
        this.bytes = bytes;
        this.received = received;
    }

    /** Returns the bytes. MicroRaft refers to no stored snapshot but the last. */
    byte[] bytes(ReplicaLog log) {
        return bytes != null ? bytes : log.snapshotBytes();
    }

    long[] refs(ReplicaLog log) {
        return MachineImage.read(BinaryReader.record(bytes(log))).refs();
    }

    /** Removes from a received snapshot what concerns only its sender, and returns its image. */
    MachineImage adopt(ReplicaLog log, MachineFiles files) {
        BinaryReader in = BinaryReader.record(bytes(log));
        MachineImage sent = MachineImage.read(in);
        MachineImage image = files.portable(sent);
        if (image.state().length != sent.state().length) {
            bytes =
                    BinaryWriter.record(
                            out -> {
                                image.write(out);
                                Placement.read(in).write(out);
                                TermSpan.writeLast(out, TermSpan.readLast(in));
                            });
        }
        return image;
    }

    void stored() {
        bytes = null;
    }
}
