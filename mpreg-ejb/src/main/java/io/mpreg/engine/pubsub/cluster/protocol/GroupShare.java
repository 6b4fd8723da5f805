package io.mpreg.engine.pubsub.cluster.protocol;

import io.mpreg.api.Headers;
import io.mpreg.api.topic.GroupChoice;
import io.mpreg.engine.pubsub.spi.PatternSet;
import io.mpreg.wire.bin.BinaryReader;
import java.util.Map;

/**
 * The terms that some members of a group on one node have in common.
 *
 * @param keyHeader the header whose value sticks to a member; empty for none
 * @param filter the headers that a message must have
 */
public record GroupShare(
        String group,
        GroupChoice choice,
        String keyHeader,
        PatternSet patterns,
        Map<String, String> filter) {
    /** The kind of the catalog entries. */
    public static final String KIND = "group";

    /** A share with the number of its members: the value of a catalog entry. */
    public record Counted(GroupShare share, int members) {
        public byte[] toBytes() {
            return TopicCodec.body(
                    out -> {
                        out.text(share.group).text(share.choice.name()).text(share.keyHeader);
                        TopicCodec.writePatterns(out, share.patterns.patterns());
                        out.headers(new Headers(share.filter)).number(members);
                    });
        }

        public static Counted of(byte[] value) {
            BinaryReader in = BinaryReader.record(value);
            return new Counted(
                    new GroupShare(
                            in.text(),
                            TopicCodec.readConstant(in, GroupChoice.ROUND_ROBIN),
                            in.text(),
                            new PatternSet(TopicCodec.readPatterns(in)),
                            in.headers().values()),
                    (int) in.number());
        }
    }
}
