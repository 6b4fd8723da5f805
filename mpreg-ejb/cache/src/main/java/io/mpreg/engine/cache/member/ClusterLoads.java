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
import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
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

    /** The entry of a source: its writes in a replicated region, and otherwise its copy. */
    private record Fetched(List<WriteRecord> writes, @Nullable WriteContent copy) {
        void write(BinaryWriter out, long now) {
            WriteRecordCodec.write(out, writes, now);
            out.flag(copy != null);
            if (copy != null) {
                WriteRecordCodec.write(out, copy, now);
            }
        }

        static Fetched read(BinaryReader in, long now) {
            return new Fetched(
                    WriteRecordCodec.records(in, now),
                    in.flag() ? WriteRecordCodec.content(in, now) : null);
        }
    }

    private final ClusterPeers peers;
    private final ClusterLeases leases;
    private final Regions regions;
    private final SharedRegionState shared;
    private final Executor workers;
    private final MemberQuestion<EntryRequest, Fetched> fetch;

    ClusterLoads(
            ClusterPeers peers, ClusterLeases leases, Regions regions, SharedRegionState shared) {
        this.peers = peers;
        this.leases = leases;
        this.regions = regions;
        this.shared = shared;
        this.workers = peers.cluster().workers();
        BodyCodec<Fetched> answer =
                BodyCodec.binary(
                        (entry, out) -> entry.write(out, shared.clock().nanos()),
                        in -> Fetched.read(in, shared.clock().nanos()));
        this.fetch =
                ClusterPeers.question(FrameType.CACHE_FETCH, EntryRequest.CODEC, answer)
                        .within(FETCH_TIMEOUT);
        peers.answer(
                fetch,
                (from, request) ->
                        peers.whenApplied(request.after())
                                .thenApply(current -> entry(request.id(), current)));
    }

    CompletableFuture<Optional<Payload>> turn(Region region, InFlightLoad load, Duration patience) {
        ClusterLeases.Lease lease = leases.acquire("load " + load.leaseName(), patience);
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
        return Optional.ofNullable(region.peek(load.id().key(), load.origin()))
                .map(entry -> entry.value());
    }

    private CompletableFuture<Optional<Payload>> fetch(
            String source, Region region, InFlightLoad load) {
        return CompletableFuture.supplyAsync(
                        () -> shared.betweenInvalidations(peers::begun), workers)
                .thenCompose(begun -> peers.ask(source, fetch, new EntryRequest(load.id(), begun)))
                .thenApply(entry -> fetched(entry, region, load));
    }

    private static Optional<Payload> fetched(Fetched entry, Region region, InFlightLoad load) {
        WriteContent content = entry.copy();
        if (region.isReplicated()) {
            PeerCluster.keys(region).merge(entry.writes());
        } else if (content != null && content.attributes().fits(load.origin())) {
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

    private Fetched entry(KeyRef id, boolean current) {
        Region region = current ? regions.find(id.region()) : null;
        if (region != null && region.isReplicated()) {
            return new Fetched(PeerCluster.keys(region).writes(id.key()), null);
        }
        RegionEntry entry = region == null ? null : region.peek(id.key());
        return new Fetched(
                List.of(),
                entry == null ? null : new WriteContent(entry.value(), entry.attributes()));
    }
}
