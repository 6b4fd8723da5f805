package io.mpreg.engine.federation.protocol;

import io.mpreg.api.federation.FederationKind;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.List;

/**
 * The names that one cluster's rules would send to another. The answer is an {@link
 * InterestSummary}.
 */
public record Question(List<Item> items) {

    /**
     * The names of one rule, as the target calls them.
     *
     * @param targets all targets of the rule; empty for all clusters
     */
    public record Item(FederationKind kind, TopicPattern pattern, List<String> targets) {}

    public List<TopicPattern> patterns(FederationKind kind) {
        return items.stream().filter(item -> item.kind == kind).map(Item::pattern).toList();
    }

    public byte[] toBytes() {
        return BinaryWriter.record(
                out ->
                        out.list(
                                items,
                                (item, to) -> {
                                    FederationCodec.constant(to, item.kind);
                                    to.text(item.pattern.value()).texts(item.targets);
                                }));
    }

    public long digest() {
        return FederationCodec.digest(toBytes());
    }

    public static Question of(byte[] bytes) {
        return new Question(
                BinaryReader.record(bytes)
                        .list(
                                in ->
                                        new Item(
                                                FederationCodec.constant(
                                                        in, FederationKind.values()),
                                                TopicPattern.of(in.text()),
                                                in.list(FederationCodec::id))));
    }
}
