package io.mpreg.engine.federation.link;

import io.mpreg.engine.federation.core.FederationHost;
import io.mpreg.engine.federation.protocol.Envelope;
import io.mpreg.engine.federation.protocol.FederationCodec;
import io.mpreg.engine.federation.protocol.FederationMessage;
import io.mpreg.engine.federation.spi.LinkListener;
import io.mpreg.wire.bin.Arguments;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The records that wait for one connection. It gathers them into frames: control first, then calls
 * and signals in turn with messages, as far as the credit reaches.
 */
final class LinkOutput {

    /** The size of a part, and the size at which a frame takes no further record. */
    private static final int CHUNK = LinkListener.MAX_FRAME / 2 - 64;

    private final FederationHost host;
    private final BinaryWriter frame = new BinaryWriter();
    private final Buffer urgent = new Buffer();
    private final Buffer bulk = new Buffer();
    private final Deque<byte[]> paths = new ArrayDeque<>();
    private final RecentBodies recent = new RecentBodies();
    private BinaryWriter record = new BinaryWriter();
    private byte[] longRecord = FederationCodec.EMPTY;
    private int longOffset;
    private long credit = LinkProtocol.WINDOW;
    private boolean bulkTurn;
    private boolean blocks;

    /** The latest whole envelope of the frame, if siblings may follow it. */
    private @Nullable Envelope model;

    LinkOutput(FederationHost host) {
        this.host = host;
    }

    /** Adds a short record that needs no credit. A peer that does not read loses it. */
    void control(int type, Consumer<BinaryWriter> fields) {
        if (frame.size() < CHUNK) {
            fields.accept(frame.begin(type));
            frame.end();
        }
    }

    /** Lets publications travel in blocks, because the peer reads them. */
    void allowBlocks() {
        blocks = true;
    }

    void paths(byte[] update) {
        paths.add(update);
    }

    /** Adds an envelope; returns false if there is no room. */
    boolean offer(Envelope envelope) {
        return (envelope.type().isBulk() ? bulk : urgent).offer(envelope);
    }

    void grant(long bytes) {
        credit += Math.min(bytes, LinkProtocol.WINDOW - credit);
    }

    boolean hasCredit() {
        return credit > 0;
    }

    boolean hasFullFrame() {
        return bulk.bytes > 8L * CHUNK;
    }

    /** Returns the used share of the buffer for messages. */
    double utilisation() {
        return Math.min(1, (double) bulk.bytes / host.settings.bufferBytes());
    }

    /** Returns the next frame; null if nothing can be sent. */
    byte @Nullable [] next(LinkMeter meter) {
        if (hasCredit() && !(urgent.waiting.isEmpty() && bulk.waiting.isEmpty())) {
            control(LinkProtocol.CLOCK, out -> out.number(host.node.monitor().clock().next()));
        }
        while (hasCredit()
                && frame.size() < CHUNK
                && (longRecord.length > 0 || encodeNext(meter))) {
            if (longRecord.length > 0) {
                appendPart();
            }
        }
        if (frame.isEmpty()) {
            return null;
        }
        byte[] bytes = frame.toBytes();
        frame.clear();
        model = null;
        credit -= bytes.length;
        return bytes;
    }

    private boolean encodeNext(LinkMeter meter) {
        record.clear();
        if (!paths.isEmpty()) {
            record.begin(LinkProtocol.PATHS).rest(paths.remove()).end();
        } else if (urgent.waiting.isEmpty() && bulk.waiting.isEmpty()) {
            return false;
        } else {
            bulkTurn = urgent.waiting.isEmpty() || (!bulkTurn && !bulk.waiting.isEmpty());
            encode((bulkTurn ? bulk : urgent).remove(), meter);
        }
        if (record.size() > CHUNK) {
            longRecord = record.toBytes();
            longOffset = 0;
            record = new BinaryWriter();
        } else {
            frame.bytes(record.array(), 1, record.size());
        }
        return true;
    }

    private void encode(Envelope envelope, LinkMeter meter) {
        if (envelope.shared()
                && Arrays.equals(recent.find(envelope.message().id()), envelope.body())) {
            envelope.writeHead(record.begin(LinkProtocol.REPEAT))
                    .ulid(envelope.message().id())
                    .end();
            return;
        }
        if (continuesBlock(envelope)) {
            FederationMessage message = envelope.message();
            Arguments.value(
                    record.begin(LinkProtocol.SIBLING).ulid(message.id()), message.payload());
        } else {
            envelope.writeHead(record.begin(LinkProtocol.ENVELOPE)).sized(envelope.body());
            model = blocks && envelope.suitsBlock() && record.size() <= CHUNK ? envelope : null;
        }
        record.end();
        if (envelope.shared()) {
            recent.add(envelope);
        }
        if (envelope.type().hasMessage()) {
            meter.forwarded.increment();
        }
    }

    /* The body of another cluster may have fields of a later release, which must pass unchanged. */
    private boolean continuesBlock(Envelope envelope) {
        return model != null
                && envelope.isLike(model)
                && (envelope.isSibling() || envelope.source().equals(host.self));
    }

    private void appendPart() {
        int end = Math.min(longRecord.length, longOffset + CHUNK);
        boolean last = end == longRecord.length;
        frame.begin(last ? LinkProtocol.LAST_PART : LinkProtocol.PART)
                .bytes(longRecord, longOffset, end)
                .end();
        longOffset = end;
        longRecord = last ? FederationCodec.EMPTY : longRecord;
    }

    /** Removes and returns the waiting envelopes. */
    List<Envelope> drain() {
        List<Envelope> unsent = new ArrayList<>();
        for (Buffer buffer : List.of(urgent, bulk)) {
            while (!buffer.waiting.isEmpty()) {
                unsent.add(buffer.remove());
            }
        }
        return unsent;
    }

    private final class Buffer {
        private final Deque<Envelope> waiting = new ArrayDeque<>();
        private long bytes;

        /* An empty buffer always takes one: acknowledgements must pass to end a shortage of memory. */
        boolean offer(Envelope envelope) {
            long weight = envelope.weight();
            if (waiting.isEmpty()) {
                host.memory.add(weight);
            } else if (bytes + weight > host.settings.bufferBytes()
                    || !host.memory.reserve(weight)) {
                return false;
            }
            bytes += weight;
            return waiting.add(envelope);
        }

        Envelope remove() {
            Envelope first = waiting.remove();
            bytes -= first.weight();
            host.memory.release(first.weight());
            return first;
        }
    }
}
