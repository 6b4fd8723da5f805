package io.mpreg.engine.session;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregSystem;
import io.mpreg.concurrent.SerialExecutor;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.log.LogText;
import io.mpreg.engine.monitor.Event;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.transport.Channel;
import io.mpreg.engine.transport.Dress;
import io.mpreg.engine.transport.LinkHealth;
import io.mpreg.engine.transport.Outbox;
import io.mpreg.engine.transport.Outgoing;
import io.mpreg.engine.transport.Recipient;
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
    private final Signature signature;
    private final Channel channel;
    private final Dialect dialect;
    private final Outbox outbox;
    private final SerialExecutor<RequestTask> blocking;
    private final RequestHealth requests;
    private final Pulse pulse;
    private final Runnable releaseMemory;
    private final Runnable unregister;
    private final Admission admission = new Admission(this);
    private final Replies replies = new Replies(this);
    private volatile Set<String> features = Set.of();
    private volatile String name = "";
    private final AtomicBoolean over = new AtomicBoolean();
    private final AtomicInteger malformed = new AtomicInteger();

    /**
     * Creates the core of a session.
     *
     * @param releaseMemory frees incomplete input as soon as the session ends
     * @param unregister removes the client's registrations after that; may block
     */
    SessionCore(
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
        this.signature = new Signature(caller.principal());
        this.channel = channel;
        this.outbox =
                new Outbox(
                        host.settings().outbox(),
                        dialect.framing(),
                        channel,
                        host.counts(),
                        host.waiting(),
                        this::broken);
        this.dialect = dialect;
        this.blocking = RequestTask.inOrder(host.platform().workers());
        this.requests = new RequestHealth(host);
        this.releaseMemory = releaseMemory;
        this.unregister = unregister;
        this.pulse = new Pulse(this);
        note("transport.opened", Map.of("caller", caller.application()));
    }

    /** Begins to look after the other end. */
    void begin() {
        pulse.start();
    }

    /** The session's id, as the monitor shows it. */
    public String id() {
        return id;
    }

    /** What the client calls itself; empty if it has not said. */
    String name() {
        return name;
    }

    /** The client says what it is called. */
    void named(String by) {
        name = Fields.shortened(by);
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
    RequestHealth requests() {
        return requests;
    }

    Replies replies() {
        return replies;
    }

    /** Decides which requests may begin. */
    Admission admission() {
        return admission;
    }

    SessionHost host() {
        return host;
    }

    SessionClient client() {
        return client;
    }

    /** Goes on everything that it sends. */
    Signature signature() {
        return signature;
    }

    Outbox outbox() {
        return outbox;
    }

    boolean isOver() {
        return over.get();
    }

    /** A message of the compact form was one. */
    void wellFormed() {
        malformed.setPlain(0);
    }

    /** Refuses a request that came in a compact form. */
    void refuse(long number, String op, long started, Throwable failure) {
        Answer.compact(this, number, op, started).fail(failure);
    }

    /** Whether a request that does not block may start at once. */
    boolean isFree() {
        return blocking.isIdle();
    }

    /** Starts work that never blocks: at once, unless earlier requests wait for a worker. */
    void inOrder(Runnable action, Consumer<Throwable> refusal) {
        if (blocking.isIdle()) {
            action.run();
        } else {
            blocking.offer(new RequestTask(action, refusal));
        }
    }

    /** Starts work that may block, on a worker, after earlier requests. */
    void asWork(Runnable action, Consumer<Throwable> refusal) {
        blocking.offer(new RequestTask(action, refusal));
    }

    /** The other end has answered a ping. */
    public void pong() {
        pulse.heard();
    }

    /** Does what a request asks for; a failure is its reply. */
    void carryOut(Answer answer, Runnable action) {
        if (over.get()) {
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
    void answered(Answer answer, @Nullable ErrorCode failure, boolean proves) {
        admission.ended(answer);
        requests.ended(failure, answer.started(), proves);
        replies.send(answer);
    }

    /** A request was not begun. */
    void refused(Answer answer) {
        admission.ended(answer);
        send(answer, true);
    }

    /** Sends something, or ends the session if the client does not read. */
    void send(Outgoing message, boolean first) {
        try {
            sent(host.cork().offer(outbox, message, first));
        } catch (RuntimeException | Error e) {
            broken(e);
        }
    }

    /** Sends a reply if there is room for it; false if not. */
    boolean offer(Answer answer) {
        try {
            return host.cork().offer(outbox, answer, true);
        } catch (RuntimeException | Error e) {
            broken(e);
            return true;
        }
    }

    /** Sends pushes, along with others that are about to follow. */
    void push(Recipient to, IntFunction<UnifiedMessage> messages, int count, int replayed) {
        try {
            sent(outbox.hold(to, messages, count, replayed));
            host.cork().flush(outbox);
        } catch (RuntimeException | Error e) {
            broken(e);
        }
    }

    /* Something that the client counts on was not sent: it has to learn that this is over, whatever
     * else fails when memory is short. */
    void broken(Throwable failure) {
        try {
            channel.close(CloseCode.INTERNAL_ERROR, "the node failed; connect again");
        } finally {
            if (!over.get()) {
                LOG.log(
                        Level.ERROR,
                        "MPREG-1500: session " + id + " ends, it cannot be served",
                        LogText.of(failure));
            }
            closed("the node failed: " + failure);
        }
    }

    /** Whether it speaks the compact form. */
    boolean isBinary() {
        return dialect == Dialect.BINARY;
    }

    /**
     * Notes what the client knows of the compact form, beyond its first version.
     *
     * @param packFrom from how many bytes on it wants messages packed; 0 for none
     */
    void features(Set<String> known, int packFrom) {
        features = known;
        outbox.dress(
                new Dress(
                        known.contains(Feature.PARTS),
                        known.contains(Feature.REFERENCES),
                        packFrom > 0 && known.contains(Feature.PACKING)
                                ? packFrom
                                : Integer.MAX_VALUE));
    }

    /** Whether the client knows a feature. */
    boolean knows(String feature) {
        return features.contains(feature);
    }

    private void sent(boolean taken) {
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
    void force(boolean opened) {
        if (opened) {
            health().breaker().forceOpen();
        } else {
            health().breaker().reset();
        }
        note("transport.breaker", Map.of("breaker", health().breaker().mode().name()));
    }

    /** A frame is none. */
    void malformed(MpregException failure) {
        error(failure, null, "");
        noted(false);
    }

    /** Counts frames that held no request at all. */
    void noted(boolean requested) {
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
    void complain(MpregException failure, String op) {
        error(failure, null, op);
    }

    /** Complains about a request whose id may be known. */
    void error(MpregException failure, @Nullable String id, String op) {
        send(new Complaint(failure, id, op), true);
    }

    /** Ends the session from the node's side. */
    void close(int code, String reason) {
        if (ends(reason)) {
            channel.close(code, reason);
            leaveLater();
        }
    }

    /** Ends the session from the node's side; all is done when this returns. */
    void stop(int code, String reason) {
        if (ends(reason)) {
            channel.close(code, reason);
            leave();
        }
    }

    /**
     * The connection has ended: subscriptions and consumers end, functions are withdrawn, what they
     * were running counts as lost, and open requests are given up.
     */
    public void closed(String reason) {
        if (ends(reason)) {
            leaveLater();
        }
    }

    private boolean ends(String reason) {
        if (!over.compareAndSet(false, true)) {
            return false;
        }
        // What the frames before have asked for is answered before the end.
        host.cork().release();
        outbox.close();
        releaseMemory.run();
        pulse.stop();
        note("transport.closed", Map.of("reason", Fields.shortened(reason)));
        host.open().remove(this);
        return true;
    }

    private void leaveLater() {
        try {
            host.platform().workers().execute(this::leave);
        } catch (RejectedExecutionException e) {
            leave();
        }
    }

    private void leave() {
        unregister.run();
        admission.abandon();
    }

    private void note(String type, Map<String, String> details) {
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
