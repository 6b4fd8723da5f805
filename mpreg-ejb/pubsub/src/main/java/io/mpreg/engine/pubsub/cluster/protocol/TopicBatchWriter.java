package io.mpreg.engine.pubsub.cluster.protocol;

import io.mpreg.api.MpregException;
import io.mpreg.engine.cluster.spi.ErrorCodec;
import io.mpreg.engine.pubsub.deliver.StorageReport;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.wire.bin.BinaryWriter;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Writes a batch: the sender's clock and a position to acknowledge, eight bytes each, and then
 * records. A message leaves out the fields that equal those of the message before it.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
public final class TopicBatchWriter {
    /** The sequence number of a message that the receiver must not retain. */
    public static final long NOT_RETAINED = -1;

    static final int HEAD_BYTES = 2 * Long.BYTES;

    // The types of records.
    static final int MESSAGE = 1;
    static final int REPORT = 2;
    static final int SEAM = 3;
    static final int LOAD = 4;
    static final int ORIGIN = 5;
    static final int MORE = 6;
    static final int LOST = 7;

    // The optional fields of a message, in their order.
    static final int ID = 1;
    static final int TOPIC = 1 << 1;
    static final int PROPERTIES = 1 << 2;
    static final int HEADERS = 1 << 3;
    static final int TIME = 1 << 4;
    static final int LIFE = 1 << 5;
    static final int ASSIGNMENT = 1 << 6;

    /** A larger buffer is not kept for the next batch. */
    private static final int MAX_KEPT_BYTES = 128 << 10;

    private BinaryWriter out = new BinaryWriter(HEAD_BYTES);
    private @Nullable UnifiedMessage last;
    private Assignment assigned = Assignment.NONE;

    /** Adds a message with its sequence number on the publisher's node. */
    public void message(UnifiedMessage message, long sequence, Assignment assignment) {
        byte[] payload = message.payload().bytes();
        int fields =
                (last == null ? ID | TOPIC | PROPERTIES | HEADERS | TIME : changes(last, message))
                        | (message.deadline() == UnifiedMessage.NO_DEADLINE ? 0 : LIFE)
                        | (Objects.equals(assignment, assigned) ? 0 : ASSIGNMENT);
        out.begin(MESSAGE).number(fields).number(sequence + 1);
        if ((fields & ID) != 0) {
            out.ulid(message.id());
        }
        if ((fields & TOPIC) != 0) {
            out.text(message.topic().value());
        }
        if ((fields & PROPERTIES) != 0) {
            out.text(message.kind().name())
                    .text(message.guarantee().name())
                    .text(message.priority().name())
                    .text(message.provenance().system().name())
                    .text(message.payload().contentType());
        }
        if ((fields & HEADERS) != 0) {
            out.headers(message.headers());
        }
        if ((fields & TIME) != 0) {
            out.number(message.timestamp());
        }
        if ((fields & LIFE) != 0) {
            out.number(Math.max(0, message.deadline() - message.timestamp()));
        }
        if ((fields & ASSIGNMENT) != 0) {
            assignment.write(out);
        }
        out.number(payload.length).rest(payload).end();
        last = message;
        assigned = assignment;
    }

    private static int changes(UnifiedMessage before, UnifiedMessage next) {
        boolean follows =
                next.id().high() == before.id().high() && next.id().low() == before.id().low() + 1;
        boolean alike =
                next.kind() == before.kind()
                        && next.guarantee() == before.guarantee()
                        && next.priority() == before.priority()
                        && next.provenance().system() == before.provenance().system()
                        && next.payload().contentType().equals(before.payload().contentType());
        return (follows ? 0 : ID)
                | (next.topic().equals(before.topic()) ? 0 : TOPIC)
                | (alike ? 0 : PROPERTIES)
                | (Objects.equals(next.headers(), before.headers()) ? 0 : HEADERS)
                | (next.timestamp() == before.timestamp() ? 0 : TIME);
    }

    /** Adds the answer to a message with a ticket. */
    public void report(long ticket, StorageReport report) {
        out.begin(REPORT).number(ticket).flag(report.duplicate()).number(report.outcomes().size());
        for (StorageReport.Outcome outcome : report.outcomes()) {
            MpregException why = outcome.failure();
            out.text(outcome.place().name()).text(outcome.name());
            if (why == null) {
                out.text("");
            } else {
                ErrorCodec.write(out, why);
            }
        }
        out.end();
    }

    /** Marks the point before which messages belong to a replay, and after which they are live. */
    public void seam(long replay) {
        out.begin(SEAM).number(replay).end();
    }

    /** Adds the number of messages that wait for the least loaded member of a group. */
    public void load(String group, int messages) {
        out.begin(LOAD).text(group).number(messages).end();
    }

    /** Names the incarnation on which the following backlog messages were published. */
    public void origin(long incarnation) {
        out.begin(ORIGIN).rest(ByteBuffer.allocate(Long.BYTES).putLong(incarnation).array()).end();
    }

    /**
     * Says that the backlog has more messages below a sequence number; see {@link
     * BacklogQuery#next}.
     */
    public void more(long below, long end) {
        out.begin(MORE).number(below).number(end).end();
    }

    /** Says that the backlog no longer has some messages, with timestamps up to a time. */
    public void lost(long millis) {
        out.begin(LOST).fixed(millis).end();
    }

    /** Returns the size of the records in bytes. */
    public int size() {
        return out.size() - 1;
    }

    /** Returns the batch, which still needs its {@link #stamp}, and begins another. */
    public byte[] finish() {
        out.octet(TopicCodec.END).number(0);
        byte[] batch = Arrays.copyOf(out.array(), HEAD_BYTES + out.size());
        if (out.array().length > MAX_KEPT_BYTES) {
            out = new BinaryWriter(HEAD_BYTES);
        }
        out.clear();
        last = null;
        assigned = Assignment.NONE;
        return batch;
    }

    /**
     * Fills in the head of a batch that is about to leave.
     *
     * @param position the position that the receiver is to acknowledge; 0 for none
     */
    public static byte[] stamp(byte[] batch, long nowMillis, long position) {
        ByteBuffer.wrap(batch).putLong(nowMillis).putLong(position);
        return batch;
    }
}
