package io.mpreg.engine.federation.protocol;

import io.mpreg.engine.rpc.spi.ForeignCalls;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.List;

/**
 * The interest summary of a cluster: its receivers for the names of a {@link Question}.
 *
 * @param question the digest of that question; 0 if the summary is out of date
 * @param topics patterns that cover its subscriptions and the topics that it forwards
 * @param bindings patterns that cover its queue bindings
 * @param heedsCopies false for a cluster of a version that ignores the options of a publication's
 *     copies
 */
public record InterestSummary(
        long question,
        List<TopicPattern> topics,
        List<TopicPattern> bindings,
        List<String> queues,
        List<ForeignCalls.Signature> functions,
        boolean heedsCopies) {

    public static final InterestSummary NONE =
            new InterestSummary(0, List.of(), List.of(), List.of(), List.of());

    /** Creates the summary of a cluster of this version. */
    public InterestSummary(
            long question,
            List<TopicPattern> topics,
            List<TopicPattern> bindings,
            List<String> queues,
            List<ForeignCalls.Signature> functions) {
        this(question, topics, bindings, queues, functions, true);
    }

    public InterestSummary outdated() {
        return new InterestSummary(0, topics, bindings, queues, functions, heedsCopies);
    }

    public void write(BinaryWriter out) {
        out.number(question).list(topics, (pattern, to) -> to.text(pattern.value()));
        out.list(bindings, (pattern, to) -> to.text(pattern.value())).texts(queues);
        out.list(functions, (function, to) -> to.text(function.name()).text(function.details()));
        out.flag(heedsCopies);
    }

    public static InterestSummary read(BinaryReader in) {
        return new InterestSummary(
                in.number(),
                patterns(in),
                patterns(in),
                in.list(BinaryReader::text),
                in.list(one -> new ForeignCalls.Signature(one.text(), one.text())),
                in.hasMoreFields() && in.flag());
    }

    private static List<TopicPattern> patterns(BinaryReader in) {
        return in.list(one -> TopicPattern.of(one.text()));
    }
}
