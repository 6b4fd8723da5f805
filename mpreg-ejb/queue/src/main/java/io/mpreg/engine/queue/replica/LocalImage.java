package io.mpreg.engine.queue.replica;

import io.mpreg.engine.consensus.spi.MachineImage;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;

/**
 * The snapshot of one replica: the group's state, and the messages that this replica has not forced
 * in its stream logs yet. The snapshot refers to their attachments, so the Raft log keeps them, and
 * no snapshot waits for a stream log or for space on its disk.
 *
 * @param shared the image of the {@link ReplicatedState}
 */
record LocalImage(MachineImage shared, List<StreamAttachment> unforced) {
    /** Stands in the place of the state's version, if there are unforced messages. */
    private static final int WRAPPED = 128;

    MachineImage toImage() {
        if (unforced.isEmpty()) {
            return shared;
        }
        return new MachineImage(
                LongStream.concat(Arrays.stream(shared.refs()), refs(unforced)).sorted().toArray(),
                BinaryWriter.record(
                        out ->
                                out.octet(WRAPPED)
                                        .list(unforced, StreamAttachment::write)
                                        .sized(shared.state())));
    }

    static LocalImage of(MachineImage image) {
        BinaryReader in = BinaryReader.record(image.state());
        if (in.octet() != WRAPPED) {
            return new LocalImage(image, List.of());
        }
        List<StreamAttachment> unforced = in.list(StreamAttachment::read);
        long[] local = refs(unforced).sorted().toArray();
        long[] shared =
                Arrays.stream(image.refs())
                        .filter(ref -> Arrays.binarySearch(local, ref) < 0)
                        .toArray();
        return new LocalImage(new MachineImage(shared, in.sized()), unforced);
    }

    private static LongStream refs(List<StreamAttachment> messages) {
        return messages.stream().mapToLong(StreamAttachment::ref);
    }
}
