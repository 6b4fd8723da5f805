package io.mpreg.engine.pubsub.persistent;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.Payload;
import io.mpreg.api.Priority;
import io.mpreg.api.Ulid;
import io.mpreg.engine.pubsub.deliver.ExchangeContext;
import io.mpreg.engine.pubsub.spi.Moment;
import io.mpreg.engine.pubsub.spi.MomentSource;
import io.mpreg.engine.pubsub.spi.TopicCollector;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.QueueSubscription;
import io.mpreg.engine.queue.spi.client.NodeDelivery;
import io.mpreg.engine.queue.spi.client.SubscriptionQueues;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.Provenance;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.topic.TopicName;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The format of a message in the queue of an {@link InternalName}: a {@link QueuedPublication} that
 * never expires, with one more header for its {@link Moment} and the milliseconds of its node's
 * hybrid clock. A message without that header is a marker of a {@link CatchUp}.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class InternalFormat {

    private static final String HEADER = "mpreg.collected";
    private static final String MARKER = QueueSubscription.QUEUES + "marker";

    private final ExchangeContext shared;
    private final MomentSource moments;
    private final LongSupplier clock;

    InternalFormat(ExchangeContext shared, LongSupplier clock) {
        this.shared = shared;
        this.moments = new MomentSource(shared.ulids);
        this.clock = clock;
    }

    Moment now() {
        return moments.next();
    }

    /* A message has come in time for those who wait for it now, however late they read it. */
    SubscriptionQueues.Entry entry(UnifiedMessage message) {
        Headers headers = message.headers().with(HEADER, now() + " " + clock.getAsLong());
        return QueuedPublication.entry(
                lasting(message, headers, message.timestamp()),
                shared.node.node(),
                null,
                QueueSubscription.LIVE);
    }

    private static UnifiedMessage lasting(UnifiedMessage of, Headers headers, long timestamp) {
        return new UnifiedMessage(
                of.id(),
                of.topic(),
                of.kind(),
                of.guarantee(),
                of.priority(),
                of.payload(),
                headers,
                of.provenance(),
                timestamp,
                UnifiedMessage.NO_DEADLINE);
    }

    SubscriptionQueues.Entry marker(Ulid id) {
        UnifiedMessage marker =
                new UnifiedMessage(
                        id,
                        TopicName.of(MARKER),
                        MessageKind.CONTROL,
                        Guarantee.FIRE_AND_FORGET,
                        Priority.NORMAL,
                        Payload.NULL,
                        Headers.NONE,
                        Provenance.local(MpregSystem.PUBSUB, shared.node.cluster()),
                        clock.getAsLong(),
                        UnifiedMessage.NO_DEADLINE);
        return QueuedPublication.entry(marker, shared.node.node(), null, QueueSubscription.LIVE);
    }

    /**
     * Returns the message of a delivery; empty for a marker.
     *
     * @param hybrid true for a timestamp by the cluster's clock, false for one by this node's own
     */
    Optional<TopicCollector.Collected> read(NodeDelivery delivery, boolean hybrid) {
        Headers headers = delivery.headers();
        Optional<String> header = headers.get(HEADER);
        if (header.isEmpty()) {
            return Optional.empty();
        }
        String[] fields = header.get().split(" ", 2);
        long millis = Long.parseLong(fields[1]);
        long lead = hybrid ? 0 : Math.max(0, clock.getAsLong() - shared.platform.clock().millis());
        UnifiedMessage message =
                QueuedPublication.message(
                        shared,
                        delivery.messageId(),
                        new MessageContent(delivery.topic(), headers, delivery.payload()));
        return Optional.of(
                new TopicCollector.Collected(
                        lasting(message, message.headers().without(HEADER), millis - lead),
                        Moment.parse(fields[0]),
                        millis));
    }
}
