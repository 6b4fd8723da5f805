package io.mpreg.client;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.spi.RefusedStage;
import io.mpreg.wire.Fields;
import io.mpreg.wire.bin.Feature;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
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
final class Connection implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(Connection.class.getName());

    private static final String LOST = "the connection is lost";
    private final Connector connector;
    private final ClientSettings settings;
    private final ClientThreads threads;
    private final Pending pending;
    private final Backoff backoff;
    private final Kept kept = new Kept();
    private final StateNews news;
    private final Object lock = new Object();
    private volatile Pushes pushes = Pushes.NONE;
    private volatile ConnectionState state = ConnectionState.CONNECTING;
    private volatile NodeInfo node = Greeting.UNKNOWN;
    private volatile long epoch;
    private @Nullable Attempt current;

    /** The current attempt, once it is ready for the application's requests. */
    private volatile @Nullable Attempt usable;

    private Runnable retry = () -> {};

    /** The reason for having no link. */
    private volatile MpregException trouble = Failures.unavailable("it has not answered yet");

    Connection(Connector connector, ClientSettings settings, ClientThreads threads) {
        this.connector = connector;
        this.settings = settings;
        this.threads = threads;
        this.news = new StateNews(threads.callbacks());
        this.pending = new Pending(settings.openRequests(), threads);
        this.backoff = new Backoff(settings.firstRetry(), settings.longestRetry());
    }

    /** Starts connecting. */
    void start(Pushes target) {
        pushes = target;
        connect();
    }

    ConnectionState state() {
        return state;
    }

    NodeInfo node() {
        return node;
    }

    Connector connector() {
        return connector;
    }

    ClientThreads threads() {
        return threads;
    }

    /** Returns whether the node on the current link supports an optional feature. */
    boolean knows(String feature) {
        Attempt attempt = usable;
        return attempt != null && attempt.terms.features().contains(feature);
    }

    /** Returns the number of the current link. Ids received on one link are invalid on the next. */
    long epoch() {
        return epoch;
    }

    int open() {
        return pending.size();
    }

    void observe(Consumer<ConnectionState> observer) {
        news.observe(observer);
    }

    /** Returns the registrations that are restored on each new link. */
    Kept kept() {
        return kept;
    }

    /**
     * Sends a request. The stage completes on the reader thread, so do not give it to an
     * application.
     */
    CompletionStage<Fields> request(Request request) {
        return request(request, settings.timeout());
    }

    CompletionStage<Fields> request(Request request, Duration timeout) {
        Reply.Whole reply = new Reply.Whole(this::blocks);
        MpregException refusal = begin(request, timeout, reply);
        return refusal == null ? reply : new RefusedStage<>(refusal);
    }

    /**
     * Sends a request and maps its reply. The stage completes as a callback under the caller's
     * correlation id, or at once if the client refuses the request.
     */
    <T> CompletionStage<T> ask(Request request, Function<Fields, T> made) {
        return ask(request, settings.timeout(), made);
    }

    /** Like {@link #ask(Request, Function)}, with a timeout of its own. */
    <T> CompletionStage<T> ask(Request request, Duration timeout, Function<Fields, T> made) {
        return begun(
                request, timeout, new Reply.Made<>(this, reply -> made.apply(Reply.fields(reply))));
    }

    private <T> CompletionStage<T> begun(Request request, Duration timeout, Reply.Made<T> reply) {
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
    void tell(long since, Request message, boolean alone) {
        Attempt attempt = usable;
        if (attempt != null && attempt.number == since) {
            attempt.tell(message, alone);
        }
    }

    /*
     * Returns the refusal, or null if the request was accepted.
     */
    private @Nullable MpregException begin(Request request, Duration timeout, Reply reply) {
        if (state == ConnectionState.CLOSED) {
            return Failures.unavailable("the client to " + connector.target() + " is closed");
        }
        try {
            Attempt attempt = usable;
            if (attempt == null && isTooLate(request)) {
                return Failures.unavailable(LOST);
            }
            Pending.Entry entry = pending.add(request, timeout, reply, attempt);
            if (attempt != null) {
                attempt.sendClaimed(entry);
            } else {
                entry.park(settings.patience(), connector.target(), () -> trouble);
                recheck(entry);
            }
            return null;
        } catch (MpregException e) {
            return e;
        }
    }

    /** Runs a callback on a callback thread, or on the reader thread if it is quick. */
    void run(Runnable action, Quickness quickness) {
        Attempt attempt = usable;
        if (attempt != null) {
            attempt.shift.run(action, quickness);
        } else {
            threads.callbacks().execute(action);
        }
    }

    /** Signals that the calling thread is about to wait for a reply. */
    void blocks() {
        Attempt attempt = usable;
        if (attempt != null) {
            attempt.shift.blocks();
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

    /** Closes the current link as if it had broken. */
    void giveUp() {
        Attempt attempt = usable;
        if (attempt != null) {
            attempt.end();
        }
    }

    /**
     * Sends a request that restores a registration, before the link is ready for other requests.
     */
    CompletionStage<Fields> first(Request request) {
        Attempt attempt;
        synchronized (lock) {
            attempt = current;
        }
        return attempt == null
                ? CompletableFuture.failedFuture(Failures.unavailable(LOST))
                : attempt.direct(request);
    }

    /** A link may have opened, or the client closed, while the request was being parked. */
    private void recheck(Pending.Entry entry) {
        Attempt attempt = usable;
        if (attempt != null) {
            attempt.sendOnce(entry);
        } else if (state == ConnectionState.CLOSED) {
            entry.fail(Failures.unavailable("the client is closed"));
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
                        MpregException why = Failures.unwrapped(failure);
                        attempt.closed(why.getMessage());
                        trouble = why;
                        refused(why);
                    } else {
                        attempt.opened(link);
                    }
                });
    }

    /** Fails waiting requests at once if waiting cannot help, as with wrong credentials. */
    private void refused(MpregException why) {
        if (why.code() != ErrorCode.UNAVAILABLE && why.code() != ErrorCode.INTERNAL) {
            pending.all().forEach(entry -> entry.fail(why));
        }
    }

    @Override
    public void close() {
        Attempt last;
        synchronized (lock) {
            if (state == ConnectionState.CLOSED) {
                return;
            }
            state = ConnectionState.CLOSED;
            news.changed(ConnectionState.CLOSED);
            last = current;
            current = null;
            usable = null;
            retry.run();
        }
        if (last != null) {
            last.end();
        }
        pending.all().forEach(entry -> entry.fail(Failures.unavailable("the client is closed")));
    }

    /** The life of one link, from the attempt to open it. */
    private final class Attempt implements Link.Inbound {

        private final long number;
        private volatile @Nullable Link link;
        private volatile boolean over;
        private final Shift shift = new Shift(threads);
        private final Arrivals arrivals =
                new Arrivals(pending, pushes, shift, connector.target(), () -> !over);
        private final Heartbeat heartbeat =
                new Heartbeat(
                        threads,
                        settings.missedBeats(),
                        connector.target(),
                        () -> direct(Request.op("ping")),
                        this::end);

        /** The heartbeat interval, which the client adopts from the node. */
        private volatile Duration pace = settings.heartbeat();

        private volatile Terms terms = Terms.NONE;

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
                    .thenCompose(ignored -> kept.restoreAll(connector.target()))
                    .whenComplete(
                            (done, failure) -> {
                                if (failure == null) {
                                    ready(made);
                                } else {
                                    LOG.log(
                                            System.Logger.Level.DEBUG,
                                            "the greeting failed",
                                            failure);
                                    end("the node did not greet: " + failure.getMessage());
                                }
                            });
        }

        private void greeted(Fields reply) {
            Greeting greeting = Greeting.of(reply, pace, settings.packFrom());
            node = greeting.node();
            pace = greeting.heartbeat();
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
                news.changed(ConnectionState.CONNECTED);
                usable = this;
                backoff.reset();
            }
            heartbeat.start(pace);
            for (Pending.Entry entry : pending.all()) {
                sendOnce(entry);
            }
        }

        /** Sends a request of the connection itself, even if the link is not ready. */
        private CompletionStage<Fields> direct(Request request) {
            Reply.Whole reply = new Reply.Whole(Connection.this::blocks);
            sendOnce(pending.addAlways(request, settings.timeout(), reply));
            return reply;
        }

        void sendOnce(Pending.Entry entry) {
            if (entry.claim()) {
                sendClaimed(entry);
            }
        }

        void sendClaimed(Pending.Entry entry) {
            if (entry.isFor(number)) {
                send(entry);
            } else {
                entry.fail(Failures.unavailable(LOST));
            }
        }

        void send(Pending.Entry entry) {
            Link way = link;
            if (way == null || over) {
                entry.fail(Failures.unavailable(LOST));
                return;
            }
            entry.sending(this);
            try {
                entry.sendOver(way, terms);
            } catch (MpregException e) {
                entry.fail(e);
            }
            if (over) {
                entry.fail(Failures.unavailable(LOST));
            }
        }

        void tell(Request message, boolean alone) {
            Link way = link;
            if (way != null && !over) {
                message.limitTo(terms);
                way.send(message, 0, alone);
            }
        }

        @Override
        public void reads(BooleanSupplier other) {
            shift.begin(other);
        }

        @Override
        public boolean hasRead() {
            return shift.work();
        }

        @Override
        public void frame(byte[] utf8) {
            heartbeat.heard();
            arrivals.frame(utf8);
        }

        @Override
        public void binary(byte[] array, int from, int to) {
            heartbeat.heard();
            arrivals.binary(array, from, to);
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
                trouble = Failures.unavailable(reason);
                heartbeat.stop();
                wasOpen = state == ConnectionState.CONNECTED && current == this;
                if (wasOpen) {
                    news.changed(ConnectionState.CONNECTING);
                }
                if (state != ConnectionState.CLOSED && current == this) {
                    state = ConnectionState.CONNECTING;
                    current = null;
                    usable = null;
                    Duration wait = backoff.next();
                    retry = threads.after(wait, Connection.this::connect);
                }
            }
            for (Pending.Entry entry : pending.all()) {
                if (entry.isCarriedBy(this)) {
                    entry.fail(
                            Failures.unavailable(
                                    "the connection to "
                                            + connector.target()
                                            + " was lost: "
                                            + reason));
                }
            }
            if (wasOpen) {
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
