package io.mpreg.engine.rpc.cluster;

import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.rpc.provider.Attempt;
import io.mpreg.engine.rpc.provider.AttemptEnd;
import io.mpreg.engine.time.Clock;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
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
    private final CallSender sender;
    private final Clock clock;
    private final AtomicLong numbers = new AtomicLong();
    private final LongAdder lost = new LongAdder();
    private final Map<Long, Call> open = new ConcurrentHashMap<>();

    OutgoingCalls(Cluster cluster, CallSender sender, Clock clock) {
        this.sender = sender;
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
        sender.send(provider.member(), call);
    }

    void metrics(BiConsumer<String, Supplier<? extends Number>> registry) {
        registry.accept("rpc.cluster.callsOut", numbers::get);
        registry.accept("rpc.cluster.openOut", open::size);
        registry.accept("rpc.cluster.lost", lost::sum);
    }

    private void ended(Member from, byte[] bytes, int offset, int length) {
        CallFrames.End frame = CallFrames.End.read(BinaryReader.record(bytes, offset, length));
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
        CallFrames.Progress frame =
                CallFrames.Progress.read(BinaryReader.record(bytes, offset, length));
        Call call = open.get(frame.number());
        if (call != null && call.isAt(from)) {
            call.attempt.progress(frame.percent(), frame.step());
        }
    }

    private void lost(Member member) {
        for (Call call : List.copyOf(open.values())) {
            if (call.isAt(member) && call.close()) {
                call.lose(call.abandon());
            }
        }
    }

    private final class Call implements CallSender.Frame {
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
        public FrameType type() {
            return FrameType.CALL_INVOKE;
        }

        @Override
        public BinaryWriter encode() {
            return new CallFrames.Invoke(number, provider.id(), attempt.invocation())
                    .write(clock.nanos());
        }

        @Override
        public boolean isWanted() {
            return !abandoned;
        }

        @Override
        public void left(boolean queued) {
            sent = queued;
            if (queued && abandoned) {
                sender.send(provider.member(), new Cancel(number));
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
                sender.send(provider.member(), new Cancel(number));
                return true;
            }
            return !sender.withdraw(provider.member(), this);
        }

        void lose(boolean started) {
            lost.increment();
            attempt.end(
                    new AttemptEnd.Lost(
                            "node '"
                                    + provider.node()
                                    + "', which provides '"
                                    + provider.offer().name()
                                    + (started
                                            ? "', was lost during the call; the function may have run"
                                            : "', was lost before the call left; the function has not run"),
                            started));
        }
    }

    private record Cancel(long number) implements CallSender.Frame {
        @Override
        public FrameType type() {
            return FrameType.CALL_CANCEL;
        }

        @Override
        public BinaryWriter encode() {
            return CallFrames.cancel(number);
        }
    }
}
