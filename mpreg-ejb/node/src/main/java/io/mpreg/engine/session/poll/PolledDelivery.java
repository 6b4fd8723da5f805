package io.mpreg.engine.session.poll;

import io.mpreg.api.Payload;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.queue.spi.client.NodeDelivery;
import io.mpreg.engine.session.spi.DeliveryReceipt;
import io.mpreg.engine.transport.SizeEstimate;
import io.mpreg.engine.transport.TimestampFormat;
import io.mpreg.wire.Payloads;
import io.mpreg.wire.bin.StreamMark;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.JsonException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * A delivery that waits for a worker's settlement.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class PolledDelivery {
    /** The heap of a delivery and its receipt, without headers and payload. */
    private static final int OVERHEAD = 768;

    /** The largest payload that a delivery keeps on the heap. */
    private static final int KEPT_PAYLOAD = 16 << 10;

    final DeliveryReceipt receipt;
    final NodeDelivery delivery;
    final Permissions user;
    final int bytes;

    /** The unsettled deliveries of its consumer. */
    final Set<PolledDelivery> siblings;

    /** The monotonic time at which its queue takes it back, in milliseconds. */
    volatile long deadline;

    PolledDelivery(
            DeliveryReceipt receipt,
            NodeDelivery delivery,
            Permissions user,
            Set<PolledDelivery> siblings) {
        this.receipt = receipt;
        this.delivery = delivery;
        this.user = user;
        this.siblings = siblings;
        this.bytes =
                OVERHEAD
                        + SizeEstimate.of(delivery.headers().values())
                        + Math.min(KEPT_PAYLOAD, delivery.payload().size());
    }

    /** Returns the message as a worker gets it. */
    Map<String, Object> describe(TimestampFormat timestamps) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("receipt", receipt.text(delivery.queue()));
        fields.put("messageId", delivery.messageId().toString());
        delivery.topic().ifPresent(topic -> fields.put("topic", topic));
        fields.put("payload", Payloads.toRawFrame(readable(delivery.payload())));
        fields.put("headers", delivery.headers().values());
        fields.put("attempt", delivery.attempt());
        fields.put("redelivered", delivery.redelivered());
        fields.put("timestamp", timestamps.text(delivery.timestamp()));
        StreamMark mark = StreamMark.of(delivery);
        if (mark != null) {
            fields.put("offset", mark.offset());
            fields.put("epoch", mark.epoch());
            fields.put("missed", mark.missed());
        }
        return fields;
    }

    /* A sender in Java can call any bytes JSON, and they would spoil the other messages of the answer. */
    private static Payload readable(Payload payload) {
        try {
            if (payload.isJson()) {
                Json.check(payload.bytes());
            }
            return payload;
        } catch (JsonException e) {
            return new Payload("application/octet-stream", payload.bytes());
        }
    }
}
