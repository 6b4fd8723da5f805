package io.mpreg.engine.queue.live;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.stream.StreamStart;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.queue.spi.ConsumerIdKind;
import io.mpreg.engine.queue.spi.ConsumerName;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.spi.client.ConsumerEnd;
import io.mpreg.engine.queue.spi.client.DeliverySink;
import io.mpreg.engine.queue.spi.client.NodeConsumer;
import io.mpreg.engine.queue.spi.client.PullGrant;
import io.mpreg.engine.queue.state.ConsumerState;
import io.mpreg.engine.queue.state.ConsumerState.Seat;
import io.mpreg.engine.queue.state.Copy;
import io.mpreg.engine.queue.state.DispatchOptions;
import io.mpreg.engine.queue.state.QueueState;
import java.lang.reflect.Type;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * A consumer on this node, from its start to its end. Its {@link DeliveryTask} calls the listener.
 */
public final class LocalConsumer extends ConsumerState implements NodeConsumer {

    public final LiveQueue live;
    final Map<String, String> details;
    private final String id;

    private final Optional<StreamStart> start;
    private final ClientContext context;
    private final Completions completions;
    private final Optional<String> otherNode;
    private final DeliveryTask task;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    /** The limit of a grant's bytes. */
    private final long maxBytes;

    /** The open grant of a pull consumer. It is set within the step that opens it. */
    private volatile @Nullable OpenGrant open;

    private volatile boolean truncated;

    /** Creates a consumer within a step. It joins its group, and is not attached yet. */
    LocalConsumer(LiveQueue live, QueueState state, Request request, Optional<StreamStart> start) {
        super(
                state.groups().join(request.group()),
                state.nameFor(
                        new ConsumerName(request.group(), request.id), request.client.idOwner()),
                request.spec.id().map(ConsumerIdKind::of).orElse(ConsumerIdKind.NONE),
                request.spec.exclusive(),
                prefetch(request.spec, live.shared().settings),
                request.options);
        this.live = live;
        this.maxBytes = request.client.maxUnsettledBytes();
        this.bytesLeft = maxBytes;
        this.id = request.id;
        this.start = start;
        this.context = request.client.context();
        this.completions = request.client.completions();
        this.otherNode = request.client.otherNode();
        this.task = new DeliveryTask(this, request);
        this.details = Map.of("queue", live.name(), "consumer", id);
    }

    /** The arguments of {@link LiveQueue#attach}. */
    record Request(
            ConsumerSpec spec,
            DispatchOptions options,
            String id,
            Client client,
            Type type,
            DeliverySink<? super LocalDelivery> listener) {
        String group() {
            return spec.group().orElse("");
        }
    }

    /**
     * The client that owns a consumer.
     *
     * @param pulls true if the consumer has credit only during a {@link #grant}
     */
    public record Client(
            ClientContext context,
            Completions completions,
            long maxUnsettledBytes,
            Optional<String> otherNode,
            Seat seat,
            boolean pulls,
            boolean longRetries,
            boolean longPauses) {
        /** Creates the client of a consumer whose settlements renew its credit. */
        public Client(
                ClientContext context,
                Completions completions,
                long maxUnsettledBytes,
                Optional<String> otherNode,
                Seat seat) {
            this(context, completions, maxUnsettledBytes, otherNode, seat, false, false, false);
        }

        /** Creates a client on this node, whose deliveries only the prefetch limits. */
        public Client(ClientContext context, Completions completions) {
            this(context, completions, Long.MAX_VALUE, Optional.empty(), Seat.NONE);
        }

        /** Returns this client for a consumer that follows its queue. */
        public Client at(Seat place) {
            return new Client(
                    context,
                    completions,
                    maxUnsettledBytes,
                    otherNode,
                    place,
                    pulls,
                    longRetries,
                    longPauses);
        }

        /** Returns this client for a pull consumer. */
        public Client pulling() {
            return new Client(
                    context,
                    completions,
                    maxUnsettledBytes,
                    otherNode,
                    seat,
                    true,
                    longRetries,
                    longPauses);
        }

        /** Returns this client for a consumer with or without long retries. */
        public Client retrying(boolean isLong) {
            return retrying(isLong, false);
        }

        /** Returns this client for a consumer that may also ask for long pauses. */
        public Client retrying(boolean isLong, boolean pausesLong) {
            return new Client(
                    context,
                    completions,
                    maxUnsettledBytes,
                    otherNode,
                    seat,
                    pulls,
                    isLong,
                    pausesLong);
        }

        /**
         * Returns the owner of the client's consumer ids. On an open node only users own theirs.
         */
        String idOwner() {
            return context.permissions().settings().secured()
                            || !context.caller().principal().isEmpty()
                    ? context.caller().owner()
                    : "";
        }
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public void noteGap() {
        truncated = true;
    }

    @Override
    public boolean truncated() {
        return truncated;
    }

    @Override
    public String queue() {
        return live.name();
    }

    @Override
    public Optional<StreamStart> start() {
        return start;
    }

    @Override
    public void request(int deliveries) {
        QueueArguments.atLeastOne("n", deliveries);
        live.run(s -> s.groups().addCredit(this, deliveries));
    }

    @Override
    public boolean isDistant() {
        return false;
    }

    @Override
    public CompletionStage<Boolean> readAhead(int deliveries) {
        live.run(s -> s.groups().setReadAhead(this, deliveries));
        return CompletableFuture.completedFuture(true);
    }

    /** Gives a pull consumer credit for some deliveries, once. Its former grant must have ended. */
    @Override
    public PullGrant grant(int max) {
        QueueArguments.atLeastOne("max", max);
        OpenGrant next = new OpenGrant();
        live.run(
                s -> {
                    if (open != null) {
                        throw new IllegalStateException("the former grant has not ended");
                    }
                    s.dispatcher().grant(this, max, maxBytes);
                    open = next;
                });
        return next;
    }

    @Override
    public CompletionStage<Void> ended() {
        return ended;
    }

    @Override
    public void end(ConsumerEnd how) {
        live.run(s -> s.detach(this, how));
        task.awaitListener();
        ended.complete(null);
    }

    /** Ends the consumer because its queue was deleted. */
    public void deleted() {
        live.run(s -> s.detach(this, ConsumerEnd.DELETED));
        task.awaitListener();
        MpregException why =
                MpregException.of(
                        ErrorCode.NOT_FOUND,
                        "queue '" + queue() + "' was deleted, and with it consumer '" + id + "'",
                        Map.of("queue", queue(), "consumer", id));
        reportEnd(why);
    }

    @Override
    public void disconnect(MpregException why) {
        live.run(s -> s.detach(this, ConsumerEnd.LOST));
        reportEnd(why);
    }

    /** Reports that a later stay of the same consumer has taken the place of this one. */
    void superseded() {
        reportEnd(
                MpregException.of(
                        ErrorCode.UNAVAILABLE, "consumer '" + id + "' has attached again"));
    }

    /**
     * Ends the consumer for an operator. Its listener may be stuck, so this does not wait for it.
     */
    public void disconnect() {
        disconnect(
                MpregException.of(
                        ErrorCode.CONFLICT,
                        "an operator has disconnected consumer '"
                                + id
                                + "' from queue '"
                                + queue()
                                + "'",
                        Map.of("queue", queue(), "consumer", id)));
    }

    /** Returns the node of the listener, if that is another one. */
    public Optional<String> otherNode() {
        return otherNode;
    }

    public Caller caller() {
        return context.caller();
    }

    void reportEnd(MpregException why) {
        Runnable fail = () -> ended.completeExceptionally(why);
        try {
            context.callbacks().execute(fail);
        } catch (RuntimeException e) {
            // The application is stopping and its executor refuses tasks, so report the end on this
            // thread.
            fail.run();
        }
    }

    @Override
    protected LocalDelivery newDelivery(Copy copy, long number) {
        return new LocalDelivery(this, copy, number);
    }

    @Override
    protected LocalDelivery newLeasedDelivery(Copy copy, long number, MessageContent envelope) {
        LocalDelivery delivery = newDelivery(copy, number);
        delivery.leased(envelope);
        return delivery;
    }

    @Override
    protected LocalDelivery newUrgentDelivery(StoredMessage message, long number, long now) {
        return new LocalDelivery(this, number, message, now);
    }

    private static int prefetch(ConsumerSpec spec, QueueEngineSettings defaults) {
        int asked = spec.prefetch() > 0 ? spec.prefetch() : defaults.prefetch();
        return Math.min(asked, ConsumerSpec.MAX_PREFETCH);
    }

    /** Records that the listener has refused the sender of a message. */
    void recordDenial(LocalDelivery delivery, String reason) {
        context.permissions()
                .recordWithheld(delivery.principal().orElse(""), Action.SEND, queue(), reason);
    }

    public <T> CompletionStage<T> forApplication(CompletableFuture<T> outcome) {
        return completions.forApplication(outcome);
    }

    @Override
    protected void wake() {
        task.wake();
    }

    /** Counts deliveries for the open grant. Only the delivering task calls it. */
    void granted(int count) {
        Objects.requireNonNull(open).given += count;
    }

    /** Ends the open grant. Only the delivering task calls it. */
    void endGrant() {
        Objects.requireNonNull(open).end();
    }

    /** Returns the text by which a failure of the listener rejects a delivery. */
    public static String reason(Throwable e) {
        String message = e.getMessage();
        return message == null || message.isEmpty() ? e.getClass().getName() : message;
    }

    private final class OpenGrant implements PullGrant {
        private final CompletableFuture<Integer> result = new CompletableFuture<>();

        /** Used only by the delivering task. */
        private int given;

        @Override
        public void drain() {
            live.run(
                    s -> {
                        if (open == this) {
                            s.dispatcher().drain(LocalConsumer.this);
                        }
                    });
        }

        @Override
        public CompletableFuture<Integer> ended() {
            return result;
        }

        void end() {
            open = null;
            // A queue that is moving delivers nothing although it may have messages. Fail the empty
            // take, so that the consumer does not conclude that the queue is empty.
            if (given == 0 && (live.isLeaving() || live.isClosed())) {
                result.completeExceptionally(live.moving());
            } else {
                result.complete(given);
            }
        }
    }
}
