package io.mpreg.engine.pubsub.cluster.protocol;

import io.mpreg.api.Headers;
import io.mpreg.engine.route.MessageFilter;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/**
 * The frames of pub/sub between nodes. A body is a list of records, each with a type and a length.
 * Readers skip unknown records and the unknown end of a record, so a later version may add both. A
 * list of several records has an end mark.
 */
public final class TopicCodec {

    /** The type of the record that ends a list. */
    static final int END = 0;

    private static final int ONLY_RECORD = 1;

    private TopicCodec() {}

    /** Writes a body that consists of one record. */
    public static byte[] body(Consumer<BinaryWriter> fields) {
        return BinaryWriter.record(ONLY_RECORD, fields);
    }

    /** Writes a list of patterns. */
    public static void writePatterns(BinaryWriter out, Collection<TopicPattern> patterns) {
        out.texts(patterns.stream().map(TopicPattern::value).toList());
    }

    /** Reads a list of patterns. */
    public static List<TopicPattern> readPatterns(BinaryReader in) {
        return in.list(BinaryReader::name).stream().map(TopicPattern::of).toList();
    }

    /** Writes the filter of a subscription. */
    static void writeFilter(BinaryWriter out, MessageFilter filter) {
        out.headers(new Headers(filter.headers())).text(filter.selector().text());
    }

    /** Reads the filter of a subscription. */
    static MessageFilter readFilter(BinaryReader in) {
        return MessageFilter.of(in.headers().values(), in.text());
    }

    /** Reads a constant by its name; one that only a later version knows becomes the fallback. */
    public static <E extends Enum<E>> E readConstant(BinaryReader in, E fallback) {
        String name = in.name();
        try {
            return Enum.valueOf(fallback.getDeclaringClass(), name);
        } catch (IllegalArgumentException unknown) {
            return fallback;
        }
    }
}
