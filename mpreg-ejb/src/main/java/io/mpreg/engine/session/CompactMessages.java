package io.mpreg.engine.session;

import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.topic.Publication;
import io.mpreg.wire.bin.Assembly;
import io.mpreg.wire.bin.BinaryException;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.CallForm;
import io.mpreg.wire.bin.InvokeForm;
import io.mpreg.wire.bin.MessageType;
import io.mpreg.wire.bin.PackForm;
import io.mpreg.wire.bin.PartForm;
import io.mpreg.wire.bin.PublishForm;
import io.mpreg.wire.bin.QueueForm;
import io.mpreg.wire.bin.Texts;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Carries out what comes to a session in compact form.
 *
 * <p><b>Threads.</b> As the session's frames.
 */
final class CompactMessages {

    /** What stands around a payload. */
    private static final int AROUND = 64 << 10;

    /** How many long messages of the greatest length may be under way at a time. */
    private static final int TOGETHER = 4;

    private final SessionCore session;
    private final Desks handlers;
    private final ObjectMessages json;
    private final Holding held;
    private @Nullable Assembly parts;

    /** Made with the first frame; safe for use by any number of threads. */
    private volatile @Nullable Texts texts;

    CompactMessages(SessionCore session, Desks handlers, ObjectMessages json) {
        this.session = session;
        this.handlers = handlers;
        this.json = json;
        this.held = new Holding(session.host().waiting());
    }

    /**
     * Takes a frame. A message that cannot be read is refused by itself.
     *
     * @throws BinaryException if nobody knows where the next message begins; what came before that
     *     is done
     */
    void frame(byte[] frame) {
        BinaryReader in = new BinaryReader(frame, texts());
        PublishRun run = null;
        try {
            int type;
            while (!session.isOver() && (type = in.next()) >= 0) {
                boolean inRun = type == MessageType.PUBLISH && session.isFree();
                if (inRun && run == null) {
                    run = new PublishRun(session);
                } else if (!inRun && run != null) {
                    run.end();
                }
                one(type, in, inRun ? run : null);
            }
        } finally {
            if (run != null) {
                run.end();
            }
        }
    }

    private void one(int type, BinaryReader in, @Nullable PublishRun run) {
        try {
            if (run != null) {
                publish(in, run);
            } else {
                other(type, in);
            }
        } catch (BinaryException e) {
            unreadable(type, in, MpregRequestException.field("frame", e.getMessage()));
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
        refuse(new PartForm.Head(type, in.head()), why);
    }

    private Texts texts() {
        Texts made = texts;
        if (made == null) {
            made = new Texts();
            texts = made;
        }
        return made;
    }

    private void publish(BinaryReader in, PublishRun run) {
        long number = in.number();
        boolean takesRuns = PublishForm.takesRuns(in);
        Publication publication = session.signature().on(PublishForm.publication(in));
        session.wellFormed();
        if (!session.health().breaker().isClosed()) {
            run.end();
            if (!passes(number, "publish", BreakerRule.BREAKER)) {
                return;
            }
        }
        run.add(number, publication, takesRuns);
    }

    private void other(int type, BinaryReader in) {
        switch (type) {
            case MessageType.JSON -> json.take(in.rest());
            case MessageType.PUBLISH -> {
                long number = in.number();
                Publication publication = PublishForm.publication(in);
                if (passes(number, "publish", BreakerRule.BREAKER)) {
                    TopicDesk.publish(session, number, publication);
                }
                session.wellFormed();
            }
            case MessageType.SEND -> {
                long number = in.number();
                QueueForm.Addressed addressed = QueueForm.addressed(in);
                if (passes(number, "queue.send", BreakerRule.BREAKER)) {
                    QueueDesk.send(session, number, addressed);
                }
                session.wellFormed();
            }
            case MessageType.ACK -> {
                long number = in.number();
                String delivery = in.text();
                if (passes(number, "queue.ack", BreakerRule.FINISHES)) {
                    handlers.consumers().ack(number, delivery);
                }
                session.wellFormed();
            }
            case MessageType.ACKS -> {
                long number = in.number();
                List<String> deliveries = QueueForm.acknowledged(in);
                if (passes(number, "queue.ack", BreakerRule.FINISHES)) {
                    handlers.consumers().ack(number, deliveries);
                }
                session.wellFormed();
            }
            case MessageType.CALL -> {
                call(in.number(), CallForm.call(in));
                session.wellFormed();
            }
            case MessageType.RETURN -> {
                returned(InvokeForm.returned(in));
                session.wellFormed();
            }
            case MessageType.PACKED -> {
                packed(in);
                session.wellFormed();
            }
            case MessageType.PART -> {
                part(PartForm.part(in));
                session.wellFormed();
            }
            default -> session.host().counts().malformed();
        }
    }

    private boolean passes(long number, String op, BreakerRule rule) {
        return !session.admission().turnsAway(number, op, rule);
    }

    /** Refuses what a frame asked of which there is only the beginning. */
    void skipped(byte[] beginning, MpregException why) {
        try {
            byte[] first = Arrays.copyOfRange(beginning, 1, Math.max(1, beginning.length));
            refuse(PartForm.head(first), why);
        } catch (BinaryException e) {
            session.complain(why, "");
        }
    }

    /** Gives back the memory of messages that are not whole. */
    void close() {
        held.close();
    }

    /* The last part of a message brings it. */
    private void part(PartForm.Part part) {
        if (part.first()
                && part.total() <= most()
                && !held.holds(parts().announced() + part.total())) {
            refuse(PartForm.head(part.bytes()), session.host().memory().refusal("the message"));
            return;
        }
        byte[] whole;
        try {
            whole = parts().take(part);
            held.holds(parts().announced());
        } catch (MpregException e) {
            held.holds(parts().announced());
            refuse(PartForm.head(part.bytes()), e);
            return;
        }
        if (whole != null) {
            frame(whole);
        }
    }

    private Assembly parts() {
        Assembly known = parts;
        if (known == null) {
            known = new Assembly(most(), TOGETHER * most());
            parts = known;
        }
        return known;
    }

    private long most() {
        SessionSettings settings = session.host().settings();
        return Math.max(settings.maxFrame(), settings.maxPayload() + (long) AROUND);
    }

    private void packed(BinaryReader in) {
        PackForm.Packed message = PackForm.read(in);
        byte[] whole;
        try {
            whole = PackForm.unpack(message, most());
        } catch (MpregException e) {
            refuse(PackForm.head(message), e);
            return;
        }
        frame(whole);
    }

    /* Who waits for a reply to the message gets one. */
    private void refuse(PartForm.Head head, MpregException failure) {
        switch (head.type()) {
            case MessageType.PUBLISH -> refuse(head.number(), "publish", failure);
            case MessageType.SEND -> refuse(head.number(), "queue.send", failure);
            case MessageType.ACK, MessageType.ACKS -> refuse(head.number(), "queue.ack", failure);
            case MessageType.CALL -> refuse(head.number(), "rpc.call", failure);
            case MessageType.RETURN -> {
                returned(
                        new InvokeForm.Returned(
                                head.number(), null, String.valueOf(failure.getMessage()), ""));
                session.complain(failure, "rpc.return");
            }
            default -> session.complain(failure, "");
        }
    }

    private void refuse(long number, String op, MpregException failure) {
        session.refuse(number, op, session.host().platform().clock().nanos(), failure);
    }

    private void call(long number, CallForm.Call call) {
        Answer answer =
                Answer.compact(
                        session, number, "rpc.call", session.host().platform().clock().nanos());
        if (session.admission().admits(answer, BreakerRule.BREAKER)) {
            session.inOrder(
                    () ->
                            session.carryOut(
                                    answer,
                                    () ->
                                            CallDesk.call(
                                                    session.client().rpc(), number, call, answer)),
                    answer::fail);
        }
    }

    private void returned(InvokeForm.Returned returned) {
        session.inOrder(
                () -> handlers.providers().returned(returned),
                refusal -> session.host().counts().malformed());
    }
}
