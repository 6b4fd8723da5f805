package io.mpreg.engine.cache.member;

import io.mpreg.api.Payload;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.SendResult;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;

/**
 * The regions on their way to one peer, in the bulk lane. A part is encoded when the lane has room.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class RegionTransfers {
    /**
     * The limit of waiting transfers of one region. The peer repeats a request that gets no reply.
     */
    private static final int MAX_PER_REGION = 4;

    private record Transfer(String region, Deque<Supplier<Payload>> parts) {}

    private final Cluster cluster;
    private final Member member;
    private final Deque<Transfer> transfers = new ArrayDeque<>();

    RegionTransfers(Cluster cluster, Member member) {
        this.cluster = cluster;
        this.member = member;
    }

    /** Returns false if the transfer is dropped. */
    synchronized boolean add(String region, List<Supplier<Payload>> parts) {
        if (transfers.stream().filter(other -> other.region().equals(region)).count()
                >= MAX_PER_REGION) {
            return false;
        }
        transfers.add(new Transfer(region, new ArrayDeque<>(parts)));
        if (transfers.size() == 1) {
            cluster.workers().execute(this::drain);
        }
        return true;
    }

    private void drain() {
        SendResult result;
        do {
            BinaryWriter out =
                    PeerPacket.frame(
                            List.of(PeerPacket.of(PeerPacket.DIRECT, 0, nextPart().get())));
            result =
                    cluster.send(
                            member,
                            Lane.BULK,
                            FrameType.CACHE_MESSAGES,
                            out.array(),
                            0,
                            out.size());
            if (result == SendResult.FULL) {
                cluster.whenWritable(member, Lane.BULK, this::drain);
                return;
            }
        } while (advance(result));
    }

    private synchronized Supplier<Payload> nextPart() {
        return transfers.element().parts().element();
    }

    /**
     * Lets the transfers take turns, so that the peer sees each progress; returns whether any is
     * left.
     */
    private synchronized boolean advance(SendResult result) {
        Transfer transfer = transfers.remove();
        transfer.parts().remove();
        if (result == SendResult.QUEUED && !transfer.parts().isEmpty()) {
            transfers.add(transfer);
        }
        return !transfers.isEmpty();
    }
}
