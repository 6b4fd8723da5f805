package io.mpreg.engine.federation.protocol;

import io.mpreg.engine.rpc.spi.ForeignCalls;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.List;

/**
 * The interest summary of a cluster: its receivers for the names of a {@link Question}.
 *
 * @param question the digest of that question; 0 if the offer is out of date
 * @param topics patterns that cover its subscriptions and the topics that it forwards
 * @param bindings patterns that cover its queue bindings
 */
public record Offer(
        long question,
        List<TopicPattern> topics,
        List<TopicPattern> bindings,
        List<String> queues,
        List<ForeignCalls.Signature> functions) {

    public static final Offer NONE = new Offer(0, List.of(), List.of(), List.of(), List.of());

    public Offer outdated() {
        return new Offer(0, topics, bindings, queues, functions);
    }

    public void write(BinaryWriter out) {
        Records.list(out.number(question), topics, pattern -> out.text(pattern.value()));
        Records.list(out, bindings, pattern -> out.text(pattern.value()));
        Records.texts(out, queues);
        Records.list(
                out, functions, function -> out.text(function.name()).text(function.details()));
    }

    public static Offer read(BinaryReader in) {
        return new Offer(
                in.number(),
                patterns(in),
                patterns(in),
                Records.list(in, BinaryReader::text),
                Records.list(in, one -> new ForeignCalls.Signature(one.text(), one.text())));
    }

    private static List<TopicPattern> patterns(BinaryReader in) {
        return Records.list(in, one -> TopicPattern.of(one.text()));
    }
}
