package io.mpreg.engine.federation.link;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.engine.federation.core.FederationHost;
import io.mpreg.engine.federation.protocol.Envelope;
import io.mpreg.engine.federation.protocol.FederationCodec;
import io.mpreg.engine.federation.spi.LinkListener;
import io.mpreg.engine.time.HybridClock;
import io.mpreg.engine.transport.spi.Channel;
import io.mpreg.wire.bin.Arguments;
import io.mpreg.wire.bin.BinaryException;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One socket of a link, from the handshake to its end.
 *
 * <p><b>Threads.</b> The socket calls the methods of its two interfaces; all else runs on the link
 * loop.
 */
final class LinkConnection implements LinkListener, Channel.Sent {

    private static final int MAX_RECORD_BYTES = 256 << 20;
    private static final int GOING_AWAY = 1001;
    private static final Duration MAX_CLOCK_LEAD = Duration.ofHours(2);

    /** The user of an accepted socket. */
    final String principal;

    /** The cluster that was dialled; empty for an accepted socket. */
    final String dialled;

    final LinkOutput output;

    private final FederationHost host;
    private final LinkTable table;
    private final Runnable flushLater;
    private final RecentBodies recent = new RecentBodies();
    private final AtomicLong unhandled = new AtomicLong();

    private ByteArrayOutputStream parts = new ByteArrayOutputStream(0);
    private LinkMeter meter = new LinkMeter();
    private @Nullable Channel channel;
    private String peer = "";
    private volatile boolean sending;
    private volatile boolean ended;
    private volatile long heardAt;
    private long drainedAt;
    private long ungranted;
    private long ping;
    private long pingedAt;
    private boolean pinging;
    private boolean yields;

    /** The latest whole envelope of the frame that is being read. */
    private @Nullable Envelope model;

    LinkConnection(FederationHost host, LinkTable table, String principal, String dialled) {
        this.host = host;
        this.table = table;
        this.principal = principal;
        this.dialled = dialled;
        output = new LinkOutput(host);
        flushLater = host.linkLoop.coalescing(this::flush);
    }

    /** Returns the other cluster; empty before the handshake. */
    String peer() {
        return peer;
    }

    /** Returns whether the other gateway has said that its cluster's majority may be elsewhere. */
    boolean yields() {
        return yields;
    }

    boolean isEnded() {
        return ended;
    }

    boolean isSilentFor(Duration time) {
        return host.elapsed(heardAt, time);
    }

    void attach(Channel socket) {
        channel = socket;
        heardAt = host.clock.nanos();
        drainedAt = heardAt;
        if (ended) {
            closeSocket();
        }
    }

    void greet() {
        control(
                LinkProtocol.HELLO,
                out ->
                        out.number(LinkProtocol.VERSION)
                                .number(LinkProtocol.VERSION)
                                .text(host.self)
                                .text(host.node.info().node())
                                .flag(true)
                                .flag(host.mayBeOutvoted()));
    }

    void establish(String cluster, LinkMeter counts) {
        peer = cluster;
        meter = counts;
        heartbeat();
    }

    void flushLater() {
        // A busy loop must not keep a full frame waiting behind all its tasks.
        if (output.hasFullFrame()) {
            flush();
        }
        flushLater.run();
    }

    private void control(int type, Consumer<BinaryWriter> fields) {
        output.control(type, fields);
        flushLater();
    }

    /** Measures the link, or ends it if the peer does not write or does not read. */
    void heartbeat() {
        if (!sending && output.hasCredit()) {
            drainedAt = host.clock.nanos();
        }
        if (isSilentFor(host.settings.silence())
                || host.elapsed(drainedAt, host.settings.silence())) {
            end(
                    MpregException.of(
                            ErrorCode.TIMED_OUT,
                            "the other gateway has not answered for "
                                    + host.settings.silence().toMillis()
                                    + " ms"),
                    false);
        } else if (!peer.isEmpty()) {
            if (pinging) {
                table.graph.heartbeatLost(peer);
            }
            table.graph.utilisation(peer, output.utilisation());
            pinging = true;
            pingedAt = host.clock.nanos();
            ping++;
            control(LinkProtocol.PING, out -> out.number(ping).flag(host.mayBeOutvoted()));
            grant();
        }
    }

    private void grant() {
        control(LinkProtocol.CREDIT, out -> out.number(ungranted));
        ungranted = 0;
    }

    private void flush() {
        Channel socket = channel;
        if (socket == null || sending) {
            return;
        }
        byte[] frame = output.next(meter);
        if (frame != null) {
            sending = true;
            meter.framesSent.increment();
            meter.bytesSent.add(frame.length);
            socket.send(frame, this);
        } else if (ended) {
            closeSocket();
        }
    }

    @Override
    public void sent() {
        sending = false;
        host.linkLoop.execute(
                () -> {
                    if (output.hasCredit()) {
                        drainedAt = host.clock.nanos();
                    }
                    flush();
                });
    }

    @Override
    public void failed(String reason) {
        closed(reason);
    }

    @Override
    public void closed(String reason) {
        host.linkLoop.execute(
                () ->
                        end(
                                MpregException.of(
                                        ErrorCode.UNAVAILABLE,
                                        "the connection has ended: " + reason),
                                false));
    }

    @Override
    public void frame(byte[] frame) {
        if (ended) {
            return;
        }
        if (unhandled.addAndGet(frame.length) > 2L * LinkProtocol.WINDOW) {
            closed("the other gateway sends without credit");
            return;
        }
        heardAt = host.clock.nanos();
        host.linkLoop.executeHere(() -> table.receiving(() -> handle(frame)));
    }

    private void handle(byte[] frame) {
        // After an overrun a frame is missing, so the count must stay too high for later ones.
        unhandled.updateAndGet(
                bytes -> bytes > 2L * LinkProtocol.WINDOW ? bytes : bytes - frame.length);
        meter.bytesReceived.add(frame.length);
        try {
            read(frame, true);
            if (peer.isEmpty() && !ended) {
                throw new BinaryException("the first frame holds no greeting");
            }
        } catch (BinaryException | MpregException e) {
            end(FederationHost.typed(e), true);
        } finally {
            model = null;
            table.owner.frameEnded();
        }
        ungranted += frame.length;
        if (ungranted > LinkProtocol.WINDOW / 8 && !ended) {
            grant();
        }
    }

    private void read(byte[] frame, boolean outermost) {
        BinaryReader in = new BinaryReader(frame, 0, frame.length, null);
        for (int type = in.next(); type >= 0 && !ended; type = in.next()) {
            if (type == LinkProtocol.GOODBYE) {
                end(FederationCodec.error(in), false);
            } else if (peer.isEmpty()) {
                hello(type, in);
            } else if (outermost && (type == LinkProtocol.PART || type == LinkProtocol.LAST_PART)) {
                part(in.rest(), type == LinkProtocol.LAST_PART);
            } else {
                record(type, in);
            }
        }
    }

    private void hello(int type, BinaryReader in) {
        if (type != LinkProtocol.HELLO) {
            throw new BinaryException("the first record must be a greeting");
        }
        long oldest = in.number();
        long newest = in.number();
        if (oldest > LinkProtocol.VERSION || newest < LinkProtocol.VERSION) {
            throw new BinaryException(
                    "cluster '"
                            + host.self
                            + "' speaks version "
                            + LinkProtocol.VERSION
                            + " of federation, the other "
                            + oldest
                            + " to "
                            + newest
                            + "; upgrade the older one");
        }
        String cluster = FederationCodec.id(in);
        String node = FederationCodec.id(in);
        if (in.hasMoreFields() && in.flag()) {
            output.allowBlocks();
        }
        yields = in.hasMoreFields() && in.flag();
        table.greeted(this, cluster, node);
    }

    private void record(int type, BinaryReader in) {
        switch (type) {
            case LinkProtocol.PING -> {
                long number = in.number();
                yields = in.hasMoreFields() && in.flag();
                control(LinkProtocol.PONG, out -> out.number(number));
            }
            case LinkProtocol.PONG -> pong(in.number());
            case LinkProtocol.CREDIT -> {
                output.grant(in.number());
                if (output.hasCredit() && !sending) {
                    drainedAt = host.clock.nanos();
                }
                flushLater();
            }
            case LinkProtocol.CLOCK -> observe(in.number());
            case LinkProtocol.PATHS -> table.announced(peer, in.rest());
            case LinkProtocol.ENVELOPE -> {
                Envelope envelope = Envelope.read(in, () -> in.sized());
                model = envelope;
                if (envelope.shared()) {
                    recent.add(envelope);
                }
                if (envelope.type().hasMessage()) {
                    meter.received.increment();
                }
                table.owner.receive(peer, envelope);
            }
            case LinkProtocol.SIBLING -> sibling(in);
            case LinkProtocol.REPEAT ->
                    table.owner.receive(peer, Envelope.read(in, () -> repeated(in.ulid())));
            default -> {}
        }
    }

    private void sibling(BinaryReader in) {
        if (model == null || model.type() != Envelope.Type.MESSAGE) {
            throw new BinaryException("a block must begin with an unguaranteed publication");
        }
        Envelope envelope = model.sibling(in.ulid(), Arguments.value(in));
        meter.received.increment();
        table.owner.receive(peer, envelope);
    }

    /* A wrong clock in another cluster must not carry this cluster's away. */
    private void observe(long stamp) {
        if (HybridClock.millis(stamp) - host.clock.millis() < MAX_CLOCK_LEAD.toMillis()) {
            host.node.monitor().clock().observe(stamp);
        }
    }

    private void pong(long number) {
        if (pinging && number == ping) {
            pinging = false;
            long nanos = host.clock.nanos() - pingedAt;
            meter.roundTrip(nanos);
            table.graph.roundTrip(peer, nanos);
        }
    }

    private byte[] repeated(Ulid id) {
        byte[] body = recent.find(id);
        if (body == null) {
            throw new BinaryException("the body of message " + id + " has not been sent");
        }
        return body;
    }

    private void part(byte[] piece, boolean last) {
        if (parts.size() > MAX_RECORD_BYTES) {
            throw new BinaryException("a record has more than " + MAX_RECORD_BYTES + " bytes");
        }
        if (parts.size() < LinkProtocol.WINDOW) {
            host.memory.add(piece.length);
        } else if (!host.memory.reserve(piece.length)) {
            throw host.node.memory().refusal("a message of cluster '" + peer + "'");
        }
        parts.writeBytes(piece);
        if (last) {
            read(takeParts(), false);
        }
    }

    private byte[] takeParts() {
        byte[] whole = parts.toByteArray();
        host.memory.release(whole.length);
        parts = new ByteArrayOutputStream(0);
        return whole;
    }

    /**
     * Ends the connection.
     *
     * @param explain whether the peer gets the reason
     */
    void end(MpregException reason, boolean explain) {
        if (ended) {
            return;
        }
        ended = true;
        takeParts();
        table.ended(this, reason, output.drain());
        if (explain) {
            control(LinkProtocol.GOODBYE, out -> FederationCodec.error(out, reason));
            host.linkLoop.after(host.settings.heartbeat(), this::closeSocket);
        } else {
            closeSocket();
        }
    }

    private void closeSocket() {
        Channel socket = channel;
        channel = null;
        if (socket != null) {
            socket.close(GOING_AWAY, "the link has ended");
        }
    }
}
