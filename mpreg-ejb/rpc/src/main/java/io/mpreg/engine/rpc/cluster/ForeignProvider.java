package io.mpreg.engine.rpc.cluster;

import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.Priority;
import io.mpreg.engine.route.Reach;
import io.mpreg.engine.rpc.provider.Attempt;
import io.mpreg.engine.rpc.provider.AttemptEnd;
import io.mpreg.engine.rpc.provider.FunctionDescriptor;
import io.mpreg.engine.rpc.provider.Invocation;
import io.mpreg.engine.rpc.provider.Provider;
import io.mpreg.engine.rpc.provider.ProviderHealth;
import io.mpreg.engine.rpc.provider.RunningSteps;
import io.mpreg.engine.rpc.provider.StepQuery;
import io.mpreg.engine.rpc.spi.ForeignCalls;
import io.mpreg.engine.rpc.spi.RpcHost;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.Timers;
import io.mpreg.wire.bin.BinaryReader;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/**
 * A function of another cluster, whose gateway chooses the node. Its node is {@code cluster/*}, and
 * that of an answered attempt {@code cluster/node}.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class ForeignProvider implements Provider {

    /**
     * The resource that turns a call into the question whether an earlier try still runs. No
     * provider has it, so a gateway of 0.3.0 runs nothing, and answers no.
     */
    static final String STILL_RUNS = "node:?running";

    private static final Duration ANSWER_TIME = Duration.ofSeconds(30);

    private final RunningSteps steps;
    private final Timers timers;
    private final String id;
    private final FunctionDescriptor descriptor;
    private final Reach reach;
    private final ForeignCalls.Carrier carrier;
    private final Clock clock;
    private final ProviderHealth health;
    private final AtomicInteger open = new AtomicInteger();

    ForeignProvider(
            RpcHost host,
            FunctionDescriptor descriptor,
            Reach reach,
            ForeignCalls.Carrier carrier,
            RunningSteps steps) {
        this.steps = steps;
        this.timers = host.platform().timers();
        this.id = host.ulids().next().toString();
        this.descriptor = descriptor;
        this.reach = reach;
        this.carrier = carrier;
        this.clock = host.platform().clock();
        this.health = new ProviderHealth(clock);
    }

    @Override
    public void invoke(Attempt attempt) {
        if (attempt.invocation().isInquiry()) {
            // The release of that cluster is not known here.
            attempt.end(AttemptEnd.unknown("its function runs in cluster '" + cluster() + "'"));
        } else {
            send(attempt, descriptor.spec().resources());
        }
    }

    /** Yields the node of that cluster that may still run a try. Without an answer, any may. */
    CompletableFuture<Optional<String>> stillRuns(StepQuery step) {
        CompletableFuture<AttemptEnd> answer = new CompletableFuture<>();
        Invocation question =
                new Invocation(
                        step.requestId(),
                        step.step(),
                        step.function(),
                        step.requestId(),
                        step.principal(),
                        Set.of(),
                        false,
                        false,
                        List.of(),
                        Map.of(),
                        Priority.NORMAL,
                        clock.nanos() + RunningSteps.grace(step.timeout()).toNanos(),
                        Headers.NONE,
                        false,
                        false,
                        false,
                        Optional.empty());
        Attempt attempt =
                new Attempt(
                        question,
                        new Attempt.Listener() {
                            @Override
                            public void progressed(double percent, String text) {}

                            @Override
                            public void attemptEnded(Invocation asked, AttemptEnd end) {
                                answer.complete(end);
                            }
                        });
        Timers.Timer timer =
                timers.schedule(
                        ANSWER_TIME, () -> answer.complete(new AttemptEnd.Lost("no answer", true)));
        send(attempt, Set.of(STILL_RUNS));
        return answer.thenApply(
                end -> {
                    // Only the cluster's own answer names a node. One that denies the function must
                    // not block the undo.
                    boolean yes =
                            end instanceof AttemptEnd.Lost lost
                                    ? lost.started() || attempt.node() == null
                                    : !(end instanceof AttemptEnd.Denied);
                    Timers.cancel(timer);
                    attempt.cancel();
                    return yes
                            ? Optional.of(Objects.requireNonNullElse(attempt.node(), node()))
                            : Optional.empty();
                });
    }

    private void send(Attempt attempt, Set<String> resources) {
        Invocation invocation = attempt.invocation();
        // In place of a provider's id, the frame has the version and the resources that were
        // chosen.
        String wanted =
                descriptor.spec().version()
                        + resources.stream()
                                .map(resource -> '\n' + resource)
                                .collect(Collectors.joining());
        Payload frame =
                new Payload(
                        "",
                        new AttemptCodec.Invoke(0, wanted, invocation)
                                .write(clock.nanos())
                                .toBytes());
        Call call = new Call(attempt);
        open.incrementAndGet();
        Runnable cancel =
                carrier.carry(
                        new ForeignCalls.Departure(
                                invocation.correlationId(), invocation.priority(), frame),
                        call);
        attempt.onCancel(
                () -> {
                    call.close();
                    call.assumeRunning();
                    cancel.run();
                });
    }

    private final class Call implements ForeignCalls.Awaited {
        private final Attempt attempt;
        private final AtomicBoolean closed = new AtomicBoolean();

        private final Duration timeout;

        Call(Attempt attempt) {
            this.attempt = attempt;
            this.timeout = Duration.ofNanos(attempt.deadline() - clock.nanos());
        }

        /* The link may be down, or the call on its way, when the undo is due. */
        void assumeRunning() {
            steps.assumeRunning(attempt.invocation(), timeout, timers);
        }

        void close() {
            if (!closed.getAndSet(true)) {
                open.decrementAndGet();
            }
        }

        @Override
        public void progressed(byte[] progress) {
            AttemptCodec.Progress frame = AttemptCodec.Progress.read(BinaryReader.record(progress));
            frame.passTo(attempt);
        }

        @Override
        public void ended(byte[] result) {
            close();
            AttemptCodec.End frame = AttemptCodec.End.read(BinaryReader.record(result));
            if (!frame.node().isEmpty()) {
                attempt.ranOn(reach.cluster() + "/" + frame.node());
            }
            attempt.end(frame.end());
        }

        @Override
        public void failed(MpregException error, boolean started) {
            close();
            if (started) {
                assumeRunning();
            }
            String text =
                    error.getMessage()
                            + (started
                                    ? "; the function may have run"
                                    : "; the function has not run");
            attempt.end(
                    switch (error.code()) {
                        case FORBIDDEN -> new AttemptEnd.Denied(text);
                        case LIMIT_REACHED, PAYLOAD_TOO_LARGE -> new AttemptEnd.Refused(text);
                        default -> new AttemptEnd.Lost(text, started);
                    });
        }
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public FunctionDescriptor descriptor() {
        return descriptor;
    }

    @Override
    public String ownerName() {
        return "";
    }

    @Override
    public String node() {
        return reach.cluster() + "/*";
    }

    @Override
    public String cluster() {
        return reach.cluster();
    }

    @Override
    public Reach reach() {
        return reach;
    }

    @Override
    public int outstanding() {
        return open.get();
    }

    @Override
    public ProviderHealth health() {
        return health;
    }
}
