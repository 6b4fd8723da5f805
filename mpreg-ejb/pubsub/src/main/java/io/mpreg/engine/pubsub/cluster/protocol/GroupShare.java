package io.mpreg.engine.pubsub.cluster.protocol;

import io.mpreg.api.topic.GroupChoice;
import io.mpreg.engine.pubsub.spi.PatternSet;
import io.mpreg.engine.route.MessageFilter;
import io.mpreg.wire.bin.BinaryReader;

/**
 * The terms that some members of a group on one node have in common.
 *
 * @param keyHeader the header whose value sticks to a member; empty for none
 */
public record GroupShare(
        String group,
        GroupChoice choice,
        String keyHeader,
        PatternSet patterns,
        MessageFilter filter) {
    /** The kind of the catalog entries. */
    public static final String KIND = "group";

    /** A share with the number of its members: the value of a catalog entry. */
    public record Counted(GroupShare share, int members) {
        public byte[] toBytes() {
            return TopicCodec.body(
                    out -> {
                        out.text(share.group).text(share.choice.name()).text(share.keyHeader);
                        TopicCodec.writePatterns(out, share.patterns.patterns());
                        TopicCodec.writeFilter(out, share.filter);
                        out.number(members);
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
                            TopicCodec.readFilter(in)),
                    (int) in.number());
        }
    }
}
