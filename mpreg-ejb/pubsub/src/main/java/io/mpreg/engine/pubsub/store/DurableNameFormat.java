package io.mpreg.engine.pubsub.store;

import io.mpreg.api.topic.SlowConsumerPolicy;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.wire.form.Form;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The journal format of a durable name: a JSON object with its patterns and options. The names of
 * the components are stored.
 */
record DurableNameFormat(
        String name,
        String durable,
        List<String> patterns,
        Map<String, String> filter,
        SlowConsumerPolicy onSlow,
        Optional<String> keyHeader) {

    private static final Form<DurableNameFormat> FORM =
            Form.builder(DurableNameFormat.class)
                    .required("name", "durable", "patterns", "filter")
                    .build();

    /**
     * Decodes a record header.
     *
     * @throws RuntimeException if it is malformed
     */
    static DurableNameFormat read(ByteBuffer header) {
        byte[] utf8 = new byte[header.remaining()];
        header.get(utf8);
        return FORM.fromBytes(utf8);
    }

    /** Returns the patterns and options by which the name collects messages. */
    SubscriptionSpec spec() {
        SubscriptionSpec spec =
                SubscriptionSpec.of(patterns.toArray(String[]::new))
                        .filter(filter)
                        .durable(durable)
                        .persistent(true)
                        .onSlow(onSlow);
        return keyHeader.map(spec::keyHeader).orElse(spec);
    }
}
