package io.mpreg.engine.pubsub.cluster.protocol;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.Payload;
import io.mpreg.api.Priority;
import io.mpreg.api.Ulid;
import io.mpreg.engine.cluster.spi.ErrorCodec;
import io.mpreg.engine.pubsub.deliver.StorageReport;
import io.mpreg.engine.pubsub.publish.TopicNameCache;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.Provenance;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.time.Deadlines;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.StringCache;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads one batch of a {@link TopicBatchWriter}. Expiry becomes a time on this node's clock.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
public final class TopicBatchReader {
    /** The receiver of a batch's records; see the methods of {@link TopicBatchWriter}. */
    public interface Visitor {
        void message(UnifiedMessage message, long sequence, Assignment assignment);

        default void report(long ticket, StorageReport report) {}

        default void seam(long replay) {}

        default void load(String group, int messages) {}

        default void origin(long incarnation) {}

        default void more(long below, long end) {}

        default void lostUntil(long millis) {}
    }

    /** The caches that the readers of a node share, and the id of its cluster. */
    public record Names(String cluster, StringCache strings, TopicNameCache topics) {
        public Names(String cluster) {
            this(cluster, new StringCache(), new TopicNameCache());
        }
    }

    private record Properties(
            MessageKind kind,
            Guarantee guarantee,
            Priority priority,
            Provenance provenance,
            String contentType) {}

    private final BinaryReader in;
    private final Names names;
    private final long sentMillis;
    private final long position;
    private final long nowMillis;

    // The fields of the last message.
    private Ulid id = new Ulid(0, 0);
    private @Nullable TopicName topic;
    private @Nullable Properties properties;
    private Headers headers = Headers.NONE;
    private long timestamp;
    private Assignment assignment = Assignment.NONE;

    /** Opens a batch that arrived at {@code nowMillis}. */
    public TopicBatchReader(byte[] bytes, int offset, int length, Names names, long nowMillis) {
        this.in =
                new BinaryReader(
                        bytes,
                        offset + TopicBatchWriter.HEAD_BYTES,
                        offset + length,
                        names.strings);
        ByteBuffer head = ByteBuffer.wrap(bytes, offset, length);
        this.sentMillis = head.getLong();
        this.position = head.getLong();
        this.names = names;
        this.nowMillis = nowMillis;
    }

    /** Returns the time at which the batch left, on the sender's clock. */
    public long sentMillis() {
        return sentMillis;
    }

    /** Returns the position to acknowledge; 0 for none. */
    public long position() {
        return position;
    }

    /**
     * Passes the next records to a visitor.
     *
     * @param shift the milliseconds to add to timestamps
     * @return false at the end of the batch
     */
    public boolean read(Visitor to, long shift, int records) {
        for (int i = 0; i < records; i++) {
            int type = in.next();
            if (type <= TopicCodec.END) {
                return false;
            }
            switch (type) {
                case TopicBatchWriter.MESSAGE -> message(to, shift);
                case TopicBatchWriter.REPORT -> to.report(in.number(), report());
                case TopicBatchWriter.SEAM -> to.seam(in.number());
                case TopicBatchWriter.LOAD -> to.load(in.name(), (int) in.number());
                case TopicBatchWriter.ORIGIN ->
                        to.origin(ByteBuffer.wrap(in.bytes(Long.BYTES)).getLong());
                case TopicBatchWriter.MORE -> to.more(in.number(), in.number());
                case TopicBatchWriter.LOST -> to.lostUntil(in.fixed() + shift);
                default -> {
                    // A record of a later version.
                }
            }
        }
        return true;
    }

    private void message(Visitor to, long shift) {
        long fields = in.number();
        long sequence = in.number() - 1;
        id = (fields & TopicBatchWriter.ID) != 0 ? in.ulid() : new Ulid(id.high(), id.low() + 1);
        topic =
                (fields & TopicBatchWriter.TOPIC) != 0
                        ? names.topics.of(in.name())
                        : Objects.requireNonNull(topic, "topic");
        properties =
                (fields & TopicBatchWriter.PROPERTIES) != 0
                        ? properties()
                        : Objects.requireNonNull(properties, "properties");
        headers = (fields & TopicBatchWriter.HEADERS) != 0 ? in.headers() : headers;
        timestamp = (fields & TopicBatchWriter.TIME) != 0 ? in.number() : timestamp;
        long deadline =
                (fields & TopicBatchWriter.LIFE) != 0
                        ? Deadlines.after(timestamp + nowMillis - sentMillis, in.number())
                        : UnifiedMessage.NO_DEADLINE;
        assignment = (fields & TopicBatchWriter.ASSIGNMENT) != 0 ? Assignment.read(in) : assignment;
        Payload payload = new Payload(properties.contentType, in.bytes(in.number()));
        to.message(
                new UnifiedMessage(
                        id,
                        topic,
                        properties.kind,
                        properties.guarantee,
                        properties.priority,
                        payload,
                        headers,
                        properties.provenance,
                        timestamp + shift,
                        deadline),
                sequence,
                assignment);
    }

    private Properties properties() {
        return new Properties(
                TopicCodec.readConstant(in, MessageKind.PUBSUB),
                TopicCodec.readConstant(in, Guarantee.AT_LEAST_ONCE),
                TopicCodec.readConstant(in, Priority.NORMAL),
                Provenance.local(TopicCodec.readConstant(in, MpregSystem.PUBSUB), names.cluster),
                in.name());
    }

    private StorageReport report() {
        boolean duplicate = in.flag();
        List<StorageReport.Outcome> outcomes = new ArrayList<>();
        for (long left = in.number(); left > 0; left--) {
            outcomes.add(
                    new StorageReport.Outcome(
                            TopicCodec.readConstant(in, StorageReport.Place.NODE),
                            in.name(),
                            failure()));
        }
        return new StorageReport(outcomes, duplicate);
    }

    private @Nullable MpregException failure() {
        String code = in.name();
        return code.isEmpty() ? null : ErrorCodec.read(code, in);
    }
}
