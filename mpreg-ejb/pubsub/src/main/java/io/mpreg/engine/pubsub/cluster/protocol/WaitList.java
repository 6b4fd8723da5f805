package io.mpreg.engine.pubsub.cluster.protocol;

import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.wire.bin.BinaryReader;
import java.util.List;

/**
 * A change of the patterns that a node's commands wait for.
 *
 * @param complete whether {@code added} replaces all earlier patterns
 */
public record WaitList(boolean complete, List<TopicPattern> added, List<TopicPattern> removed) {
    public byte[] toBytes() {
        return TopicCodec.body(
                out -> {
                    out.flag(complete);
                    TopicCodec.writePatterns(out, added);
                    TopicCodec.writePatterns(out, removed);
                });
    }

    public static WaitList of(byte[] body) {
        BinaryReader in = BinaryReader.record(body);
        return new WaitList(in.flag(), TopicCodec.readPatterns(in), TopicCodec.readPatterns(in));
    }
}
