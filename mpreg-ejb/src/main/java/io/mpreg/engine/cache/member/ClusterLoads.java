package io.mpreg.engine.cache.member;

import io.mpreg.api.Payload;
import io.mpreg.engine.cache.cluster.PeerCluster;
import io.mpreg.engine.cache.cluster.protocol.WriteContent;
import io.mpreg.engine.cache.cluster.protocol.WriteRecord;
import io.mpreg.engine.cache.cluster.protocol.WriteRecordCodec;
import io.mpreg.engine.cache.region.InFlightLoad;
import io.mpreg.engine.cache.region.Region;
import io.mpreg.engine.cache.region.Regions;
import io.mpreg.engine.cache.region.SharedRegionState;
import io.mpreg.engine.cache.spi.KeyRef;
import io.mpreg.engine.cache.store.EntryAttributes;
import io.mpreg.engine.cache.store.RegionEntry;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.time.VectorClock;
import java.io.DataInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Single flight across the cluster. A load takes the lease of its key; if it had to wait, it
 * fetches the entry of the holder before it. After any failure it loads the value itself.
 *
 * <p><b>Invariant.</b> A fetched entry is not stale. The source answers only after it has applied
 * every invalidation that reached this node before the load began, and later ones mark the load.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class ClusterLoads {
    private static final Duration FETCH_TIMEOUT = Duration.ofSeconds(2);

    private final ClusterPeers peers;
    private final ClusterLeases leases;
    private final Regions regions;
    private final SharedRegionState shared;

    private final Executor workers;

    ClusterLoads(
            ClusterPeers peers, ClusterLeases leases, Regions regions, SharedRegionState shared) {
        this.peers = peers;
        this.leases = leases;
        this.regions = regions;
        this.shared = shared;

        this.workers = peers.cluster().workers();
        peers.onRequest(
                FrameType.CACHE_FETCH,
                (from, body) ->
                        CacheFrames.read(
                                body,
                                in -> answer(CacheFrames.key(in), WriteRecordCodec.clock(in))));
    }

    CompletableFuture<Optional<Payload>> turn(Region region, InFlightLoad load, Duration patience) {
        ClusterLeases.Lease lease = leases.acquire("load " + load.id(), patience);
        var unused = load.ended().thenRunAsync(lease.release(), workers);
        return lease.granted()
                .thenCompose(
                        source ->
                                source.isEmpty() || stored(region, load).isPresent()
                                        ? CompletableFuture.completedFuture(stored(region, load))
                                        : fetch(source, region, load))
                .exceptionally(failure -> stored(region, load));
    }

    private static Optional<Payload> stored(Region region, InFlightLoad load) {
        return Optional.ofNullable(region.peek(load.id().key())).map(entry -> entry.value());
    }

    private CompletableFuture<Optional<Payload>> fetch(
            String source, Region region, InFlightLoad load) {
        return CompletableFuture.supplyAsync(
                        () -> shared.betweenInvalidations(peers::begun), workers)
                .thenApply(
                        begun ->
                                CacheFrames.write(
                                        load.id(), out -> WriteRecordCodec.write(out, begun)))
                .thenCompose(
                        request -> peers.ask(source, FrameType.CACHE_FETCH, request, FETCH_TIMEOUT))
                .thenApply(reply -> CacheFrames.read(reply, in -> fetched(in, region, load)));
    }

    private Optional<Payload> fetched(DataInputStream in, Region region, InFlightLoad load)
            throws IOException {
        long now = shared.clock().nanos();
        List<WriteRecord> writes = WriteRecordCodec.records(in, now);
        if (region.isReplicated()) {
            PeerCluster.keys(region).merge(writes);
        } else if (in.readBoolean()) {
            WriteContent content = WriteRecordCodec.content(in, now);
            EntryAttributes attributes = content.attributes();
            // The invalidation of another tag or input would not have marked this load.
            if (load.tags().containsAll(attributes.tags())
                    && load.inputs().containsAll(attributes.inputs())) {
                region.writer().keep(load, content.value(), attributes);
            }
            return Optional.of(content.value());
        }
        return stored(region, load);
    }

    private CompletableFuture<byte[]> answer(KeyRef id, VectorClock begun) {
        return peers.whenApplied(begun)
                .thenApply(current -> entry(id, current ? regions.find(id.region()) : null));
    }

    private byte[] entry(KeyRef id, @Nullable Region region) {
        List<WriteRecord> writes =
                region != null && region.isReplicated()
                        ? PeerCluster.keys(region).writes(id.key())
                        : List.of();
        RegionEntry entry = region == null || region.isReplicated() ? null : region.peek(id.key());
        long now = shared.clock().nanos();
        return CacheFrames.write(
                out -> {
                    WriteRecordCodec.write(out, writes, now);
                    out.writeBoolean(entry != null);
                    if (entry != null) {
                        WriteRecordCodec.write(
                                out, new WriteContent(entry.value(), entry.attributes()), now);
                    }
                });
    }
}
