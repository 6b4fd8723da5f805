package io.mpreg.engine.pubsub.cluster.protocol;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregSystem;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.ArrayList;
import java.util.List;

/** A request for a node's own receivers of a message. */
public record ExplainQuery(TopicName topic, MessageKind kind, Guarantee guarantee) {
    private static final int RECEIVER = 1;
    private static final int EXCLUSION = 2;

    /**
     * An interest in the answer.
     *
     * @param text the reason why it gets the message, or why not
     */
    public record Line(
            boolean receives, MpregSystem system, String id, String pattern, String text) {}

    public byte[] toBytes() {
        return TopicFrames.body(
                out -> out.text(topic.value()).text(kind.name()).text(guarantee.name()));
    }

    public static ExplainQuery of(byte[] body) {
        BinaryReader in = BinaryReader.record(body);
        return new ExplainQuery(
                TopicName.of(in.text()),
                TopicFrames.readConstant(in, MessageKind.PUBSUB),
                TopicFrames.readConstant(in, Guarantee.AT_LEAST_ONCE));
    }

    /** Writes an answer. */
    public static byte[] answer(List<Line> lines) {
        BinaryWriter out = new BinaryWriter();
        lines.forEach(
                line ->
                        out.begin(line.receives ? RECEIVER : EXCLUSION)
                                .text(line.system.name())
                                .text(line.id)
                                .text(line.pattern)
                                .text(line.text)
                                .end());
        return out.octet(TopicFrames.END).number(0).toBytes();
    }

    /** Reads an answer. */
    public static List<Line> lines(byte[] answer) {
        BinaryReader in = new BinaryReader(answer, 0, answer.length, null);
        List<Line> lines = new ArrayList<>();
        for (int type = in.next(); type > TopicFrames.END; type = in.next()) {
            if (type == RECEIVER || type == EXCLUSION) {
                lines.add(
                        new Line(
                                type == RECEIVER,
                                TopicFrames.readConstant(in, MpregSystem.TRANSPORT),
                                in.text(),
                                in.text(),
                                in.text()));
            }
        }
        return lines;
    }
}
