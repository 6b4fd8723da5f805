package io.mpreg.engine.session;

import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.topic.Publication;
import io.mpreg.engine.session.core.BreakerRule;
import io.mpreg.engine.session.core.PendingReply;
import io.mpreg.engine.session.core.SessionCore;
import io.mpreg.engine.session.queue.SendOperations;
import io.mpreg.engine.session.rpc.CallOperations;
import io.mpreg.engine.session.spi.SessionSettings;
import io.mpreg.engine.session.topic.PublishBurst;
import io.mpreg.engine.session.topic.TopicOperations;
import io.mpreg.wire.bin.BinaryException;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BlockCodec;
import io.mpreg.wire.bin.CallCodec;
import io.mpreg.wire.bin.InvokeCodec;
import io.mpreg.wire.bin.MessageType;
import io.mpreg.wire.bin.PackCodec;
import io.mpreg.wire.bin.PartAssembler;
import io.mpreg.wire.bin.PartCodec;
import io.mpreg.wire.bin.PublishCodec;
import io.mpreg.wire.bin.QueueCodec;
import io.mpreg.wire.bin.StringCache;
import io.mpreg.wire.rpc.FunctionFailure;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decodes and dispatches the binary requests of a session.
 *
 * <p><b>Threads.</b> One frame at a time.
 */
final class BinaryRequests {

    /** Allowance for the fields around a payload. */
    private static final int ENVELOPE_BYTES = 64 << 10;

    /** Reassembly capacity, in messages of maximum length. */
    private static final int MAX_ASSEMBLIES = 4;

    private final SessionCore session;
    private final SessionHandlers handlers;
    private final JsonRequests json;
    private final InputMemory held;
    private @Nullable PartAssembler parts;

    /** Created for the first frame. Thread-safe. */
    private volatile @Nullable StringCache texts;

    BinaryRequests(SessionCore session, SessionHandlers handlers, JsonRequests json) {
        this.session = session;
        this.handlers = handlers;
        this.json = json;
        this.held = new InputMemory(session.host().connectionMemory());
    }

    /**
     * Handles a frame. An unreadable message is refused without affecting the others.
     *
     * @throws BinaryException if the next message boundary is unknown; earlier messages have been
     *     handled
     */
    void decode(byte[] frame) {
        BinaryReader in = new BinaryReader(frame, texts());
        PublishBurst burst = null;
        try (SendBurst sends = new SendBurst()) {
            int type;
            while (!session.isClosed() && (type = in.next()) >= 0) {
                boolean inBurst = type == MessageType.PUBLISH && session.isIdle();
                if (inBurst && burst == null) {
                    burst = new PublishBurst(session);
                } else if (!inBurst && burst != null) {
                    burst.end();
                }
                if (type != MessageType.SEND) {
                    sends.endRun();
                }
                decodeOne(type, in, inBurst ? burst : null, sends);
            }
        } finally {
            if (burst != null) {
                burst.end();
            }
        }
    }

    private void decodeOne(
            int type, BinaryReader in, @Nullable PublishBurst burst, SendBurst sends) {
        try {
            if (burst != null) {
                publish(in, burst);
            } else if (type == MessageType.SEND) {
                send(in, sends);
            } else {
                dispatch(type, in);
            }
        } catch (BinaryException e) {
            unreadable(
                    type, in, MpregRequestException.field("frame", String.valueOf(e.getMessage())));
        } catch (MpregRequestException e) {
            unreadable(type, in, e);
        }
    }

    private void unreadable(int type, BinaryReader in, MpregRequestException why) {
        if (type == MessageType.PART || type == MessageType.PACKED) {
            session.malformed(why);
            return;
        }
        session.host().counts().malformed();
        refuse(new PartCodec.Head(type, in.head()), why);
    }

    private StringCache texts() {
        StringCache made = texts;
        if (made == null) {
            made = new StringCache();
            texts = made;
        }
        return made;
    }

    private void publish(BinaryReader in, PublishBurst burst) {
        long number = in.number();
        boolean takesRanges = PublishCodec.takesRanges(in);
        Publication publication = session.principalHeader().stamp(PublishCodec.publication(in));
        session.wellFormed();
        if (!session.health().breaker().isClosed() || session.permissions().limits().isLimited()) {
            burst.end();
            if (!admits(number, "publish", BreakerRule.IF_ALLOWED)) {
                return;
            }
        }
        burst.add(number, publication, takesRanges);
    }

    private void send(BinaryReader in, SendBurst sends) {
        long number = in.number();
        QueueCodec.Addressed addressed = QueueCodec.addressed(in);
        if (admits(number, "queue.send", BreakerRule.IF_ALLOWED)) {
            sends.continueWith(addressed.queue());
            SendOperations.send(session, number, addressed);
        }
        session.wellFormed();
    }

    private void dispatch(int type, BinaryReader in) {
        switch (type) {
            case MessageType.JSON -> {
                // It counts its frames itself.
                json.decode(in.rest());
                return;
            }
            case MessageType.PUBLISH -> {
                long number = in.number();
                Publication publication = PublishCodec.publication(in);
                if (admits(number, "publish", BreakerRule.IF_ALLOWED)) {
                    TopicOperations.publish(session, number, publication);
                }
            }
            case MessageType.ACK -> {
                long number = in.number();
                String delivery = in.text();
                if (admits(number, "queue.ack", BreakerRule.UNLESS_FORCED)) {
                    handlers.consumers().ack(number, delivery);
                }
            }
            case MessageType.ACKS -> {
                long number = in.number();
                List<String> deliveries = QueueCodec.acknowledged(in);
                if (admits(number, "queue.ack", BreakerRule.UNLESS_FORCED)) {
                    handlers.consumers().ack(number, deliveries);
                }
            }
            case MessageType.ACK_RANGE -> {
                long number = in.number();
                BlockCodec.Range range = BlockCodec.range(in);
                if (admits(number, "queue.ack", BreakerRule.UNLESS_FORCED)) {
                    handlers.consumers().ack(number, range);
                }
            }
            case MessageType.CALL -> call(in.number(), CallCodec.call(in));
            case MessageType.RETURN -> returned(InvokeCodec.returned(in));
            case MessageType.PACKED -> packed(in);
            case MessageType.PART -> part(PartCodec.part(in));
            default -> {
                session.host().counts().malformed();
                return;
            }
        }
        session.wellFormed();
    }

    private boolean admits(long number, String op, BreakerRule rule) {
        return !session.admission().refuseCompact(number, op, rule);
    }

    /** Refuses the first request of a skipped frame. */
    void skipped(byte[] prefix, MpregException why) {
        try {
            byte[] first = Arrays.copyOfRange(prefix, 1, Math.max(1, prefix.length));
            refuse(PartCodec.head(first), why);
        } catch (BinaryException e) {
            session.sendError(why, "");
        }
    }

    /** Releases the memory of incomplete messages. */
    void close() {
        held.close();
    }

    /*
     * Collects a part, and handles the message once it is complete.
     */
    private void part(PartCodec.Part part) {
        if (part.first()
                && part.total() <= maxMessageBytes()
                && !held.reserve(parts().announced() + part.total())) {
            refuse(PartCodec.head(part.bytes()), session.host().memory().refusal("the message"));
            return;
        }
        byte[] whole;
        try {
            whole = parts().take(part);
            held.reserve(parts().announced());
        } catch (MpregException e) {
            held.reserve(parts().announced());
            refuse(PartCodec.head(part.bytes()), e);
            return;
        }
        if (whole != null) {
            decode(whole);
        }
    }

    private PartAssembler parts() {
        PartAssembler known = parts;
        if (known == null) {
            known = new PartAssembler(maxMessageBytes(), MAX_ASSEMBLIES * maxMessageBytes());
            parts = known;
        }
        return known;
    }

    private long maxMessageBytes() {
        SessionSettings settings = session.host().settings();
        return Math.max(settings.maxFrame(), settings.maxPayload() + (long) ENVELOPE_BYTES);
    }

    private void packed(BinaryReader in) {
        PackCodec.Packed message = PackCodec.read(in);
        byte[] whole;
        try {
            whole = PackCodec.unpack(message, maxMessageBytes());
        } catch (MpregException e) {
            refuse(PackCodec.head(message), e);
            return;
        }
        decode(whole);
    }

    /*
     * Sends the failure to the party that waits for this message's outcome.
     */
    private void refuse(PartCodec.Head head, MpregException failure) {
        switch (head.type()) {
            case MessageType.PUBLISH -> refuse(head.number(), "publish", failure);
            case MessageType.SEND -> refuse(head.number(), "queue.send", failure);
            case MessageType.ACK, MessageType.ACKS, MessageType.ACK_RANGE ->
                    refuse(head.number(), "queue.ack", failure);
            case MessageType.CALL -> refuse(head.number(), "rpc.call", failure);
            case MessageType.RETURN -> {
                returned(
                        new InvokeCodec.Returned(
                                head.number(),
                                null,
                                FunctionFailure.unsendable(String.valueOf(failure.getMessage()))));
                session.sendError(failure, "rpc.return");
            }
            default -> session.sendError(failure, "");
        }
    }

    private void refuse(long number, String op, MpregException failure) {
        session.refuse(number, op, session.host().platform().clock().nanos(), failure);
    }

    private void call(long number, CallCodec.Call call) {
        PendingReply answer =
                PendingReply.compact(
                        session, number, "rpc.call", session.host().platform().clock().nanos());
        if (session.admission().admit(answer, BreakerRule.IF_ALLOWED)) {
            session.runInOrder(
                    () ->
                            session.execute(
                                    answer,
                                    () ->
                                            CallOperations.call(
                                                    session.client().rpc(), number, call, answer)),
                    answer::fail);
        }
    }

    private void returned(InvokeCodec.Returned returned) {
        session.runInOrder(
                () -> handlers.providers().returned(returned),
                refusal -> session.host().counts().malformed());
    }
}
