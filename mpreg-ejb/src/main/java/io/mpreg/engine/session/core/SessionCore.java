package io.mpreg.engine.session.core;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregSystem;
import io.mpreg.concurrent.SerialExecutor;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.log.LogText;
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
import io.mpreg.wire.bin.Feature;
import io.mpreg.wire.ws.CloseCode;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The node's side of one connection or bridge: takes frames of {@code mpreg.v1.json}, carries out
 * what they ask for, and sends what the client is to know.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. Nothing that is called here blocks.
 */
public final class SessionCore {

    private static final Logger LOG = System.getLogger(SessionCore.class.getName());

    private final SessionHost host;
    private final String id;
    private final Caller caller;
    private final SessionClient client;
    private final PrincipalHeader principalHeader;
    private final Channel channel;
    private final Dialect dialect;
    private final Outbox outbox;
    private final SerialExecutor<RequestTask> blocking;
    private final RequestHealth requests;
    private final SessionHeartbeat heartbeat;
    private final Runnable releaseMemory;
    private final Runnable unregister;
    private final RequestAdmission admission = new RequestAdmission(this);
    private final ReplyLimits replies = new ReplyLimits(this);
    private volatile Set<String> features = Set.of();
    private volatile String name = "";
    private final AtomicBoolean closed = new AtomicBoolean();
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
        this.caller = caller;
        this.client = client;
        this.principalHeader = new PrincipalHeader(caller.principal());
        this.channel = channel;
        this.outbox =
                new Outbox(
                        host.settings().outbox(),
                        dialect.framing(),
                        channel,
                        host.counts(),
                        host.connectionMemory(),
                        this::abort);
        this.dialect = dialect;
        this.blocking = RequestTask.inOrder(host.platform().workers());
        this.requests = new RequestHealth(host);
        this.releaseMemory = releaseMemory;
        this.unregister = unregister;
        this.heartbeat = new SessionHeartbeat(this);
        recordEvent("transport.opened", Map.of("caller", caller.application()));
    }

    /** Begins to look after the other end. */
    public void start() {
        heartbeat.start();
    }

    /** The session's id, as the monitor shows it. */
    public String id() {
        return id;
    }

    /** What the client calls itself; empty if it has not said. */
    public String name() {
        return name;
    }

    /** The client says what it is called. */
    public void rename(String by) {
        name = RequestFields.shortened(by);
    }

    /** On whose behalf it acts. */
    public Caller caller() {
        return caller;
    }

    /** How its requests go. */
    public LinkHealth health() {
        return requests.own();
    }

    /** Takes note of how its requests go. */
    public RequestHealth requests() {
        return requests;
    }

    ReplyLimits replies() {
        return replies;
    }

    /** Decides which requests may begin. */
    public RequestAdmission admission() {
        return admission;
    }

    public SessionHost host() {
        return host;
    }

    public SessionClient client() {
        return client;
    }

    /** Goes on everything that it sends. */
    public PrincipalHeader principalHeader() {
        return principalHeader;
    }

    public Outbox outbox() {
        return outbox;
    }

    public boolean isClosed() {
        return closed.get();
    }

    /** A message of the compact form was one. */
    public void wellFormed() {
        malformed.setPlain(0);
    }

    /** Refuses a request that came in a compact form. */
    public void refuse(long number, String op, long started, Throwable failure) {
        PendingReply.compact(this, number, op, started).fail(failure);
    }

    /** Whether a request that does not block may start at once. */
    public boolean isIdle() {
        return blocking.isIdle();
    }

    /** Starts work that never blocks: at once, unless earlier requests wait for a worker. */
    public void runInOrder(Runnable action, Consumer<Throwable> refusal) {
        if (blocking.isIdle()) {
            action.run();
        } else {
            blocking.offer(new RequestTask(action, refusal));
        }
    }

    /** Starts work that may block, on a worker, after earlier requests. */
    public void runOnWorker(Runnable action, Consumer<Throwable> refusal) {
        blocking.offer(new RequestTask(action, refusal));
    }

    /** The other end has answered a ping. */
    public void peerIsAlive() {
        heartbeat.heard();
    }

    /** Does what a request asks for; a failure is its reply. */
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
     * A request has its reply.
     *
     * @param failure null if it went well
     * @param proves whether the breaker learns from it
     */
    void answered(PendingReply answer, @Nullable ErrorCode failure, boolean proves) {
        admission.ended(answer);
        requests.ended(failure, answer.started(), proves);
        replies.send(answer);
    }

    /** A request was not begun. */
    void refused(PendingReply answer) {
        admission.ended(answer);
        send(answer, true);
    }

    /** Sends something, or ends the session if the client does not read. */
    public void send(Outgoing message, boolean first) {
        try {
            closeIfOverflowed(host.cork().offer(outbox, message, first));
        } catch (RuntimeException | Error e) {
            abort(e);
        }
    }

    /** Sends a reply if there is room for it; false if not. */
    boolean offer(PendingReply answer) {
        try {
            return host.cork().offer(outbox, answer, true);
        } catch (RuntimeException | Error e) {
            abort(e);
            return true;
        }
    }

    /** Sends pushes, along with others that are about to follow. */
    public void push(Recipient to, IntFunction<UnifiedMessage> messages, int count, int replayed) {
        try {
            closeIfOverflowed(outbox.hold(to, messages, count, replayed));
            host.cork().flush(outbox);
        } catch (RuntimeException | Error e) {
            abort(e);
        }
    }

    /* Something that the client counts on was not sent: it has to learn that this is over, whatever
     * else fails when memory is short. */
    public void abort(Throwable failure) {
        try {
            channel.close(CloseCode.INTERNAL_ERROR, "the node failed; connect again");
        } finally {
            if (!closed.get()) {
                LOG.log(
                        Level.ERROR,
                        "MPREG-1500: session " + id + " ends, it cannot be served",
                        LogText.of(failure));
            }
            closed("the node failed: " + failure);
        }
    }

    /** Whether it speaks the compact form. */
    public boolean isBinary() {
        return dialect == Dialect.BINARY;
    }

    /**
     * Notes what the client knows of the compact form, beyond its first version.
     *
     * @param packFrom from how many bytes on it wants messages packed; 0 for none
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

    /** Whether the client knows a feature. */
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

    /** Opens the breaker, so that requests are refused, or resets it. */
    public void forceBreaker(boolean opened) {
        if (opened) {
            health().breaker().forceOpen();
        } else {
            health().breaker().reset();
        }
        recordEvent("transport.breaker", Map.of("breaker", health().breaker().mode().name()));
    }

    /** A frame is none. */
    public void malformed(MpregException failure) {
        sendError(failure, null, "");
        countFrame(false);
    }

    /** Counts frames that held no request at all. */
    public void countFrame(boolean requested) {
        if (requested) {
            malformed.setPlain(0);
            return;
        }
        host.counts().malformed();
        int most = host.settings().malformedFrames();
        if (malformed.incrementAndGet() >= most) {
            close(CloseCode.POLICY, most + " malformed frames in a row");
        }
    }

    /** Complains about something that has no reply. */
    public void sendError(MpregException failure, String op) {
        sendError(failure, null, op);
    }

    /** Complains about a request whose id may be known. */
    public void sendError(MpregException failure, @Nullable String id, String op) {
        send(new ErrorMessage(failure, id, op), true);
    }

    /** Ends the session from the node's side. */
    public void close(int code, String reason) {
        if (markClosed(reason)) {
            channel.close(code, reason);
            cleanUpLater();
        }
    }

    /** Ends the session from the node's side; all is done when this returns. */
    public void stop(int code, String reason) {
        if (markClosed(reason)) {
            channel.close(code, reason);
            cleanUp();
        }
    }

    /**
     * The connection has ended: subscriptions and consumers end, functions are withdrawn, what they
     * were running counts as lost, and open requests are given up.
     */
    public void closed(String reason) {
        if (markClosed(reason)) {
            cleanUpLater();
        }
    }

    private boolean markClosed(String reason) {
        if (!closed.compareAndSet(false, true)) {
            return false;
        }
        // What the frames before have asked for is answered before the end.
        host.cork().release();
        outbox.close();
        releaseMemory.run();
        heartbeat.stop();
        recordEvent("transport.closed", Map.of("reason", RequestFields.shortened(reason)));
        host.sessions().remove(this);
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
