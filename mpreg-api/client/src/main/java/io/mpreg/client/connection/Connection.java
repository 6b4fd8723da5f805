package io.mpreg.client.connection;

import io.mpreg.api.Attachment;
import io.mpreg.api.MpregException;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.spi.RefusedStage;
import io.mpreg.client.ClientThreads;
import io.mpreg.client.ConnectionState;
import io.mpreg.client.link.Connector;
import io.mpreg.client.request.ClientFailures;
import io.mpreg.client.request.Request;
import io.mpreg.concurrent.AdaptivePoll;
import io.mpreg.wire.Fields;
import io.mpreg.wire.form.Operation;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Requests and replies over one link at a time. When the link breaks, its {@link Reconnector} opens
 * a new one and restores all registrations.
 *
 * <p>Without a link, a request waits for one for a limited time. A request in flight fails when its
 * link breaks, because the node may have carried it out.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class Connection implements AutoCloseable {

    private static final Duration REPLY_POLL = Duration.ofNanos(120_000);

    private final Connector connector;
    private final ClientSettings settings;
    private final ClientThreads threads;
    private final PendingRequests pending;
    private final AdaptivePoll replyPoll;
    private final RestorableSet registrations = new RestorableSet();
    private final Reconnector links;

    public Connection(Connector connector, ClientSettings settings, ClientThreads threads) {
        this.connector = connector;
        this.settings = settings;
        this.threads = threads;
        this.pending = new PendingRequests(settings.openRequests(), threads);
        this.replyPoll = new AdaptivePoll(threads::nanos, REPLY_POLL);
        this.links =
                new Reconnector(
                        new LinkAttempt.Shared(
                                connector, settings, threads, pending, registrations));
    }

    /** Starts connecting. */
    public void start(PushHandler target) {
        links.start(target);
    }

    public ConnectionState state() {
        return links.state();
    }

    public int openRequests() {
        LinkAttempt attempt = links.usable();
        return pending.all().size() + (attempt == null ? 0 : attempt.unconfirmed());
    }

    public NodeInfo node() {
        return links.node();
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
        LinkAttempt attempt = links.usable();
        return attempt != null && attempt.supports(feature);
    }

    /** Returns the number of the current link. Ids received on one link are invalid on the next. */
    public long epoch() {
        return links.epoch();
    }

    /** Returns the default request timeout. */
    public Duration timeout() {
        return settings.timeout();
    }

    public void observe(Consumer<ConnectionState> observer) {
        links.observe(observer);
    }

    /** Returns the registrations that are restored on each new link. */
    public RestorableSet registrations() {
        return registrations;
    }

    /** Runs an operation at the node, and waits for its reply. */
    public <Q, R> R call(Operation<Q, R> operation, Q request) {
        return begin(operation, request).get();
    }

    public String application() {
        return settings.application();
    }

    /** Starts an operation at the node, and returns the wait for its reply. */
    public <Q, R> Supplier<R> begin(Operation<Q, R> operation, Q request) {
        CompletionStage<Fields> reply = request(Request.of(operation, request));
        return () ->
                operation.reply().read(ClientFailures.awaitNewOperation(operation.name(), reply));
    }

    /** Sends a request and waits for its reply. */
    public Fields await(Request request) {
        return ClientFailures.await(request(request));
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
     * Sends a request that registers a receiver. The action runs on a successful reply before any
     * later push is handled, which on a bridge may be before this method returns.
     */
    public CompletionStage<Fields> register(Request request, Runnable onReply) {
        Reply.Raw reply = new Reply.Raw(this::beforeBlocking, onReply);
        MpregException refusal = begin(request, settings.timeout(), reply);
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
        LinkAttempt attempt = links.usable();
        return attempt != null && attempt.sendUnconfirmed(request, bytes);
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
        LinkAttempt attempt = links.usable();
        if (attempt != null && attempt.number() == since) {
            attempt.sendOneWay(message, alone);
        }
    }

    /*
     * Returns the refusal, or null if the request was accepted.
     */
    private @Nullable MpregException begin(Request request, Duration timeout, Reply reply) {
        if (state() == ConnectionState.CLOSED) {
            return ClientFailures.unavailable("the client to " + connector.target() + " is closed");
        }
        try {
            LinkAttempt attempt = links.usable();
            if (attempt != null && !attempt.takesAtOnce(request)) {
                attempt = null;
            }
            if (attempt == null && isTooLate(request)) {
                return LinkAttempt.lost();
            }
            PendingRequests.Entry entry = pending.add(request, timeout, reply, attempt);
            if (attempt != null) {
                attempt.sendClaimed(entry);
            } else {
                entry.park(settings.connectTimeout(), connector.target(), links::lastFailure);
                recheck(entry);
            }
            return null;
        } catch (MpregException e) {
            return e;
        }
    }

    /** Runs a callback on a callback thread, or on the reader thread if it is quick. */
    public void run(Runnable action, InlineEligibility eligibility) {
        LinkAttempt attempt = links.usable();
        if (attempt != null) {
            attempt.leader().run(action, eligibility);
        } else {
            threads.callbacks().execute(action);
        }
    }

    /**
     * Signals that the calling thread is about to wait for a reply, and polls briefly if that is
     * the only one due.
     */
    public void beforeBlocking(BooleanSupplier arrived) {
        LinkAttempt attempt = links.usable();
        if (attempt != null) {
            attempt.leader().beforeBlocking();
            if (pending.size() == 1) {
                replyPoll.until(arrived);
            }
        }
    }

    /*
     * Returns whether the request is bound to a closed link, as opposed to one that is not ready yet.
     */
    private boolean isTooLate(Request request) {
        LinkAttempt current = links.current();
        return current == null ? request.isBound() : !request.isFor(current.number());
    }

    /**
     * Holds new requests for the next link, and closes the current one when its requests are
     * answered.
     */
    public void drainLink() {
        LinkAttempt attempt = links.current();
        if (attempt != null) {
            attempt.drain();
        }
    }

    /** Closes the current link as if it had broken. */
    void dropLink() {
        LinkAttempt attempt = links.usable();
        if (attempt != null) {
            attempt.giveUp("closed by the client");
        }
    }

    /**
     * Sends a request that restores a registration, before the link is ready for other requests.
     */
    public CompletionStage<Fields> requestEarly(Request request) {
        LinkAttempt attempt = links.current();
        return attempt == null
                ? CompletableFuture.failedFuture(LinkAttempt.lost())
                : attempt.direct(request);
    }

    /** A link may have opened, or the client closed, while the request was being parked. */
    private void recheck(PendingRequests.Entry entry) {
        LinkAttempt attempt = links.usable();
        if (attempt != null) {
            attempt.sendParked();
        } else if (state() == ConnectionState.CLOSED) {
            entry.fail(ClientFailures.unavailable("the client is closed"));
        }
    }

    @Override
    public void close() {
        LinkAttempt open = links.usable();
        if (open != null) {
            open.flushUnconfirmed();
        }
        if (!links.close()) {
            return;
        }
        pending.all()
                .forEach(entry -> entry.fail(ClientFailures.unavailable("the client is closed")));
    }
}
