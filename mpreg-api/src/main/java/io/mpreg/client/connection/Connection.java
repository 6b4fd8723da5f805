package io.mpreg.client.connection;

import io.mpreg.api.Attachment;
import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregAccessException;
import io.mpreg.api.MpregException;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.spi.RefusedStage;
import io.mpreg.client.ClientThreads;
import io.mpreg.client.ConnectionState;
import io.mpreg.client.link.Connector;
import io.mpreg.client.link.Link;
import io.mpreg.client.request.ClientFailures;
import io.mpreg.client.request.LinkTerms;
import io.mpreg.client.request.Request;
import io.mpreg.concurrent.AdaptivePoll;
import io.mpreg.wire.Fields;
import io.mpreg.wire.bin.Feature;
import io.mpreg.wire.form.Operation;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Requests and replies over one link at a time. When the link breaks, the connection opens a new
 * one and restores all registrations.
 *
 * <p>Without a link, a request waits for one for a limited time. A request in flight fails when its
 * link breaks, because the node may have carried it out.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class Connection implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(Connection.class.getName());

    private static final String LOST = "the connection is lost";
    private static final Duration DRAIN_POLL = Duration.ofMillis(20);
    private static final Duration FLUSH_TIME = Duration.ofSeconds(5);
    private static final Duration REPLY_POLL = Duration.ofNanos(120_000);

    private final Connector connector;
    private final ClientSettings settings;
    private final ClientThreads threads;
    private final PendingRequests pending;
    private final Backoff backoff;
    private final AdaptivePoll replyPoll;
    private final RestorableSet registrations = new RestorableSet();
    private final StateObservers observers;
    private final Object lock = new Object();
    private volatile PushHandler pushes = PushHandler.NONE;
    private volatile ConnectionState state = ConnectionState.CONNECTING;
    private volatile NodeInfo node = HelloReply.UNKNOWN;
    private volatile long epoch;
    private @Nullable Attempt current;

    /** The current attempt, once it is ready for the application's requests. */
    private volatile @Nullable Attempt usable;

    private Runnable retry = () -> {};

    /** The reason for having no link. */
    private volatile MpregException lastFailure =
            ClientFailures.unavailable("it has not answered yet");

    public Connection(Connector connector, ClientSettings settings, ClientThreads threads) {
        this.connector = connector;
        this.settings = settings;
        this.threads = threads;
        this.observers = new StateObservers(threads.callbacks());
        this.pending = new PendingRequests(settings.openRequests(), threads);
        this.replyPoll = new AdaptivePoll(threads::nanos, REPLY_POLL);
        this.backoff = new Backoff(settings.firstRetry(), settings.longestRetry());
    }

    /** Starts connecting. */
    public void start(PushHandler target) {
        pushes = target;
        connect();
    }

    public ConnectionState state() {
        return state;
    }

    public int openRequests() {
        Attempt attempt = usable;
        return pending.all().size() + (attempt == null ? 0 : attempt.unconfirmed.open());
    }

    public NodeInfo node() {
        return node;
    }

    public Connector connector() {
        return connector;
    }

    /** Returns whether the node is in this process. */
    public boolean isBridged() {
        return connector.attachment() == Attachment.BRIDGED;
    }

    public ClientThreads threads() {
        return threads;
    }

    /** Returns whether the node on the current link supports an optional feature. */
    public boolean supports(String feature) {
        Attempt attempt = usable;
        return attempt != null && attempt.terms.features().contains(feature);
    }

    /** Returns the number of the current link. Ids received on one link are invalid on the next. */
    public long epoch() {
        return epoch;
    }

    /** Returns the default request timeout. */
    public Duration timeout() {
        return settings.timeout();
    }

    public void observe(Consumer<ConnectionState> observer) {
        observers.observe(observer);
    }

    /** Returns the registrations that are restored on each new link. */
    public RestorableSet registrations() {
        return registrations;
    }

    /** Runs an operation at the node, and waits for its reply. */
    public <Q, R> R call(Operation<Q, R> operation, Q request) {
        CompletionStage<Fields> reply = request(Request.of(operation, request));
        return operation.reply().read(ClientFailures.awaitNewOperation(operation.name(), reply));
    }

    /** Starts an operation at the node. The stage completes as that of {@link #ask}. */
    public <Q, R> CompletionStage<R> callAsync(Operation<Q, R> operation, Q request) {
        return ask(Request.of(operation, request), operation.reply()::read);
    }

    /**
     * Sends a request. The stage completes on the reader thread, so do not give it to an
     * application.
     */
    public CompletionStage<Fields> request(Request request) {
        return request(request, settings.timeout());
    }

    public CompletionStage<Fields> request(Request request, Duration timeout) {
        Reply.Raw reply = new Reply.Raw(this::beforeBlocking);
        MpregException refusal = begin(request, timeout, reply);
        return refusal == null ? reply : new RefusedStage<>(refusal);
    }

    /**
     * Sends a request and maps its reply. The stage completes as a callback under the caller's
     * correlation id, or at once if the client refuses the request.
     */
    public <T> CompletionStage<T> ask(Request request, Function<Fields, T> made) {
        return ask(request, settings.timeout(), made);
    }

    /** Like {@link #ask(Request, Function)}, with a timeout of its own. */
    public <T> CompletionStage<T> ask(Request request, Duration timeout, Function<Fields, T> made) {
        return begun(
                request,
                timeout,
                new Reply.Mapped<>(this, reply -> made.apply(Reply.fields(reply))));
    }

    /**
     * Like {@link #ask(Request, Function)}, but maps the value of a binary reply, or the fields of
     * a JSON reply.
     */
    public <T> CompletionStage<T> askDecoded(Request request, Function<Object, T> made) {
        return begun(request, settings.timeout(), new Reply.Mapped<>(this, made));
    }

    /**
     * Sends a request whose reply nobody waits for.
     *
     * @return false if there is no link, or too many such requests are unanswered
     */
    public boolean sendUnconfirmed(Request request, int bytes) {
        Attempt attempt = usable;
        Link way = attempt == null ? null : attempt.link;
        if (attempt == null || way == null || !attempt.takesAtOnce(request)) {

            return false;
        }
        return attempt.unconfirmed.send(request, bytes, way, attempt.terms);
    }

    private <T> CompletionStage<T> begun(Request request, Duration timeout, Reply.Mapped<T> reply) {
        MpregException refusal = begin(request, timeout, reply);
        return refusal == null ? reply : new RefusedStage<>(refusal);
    }

    /**
     * Sends a message that has no reply, unless its link has closed.
     *
     * @param since the {@link #epoch} of the link
     * @param alone true if no further message is expected soon
     * @throws MpregException if the link refuses the message
     */
    public void sendOneWay(long since, Request message, boolean alone) {
        Attempt attempt = usable;
        if (attempt != null && attempt.number == since) {
            attempt.sendOneWay(message, alone);
        }
    }

    /*
     * Returns the refusal, or null if the request was accepted.
     */
    private @Nullable MpregException begin(Request request, Duration timeout, Reply reply) {
        if (state == ConnectionState.CLOSED) {
            return ClientFailures.unavailable("the client to " + connector.target() + " is closed");
        }
        try {
            Attempt attempt = usable;
            if (attempt != null && !attempt.takesAtOnce(request)) {
                attempt = null;
            }
            if (attempt == null && isTooLate(request)) {
                return ClientFailures.unavailable(LOST);
            }
            PendingRequests.Entry entry = pending.add(request, timeout, reply, attempt);
            if (attempt != null) {
                attempt.sendClaimed(entry);
            } else {
                entry.park(settings.connectTimeout(), connector.target(), () -> lastFailure);
                recheck(entry);
            }
            return null;
        } catch (MpregException e) {
            return e;
        }
    }

    /** Runs a callback on a callback thread, or on the reader thread if it is quick. */
    public void run(Runnable action, InlineEligibility eligibility) {
        Attempt attempt = usable;
        if (attempt != null) {
            attempt.leader.run(action, eligibility);
        } else {
            threads.callbacks().execute(action);
        }
    }

    /**
     * Signals that the calling thread is about to wait for a reply, and polls briefly if that is
     * the only one due.
     */
    void beforeBlocking(BooleanSupplier arrived) {
        Attempt attempt = usable;
        if (attempt != null) {
            attempt.leader.beforeBlocking();
            if (pending.size() == 1) {
                replyPoll.until(arrived);
            }
        }
    }

    /*
     * Returns whether the request is bound to a closed link, as opposed to one that is not ready yet.
     */
    private boolean isTooLate(Request request) {
        synchronized (lock) {
            return current == null ? request.isBound() : !request.isFor(current.number);
        }
    }

    /**
     * Holds new requests for the next link, and closes the current one when its requests are
     * answered.
     */
    public void drainLink() {
        Attempt attempt;
        synchronized (lock) {
            attempt = current;
        }
        if (attempt != null) {
            attempt.draining = true;
            attempt.endWhenDrained(settings.timeout());
        }
    }

    /** Closes the current link as if it had broken. */
    void dropLink() {
        Attempt attempt = usable;
        if (attempt != null) {
            attempt.end();
        }
    }

    /**
     * Sends a request that restores a registration, before the link is ready for other requests.
     */
    public CompletionStage<Fields> requestEarly(Request request) {
        Attempt attempt;
        synchronized (lock) {
            attempt = current;
        }
        return attempt == null
                ? CompletableFuture.failedFuture(ClientFailures.unavailable(LOST))
                : attempt.direct(request);
    }

    /** A link may have opened, or the client closed, while the request was being parked. */
    private void recheck(PendingRequests.Entry entry) {
        Attempt attempt = usable;
        if (attempt != null) {
            attempt.sendParked();
        } else if (state == ConnectionState.CLOSED) {
            entry.fail(ClientFailures.unavailable("the client is closed"));
        }
    }

    private void connect() {
        Attempt attempt;
        synchronized (lock) {
            if (state == ConnectionState.CLOSED) {
                return;
            }
            attempt = new Attempt(++epoch);
            current = attempt;
        }
        CompletionStage<Link> opening;
        try {
            opening = connector.open(attempt);
        } catch (RuntimeException e) {
            attempt.closed(String.valueOf(e.getMessage()));
            return;
        }
        opening.whenComplete(
                (link, failure) -> {
                    if (failure != null) {
                        MpregException why = ClientFailures.unwrapped(failure);
                        logIfNew(why);
                        attempt.closed(String.valueOf(why.getMessage()));
                        lastFailure = why;
                        refused(why);
                    } else {
                        attempt.opened(link);
                    }
                });
    }

    /** Logs a refusal, which a client that only listens would not notice otherwise. */
    private void logIfNew(MpregException why) {
        if (why instanceof MpregAccessException && why.code() != lastFailure.code()) {
            LOG.log(System.Logger.Level.WARNING, "{0}", why.toString());
        }
    }

    /** Fails waiting requests at once if waiting cannot help, as with wrong credentials. */
    private void refused(MpregException why) {
        if (why.code() != ErrorCode.UNAVAILABLE && why.code() != ErrorCode.INTERNAL) {
            pending.all().forEach(entry -> entry.fail(why));
        }
    }

    @Override
    public void close() {
        Attempt open = usable;
        if (open != null) {
            open.flushUnconfirmed();
        }
        Attempt last;
        synchronized (lock) {
            if (state == ConnectionState.CLOSED) {
                return;
            }
            state = ConnectionState.CLOSED;
            observers.changed(ConnectionState.CLOSED);
            last = current;
            current = null;
            usable = null;
            retry.run();
        }
        if (last != null) {
            last.end();
        }
        pending.all()
                .forEach(entry -> entry.fail(ClientFailures.unavailable("the client is closed")));
    }

    /** The life of one link, from the attempt to open it. */
    private final class Attempt implements Link.Inbound {

        private final long number;
        private volatile @Nullable Link link;
        private volatile boolean over;
        private volatile boolean draining;

        /** True once the requests that waited for this link are sent. */
        private volatile boolean caughtUp;

        private final LeaderFollower leader = new LeaderFollower(threads);
        private final UnconfirmedRequests unconfirmed = new UnconfirmedRequests(connector.target());
        private final FrameDispatcher dispatcher =
                new FrameDispatcher(
                        pending, unconfirmed, pushes, leader, connector.target(), () -> !over);
        private final Heartbeat heartbeat =
                new Heartbeat(
                        threads,
                        settings.missedBeats(),
                        connector.target(),
                        () -> direct(Request.op("ping")),
                        this::end);

        /** The heartbeat interval, which the client adopts from the node. */
        private volatile Duration heartbeatInterval = settings.heartbeat();

        private volatile LinkTerms terms = LinkTerms.NONE;

        Attempt(long number) {
            this.number = number;
        }

        void opened(Link made) {
            link = made;
            if (over) {
                made.close();
                return;
            }
            Request hello =
                    Request.op("hello")
                            .with("client", settings.application())
                            .with("packFrom", settings.packFrom())
                            .unlessEmpty("features", made.isBinary() ? Feature.ALL : List.of());
            direct(hello)
                    .thenAccept(this::greeted)
                    .thenCompose(
                            ignored ->
                                    registrations.restoreAll(
                                            connector.target(), threads, () -> !over))
                    .whenComplete(
                            (done, failure) -> {
                                if (failure == null) {
                                    ready(made);
                                } else {
                                    LOG.log(
                                            System.Logger.Level.DEBUG,
                                            "the hello request failed",
                                            failure);
                                    end("the hello request failed: " + failure.getMessage());
                                }
                            });
        }

        private void greeted(Fields reply) {
            HelloReply greeting = HelloReply.of(reply, heartbeatInterval, settings.packFrom());
            node = greeting.node();
            heartbeatInterval = greeting.heartbeat();
            terms = greeting.terms();
        }

        private void ready(Link made) {
            synchronized (lock) {
                if (current != this || over) {
                    made.close();
                    return;
                }
                state = ConnectionState.CONNECTED;
                // Under the lock, so that observers see the changes in order.
                observers.changed(ConnectionState.CONNECTED);
                usable = this;
                backoff.reset();
            }
            heartbeat.start(heartbeatInterval);
            sendParked();
            caughtUp = true;
        }

        /* A new request must not pass those that have waited. */
        boolean takesAtOnce(Request request) {
            return (caughtUp && !draining) || request.isBound();
        }

        synchronized void sendParked() {
            if (!draining) {
                pending.all().forEach(this::sendOnce);
            }
        }

        /** Waits briefly until the node has handled the unconfirmed requests, or else logs them. */
        void flushUnconfirmed() {
            if (unconfirmed.open() > 0 && !answersPing() && !over) {
                unconfirmed.linkLost();
            }
        }

        /* The node handles the requests of a link in order. */
        private boolean answersPing() {
            leader.beforeBlocking();
            try {
                direct(Request.op("ping"))
                        .toCompletableFuture()
                        .get(FLUSH_TIME.toMillis(), TimeUnit.MILLISECONDS);
                return true;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return false;
            } catch (ExecutionException | TimeoutException e) {
                return false;
            }
        }

        /**
         * Ends the link once its requests are answered. Acknowledgements do not count: they never
         * cease, and their deliveries return to the queue.
         *
         * @param patience the time left for unconfirmed requests, which have no timeout of their
         *     own
         */
        void endWhenDrained(Duration patience) {
            threads.after(
                    DRAIN_POLL,
                    () -> {
                        if ((!over && unconfirmed.open() > 0 && !patience.isNegative())
                                || pending.all().stream()
                                        .anyMatch(
                                                entry ->
                                                        entry.isCarriedBy(this)
                                                                && entry.isFor(number + 1))) {
                            endWhenDrained(patience.minus(DRAIN_POLL));
                        } else {
                            end("the node is leaving");
                        }
                    });
        }

        /** Sends a request of the connection itself, even if the link is not ready. */
        private CompletionStage<Fields> direct(Request request) {
            Reply.Raw reply = new Reply.Raw(Connection.this::beforeBlocking);
            sendOnce(pending.addAlways(request, settings.timeout(), reply));
            return reply;
        }

        void sendOnce(PendingRequests.Entry entry) {
            if (entry.claim()) {
                sendClaimed(entry);
            }
        }

        void sendClaimed(PendingRequests.Entry entry) {
            if (entry.isFor(number)) {
                send(entry);
            } else {
                entry.fail(ClientFailures.unavailable(LOST));
            }
        }

        void send(PendingRequests.Entry entry) {
            Link way = link;
            if (way == null || over) {
                entry.fail(ClientFailures.unavailable(LOST));
                return;
            }
            entry.sending(this);
            try {
                entry.sendOver(way, terms);
            } catch (MpregException e) {
                entry.fail(e);
            }
            if (over) {
                entry.fail(ClientFailures.unavailable(LOST));
            }
        }

        void sendOneWay(Request message, boolean alone) {
            Link way = link;
            if (way != null && !over) {
                message.limitTo(terms);
                way.send(message, 0, alone);
            }
        }

        @Override
        public void reads(BooleanSupplier other) {
            leader.begin(other);
        }

        @Override
        public boolean hasRead() {
            return leader.work();
        }

        @Override
        public void frame(byte[] utf8) {
            heartbeat.heard();
            dispatcher.frame(utf8);
        }

        @Override
        public void binary(byte[] array, int from, int to) {
            heartbeat.heard();
            dispatcher.binary(array, from, to);
        }

        void end() {
            end("closed by the client");
        }

        private void end(String reason) {
            Link way = link;
            closed(reason);
            if (way != null) {
                way.close();
            }
        }

        @Override
        public void closed(String reason) {
            boolean wasOpen;
            synchronized (lock) {
                if (over) {
                    return;
                }
                over = true;
                lastFailure = ClientFailures.unavailable(reason);
                heartbeat.stop();
                wasOpen = state == ConnectionState.CONNECTED && current == this;
                if (wasOpen) {
                    observers.changed(ConnectionState.CONNECTING);
                }
                if (state != ConnectionState.CLOSED && current == this) {
                    state = ConnectionState.CONNECTING;
                    current = null;
                    usable = null;
                    Duration wait = backoff.next();
                    retry = threads.after(wait, Connection.this::connect);
                }
            }
            for (PendingRequests.Entry entry : pending.all()) {
                if (entry.isCarriedBy(this)) {
                    entry.fail(
                            ClientFailures.unavailable(
                                    "the connection to "
                                            + connector.target()
                                            + " was lost: "
                                            + reason));
                }
            }
            if (wasOpen) {
                unconfirmed.linkLost();
                LOG.log(
                        System.Logger.Level.INFO,
                        "connection {0} to {1} is lost: {2}",
                        number,
                        connector.target(),
                        reason);
            }
        }
    }
}
