package io.mpreg.engine.federation.carrier;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.Priority;
import io.mpreg.api.Ulid;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.api.federation.FederationKind;
import io.mpreg.engine.cache.CacheEngine;
import io.mpreg.engine.cache.spi.Invalidation;
import io.mpreg.engine.cache.spi.RegionChange;
import io.mpreg.engine.federation.core.FederationHost;
import io.mpreg.engine.federation.durable.LinkQueues;
import io.mpreg.engine.federation.protocol.Envelope;
import io.mpreg.engine.federation.protocol.FederationCodec;
import io.mpreg.engine.federation.protocol.FederationMessage;
import io.mpreg.engine.federation.relay.Relay;
import io.mpreg.engine.federation.rule.ClusterDirectory;
import io.mpreg.engine.federation.rule.Export;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.time.Deadlines;
import io.mpreg.engine.topic.Taxonomy;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import io.mpreg.wire.name.SegmentEscape;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Changes of regions to and from other clusters, through the link queues. If a queue refuses a
 * change, the target's whole region is invalidated once there is room.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class CacheCarrier {

    private record Stale(String cluster, String region) {}

    private final FederationHost host;
    private final ClusterDirectory directory;
    private final LinkQueues queues;
    private final CacheEngine cache;
    private final ChangeStamps stamps;
    private final ForeignIdentity<ClientContext> writers;
    private final Set<Stale> stale = ConcurrentHashMap.newKeySet();

    public CacheCarrier(
            FederationHost host,
            ClusterDirectory directory,
            Relay relay,
            LinkQueues queues,
            CacheEngine cache) {
        this.host = host;
        this.directory = directory;
        this.queues = queues;
        this.cache = cache;
        stamps = new ChangeStamps(host, relay);
        writers = new ForeignIdentity<>(host, context -> context);
        cache.watchChanges(
                region -> !exports(region).isEmpty(),
                change -> send(change, exports(change.region())));
        host.storeLoop.every(host.settings.heartbeat(), this::repair);
    }

    private List<Export> exports(String region) {
        return directory.table().exports(FederationKind.CACHE, region);
    }

    private void send(RegionChange change, List<Export> targets) {
        Ulid id = host.node.ulids().next();
        byte[] options =
                BinaryWriter.record(
                        out ->
                                write(
                                        out.number(
                                                stamps.stamp(
                                                        change.region(), change.invalidation())),
                                        change));
        Headers headers =
                change.correlation()
                        .map(given -> Headers.of(Headers.CORRELATION_ID, given))
                        .orElse(Headers.NONE);
        for (Export export : targets) {
            queues.store(
                            export,
                            new FederationMessage(
                                    id,
                                    FederationMessage.Operation.CHANGE,
                                    export.name(),
                                    Guarantee.AT_LEAST_ONCE,
                                    Priority.LOW,
                                    0,
                                    List.of(),
                                    List.of(),
                                    headers,
                                    change.value().orElse(Payload.NULL),
                                    options),
                            targets.size() > 1,
                            false)
                    .whenComplete(
                            (stored, failure) -> {
                                if (failure != null) {
                                    stale.add(new Stale(export.cluster(), change.region()));
                                }
                            });
        }
    }

    private void repair() {
        for (Stale one : List.copyOf(stale)) {
            stale.remove(one);
            send(
                    new RegionChange(
                            one.region,
                            Invalidation.pattern("#"),
                            Optional.empty(),
                            PutOptions.NONE,
                            Optional.empty()),
                    directory.table().export(FederationKind.CACHE, one.region, one.cluster).stream()
                            .toList());
        }
    }

    private static void write(BinaryWriter out, RegionChange change) {
        PutOptions options = change.options();
        FederationCodec.constant(out, change.invalidation().by());
        out.text(change.invalidation().value())
                .flag(change.value().isPresent())
                .number(options.timeToLive().map(life -> Math.max(1, life.toMillis())).orElse(0L))
                .number(options.weight().orElse(-1) + 1L);
        out.texts(options.tags());
        out.texts(options.dependsOn());
        out.number(Deadlines.millis(options.cost()))
                .number(Double.doubleToLongBits(Math.abs(options.quality())));
    }

    /** Repeats a change of another cluster. */
    public CompletionStage<?> arrive(Envelope envelope) {
        FederationMessage message = envelope.message();
        BinaryReader in = BinaryReader.record(message.options());
        long stamp = in.number();
        Invalidation changed =
                new Invalidation(FederationCodec.constant(in, Invalidation.By.values()), in.text());
        boolean hasValue = in.flag();
        long life = in.number();
        long weight = in.number() - 1;
        PutOptions options =
                new PutOptions(
                        life == 0
                                ? Optional.empty()
                                : Optional.of(Duration.ofMillis(life - envelope.ageMs())),
                        Set.copyOf(in.list(BinaryReader::text)),
                        Set.copyOf(in.list(BinaryReader::text)),
                        Duration.ofMillis(in.number()),
                        false,
                        weight < 0 ? OptionalInt.empty() : OptionalInt.of((int) weight),
                        Double.longBitsToDouble(in.number()));
        boolean usable =
                stamps.isLatest(message.name(), changed, stamp)
                        && hasValue
                        && (life == 0 || life > envelope.ageMs());
        Consumer<Optional<Payload>> apply =
                value ->
                        cache.applyForeign(
                                writers.of(envelope.source()),
                                envelope.source(),
                                new RegionChange(
                                        message.name(),
                                        changed,
                                        value,
                                        options,
                                        message.headers().correlationId()));
        try {
            apply.accept(usable ? Optional.of(message.payload()) : Optional.empty());
        } catch (MpregLimitException | MpregRequestException unfit) {
            // The old value must go even if the new one does not fit.
            apply.accept(Optional.empty());
        }
        Map<String, String> facts =
                Map.of(
                        "cluster",
                        envelope.source(),
                        "region",
                        message.name(),
                        "by",
                        changed.by().name());
        host.events.publish(
                Taxonomy.CACHE_FEDERATION_SYNC.topic(envelope.source(), host.self), facts);
        host.events.announce(
                envelope.source(), "cache." + SegmentEscape.segment(message.name()), facts);
        return CompletableFuture.completedFuture(true);
    }
}
