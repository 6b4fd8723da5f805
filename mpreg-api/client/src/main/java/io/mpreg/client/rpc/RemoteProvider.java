package io.mpreg.client.rpc;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Registration;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.rpc.FunctionHandler;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.client.connection.Connection;
import io.mpreg.client.connection.Deregistration;
import io.mpreg.client.connection.FeatureProbe;
import io.mpreg.client.connection.InlineEligibility;
import io.mpreg.client.connection.Restorable;
import io.mpreg.client.request.Request;
import io.mpreg.concurrent.Futures;
import io.mpreg.wire.Fields;
import io.mpreg.wire.bin.Feature;
import io.mpreg.wire.queue.ConsumerForms;
import io.mpreg.wire.rpc.RpcForms;
import io.mpreg.wire.rpc.StepHandler;
import io.mpreg.wire.text.LogText;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** A function that this client provides over its connection. */
final class RemoteProvider implements Registration, Restorable {

    private static final System.Logger LOG = System.getLogger(RemoteProvider.class.getName());
    private static final int DEFAULT_CONCURRENCY = 1_000;

    private final FunctionSpec spec;
    private final FunctionHandler handler;
    private final ValueCodec codec;
    private final Connection connection;
    private final RemoteProviders providers;
    private final AtomicBoolean open = new AtomicBoolean(true);
    private final AtomicInteger running = new AtomicInteger();
    private final InlineEligibility eligibility = new InlineEligibility();
    private volatile String id = "";

    RemoteProvider(
            FunctionSpec spec,
            FunctionHandler handler,
            ValueCodec codec,
            Connection connection,
            RemoteProviders providers) {
        this.spec = spec;
        this.handler = handler;
        this.codec = codec;
        this.connection = connection;
        this.providers = providers;
    }

    @Override
    public CompletionStage<?> restore() {
        return restore(true);
    }

    CompletionStage<?> restore(boolean first) {
        Request open = Request.of(RpcForms.REGISTER, spec);
        Request plain =
                codec.edition().has(EditionOption.PRIVATE_FUNCTIONS) && !spec.exported()
                        ? open.with(RpcForms.PRIVATE, true)
                        : open;
        Request request =
                handler instanceof StepHandler ? plain.with(StepHandler.FIELD, true) : plain;
        if (spec.topics().isEmpty() || !codec.edition().has(EditionOption.LONG_RETRIES)) {
            return send(request, first);
        }
        FeatureProbe probe = new FeatureProbe(connection, Feature.RETRIES);
        return (first ? probe.askEarly() : CompletableFuture.completedFuture(probe.isOffered()))
                .thenCompose(
                        offered -> {
                            if (!offered) {
                                throw MpregRequestException.field(
                                        ConsumerForms.LONG_RETRIES,
                                        "the node is too old to retry function '%s'; upgrade it, or set %s to false"
                                                .formatted(
                                                        spec.name(),
                                                        EditionOption.LONG_RETRIES.key()));
                            }
                            return send(request.with(ConsumerForms.LONG_RETRIES, true), first);
                        });
    }

    private CompletionStage<Void> send(Request request, boolean first) {
        CompletionStage<Fields> reply =
                first ? connection.requestEarly(request) : connection.request(request);
        return reply.thenAccept(this::registered);
    }

    private void registered(Fields reply) {
        id = RpcForms.REGISTER.reply().read(reply);
        providers.registered(id, this);
    }

    boolean provides(String function) {
        return spec.name().equals(function);
    }

    boolean isAt(String version) {
        return spec.version().equals(version);
    }

    ValueCodec codec() {
        return codec;
    }

    void invoke(RemoteInvocation invocation) {
        int limit = spec.concurrency() > 0 ? spec.concurrency() : DEFAULT_CONCURRENCY;
        if (!open.get()) {
            invocation.refuse(ErrorCode.PROVIDER_UNREACHABLE, "the function is no longer provided");
            return;
        }
        if (running.incrementAndGet() > limit) {
            running.decrementAndGet();
            invocation.refuse(
                    ErrorCode.LIMIT_REACHED, "the provider has reached its concurrency limit");
            return;
        }
        providers.started(invocation);
        submit(invocation, task -> connection.run(task, eligibility), () -> begin(invocation));
    }

    private void begin(RemoteInvocation invocation) {
        Executor threads = connection.threads().callbacks();
        invocation
                .deferBy(handler)
                .ifPresentOrElse(
                        turn ->
                                turn.thenRun(
                                        () -> submit(invocation, threads, () -> run(invocation))),
                        () -> run(invocation));
    }

    private void submit(RemoteInvocation invocation, Executor executor, Runnable task) {
        try {
            executor.execute(task);
        } catch (RejectedExecutionException e) {
            ended(invocation);
            invocation.refuse(ErrorCode.LIMIT_REACHED, "the provider has no thread to run on");
        }
    }

    private void run(RemoteInvocation invocation) {
        Object value;

        try {
            value = invocation.run(spec, handler);
        } catch (Exception | AssertionError | LinkageError | StackOverflowError e) {
            ended(invocation);
            failed(invocation, e);
            return;
        }
        if (value instanceof CompletionStage<?> later) {
            later.whenComplete((result, failure) -> finish(invocation, result, failure));
        } else {
            finish(invocation, value, null);
        }
    }

    private void finish(
            RemoteInvocation invocation, @Nullable Object value, @Nullable Throwable failure) {
        ended(invocation);
        if (failure != null) {
            failed(invocation, failure);
            return;
        }
        try {
            invocation.succeed(value, providers.isQuiet());
        } catch (RuntimeException | LinkageError | StackOverflowError e) {
            LOG.log(
                    System.Logger.Level.DEBUG,
                    "the result of function " + spec.name() + " cannot be sent",
                    LogText.of(e));
            invocation.unsendable(e);
        }
    }

    private void failed(RemoteInvocation invocation, Throwable failure) {
        LOG.log(
                System.Logger.Level.DEBUG,
                "function " + spec.name() + " failed",
                LogText.of(failure));
        // An ExecutionException that the function throws is its own failure, not a wrapper.
        invocation.fail(failure instanceof CompletionException ? Futures.unwrap(failure) : failure);
    }

    private void ended(RemoteInvocation invocation) {
        running.decrementAndGet();
        providers.ended(invocation);
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public String name() {
        return "function '" + spec.name() + "' version " + spec.version();
    }

    @Override
    public void close() {
        if (!open.compareAndSet(true, false)) {
            return;
        }
        connection.registrations().remove(this);
        Deregistration.send(connection, Request.of(RpcForms.UNREGISTER, id));
        providers.remove(this);
    }
}
