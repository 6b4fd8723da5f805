package io.mpreg.engine.cache.member;

import io.mpreg.api.Payload;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.MemberOutbox;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.OutboxFrame;
import io.mpreg.engine.cluster.spi.OutboxPolicy;
import io.mpreg.engine.cluster.spi.SendResult;
import io.mpreg.engine.memory.MemoryAccount;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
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

    private final Cluster cluster;
    private final MemberOutbox outbox;

    /** The region of each unfinished transfer. */
    private final List<String> regions = new ArrayList<>();

    RegionTransfers(Cluster cluster, Member member, MemoryAccount memory) {
        this.cluster = cluster;
        this.outbox = cluster.outbox(member, Lane.BULK, OutboxPolicy.keepAll(memory));
    }

    /** Returns false if the transfer is dropped. */
    synchronized boolean add(String region, List<Supplier<Payload>> parts) {
        if (Collections.frequency(regions, region) >= MAX_PER_REGION) {
            return false;
        }
        regions.add(region);
        outbox.add(new Transfer(region, parts));
        return true;
    }

    private synchronized void ended(String region) {
        regions.remove(region);
    }

    private final class Transfer implements OutboxFrame {
        private final String region;
        private final Deque<Supplier<Payload>> parts;

        Transfer(String region, List<Supplier<Payload>> parts) {
            this.region = region;
            this.parts = new ArrayDeque<>(parts);
        }

        @Override
        public SendResult send(Member to) {
            return PeerPacket.of(PeerPacket.DIRECT, 0, parts.element().get())
                    .sendAlone(cluster, to, Lane.BULK);
        }

        /* The transfers take turns, so that the peer sees each progress. */
        @Override
        public void left(boolean sent) {
            parts.remove();
            if (sent && !parts.isEmpty()) {
                outbox.add(this);
            } else {
                ended(region);
            }
        }
    }
}
