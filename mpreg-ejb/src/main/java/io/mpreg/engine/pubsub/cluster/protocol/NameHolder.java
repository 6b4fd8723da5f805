package io.mpreg.engine.pubsub.cluster.protocol;

import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.pubsub.spi.PatternSet;
import io.mpreg.engine.registry.spi.DefinitionKind;
import io.mpreg.wire.bin.BinaryReader;
import java.util.Arrays;

/**
 * A persistent name as the registry defines it.
 *
 * @param terms its {@link NameDefinition}
 * @param member the member that collects for it
 * @param catalogVersion a version of that member's catalog that has the name's interests
 */
public record NameHolder(byte[] terms, Member member, long catalogVersion) {
    public static final DefinitionKind KIND = DefinitionKind.of("durable name");

    public byte[] toBytes() {
        return TopicCodec.body(
                out ->
                        out.sized(terms)
                                .text(member.node())
                                .number(member.incarnation())
                                .number(catalogVersion));
    }

    public static NameHolder of(byte[] bytes) {
        BinaryReader in = BinaryReader.record(bytes);
        return new NameHolder(in.sized(), new Member(in.text(), in.number()), in.number());
    }

    public boolean has(byte[] otherTerms) {
        return Arrays.equals(terms, otherTerms);
    }

    public PatternSet patterns() {
        BinaryReader in = BinaryReader.record(terms);
        in.text();
        return new PatternSet(TopicCodec.readPatterns(in));
    }
}
