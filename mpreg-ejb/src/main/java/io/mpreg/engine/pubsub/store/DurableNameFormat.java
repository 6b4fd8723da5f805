package io.mpreg.engine.pubsub.store;

import io.mpreg.api.topic.SlowConsumerPolicy;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.wire.json.Json;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The journal format of a durable name: a JSON object with its patterns and options. */
final class DurableNameFormat {

    private DurableNameFormat() {}

    static byte[] header(String name, SubscriptionSpec spec) {
        Map<String, Object> form = new LinkedHashMap<>();
        form.put("name", name);
        form.put("durable", spec.durable().orElseThrow());
        form.put("patterns", spec.patterns());
        form.put("filter", spec.filter());
        form.put("onSlow", spec.onSlow().name());
        spec.keyHeader().ifPresent(header -> form.put("keyHeader", header));
        return Json.write(form);
    }

    /**
     * Decodes a record header.
     *
     * @throws RuntimeException if it is malformed
     */
    static Stored read(ByteBuffer header) {
        byte[] utf8 = new byte[header.remaining()];
        header.get(utf8);
        if (!(Json.parse(utf8) instanceof Map<?, ?> form)) {
            throw new IllegalArgumentException("the record of a durable name is not a JSON object");
        }
        SubscriptionSpec spec =
                SubscriptionSpec.of(
                                ((List<?>) required(form, "patterns"))
                                        .stream().map(String::valueOf).toArray(String[]::new))
                        .filter(texts((Map<?, ?>) required(form, "filter")))
                        .durable(text(form, "durable"))
                        .persistent(true)
                        .onSlow(SlowConsumerPolicy.valueOf(text(form, "onSlow")));
        return new Stored(
                text(form, "name"),
                form.containsKey("keyHeader") ? spec.keyHeader(text(form, "keyHeader")) : spec);
    }

    private static String text(Map<?, ?> form, String field) {
        return (String) required(form, field);
    }

    private static Map<String, String> texts(Map<?, ?> form) {
        Map<String, String> texts = new HashMap<>();
        form.forEach((key, value) -> texts.put((String) key, (String) value));
        return texts;
    }

    /**
     * A stored durable name.
     *
     * @param name the name
     * @param spec the patterns and options by which it collects messages
     */
    record Stored(String name, SubscriptionSpec spec) {}

    private static Object required(Map<?, ?> form, String field) {
        Object value = form.get(field);
        if (value == null) {
            throw new IllegalArgumentException(
                    "the record of a durable name lacks '" + field + "'");
        }
        return value;
    }
}
