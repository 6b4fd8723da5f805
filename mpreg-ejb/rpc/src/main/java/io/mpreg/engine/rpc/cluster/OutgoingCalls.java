package io.mpreg.engine.rpc.cluster;

import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.MemberOutboxes;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.OutboxFrame;
import io.mpreg.engine.cluster.spi.SendResult;
import io.mpreg.engine.rpc.provider.Attempt;
import io.mpreg.engine.rpc.provider.AttemptEnd;
import io.mpreg.engine.time.Clock;
import io.mpreg.wire.bin.BinaryReader;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * The attempts of this node's commands that run on other nodes.
 *
 * <p><b>Threads.</b> Thread-safe. The thread that removes an attempt from the table ends it; a
 * result continues its request on the receiving thread.
 */
final class OutgoingCalls {
    private final Cluster cluster;
    private final MemberOutboxes outboxes;
    private final Clock clock;
    private final AtomicLong numbers = new AtomicLong();
    private final LongAdder lost = new LongAdder();
    private final Map<Long, Call> open = new ConcurrentHashMap<>();

    OutgoingCalls(Cluster cluster, MemberOutboxes outboxes, Clock clock) {
        this.cluster = cluster;
        this.outboxes = outboxes;
        this.clock = clock;
        cluster.onFrame(FrameType.CALL_END, this::ended);
        cluster.onFrame(FrameType.CALL_PROGRESS, this::progressed);
        cluster.onLost(this::lost);
    }

    void start(RemoteProvider provider, Attempt attempt) {
        Call call = new Call(numbers.incrementAndGet(), provider, attempt);
        provider.opened();
        open.put(call.number, call);
        attempt.onCancel(call::cancel);
        outboxes.to(provider.member()).send(call);
    }

    void metrics(BiConsumer<String, Supplier<? extends Number>> registry) {
        registry.accept("rpc.cluster.callsOut", numbers::get);
        registry.accept("rpc.cluster.openOut", open::size);
        registry.accept("rpc.cluster.lost", lost::sum);
    }

    private void ended(Member from, byte[] bytes, int offset, int length) {
        AttemptCodec.End frame = AttemptCodec.End.read(BinaryReader.record(bytes, offset, length));
        Call call = open.get(frame.number());
        if (call != null && call.isAt(from) && call.close()) {
            call.provider.reported(frame.load());
            if (frame.measurement() != null) {
                call.attempt.measured(frame.measurement());
            }
            call.attempt.end(frame.end());
        }
    }

    private void progressed(Member from, byte[] bytes, int offset, int length) {
        AttemptCodec.Progress frame =
                AttemptCodec.Progress.read(BinaryReader.record(bytes, offset, length));
        Call call = open.get(frame.number());
        if (call != null && call.isAt(from)) {
            frame.passTo(call.attempt);
        }
    }

    private void lost(Member member) {
        for (Call call : List.copyOf(open.values())) {
            if (call.isAt(member) && call.close()) {
                call.lose(call.abandon());
            }
        }
    }

    private final class Call implements OutboxFrame {
        private final long number;
        private final RemoteProvider provider;
        private final Attempt attempt;
        private volatile boolean sent;
        private volatile boolean abandoned;

        Call(long number, RemoteProvider provider, Attempt attempt) {
            this.number = number;
            this.provider = provider;
            this.attempt = attempt;
        }

        @Override
        public SendResult send(Member to) {
            return cluster.sendGathered(
                    to,
                    FrameType.CALL_INVOKE,
                    new AttemptCodec.Invoke(number, provider.id(), attempt.invocation())
                            .write(clock.nanos()));
        }

        @Override
        public boolean isWanted() {
            return !abandoned;
        }

        @Override
        public void left(boolean queued) {
            sent = queued;
            if (queued && abandoned) {
                sendCancellation();
            } else if (!queued && close()) {
                lose(false);
            }
        }

        boolean isAt(Member member) {
            return provider.member().equals(member);
        }

        boolean close() {
            boolean mine = open.remove(number, this);
            if (mine) {
                provider.closed();
            }
            return mine;
        }

        void cancel() {
            if (close()) {
                abandon();
            }
        }

        /** Stops the attempt wherever it is, and returns whether it may have left this node. */
        boolean abandon() {
            abandoned = true;
            if (sent) {
                sendCancellation();
                return true;
            }
            return !outboxes.to(provider.member()).withdraw(this);
        }

        private void sendCancellation() {
            outboxes.to(provider.member())
                    .send(
                            to ->
                                    cluster.sendGathered(
                                            to,
                                            FrameType.CALL_CANCEL,
                                            AttemptCodec.cancel(number)));
        }

        void lose(boolean started) {
            lost.increment();
            attempt.end(
                    new AttemptEnd.Lost(
                            "node '"
                                    + provider.node()
                                    + "', which provides '"
                                    + provider.descriptor().name()
                                    + (started
                                            ? "', was lost during the call; the function may have run"
                                            : "', was lost before the call left; the function has not run"),
                            started,
                            started
                                    && !provider.isClient()
                                    && !cluster.standing().hasStopped(provider.node())));
        }
    }
}
