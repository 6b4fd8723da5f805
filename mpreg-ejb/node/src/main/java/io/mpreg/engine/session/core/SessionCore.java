package io.mpreg.engine.session.core;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregSystem;
import io.mpreg.concurrent.SerialExecutor;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.OpenRights;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.gate.PrincipalHeader;
import io.mpreg.engine.gate.UserLimits;
import io.mpreg.engine.monitor.Event;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.session.spi.Dialect;
import io.mpreg.engine.session.spi.SessionClient;
import io.mpreg.engine.transport.LinkHealth;
import io.mpreg.engine.transport.Outbox;
import io.mpreg.engine.transport.Outgoing;
import io.mpreg.engine.transport.PeerCapabilities;
import io.mpreg.engine.transport.Recipient;
import io.mpreg.engine.transport.spi.Channel;
import io.mpreg.wire.Fields;
import io.mpreg.wire.bin.Feature;
import io.mpreg.wire.text.LogText;
import io.mpreg.wire.ws.CloseCode;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The part of a session that all operations share: identity, request order, sending and closing.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class SessionCore {

    private static final Logger LOG = System.getLogger(SessionCore.class.getName());

    private static final int LANES = 16;

    private final SessionHost host;
    private final String id;
    private final long openedAt;
    private final Suspension suspension;
    private final Caller caller;
    private final SessionClient client;
    private final PrincipalHeader principalHeader;
    private final Channel channel;
    private final Dialect dialect;
    private final Outbox outbox;
    private final SerialExecutor<RequestTask> blocking;
    private final Map<Integer, SerialExecutor<RequestTask>> lanes = new ConcurrentHashMap<>();
    private final RequestHealth requests;
    private final SessionHeartbeat heartbeat;
    private final Runnable releaseMemory;
    private final Runnable unregister;
    private final RequestAdmission admission = new RequestAdmission(this);
    private final ReplyLimits replies = new ReplyLimits(this);
    private volatile Set<String> features = Set.of();
    private volatile String name = "";
    private final AtomicBoolean closed = new AtomicBoolean();
    private volatile boolean endExpected;
    private volatile boolean broken;
    private volatile boolean closedByClient;
    private volatile OpenRights.@Nullable Watch block;
    private final AtomicInteger malformed = new AtomicInteger();

    /**
     * Creates the core of a session.
     *
     * @param releaseMemory frees incomplete input as soon as the session ends
     * @param unregister removes the client's registrations after that; may block
     */
    public SessionCore(
            SessionHost host,
            Caller caller,
            SessionClient client,
            Channel channel,
            Dialect dialect,
            Runnable releaseMemory,
            Runnable unregister) {
        this.host = host;
        this.id = "s-" + host.ulids().next();
        this.openedAt = host.platform().clock().millis();
        this.suspension = new Suspension(host.settings().outbox(), () -> closeIfOverflowed(false));
        this.caller = caller;
        this.client = client;
        this.principalHeader = new PrincipalHeader(caller);
        this.channel = channel;
        this.outbox =
                new Outbox(
                        host.settings().outbox(),
                        dialect.framing(),
                        channel,
                        host.counts(),
                        host.connectionMemory(),
                        this::abort);
        outbox.countIn(client.traffic());
        this.dialect = dialect;
        this.blocking =
                RequestTask.inOrder(host.platform().workers(), host.settings().openRequests());
        this.requests = new RequestHealth(host, client.traffic());
        this.releaseMemory = releaseMemory;
        this.unregister = unregister;
        this.heartbeat = new SessionHeartbeat(this);
        client.traffic().open(id);
        recordEvent("transport.opened", Map.of("caller", caller.application()));
    }

    /** Starts the heartbeat, and has the session ended if its user is blocked. */
    public void start() {
        heartbeat.start();
        OpenRights.Watch watch =
                permissions()
                        .watchConnection(
                                why ->
                                        close(
                                                CloseCode.POLICY,
                                                why.code().id() + ": " + why.getMessage()));
        block = watch;
        if (closed.get()) {
            watch.close();
        }
    }

    public String id() {
        return id;
    }

    /** Returns the name that the client gave in {@code hello}, or an empty string. */
    public String name() {
        return name;
    }

    public void rename(String by) {
        name = Fields.shortened(by);
        client.traffic().rename(name);
    }

    public Caller caller() {
        return caller;
    }

    public Permissions permissions() {
        return client.permissions();
    }

    public Instant openedAt() {
        return Instant.ofEpochMilli(openedAt);
    }

    public LinkHealth health() {
        return requests.own();
    }

    public RequestHealth requests() {
        return requests;
    }

    ReplyLimits replies() {
        return replies;
    }

    public RequestAdmission admission() {
        return admission;
    }

    public SessionHost host() {
        return host;
    }

    public SessionClient client() {
        return client;
    }

    public PrincipalHeader principalHeader() {
        return principalHeader;
    }

    public Outbox outbox() {
        return outbox;
    }

    public boolean isClosed() {
        return closed.get();
    }

    /** Resets the count of consecutive malformed frames. */
    public void wellFormed() {
        malformed.setPlain(0);
    }

    /** Answers a compact request with an error. */
    public void refuse(long number, String op, long started, Throwable failure) {
        PendingReply.compact(this, number, op, started).fail(failure);
    }

    /** Returns whether a non-blocking request may start immediately. */
    public boolean isIdle() {
        return blocking.isIdle();
    }

    /** Starts work that never blocks: at once, unless earlier requests wait for a worker. */
    public void runInOrder(Runnable action, Consumer<Throwable> refusal) {
        if (blocking.isIdle()) {
            action.run();
        } else {
            runOnWorker(action, refusal);
        }
    }

    /**
     * Starts work that may block, on a worker, after earlier requests. Ends the session if too many
     * wait, because refusing one would leave a gap in their order.
     */
    public void runOnWorker(Runnable action, Consumer<Throwable> refusal) {
        if (!blocking.offer(new RequestTask(action, refusal))) {
            host.counts().requestsOverflowed();
            close(CloseCode.POLICY, "too many requests wait behind a blocking request");
        }
    }

    /**
     * Runs an admitted request that may block, beside the session's other requests and after the
     * earlier ones of its key. It runs even after the session has ended.
     */
    void runOnLane(Object key, PendingReply answer, Runnable action) {
        SerialExecutor<RequestTask> lane =
                lanes.computeIfAbsent(
                        Math.floorMod(key.hashCode(), LANES),
                        any ->
                                RequestTask.inOrder(
                                        host.platform().workers(), host.settings().openRequests()));
        // The limit of open requests keeps the lane from filling.
        lane.offer(new RequestTask(action, answer::fail));
    }

    /** Records a frame or a pong for the heartbeat. */
    public void peerIsAlive() {
        heartbeat.heard();
    }

    /** Runs a request. Anything it throws becomes the reply. */
    public void execute(PendingReply answer, Runnable action) {
        if (closed.get()) {
            return;
        }
        try {
            action.run();
        } catch (RuntimeException | Error e) {
            answer.fail(e);
        }
    }

    /**
     * Records a request's outcome and sends its reply.
     *
     * @param failure null on success
     * @param affectsBreaker whether the outcome may affect the breaker
     */
    void answered(PendingReply answer, @Nullable ErrorCode failure, boolean affectsBreaker) {
        admission.ended(answer);
        requests.ended(answer.op(), failure, answer.started(), affectsBreaker);
        replies.send(answer);
    }

    /** Sends the reply to a request that was never started. */
    void refused(PendingReply answer) {
        admission.ended(answer);
        send(answer, true);
    }

    /** Sends a message, or ends the session if the outbox is full. */
    public void send(Outgoing message, boolean urgent) {
        if (!urgent && suspension.isActive()) {
            suspension.hold(message.size(), () -> sendNow(message, false));
        } else {
            sendNow(message, urgent);
        }
    }

    private void sendNow(Outgoing message, boolean urgent) {
        try {
            closeIfOverflowed(host.cork().offer(outbox, message, urgent));
        } catch (RuntimeException | Error e) {
            abort(e);
        }
    }

    /** Sends a reply, or returns false if the outbox has no room for it. */
    boolean offer(Outgoing reply) {
        try {
            return host.cork().offer(outbox, reply, true);
        } catch (RuntimeException | Error e) {
            abort(e);
            return true;
        }
    }

    /** Sends publications to a subscription. The first {@code replayed} come from the backlog. */
    public void push(Recipient to, IntFunction<UnifiedMessage> messages, int count, int replayed) {
        if (suspension.isActive()) {
            List<UnifiedMessage> kept = IntStream.range(0, count).mapToObj(messages).toList();
            suspension.hold(
                    kept.stream().mapToLong(message -> message.payload().weight()).sum(),
                    () -> pushNow(to, kept::get, count, replayed));
        } else {
            pushNow(to, messages, count, replayed);
        }
    }

    private void pushNow(
            Recipient to, IntFunction<UnifiedMessage> messages, int count, int replayed) {
        try {
            closeIfOverflowed(outbox.hold(to, messages, count, replayed));
            host.cork().flush(outbox);
        } catch (RuntimeException | Error e) {
            abort(e);
        }
    }

    /*
     * Ends the session after a message was lost. Closes the channel first, because the other steps may fail when memory is short.
     */
    public void abort(Throwable failure) {
        try {
            channel.close(CloseCode.INTERNAL_ERROR, "the node failed; connect again");
        } finally {
            if (!closed.get()) {
                LOG.log(
                        Level.ERROR,
                        "MPREG-1500: session " + id + " is closed after an internal error",
                        LogText.of(failure));
            }
            closed("the node failed: " + failure, true, false);
        }
    }

    /** Returns whether a stopping server waits for this session's connection. */
    public boolean delaysShutdown() {
        return channel.delaysShutdown();
    }

    public boolean isBinary() {
        return dialect == Dialect.BINARY;
    }

    /**
     * Records the optional features that the client supports.
     *
     * @param packFrom minimum size of messages to compress; 0 disables compression
     */
    public void features(Set<String> known, int packFrom) {
        features = known;
        outbox.configure(
                new PeerCapabilities(
                        known.contains(Feature.PARTS),
                        known.contains(Feature.REFERENCES),
                        packFrom > 0 && known.contains(Feature.PACKING)
                                ? packFrom
                                : Integer.MAX_VALUE));
    }

    /** Returns whether the client has named its features, and one is not among them. */
    public boolean lacks(String feature) {
        return !features.isEmpty() && !supports(feature);
    }

    public boolean supports(String feature) {
        return features.contains(feature);
    }

    private void closeIfOverflowed(boolean taken) {
        if (!taken) {
            host.counts().overflowed();
            close(
                    CloseCode.POLICY,
                    "too slow: "
                            + outbox.messages()
                            + " messages of "
                            + outbox.bytes()
                            + " bytes wait to be read");
        }
    }

    /** Opens the breaker on an operator's word, so that requests are refused and pushes wait. */
    public void openBreaker(String operator) {
        health().breaker().forceOpen();
        suspension.begin(operator);
        recordBreaker();
    }

    /** Closes the breaker, and sends the pushes that have waited. */
    public void resetBreaker() {
        health().breaker().reset();
        suspension.end();
        recordBreaker();
    }

    /** Returns whether another operator than the given one keeps the breaker open. */
    public boolean isSuspendedByOtherThan(String operator) {
        return suspension.isByOtherThan(operator);
    }

    private void recordBreaker() {
        recordEvent("transport.breaker", Map.of("breaker", health().breaker().mode().name()));
    }

    /** Reports a malformed frame to the client and counts it. */
    public void malformed(MpregException failure) {
        sendError(failure, null, "");
        countFrame(false);
    }

    /** Counts consecutive frames without a request, and ends the session at the limit. */
    public void countFrame(boolean requested) {
        if (requested) {
            malformed.setPlain(0);
            return;
        }
        host.counts().malformed();
        client.traffic().answered(1, true);
        int limit = host.settings().malformedFrames();
        if (malformed.incrementAndGet() >= limit) {
            close(CloseCode.POLICY, limit + " malformed frames in a row");
        }
    }

    /** Sends an error that belongs to no request. */
    public void sendError(MpregException failure, String op) {
        sendError(failure, null, op);
    }

    /** Sends an error, with the request id if it is known. */
    public void sendError(MpregException failure, @Nullable String id, String op) {
        send(new ErrorMessage(failure, id, op), true);
    }

    /** Ends the session from the node's side. */
    public void close(int code, String reason) {
        if (markClosed(reason, false)) {
            channel.close(code, reason);
            cleanUpLater();
        }
    }

    /** Ends the session because its client has stopped answering. */
    void closeSilent(String reason) {
        if (markClosed(reason, true)) {
            channel.close(CloseCode.GOING_AWAY, reason);
            cleanUpLater();
        }
    }

    /** Ends the session from the node's side and cleans up on the calling thread. */
    public void stop(int code, String reason) {
        if (markClosed(reason, false)) {
            channel.close(code, reason);
            cleanUp();
        }
    }

    /**
     * Handles the end of the connection. Subscriptions, consumers and functions are removed,
     * running invocations count as lost, and open requests are abandoned.
     *
     * @param orderly true if the client or the node has ended it on purpose
     * @param last true if the client will not come back on another connection
     */
    public void closed(String reason, boolean orderly, boolean last) {
        if (markClosed(reason, !orderly && !endExpected)) {
            closedByClient = last;
            cleanUpLater();
        }
    }

    /** Sets whether the node is leaving, so that its server may cut the connection. */
    public void expectEnd(boolean expected) {
        endExpected = expected;
    }

    /** Returns whether the node is leaving, so that a client may close only to move to another. */
    public boolean isEndExpected() {
        return endExpected;
    }

    /** Returns whether the session has ended although neither side has asked for that. */
    public boolean isBroken() {
        return broken;
    }

    /** Returns whether the session was closed by a client that will not come back. */
    public boolean isClosedByClient() {
        return closedByClient;
    }

    private boolean markClosed(String reason, boolean unasked) {
        if (!closed.compareAndSet(false, true)) {
            return false;
        }
        broken = unasked;
        // Flush the replies to earlier frames first.
        host.cork().release();
        outbox.close();
        releaseMemory.run();
        heartbeat.stop();
        Optional.ofNullable(block).ifPresent(OpenRights.Watch::close);
        recordEvent("transport.closed", Map.of("reason", Fields.shortened(reason)));
        host.sessions().remove(this);
        client.traffic().close();
        permissions().limits().release(UserLimits.Resource.SESSIONS);
        return true;
    }

    private void cleanUpLater() {
        try {
            host.platform().workers().execute(this::cleanUp);
        } catch (RejectedExecutionException e) {
            cleanUp();
        }
    }

    private void cleanUp() {
        unregister.run();
        admission.abandon();
    }

    private void recordEvent(String type, Map<String, String> details) {
        if (host.monitor().watches(MpregSystem.TRANSPORT)) {
            host.monitor()
                    .record(
                            new Event(
                                    id,
                                    id,
                                    type,
                                    MpregSystem.TRANSPORT,
                                    null,
                                    null,
                                    0,
                                    true,
                                    details));
        }
    }
}
