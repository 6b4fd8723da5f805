package io.mpreg.bench.server;

import io.mpreg.wire.Fields;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BlockCodec;
import io.mpreg.wire.bin.Feature;
import io.mpreg.wire.bin.MessageType;
import io.mpreg.wire.bin.QueueCodec;
import io.mpreg.wire.bin.StreamMark;
import io.mpreg.wire.json.Json;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Translates the binary messages that a consumer of streams gets into objects like those of the
 * JSON protocol. A block becomes {@code {op: "block", consumer, idPrefix, deliveries}}, and each of
 * its deliveries has a {@code number}. The reply to a range has the places that have {@code
 * failed}.
 */
final class BinaryMessages {

    /** The features whose messages it can read. */
    static final List<String> FEATURES = List.of(Feature.STREAMS, Feature.ACKS, Feature.BLOCKS);

    private BinaryMessages() {}

    static List<Fields> of(byte[] frame) {
        BinaryReader in = new BinaryReader(frame, 0, frame.length, null);
        List<Fields> messages = new ArrayList<>();
        for (int type = in.next(); type >= 0; type = in.next()) {
            switch (type) {
                case MessageType.JSON ->
                        messages.add(
                                new Fields(
                                        (Map<?, ?>) Objects.requireNonNull(Json.parse(in.rest()))));
                case MessageType.DELIVERY -> messages.add(parsed(delivery(QueueCodec.pushed(in))));
                case MessageType.BLOCK -> messages.add(parsed(block(BlockCodec.block(in))));
                case MessageType.ALL_ACKED -> messages.add(parsed(allAcked(in)));
                default -> {}
            }
        }
        return messages;
    }

    /* The numbers get the types that they have in a frame of JSON. */
    private static Fields parsed(Map<String, ?> object) {
        return new Fields((Map<?, ?>) Objects.requireNonNull(Json.parse(Json.write(object))));
    }

    private static Map<String, Object> delivery(QueueCodec.Pushed push) {
        Map<String, Object> object = new HashMap<>();
        object.put("op", "delivery");
        object.put("consumer", push.consumer());
        object.put("queue", push.queue());
        object.put("delivery", push.delivery());
        object.put("messageId", push.messageId().toString());
        object.put("payload", Objects.requireNonNull(Json.parse(push.payload().bytes())));
        object.put("headers", push.headers().values());
        StreamMark mark = push.mark();
        if (mark != null) {
            object.putAll(
                    Map.of(
                            "offset",
                            mark.offset(),
                            "epoch",
                            mark.epoch(),
                            "missed",
                            mark.missed()));
        }
        return object;
    }

    private static Map<String, ?> block(BlockCodec.Block block) {
        List<Map<String, Object>> deliveries = new ArrayList<>();
        for (QueueCodec.Pushed push : block.deliveries()) {
            Map<String, Object> one = delivery(push);
            one.put("number", block.numberOf(push));
            deliveries.add(one);
        }
        return Map.of(
                "op",
                "block",
                "consumer",
                block.head().consumer(),
                "idPrefix",
                block.head().idPrefix(),
                "deliveries",
                deliveries);
    }

    private static Map<String, ?> allAcked(BinaryReader in) {
        String id = Long.toString(in.number(), Character.MAX_RADIX);
        List<String> failed = QueueCodec.notAcked(in).stream().mapToObj(Integer::toString).toList();
        return Map.of("op", "ok", "id", id, "failed", failed);
    }
}
