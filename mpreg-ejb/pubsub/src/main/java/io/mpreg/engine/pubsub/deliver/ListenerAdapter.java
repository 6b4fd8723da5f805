package io.mpreg.engine.pubsub.deliver;

import io.mpreg.api.Correlation;
import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.Message;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.spi.CleanCall;
import io.mpreg.api.spi.TraceScope;
import io.mpreg.api.topic.MessageListener;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.OpenRights;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.monitor.Spans;
import io.mpreg.engine.pubsub.buffer.DeliveryBatch;
import io.mpreg.engine.pubsub.event.DeliveryRecorder;
import io.mpreg.engine.pubsub.event.ExchangeEvents;
import io.mpreg.engine.pubsub.event.SubscriptionOwner;
import io.mpreg.engine.pubsub.spi.BatchedListener;
import io.mpreg.engine.pubsub.spi.StoringListener;
import io.mpreg.engine.pubsub.spi.SubscriptionTerms;
import io.mpreg.engine.route.ControlView;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.wire.queue.UnreadablePayload;
import io.mpreg.wire.rpc.CallDenial;
import io.mpreg.wire.rpc.SignalIds;
import io.mpreg.wire.text.LogText;
import io.mpreg.wire.topic.KeptListener;
import io.mpreg.wire.topic.ListenerStop;
import io.mpreg.wire.topic.Rejection;
import io.mpreg.wire.trace.CarriedValues;
import io.mpreg.wire.trace.ThreadScope;
import java.lang.System.Logger;
import java.lang.reflect.Type;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Calls the listener of a subscription: decodes payloads, contains its failures, and signals the
 * end.
 */
public final class ListenerAdapter {

    private static final Logger LOG = System.getLogger(ListenerAdapter.class.getName());

    private final ExchangeContext shared;
    private final ClientContext context;
    private final String id;
    private final Type type;
    private final boolean skipsOtherCases;
    private final SignalIds signalIds;
    private final MessageListener<Object> listener;
    private final @Nullable BatchedListener batched;

    // Created at the first delivery; confined to the delivering thread.
    private @Nullable Map<String, String> details;

    // The last timestamp, cached because many messages share it; confined to the delivering thread.
    private Instant instant = Instant.EPOCH;
    private long millis;

    /**
     * Whether the listener has thrown a {@link ListenerStop}; confined to the delivering thread.
     */
    private boolean stopped;

    /** The error of the message in hand; confined to the delivering thread. */
    private @Nullable String decodingError;

    /** The failure of the listener for that message; confined to the delivering thread. */
    private @Nullable Throwable thrown;

    // Guarded by this.
    private boolean ended;
    private @Nullable MpregException failure;
    private @Nullable CompletableFuture<Void> endStage;
    private OpenRights.@Nullable Watch watch;
    private @Nullable MpregException revocation;

    public ListenerAdapter(
            ExchangeContext shared,
            ClientContext context,
            String id,
            Type type,
            boolean skipsOtherCases,
            MessageListener<Object> listener,
            SignalIds signalIds) {
        this.signalIds = signalIds;
        this.shared = shared;
        this.context = context;
        this.id = id;
        this.type = type;
        this.skipsOtherCases = skipsOtherCases;
        this.listener = listener;
        this.batched = batched(listener);
    }

    /** Returns whether the subscriber has {@link EditionOption#NAMES_YIELD}. */
    public boolean yields() {
        return context.codec().edition().has(EditionOption.NAMES_YIELD)
                || (batched != null && batched.yields());
    }

    private static @Nullable BatchedListener batched(MessageListener<?> listener) {
        return listener instanceof BatchedListener recipient ? recipient : null;
    }

    /**
     * Gives a guaranteed message to a listener that stores it; returns false for any other
     * listener.
     */
    boolean store(UnifiedMessage message) {
        if (!(batched instanceof StoringListener storing)) {
            return false;
        }
        CompletableFuture<StorageReport> report = new CompletableFuture<>();
        StorageOutcomes outcomes = shared.outcomes();
        if (outcomes != null) {
            outcomes.storing(this, report);
            shared.detours.add(report);
        }
        shared.sequencer.defer(
                () -> {
                    DeliveryRecorder deliveries = new DeliveryRecorder(shared.events);
                    deliveries.begin(1);
                    deliveries.add(message, false, Map.of("subscription", id));
                    deliveries.end();
                    StorageReport.of(shared.node.node(), storing.store(message))
                            .thenAccept(report::complete);
                });
        return true;
    }

    public Executor executor() {
        return context.callbacks();
    }

    public String id() {
        return id;
    }

    /** Returns whether control events about other users must be redacted for this listener. */
    public boolean isRestricted() {
        return !context.permissions().isUnrestricted();
    }

    /** Returns a message as the listener's user may see it. */
    public UnifiedMessage view(UnifiedMessage message) {
        return ControlView.of(message, context.permissions());
    }

    /** Returns whether the listener's user must not get a message. */
    public boolean hides(UnifiedMessage message) {
        return ControlView.hides(message, context.permissions());
    }

    public SubscriptionOwner owner() {
        return SubscriptionOwner.of(context.caller(), batched == null ? "" : batched.client());
    }

    /**
     * Returns a stage that completes at the end, exceptionally if the node ended the subscription.
     */
    public CompletionStage<Void> ended() {
        CompletableFuture<Void> stage;
        boolean now;
        synchronized (this) {
            stage = endStage == null ? new CompletableFuture<>() : endStage;
            endStage = stage;
            now = ended;
        }
        if (now) {
            complete(stage);
        }
        return stage;
    }

    /**
     * Ends the subscription with a denial as soon as its subscriber has lost the right to it.
     *
     * @param unsubscribe ends the subscription as its subscriber would
     */
    public void endWithRight(SubscriptionTerms terms, Runnable unsubscribe) {
        Permissions permissions = context.permissions();
        OpenRights.Watch made =
                permissions.watch(
                        terms.recheck(permissions),
                        why -> {
                            synchronized (this) {
                                revocation = why;
                            }
                            unsubscribe.run();
                        });
        synchronized (this) {
            if (ended) {
                made.close();
            } else {
                watch = made;
            }
        }
    }

    /**
     * Signals the end; later calls do nothing.
     *
     * @param reason the node's reason; null if the subscriber left or the node stops
     */
    public void end(@Nullable MpregException reason) {
        CompletableFuture<Void> stage;
        MpregException why;
        synchronized (this) {
            if (ended) {
                return;
            }
            ended = true;
            why = reason == null ? revocation : reason;
            failure = why;
            stage = endStage;
            if (watch != null) {
                watch.close();
            }
        }
        if (batched != null && why != null) {
            batched.ended(why);
        }
        if (stage == null) {
            return;
        }
        try {
            executor().execute(() -> complete(stage));
        } catch (RuntimeException e) {
            // The application is stopping; do not leave its threads waiting.
            complete(stage);
        }
    }

    private void complete(CompletableFuture<Void> stage) {
        MpregException why;
        synchronized (this) {
            why = failure;
        }
        if (why == null) {
            stage.complete(null);
        } else {
            stage.completeExceptionally(why);
        }
    }

    /**
     * Delivers messages as long as this is the current listener, and catches anything that it
     * throws.
     *
     * @return the number of delivered messages
     */
    public int deliver(DeliveryBatch batch, DeliveryRecorder deliveries, BooleanSupplier still) {
        return deliver(batch, deliveries, still, (error, index) -> {}, (failure, index) -> {});
    }

    /**
     * Delivers messages, and reports the error and the index of each that cannot be decoded, or for
     * which the listener fails.
     */
    public int deliver(
            DeliveryBatch batch,
            DeliveryRecorder deliveries,
            BooleanSupplier still,
            ObjIntConsumer<String> unreadable,
            ObjIntConsumer<Throwable> failures) {
        if (batch.count() == 0) {
            return 0;
        }
        if (batched != null) {
            return still.getAsBoolean() ? deliver(batched, batch, deliveries) : 0;
        }
        int done = 0;
        Object outer = Correlation.enterBatch();
        try {
            while (done < batch.count() && still.getAsBoolean()) {
                UnifiedMessage message = batch.get(done);
                if (message.headers().values().containsKey(Headers.TRACE_PARENT)) {
                    deliverTraced(message, batch.isReplayed(done), deliveries);
                } else {
                    Correlation.enter(
                            ThreadScope.carrying(
                                    ExchangeEvents.correlation(message),
                                    CarriedValues.in(message.headers().values())));
                    deliver(message, batch.isReplayed(done), deliveries);
                }
                if (stopped) {
                    break;
                }
                if (decodingError != null) {
                    unreadable.accept(decodingError, done);
                    decodingError = null;
                }
                if (thrown != null) {
                    failures.accept(thrown, done);
                    thrown = null;
                }
                done++;
            }
        } finally {
            Correlation.leave(outer);
        }
        count(batch, done);
        return done;
    }

    private void count(DeliveryBatch batch, int delivered) {
        if (context.traffic().isDirect()) {
            long bytes = 0;
            for (int i = 0; i < delivered; i++) {
                bytes += batch.get(i).payload().weight();
            }
            context.traffic().delivered(delivered, bytes);
        }
    }

    private int deliver(BatchedListener to, DeliveryBatch batch, DeliveryRecorder deliveries) {
        deliveries.addAll(batch, details());
        Spans spans = shared.monitor.spans();
        for (int i = 0; spans != null && i < batch.count(); i++) {
            spans.record(
                    Spans.Step.DELIVER,
                    batch.get(i).topic().value(),
                    batch.get(i).headers(),
                    0,
                    true);
        }
        try {
            to.onMessages(batch);
        } catch (Throwable e) {
            failed(batch.get(0), e);
        }
        return batch.count();
    }

    private void deliverTraced(
            UnifiedMessage message, boolean replayed, DeliveryRecorder deliveries) {
        Spans.OpenSpan span =
                shared.monitor.span(
                        Spans.Step.DELIVER,
                        message.topic().value(),
                        message.headers(),
                        message.correlationId());
        Object correlation = ExchangeEvents.correlation(message);
        Object scope = TraceScope.ofMessage(correlation, message.headers());
        Object before =
                Correlation.enter(span == null ? scope : TraceScope.of(scope, span.context()));
        try {
            boolean handled = deliver(message, replayed, deliveries);
            if (span != null) {
                span.end(handled ? "" : Spans.REJECTED);
            }
        } finally {
            Correlation.leave(before);
        }
    }

    /** Returns whether the listener has handled the message. */
    private boolean deliver(UnifiedMessage message, boolean replayed, DeliveryRecorder deliveries) {
        Object body;
        try {
            body = body(message.payload());
        } catch (RuntimeException e) {
            if (skipsOtherCases && UnreadablePayload.isOtherCase(e)) {
                return true;
            }
            unreadable(message, e);
            return false;
        }
        deliveries.add(message, replayed, details());
        CleanCall clean = CleanCall.begin();
        SignalIds.Call signals = signalIds.enter(message.id());
        try {
            KeptListener.call(
                    listener,
                    new Message<>(
                            message.id(),
                            message.topic().value(),
                            body,
                            message.payload(),
                            message.headers(),
                            instant(message.timestamp()),
                            replayed),
                    message.guarantee() != Guarantee.FIRE_AND_FORGET);
            return true;
        } catch (Throwable e) {
            failed(message, e);
            return false;
        } finally {
            SignalIds.leave(signals);

            clean.end();
        }
    }

    /** Returns whether the listener belongs to an application in the node's JVM. */
    public boolean isInProcess() {
        return context.caller().origin() == Caller.Origin.LOCAL;
    }

    /** Returns whether a persistent name repeats a guaranteed message for which it fails. */
    public boolean retries() {
        return batched == null
                ? context.codec().edition().has(EditionOption.LONG_RETRIES)
                : batched.retries();
    }

    /** Returns whether such a message leaves the name before that is full. */
    public boolean setsAside() {
        return batched == null
                ? context.codec().edition().has(EditionOption.SET_ASIDE)
                : batched.setsAside();
    }

    public Rejection rejection(Throwable failure) {
        return Rejection.of(listener, failure);
    }

    /** Returns whether the listener takes whole batches. */
    public boolean isBatched() {
        return batched != null;
    }

    /**
     * Returns whether guaranteed messages stay until the listener's client has acknowledged them.
     */
    public boolean acknowledges() {
        return batched != null && batched.acknowledges();
    }

    /** Returns whether the listener's client has lost its connection. */
    public boolean isDisconnected() {
        return batched != null && !batched.isConnected();
    }

    /** Returns whether an acknowledgement of the listener's client can still come. */
    public boolean mayAcknowledge() {
        return batched != null && batched.acknowledges() && batched.isConnected();
    }

    /** Returns whether the listener's client handles what was sent to the one that it replaces. */
    public boolean continues() {
        return batched != null && batched.continues();
    }

    /** Returns whether the listener takes no more messages, because its application stops. */
    public boolean hasStopped() {
        return stopped;
    }

    /** Returns whether the listener takes messages on the calling thread. */
    boolean isPrompt() {
        return batched != null && batched.isPrompt();
    }

    private Instant instant(long timestamp) {
        if (timestamp != millis) {
            instant = Instant.ofEpochMilli(timestamp);
            millis = timestamp;
        }
        return instant;
    }

    private Map<String, String> details() {
        Map<String, String> made = details;
        if (made == null) {
            made = Map.of("subscription", id);
            details = made;
        }
        return made;
    }

    private @Nullable Object body(Payload payload) {
        return type == Payload.class ? payload : context.codec().decode(payload, type);
    }

    /** Reports a message that is skipped because it cannot be read. */
    private void unreadable(UnifiedMessage message, RuntimeException e) {
        decodingError = UnreadablePayload.waits(e) ? UnreadablePayload.error(e) : null;
        shared.events.unreadable.increment();
        String code = e instanceof MpregException known ? known.code().id() : "MPREG-2002";
        if (shared.events.warnings.allows()) {
            LOG.log(
                    Logger.Level.WARNING,
                    "subscription '"
                            + LogText.of(id)
                            + "'"
                            + owner()
                            + " cannot read message "
                            + message.id()
                            + " on '"
                            + message.topic()
                            + "' as "
                            + type.getTypeName(),
                    LogText.of(e));
        }
        shared.events.controlEvents.failed(
                id, context.caller().principal(), message, code, String.valueOf(e.getMessage()));
    }

    private void failed(UnifiedMessage message, Throwable e) {
        if (e instanceof ListenerStop) {
            stopped = true;
            return;
        }
        if (CallDenial.is(e) && !message.topic().isControl()) {
            context.permissions()
                    .recordWithheld(
                            message.headers().principal().orElse(""),
                            Action.PUBLISH,
                            message.topic().value(),
                            String.valueOf(e.getMessage()));
            return;
        }
        shared.events.failed.increment();
        thrown = e;

        if (shared.events.warnings.allows()) {
            LOG.log(
                    Logger.Level.WARNING,
                    "the listener of subscription '"
                            + LogText.of(id)
                            + "'"
                            + owner()
                            + " failed on message "
                            + message.id()
                            + " on '"
                            + message.topic()
                            + "'; "
                            + shared.events.failed.sum()
                            + " such failures on this node so far",
                    LogText.of(e));
        }
    }
}
