package io.mpreg.api.cdi.sender;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Sender;
import io.mpreg.api.Ulid;
import io.mpreg.api.cdi.client.InjectedClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.topic.CopyOptions;
import io.mpreg.api.topic.Publication;
import io.mpreg.wire.Millis;
import java.io.Serializable;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A sender over an injected client. It is serializable, for beans that are passivated. */
public record InjectedSender<T>(
        InjectedClient client,
        SenderTarget target,
        Duration delay,
        @Nullable String orderingKey,
        @Nullable Duration timeToLive,
        Map<String, String> headers)
        implements Sender<T>, Serializable {

    /** Creates a sender without options. */
    public InjectedSender(InjectedClient client, SenderTarget target) {
        this(client, target, Duration.ZERO, null, null, Map.of());
    }

    @Override
    public Ulid send(@Nullable T value) {
        if (value == null) {
            throw MpregRequestException.field(
                    "value", "it is null, so nothing is sent to " + target);
        }
        return target.isTopic()
                ? client.topics().publish(publication(value)).messageId()
                : client.queues()
                        .send(target.nameFor(value, client.edition()), message(value))
                        .messageId();
    }

    private QueueMessage message(T value) {
        QueueMessage message = QueueMessage.of(value).headers(new Headers(headers)).delay(delay);
        message = orderingKey == null ? message : message.orderingKey(orderingKey);
        return timeToLive == null ? message : message.timeToLive(timeToLive);
    }

    private Publication publication(T value) {
        if (target.hasParts()) {
            client.requireIds(value, () -> target.nameFor(value, client.edition()));
        }
        CopyOptions copies =
                delay.isZero()
                        ? CopyOptions.NONE
                        : CopyOptions.NONE.deliverAt(
                                client.clock().instant().plus(Millis.bounded(delay)));
        Publication publication =
                Publication.on(target.nameFor(value, client.edition()))
                        .payload(value)
                        .guarantee(Guarantee.AT_LEAST_ONCE)
                        .headers(new Headers(headers))
                        .copies(orderingKey == null ? copies : copies.orderingKey(orderingKey));
        return timeToLive == null ? publication : publication.timeToLive(timeToLive);
    }

    @Override
    public Sender<T> delay(Duration time) {
        if (time.isNegative()) {
            throw MpregRequestException.field("delay", "it must not be negative");
        }
        return new InjectedSender<>(client, target, time, orderingKey, timeToLive, headers);
    }

    @Override
    public Sender<T> orderingKey(String key) {
        return new InjectedSender<>(
                client, target, delay, Objects.requireNonNull(key, "key"), timeToLive, headers);
    }

    @Override
    public Sender<T> timeToLive(Duration time) {
        return new InjectedSender<>(
                client, target, delay, orderingKey, Objects.requireNonNull(time, "time"), headers);
    }

    @Override
    public Sender<T> header(String name, Object value) {
        return new InjectedSender<>(
                client,
                target,
                delay,
                orderingKey,
                timeToLive,
                Map.copyOf(new Headers(headers).withTyped(name, value).values()));
    }

    @Override
    public String toString() {
        return "sender of " + target;
    }
}
