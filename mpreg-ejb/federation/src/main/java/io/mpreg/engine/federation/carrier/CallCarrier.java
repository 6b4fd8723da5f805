package io.mpreg.engine.federation.carrier;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.federation.FederationKind;
import io.mpreg.api.federation.HopStrategy;
import io.mpreg.engine.federation.core.FederationHost;
import io.mpreg.engine.federation.protocol.Envelope;
import io.mpreg.engine.federation.protocol.FederationCodec;
import io.mpreg.engine.federation.protocol.FederationMessage;
import io.mpreg.engine.federation.protocol.RemoteCluster;
import io.mpreg.engine.federation.relay.Relay;
import io.mpreg.engine.federation.rule.ClusterDirectory;
import io.mpreg.engine.federation.rule.ExportTable;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.route.Reach;
import io.mpreg.engine.rpc.spi.ForeignCalls;
import io.mpreg.wire.bin.BinaryReader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Calls to and from other clusters. Each function that a rule covers and its target offers is a
 * provider here.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. The thread that removes a call from its
 * table ends it.
 */
public final class CallCarrier {

    private record Imported(
            String name, ForeignCalls.Signature function, Reach reach, HopStrategy strategy) {}

    private record Outgoing(String cluster, ForeignCalls.Awaited outcome, long sentAt) {}

    private record Incoming(String cluster, Envelope.Reference reference) {}

    private final FederationHost host;
    private final ClusterDirectory directory;
    private final Relay relay;
    private final ForeignCalls rpc;
    private final ForeignIdentity<ClientContext> callers;
    private final AtomicLong numbers;
    private final Map<Long, Outgoing> outgoing = new ConcurrentHashMap<>();

    /** The actions that cancel the running calls of other clusters. Confined to the link loop. */
    private final Map<Incoming, Runnable> incoming = new HashMap<>();

    /** The actions that remove the providers. Guarded by the directory. */
    private Map<Imported, Runnable> imported = new HashMap<>();

    public CallCarrier(
            FederationHost host, ClusterDirectory directory, Relay relay, ForeignCalls rpc) {
        this.host = host;
        this.directory = directory;
        this.relay = relay;
        this.rpc = rpc;
        callers = new ForeignIdentity<>(host, context -> context);
        numbers = new AtomicLong(host.newSeries());
        relay.on(
                Envelope.Type.RESULT,
                result ->
                        answered(result)
                                .filter(call -> outgoing.remove(result.reference().number(), call))
                                .ifPresent(call -> call.outcome.ended(result.body())));
        relay.on(
                Envelope.Type.PROGRESS,
                progress ->
                        answered(progress)
                                .ifPresent(call -> call.outcome.progressed(progress.body())));
        relay.on(
                Envelope.Type.REFUSAL,
                refusal ->
                        fail(
                                refusal.reference().number(),
                                FederationCodec.error(BinaryReader.record(refusal.body())),
                                false));
        relay.on(
                Envelope.Type.LOST,
                lost ->
                        answered(lost)
                                .ifPresent(
                                        call ->
                                                fail(
                                                        lost.reference().number(),
                                                        lost(call.cluster),
                                                        true)));
        relay.on(
                Envelope.Type.CANCEL,
                cancel ->
                        Optional.ofNullable(incoming.remove(key(cancel))).ifPresent(Runnable::run));
        relay.on(
                Envelope.Type.PROBE,
                probe -> {
                    if (!incoming.containsKey(key(probe))) {
                        relay.send(probe.answer(Envelope.Type.LOST, FederationCodec.EMPTY));
                    }
                });
        directory.onChange(this::importFunctions);
        directory.onChange(host.linkLoop.coalescing(this::endUnreachable));
        host.linkLoop.every(host.timeout(), this::probe);
    }

    private void importFunctions() {
        ExportTable table = directory.table();
        Map<Imported, Runnable> now = new HashMap<>();
        for (RemoteCluster cluster : table.clusters()) {
            for (ForeignCalls.Signature function : cluster.summary().functions()) {
                for (String name :
                        table.originals(FederationKind.RPC, cluster.name(), function.name())) {
                    HopStrategy strategy =
                            table.export(FederationKind.RPC, name, cluster.name())
                                    .orElseThrow()
                                    .rule()
                                    .strategy();
                    now.computeIfAbsent(
                            new Imported(name, function, cluster.reach(), strategy),
                            one ->
                                    Objects.requireNonNullElseGet(
                                            imported.remove(one), () -> provide(one)));
                }
            }
        }
        imported.values().forEach(Runnable::run);
        imported = now;
    }

    private Runnable provide(Imported one) {
        try {
            return rpc.provide(
                    one.name,
                    one.function,
                    one.reach,
                    (attempt, outcome) -> call(one, attempt, outcome));
        } catch (RuntimeException e) {
            host.events.warn(
                    "a function of cluster '" + one.reach.cluster() + "' is invalid",
                    FederationHost.typed(e));
            return () -> {};
        }
    }

    private Runnable call(
            Imported target, ForeignCalls.Departure attempt, ForeignCalls.Awaited outcome) {
        String cluster = target.reach.cluster();
        if (!directory.table().cluster(cluster).isReachable()) {
            outcome.failed(
                    MpregException.of(
                            ErrorCode.UNAVAILABLE,
                            "there is no path to cluster '"
                                    + cluster
                                    + "', which provides '"
                                    + target.name
                                    + "'"),
                    false);
            return () -> {};
        }
        long number = numbers.incrementAndGet();
        outgoing.put(number, new Outgoing(cluster, outcome, host.clock.nanos()));
        FederationMessage message =
                new FederationMessage(
                        host.node.ulids().next(),
                        FederationMessage.Operation.CALL,
                        target.function.name(),
                        Guarantee.FIRE_AND_FORGET,
                        attempt.priority(),
                        0,
                        List.of(),
                        List.of(),
                        Headers.of(Headers.CORRELATION_ID, attempt.correlationId()),
                        attempt.call(),
                        FederationCodec.EMPTY);
        relay.send(
                new Envelope(
                        Envelope.Type.CALL,
                        List.of(host.self, cluster),
                        host.reference(number),
                        0,
                        false,
                        message.toBytes(),
                        message),
                target.strategy);
        return () -> {
            if (outgoing.remove(number) != null) {
                signal(Envelope.Type.CANCEL, cluster, number);
            }
        };
    }

    private void signal(Envelope.Type type, String cluster, long number) {
        relay.send(host.signal(type, cluster, number, FederationCodec.EMPTY));
    }

    private Optional<Outgoing> answered(Envelope answer) {
        return Optional.ofNullable(outgoing.get(answer.reference().number()))
                .filter(call -> call.cluster.equals(answer.source()));
    }

    private void fail(long number, MpregException error, boolean started) {
        Outgoing call = outgoing.remove(number);
        if (call != null) {
            call.outcome.failed(error, started);
        }
    }

    private static MpregException lost(String cluster) {
        return MpregException.of(
                ErrorCode.UNAVAILABLE,
                "the path to cluster '" + cluster + "' was lost during the call");
    }

    private void endUnreachable() {
        ExportTable table = directory.table();
        outgoing.forEach(
                (number, call) -> {
                    if (!table.cluster(call.cluster).isReachable()) {
                        fail(number, lost(call.cluster), true);
                    }
                });
    }

    /* A call or its result may be lost on a distant link while a detour keeps the cluster reachable. */
    private void probe() {
        outgoing.forEach(
                (number, call) -> {
                    if (host.elapsed(call.sentAt, host.timeout())) {
                        signal(Envelope.Type.PROBE, call.cluster, number);
                    }
                });
    }

    private static Incoming key(Envelope envelope) {
        return new Incoming(envelope.source(), envelope.reference());
    }

    /** Starts a call of another cluster. */
    public CompletionStage<?> arrive(Envelope envelope) {
        FederationMessage message = envelope.message();
        AtomicReference<byte[]> progress = new AtomicReference<>(FederationCodec.EMPTY);
        Runnable report =
                host.linkLoop.coalescing(
                        () ->
                                relay.send(
                                        envelope.answer(
                                                Envelope.Type.PROGRESS,
                                                Objects.requireNonNull(progress.get()))));
        incoming.put(
                key(envelope),
                rpc.serve(
                        callers.of(envelope.source()),
                        message.name(),
                        message.payload(),
                        new ForeignCalls.Outcome() {
                            @Override
                            public void progressed(byte[] latest) {
                                progress.set(latest);
                                report.run();
                            }

                            @Override
                            public void ended(byte[] result) {
                                host.linkLoop.execute(
                                        () -> {
                                            if (incoming.remove(key(envelope)) != null) {
                                                relay.send(
                                                        envelope.answer(
                                                                Envelope.Type.RESULT, result));
                                            }
                                        });
                            }
                        }));
        return CompletableFuture.completedFuture(true);
    }
}
