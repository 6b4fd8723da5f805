package io.mpreg.engine.rpc.cluster;

import io.mpreg.api.MpregException;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.Payload;
import io.mpreg.api.rpc.Cacheability;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.MemberOutboxes;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.OutboxFrame;
import io.mpreg.engine.cluster.spi.SendResult;
import io.mpreg.engine.monitor.Event;
import io.mpreg.engine.rpc.provider.Attempt;
import io.mpreg.engine.rpc.provider.AttemptEnd;
import io.mpreg.engine.rpc.provider.Invocation;
import io.mpreg.engine.rpc.provider.Provider;
import io.mpreg.engine.rpc.provider.Providers;
import io.mpreg.engine.rpc.run.RequestMemory;
import io.mpreg.engine.rpc.spi.ResultCache;
import io.mpreg.engine.rpc.spi.RpcHost;
import io.mpreg.wire.bin.BinaryReader;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The attempts that other nodes make at this node's providers. An attempt counts against the limit
 * of requests until its result has left. It is cancelled when its caller says so, is lost, or has
 * run out of time.
 *
 * <p><b>Threads.</b> Thread-safe. The receiving thread hands an attempt to its provider, and the
 * function's thread sends the result.
 */
final class IncomingCalls {
    /** The period of the check for attempts whose cancellation has not come. */
    private static final Duration SWEEP = Duration.ofSeconds(1);

    private final RpcHost host;
    private final Cluster cluster;
    private final MemberOutboxes outboxes;
    private final Providers providers;
    private final ResultCache cache;
    private final Map<Key, Call> open = new ConcurrentHashMap<>();
    private final AtomicBoolean sweeping = new AtomicBoolean();
    private final LongAdder received = new LongAdder();
    private final LongAdder refused = new LongAdder();

    private record Key(Member caller, long number) {}

    IncomingCalls(
            RpcHost host,
            Cluster cluster,
            MemberOutboxes outboxes,
            Providers providers,
            ResultCache cache) {
        this.host = host;
        this.cluster = cluster;
        this.outboxes = outboxes;
        this.providers = providers;
        this.cache = cache;
        cluster.onFrame(FrameType.CALL_INVOKE, this::invoked);
        cluster.onFrame(FrameType.CALL_CANCEL, this::cancelled);
        cluster.onLost(this::lost);
    }

    void metrics(BiConsumer<String, Supplier<? extends Number>> registry) {
        registry.accept("rpc.cluster.callsIn", received::sum);
        registry.accept("rpc.cluster.openIn", open::size);
        registry.accept("rpc.cluster.refused", refused::sum);
    }

    private void invoked(Member from, byte[] bytes, int offset, int length) {
        AttemptCodec.Invoke frame =
                AttemptCodec.Invoke.read(
                        BinaryReader.record(bytes, offset, length),
                        host.platform().clock().nanos());
        Key key = new Key(from, frame.number());
        received.increment();
        Optional<Provider> provider = providers.local(frame.provider());
        if (provider.isEmpty()) {
            refuse(
                    key,
                    new AttemptEnd.Lost("the provider on " + here() + " was unregistered", false));
            return;
        }
        if (open.size() >= host.settings().maxRequests()) {
            refuse(
                    key,
                    new AttemptEnd.Refused(
                            here()
                                    + " runs "
                                    + host.settings().maxRequests()
                                    + " calls of other nodes, no more are admitted (mpreg.rpc.max-requests)"));
            return;
        }
        Call call = new Call(key, provider.get(), frame.invocation());
        try {
            call.memory.reserve(length, host.memory());
        } catch (MpregException e) {
            refuse(key, new AttemptEnd.Refused(here() + ": " + e.getMessage()));
            return;
        }
        open.put(key, call);
        record(frame.invocation());
        sweepLater();
        call.start();
    }

    private void refuse(Key key, AttemptEnd end) {
        refused.increment();
        sendEnd(key, end);
    }

    /* Ends an attempt that has no result. If the outbox drops the frame, the caller times out. */
    private void sendEnd(Key key, AttemptEnd end) {
        outboxes.to(key.caller())
                .send(
                        FrameType.CALL_END,
                        new AttemptCodec.End(key.number(), 0, end).write().toBytes());
    }

    /* The caller's node records the rest of the call. */
    private void record(Invocation invocation) {
        if (host.monitor().watches(MpregSystem.RPC)) {
            host.monitor()
                    .remember(
                            new Event(
                                    invocation.requestId(),
                                    invocation.correlationId(),
                                    "rpc.function.started",
                                    MpregSystem.RPC,
                                    null,
                                    null,
                                    0,
                                    true,
                                    Map.of("function", invocation.function())),
                            host.platform().clock().millis());
        }
    }

    private String here() {
        return "node '" + host.node().node() + "'";
    }

    private void cancelled(Member from, byte[] bytes, int offset, int length) {
        Call call = open.get(new Key(from, BinaryReader.record(bytes, offset, length).number()));
        if (call != null) {
            call.cancel();
        }
    }

    private void lost(Member member) {
        for (Call call : open.values()) {
            if (call.key.caller().equals(member)) {
                call.cancel();
                // The member may still be there, unaware of the loss.
                sendEnd(
                        call.key,
                        new AttemptEnd.Lost(
                                "the link to "
                                        + here()
                                        + " was lost during the call; the function may have run",
                                true));
            }
        }
    }

    private void sweepLater() {
        if (!sweeping.get() && sweeping.compareAndSet(false, true)) {
            host.platform().timers().schedule(SWEEP, this::sweep);
        }
    }

    private void sweep() {
        sweeping.set(false);
        if (open.isEmpty()) {
            return;
        }
        sweepLater();
        long now = host.platform().clock().nanos();
        List<Call> late =
                open.values().stream().filter(call -> call.attempt.deadline() - now < 0).toList();
        if (!late.isEmpty()) {
            host.platform().workers().execute(() -> late.forEach(Call::cancel));
        }
    }

    private final class Call implements Attempt.Listener, OutboxFrame {
        private final Key key;
        private final Provider provider;
        private final Attempt attempt;
        private final RequestMemory memory = new RequestMemory(host.requestMemory());
        private ResultCache.@Nullable Place reservation;
        private volatile @Nullable AttemptEnd result;

        Call(Key key, Provider provider, Invocation invocation) {
            this.key = key;
            this.provider = provider;
            this.attempt = new Attempt(invocation, this);
        }

        /**
         * Answers from this node's cache, where the provider's application invalidates, or invokes
         * the function.
         */
        void start() {
            Optional<Cacheability> rules = provider.descriptor().spec().cacheable();
            if (rules.isPresent() && attempt.invocation().acceptsCached()) {
                ResultCache.Key entry = provider.descriptor().cacheKey(attempt.invocation());
                Optional<Payload> cached = cache.find(entry);
                if (cached.isPresent()) {
                    attempt.end(new AttemptEnd.Returned(cached.get()));
                    return;
                }
                reservation = cache.reserve(entry, rules.get()).orElse(null);
                if (reservation != null) {
                    attempt.onCancel(reservation::close);
                }
            }
            provider.invoke(attempt);
        }

        @Override
        public void progressed(double percent, String step) {
            // The next report or the result replaces it.
            cluster.sendBestEffort(
                    key.caller(),
                    Lane.CALLS,
                    FrameType.CALL_PROGRESS,
                    new AttemptCodec.Progress(key.number(), percent, step).write().toBytes());
        }

        @Override
        public void renewed() {
            outboxes.to(key.caller())
                    .send(
                            FrameType.CALL_PROGRESS,
                            AttemptCodec.Progress.renewal(key.number()).write().toBytes());
        }

        @Override
        public void attemptEnded(Invocation invocation, AttemptEnd end) {
            result = end;
            try (ResultCache.Place place = reservation) {
                if (end instanceof AttemptEnd.Returned returned) {
                    memory.add(returned.value().weight());
                    if (place != null) {
                        place.keep(returned.value());
                    }
                }
            } finally {
                outboxes.to(key.caller()).send(this);
            }
        }

        @Override
        public SendResult send(Member to) {
            return cluster.sendGathered(
                    to,
                    FrameType.CALL_END,
                    new AttemptCodec.End(
                                    key.number(),
                                    provider.outstanding(),
                                    Objects.requireNonNull(result),
                                    attempt.measurement())
                            .write());
        }

        @Override
        public void left(boolean sent) {
            release();
        }

        void cancel() {
            attempt.cancel();
            if (result != null) {
                outboxes.to(key.caller()).withdraw(this);
            }
            release();
        }

        private void release() {
            open.remove(key);
            memory.close();
        }
    }
}
