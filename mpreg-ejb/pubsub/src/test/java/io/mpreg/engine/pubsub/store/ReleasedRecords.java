package io.mpreg.engine.pubsub.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mpreg.api.Headers;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.wire.json.Json;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

/** The record headers that earlier releases have written for persistent names. */
public final class ReleasedRecords {

    public static final int NAME = 1;
    public static final int MESSAGE = 2;

    private ReleasedRecords() {}

    public static byte[] name(String scoped, SubscriptionSpec spec) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", scoped);
        fields.put("durable", spec.durable().orElseThrow());
        fields.put("patterns", spec.patterns());
        fields.put("filter", spec.filter());
        fields.put("onSlow", spec.onSlow().name());
        spec.keyHeader().ifPresent(header -> fields.put("keyHeader", header));
        return Json.write(fields);
    }

    public static byte[] message(String scoped, UnifiedMessage message) {
        ByteBuffer out = ByteBuffer.allocate(1024).put((byte) 1);
        texts(out, scoped).putLong(message.id().high()).putLong(message.id().low());
        texts(out, message.topic().value(), "PUBSUB", message.guarantee().name(), "NORMAL");
        out.putLong(message.timestamp()).putLong(message.deadline());
        texts(out, message.payload().contentType(), "PUBSUB", "c1").putInt(1);
        texts(out, "c1");
        String[] headers =
                message.headers().values().entrySet().stream()
                        .flatMap(header -> Stream.of(header.getKey(), header.getValue()))
                        .toArray(String[]::new);
        texts(out.putInt(headers.length), headers);
        if (message.headers().get(Headers.ROLES).isPresent()) {
            out.putLong(1);
        }
        return Arrays.copyOf(out.array(), out.position());
    }

    private static ByteBuffer texts(ByteBuffer out, String... texts) {
        for (String text : texts) {
            byte[] utf8 = text.getBytes(UTF_8);
            out.putInt(utf8.length).put(utf8);
        }
        return out;
    }
}
