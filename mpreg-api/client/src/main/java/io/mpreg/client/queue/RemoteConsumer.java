package io.mpreg.client.queue;

import io.mpreg.api.Correlation;
import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.ExceptionText;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.spi.CleanCall;
import io.mpreg.api.spi.DistantConsumer;
import io.mpreg.api.spi.OrdinaryRetries;
import io.mpreg.api.spi.TraceScope;
import io.mpreg.api.stream.StreamStart;
import io.mpreg.client.connection.Callback;
import io.mpreg.client.connection.Connection;
import io.mpreg.client.connection.Deregistration;
import io.mpreg.client.connection.Restorable;
import io.mpreg.client.request.ClientFailures;
import io.mpreg.client.request.Request;
import io.mpreg.concurrent.RateLimit;
import io.mpreg.concurrent.SerialExecutor;
import io.mpreg.wire.Fields;
import io.mpreg.wire.bin.BlockCodec;
import io.mpreg.wire.bin.QueueCodec;
import io.mpreg.wire.form.Operation;
import io.mpreg.wire.queue.ConsumerForms;
import io.mpreg.wire.queue.UnreadablePayload;
import io.mpreg.wire.rpc.SignalIds;
import io.mpreg.wire.text.LogText;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A consumer over a connection. Its prefetch limits the deliveries buffered here. For that reason
 * automatic acknowledgements are sent by the client, when it calls the listener.
 */
final class RemoteConsumer<T> implements Consumer, DistantConsumer, Restorable {

    private static final System.Logger LOG = System.getLogger(RemoteConsumer.class.getName());
    private static final int CAPACITY = 65_536;
    private static final Duration WARNING_PAUSE = Duration.ofMinutes(1);

    /**
     * Retries for a consumer id that is still in use. Together they outlast the node's timeout for
     * a dead connection.
     */
    private static final Duration RETRY_DELAY = Duration.ofMillis(500);

    private static final int MAX_RETRIES = 240;

    final boolean longRetries;
    private final String id;
    private final Operation<ConsumerSpec, ConsumerForms.Started> operation;
    private final ConsumerSpec spec;
    private final QueueListener<T> listener;
    private final Connection connection;
    private final RateLimit warnings;
    private final BiConsumer<String, RemoteConsumer<?>> ended;
    private final AckBatcher acks;
    private final SignalIds signalIds;
    private final SerialExecutor<Callback> callbacks;
    private final AtomicBoolean open = new AtomicBoolean(true);
    private final CompletableFuture<Void> finished = new CompletableFuture<>();
    private volatile Optional<StreamStart> start = Optional.empty();
    private volatile boolean truncated;

    RemoteConsumer(
            String id,
            Operation<ConsumerSpec, ConsumerForms.Started> operation,
            ConsumerSpec spec,
            QueueListener<T> listener,
            Connection connection,
            BiConsumer<String, RemoteConsumer<?>> ended) {
        this.id = id;
        this.operation = operation;
        this.spec = spec;
        this.listener = listener;
        this.longRetries =
                OrdinaryRetries.areLengthened(listener.codec().edition(), listener.listener());
        this.connection = connection;
        this.signalIds = SignalIds.of(listener.codec().edition(), spec);
        this.warnings = new RateLimit(WARNING_PAUSE, connection.threads()::nanos);
        this.ended = ended;
        this.acks = new AckBatcher(connection);
        this.callbacks =
                Callback.serialExecutor(connection.threads().callbacks(), CAPACITY, acks::pause);
    }

    Request request() {
        // The client acknowledges for its listener, so that a crash loses no message.
        Request request =
                Request.of(
                        operation,
                        spec.id(id).autoAck(false).prefetch(Math.max(0, spec.prefetch())));
        if (listener.codec().edition().has(EditionOption.LONG_PAUSES)) {
            request = request.with(ConsumerForms.LONG_PAUSES, true);
        }
        return longRetries ? request.with(ConsumerForms.LONG_RETRIES, true) : request;
    }

    /** Takes the reply to the first request. */
    void started(Fields reply) {
        start = ConsumerForms.CONSUME.reply().read(reply).start();
        noteGap(reply);
    }

    private void noteGap(Fields reply) {
        if (ConsumerForms.CONSUME.reply().read(reply).truncated()) {
            truncated = true;
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0} may have missed messages, because its group was deleted as unused or was a full orphan; declare the group",
                    name());
        }
    }

    @Override
    public boolean truncated() {
        return truncated;
    }

    @Override
    public Optional<StreamStart> start() {
        return start;
    }

    @Override
    public CompletionStage<?> restore() {
        long link = connection.epoch();
        return NewerOptions.whenHeeded(
                        connection, spec, longRetries, () -> connection.requestEarly(request()))
                .thenAccept(this::noteGap)
                .exceptionallyCompose(
                        failure -> {
                            MpregException why = ClientFailures.unwrapped(failure);
                            why = ClientFailures.ofNewOperation(operation.name(), why);
                            if (why.code() == ErrorCode.NOT_FOUND || NewerOptions.isTooNew(why)) {
                                endedBy(why);
                                return CompletableFuture.completedFuture(null);
                            }
                            if (!isTaken(failure)) {
                                return CompletableFuture.failedFuture(failure);
                            }
                            retryLater(link, MAX_RETRIES);
                            return CompletableFuture.completedFuture(null);
                        });
    }

    /*
     * The node may not have noticed yet that this consumer's previous link is dead.
     */
    private void retryLater(long link, int left) {
        connection
                .threads()
                .after(
                        RETRY_DELAY,
                        () -> {
                            if (open.get() && connection.epoch() == link) {
                                connection
                                        .request(request().onLink(link))
                                        .thenAccept(this::noteGap)
                                        .whenComplete(
                                                (done, failure) -> tried(link, left, failure));
                            }
                        });
    }

    private void tried(long link, int left, @Nullable Throwable failure) {
        if (failure == null || !open.get() || connection.epoch() != link) {
            return;
        }
        if (isTaken(failure) && left > 0) {
            retryLater(link, left - 1);
        } else if (ClientFailures.unwrapped(failure).code() == ErrorCode.UNAVAILABLE) {
            retryLater(link, left);
        } else {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0} could not be restored: {1}",
                    name(),
                    ClientFailures.unwrapped(failure).toString());
        }
    }

    private static boolean isTaken(Throwable failure) {
        return ClientFailures.unwrapped(failure).code() == ErrorCode.CONFLICT;
    }

    void delivery(QueueCodec.Pushed push) {
        RemoteDelivery<T> delivery =
                new RemoteDelivery<>(
                        push, RemoteDelivery.SINGLE, connection.epoch(), connection, acks);
        Callback callback =
                new Callback() {
                    @Override
                    public void run() {
                        deliver(delivery);
                    }

                    @Override
                    public void refused() {
                        settled(delivery.nack(Refusal.release()));
                    }
                };
        afterDeliveries(callback);
    }

    /** Passes the deliveries of a block to the listener, one by one in one callback. */
    void block(BlockCodec.Block block) {
        long link = connection.epoch();
        afterDeliveries(
                new Callback() {
                    @Override
                    public void run() {
                        forEach(block, link, RemoteConsumer.this::deliver);
                        acks.endOfBlock();
                    }

                    @Override
                    public void refused() {
                        forEach(block, link, one -> settled(one.nack(Refusal.release())));
                    }
                });
    }

    private void forEach(
            BlockCodec.Block block,
            long link,
            java.util.function.Consumer<RemoteDelivery<T>> action) {
        for (QueueCodec.Pushed push : block.deliveries()) {
            try {
                action.accept(
                        new RemoteDelivery<>(push, block.numberOf(push), link, connection, acks));
            } catch (Throwable e) {
                // As with single deliveries, this one times out and the others go on.
                LOG.log(System.Logger.Level.ERROR, "MPREG-1500: " + name() + " has failed", e);
            }
        }
    }

    /** Runs a callback after the listener has had the deliveries that arrived so far. */
    void afterDeliveries(Callback callback) {
        if (!callbacks.offer(callback)) {
            callback.refused();
        }
    }

    private void deliver(RemoteDelivery<T> delivery) {
        if (delivery.isStale()) {
            return;
        }
        if (!open.get()) {
            settled(delivery.nack(Refusal.release()));
            return;
        }
        acks.listening();
        Object before =
                Correlation.enter(TraceScope.ofMessage(delivery.correlation(), delivery.headers()));
        try {
            delivery.convert(listener);
        } catch (RuntimeException e) {
            logUnreadable(e);
            settled(delivery.nack(UnreadablePayload.refusal(e), ExceptionText.of(e)));
            Correlation.leave(before);
            return;
        }
        SignalIds.Call signals = signalIds.enter(delivery.messageId());
        try {
            if (spec.autoAck()) {
                settled(delivery.ack());
            }
            CleanCall.run(() -> listener.listener().onDelivery(delivery));
        } catch (Exception | AssertionError | LinkageError | StackOverflowError e) {
            logRejection(e);
            settled(delivery.nack(Refusal.requeue(reason(e)), ExceptionText.of(e)));
        } finally {
            SignalIds.leave(signals);

            delivery.passed();
            Correlation.leave(before);
        }
    }

    private void logUnreadable(RuntimeException e) {
        if (warnings.allows()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0} cannot decode a message, and leaves it to a version that can: {1}",
                    name(),
                    LogText.message(UnreadablePayload.error(e)));
        }
    }

    private void logRejection(Throwable e) {
        LOG.log(
                System.Logger.Level.WARNING,
                "consumer '" + id + "' of queue '" + spec.queue() + "' rejects a message",
                LogText.of(e));
    }

    private static String reason(Throwable e) {
        String message = e.getMessage();
        return message == null ? e.getClass().getName() : message;
    }

    private static void settled(CompletionStage<Boolean> settling) {
        settling.exceptionally(
                failure -> {
                    LOG.log(
                            System.Logger.Level.DEBUG,
                            "a delivery was not settled and will come again",
                            failure);
                    return false;
                });
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public String name() {
        return "consumer '" + id + "' of queue '" + spec.queue() + "'";
    }

    @Override
    public String queue() {
        return spec.queue();
    }

    @Override
    public void request(int deliveries) {
        if (deliveries < 1) {
            throw MpregRequestException.field(
                    "deliveries", "must be at least 1, was " + deliveries);
        }
        connection.await(Request.op("credit").with("consumer", id).with("n", deliveries));
    }

    @Override
    public boolean isDistant() {
        return true;
    }

    @Override
    public CompletionStage<Boolean> readAhead(int deliveries) {
        Request credit =
                Request.op("credit")
                        .with("consumer", id)
                        .with("readAhead", Math.max(0, deliveries));
        return connection.ask(
                (deliveries == PAUSE ? credit.with("paused", true) : credit)
                        .onLink(connection.epoch()),
                reply -> reply.flag("set"));
    }

    /** Sends the batched acknowledgements. */
    void flush() {
        acks.flush();
    }

    /*
     * Stops the consumer. Buffered deliveries are released; the listener may still settle the ones it has.
     */
    void replaced() {
        if (quit()) {
            finished.complete(null);
        }
    }

    private boolean quit() {
        if (!open.compareAndSet(true, false)) {
            return false;
        }
        acks.flush();
        connection.registrations().remove(this);
        return true;
    }

    /** Ends the consumer at the node's request, after the deliveries that arrived earlier. */
    void endedBy(MpregException why) {
        // Removed at once, so that the next link does not restore it.
        connection.registrations().remove(this);
        if (!callbacks.offer(() -> fail(why))) {
            fail(why);
        }
    }

    private void fail(MpregException why) {
        if (quit()) {
            ended.accept(id, this);
            // The owner of a pull consumer learns it from its next take.
            LOG.log(
                    operation.equals(ConsumerForms.CONSUME)
                            ? System.Logger.Level.WARNING
                            : System.Logger.Level.DEBUG,
                    "the node has ended {0}: {1}",
                    name(),
                    why);
            finished.completeExceptionally(why);
        }
    }

    @Override
    public CompletionStage<Void> ended() {
        return finished;
    }

    @Override
    public void close() {
        if (quit()) {
            ended.accept(id, this);
            Deregistration.send(connection, Request.of(ConsumerForms.CANCEL, id));
            finished.complete(null);
        }
    }
}
