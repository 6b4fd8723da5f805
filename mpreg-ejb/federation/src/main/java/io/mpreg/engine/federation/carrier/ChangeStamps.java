package io.mpreg.engine.federation.carrier;

import io.mpreg.engine.cache.spi.Invalidation;
import io.mpreg.engine.cluster.MemberOutboxes;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.OutboxPolicy;
import io.mpreg.engine.federation.core.FederationHost;
import io.mpreg.engine.federation.relay.Relay;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * The hybrid-clock stamps of this cluster's latest cache changes, by hash of region and key. A
 * value that arrives with an older stamp only invalidates, so concurrent writes leave no stale
 * entry. A collision costs a miss.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class ChangeStamps {

    private static final int SLOTS = 1 << 14;

    /**
     * The slot of a change of everything, which stands in for the stamps that an outbox dropped.
     */
    private static final int ALL = SLOTS;

    private static final int MAX_WAITING_BYTES = 256 << 10;

    private final FederationHost host;
    private final Relay relay;
    private final AtomicLongArray stamps = new AtomicLongArray(SLOTS + 1);
    private final Optional<MemberOutboxes> gateways;

    ChangeStamps(FederationHost host, Relay relay) {
        this.host = host;
        this.relay = relay;
        OutboxPolicy policy =
                OutboxPolicy.dropBeyond(MAX_WAITING_BYTES, host.memory)
                        .repairedBy(
                                gateway -> tell(gateway, ALL, host.node.monitor().clock().next()));
        gateways = host.node.cluster().map(cluster -> cluster.outboxes(Lane.INVALIDATION, policy));
        host.node
                .cluster()
                .ifPresent(
                        cluster ->
                                cluster.onFrame(
                                        FrameType.FEDERATION_CHANGED,
                                        (from, bytes, offset, length) -> {
                                            BinaryReader in =
                                                    BinaryReader.record(bytes, offset, length);
                                            stamps.accumulateAndGet(
                                                    (int) in.number(), in.number(), Math::max);
                                        }));
    }

    /** Stamps a change of this node, and tells the active gateway. */
    long stamp(String region, Invalidation changed) {
        long stamp = host.node.monitor().clock().next();
        int slot = slot(region, changed);
        stamps.accumulateAndGet(slot, stamp, Math::max);
        relay.otherGateway().ifPresent(gateway -> tell(gateway, slot, stamp));
        return stamp;
    }

    private void tell(Member gateway, int slot, long stamp) {
        gateways.orElseThrow()
                .to(gateway)
                .send(
                        FrameType.FEDERATION_CHANGED,
                        BinaryWriter.record(out -> out.number(slot).number(stamp)));
    }

    /** Notes a change of another cluster, and returns whether it is the latest for its entries. */
    boolean isLatest(String region, Invalidation changed, long given) {
        long stamp = Math.min(given, host.node.monitor().clock().next());
        return stamps.getAndAccumulate(slot(region, changed), stamp, Math::max) < stamp
                && stamps.get(slot(region, "")) < stamp
                && stamps.get(ALL) < stamp;
    }

    private static int slot(String region, Invalidation changed) {
        return slot(region, changed.by() == Invalidation.By.KEY ? changed.value() : "");
    }

    private static int slot(String region, String key) {
        return Math.floorMod(31 * region.hashCode() + key.hashCode(), SLOTS);
    }
}
