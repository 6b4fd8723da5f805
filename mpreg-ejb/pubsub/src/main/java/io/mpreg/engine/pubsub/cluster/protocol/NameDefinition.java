package io.mpreg.engine.pubsub.cluster.protocol;

import io.mpreg.api.Headers;
import io.mpreg.api.topic.SlowConsumerPolicy;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.pubsub.spi.SubscriptionTerms;
import io.mpreg.wire.bin.BinaryReader;
import java.util.Objects;

/** The encoding of the terms under which another node can collect for a durable name. */
public final class NameDefinition {
    private NameDefinition() {}

    /** Returns the body of a request for adoption, which begins with the name. */
    public static byte[] write(String name, SubscriptionTerms terms) {
        return TopicCodec.body(
                out -> {
                    TopicCodec.writePatterns(out.text(name), terms.patterns().patterns());
                    out.headers(new Headers(terms.filter().headers()))
                            .text(terms.filter().selector().text())
                            .text(terms.onSlow().name())
                            .text(Objects.requireNonNullElse(terms.coalesceBy(), ""));
                });
    }

    /** Reads the fields after the name. */
    public static SubscriptionSpec read(String durable, BinaryReader in) {
        return SubscriptionSpec.of(in.list(BinaryReader::name).toArray(String[]::new))
                .durable(durable)
                .filter(in.headers().values())
                .selector(in.text())
                .onSlow(TopicCodec.readConstant(in, SlowConsumerPolicy.DROP_OLDEST))
                .keyHeader(in.text());
    }
}
