package io.mpreg.wire.topic;

import static io.mpreg.wire.form.FieldTypes.FLAG;
import static io.mpreg.wire.form.FieldTypes.PATTERNS;
import static io.mpreg.wire.form.FieldTypes.PAYLOAD;
import static io.mpreg.wire.form.FieldTypes.TEXT;
import static io.mpreg.wire.form.FieldTypes.TIME;

import io.mpreg.api.Message;
import io.mpreg.api.Payload;
import io.mpreg.api.topic.GroupChoice;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.wire.Fields;
import io.mpreg.wire.Millis;
import io.mpreg.wire.form.FieldType;
import io.mpreg.wire.form.FieldTypes;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.form.Nothing;
import io.mpreg.wire.form.Operation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The operations on subscriptions and topics. Publications and pushed messages are written by hand,
 * because they are frequent.
 */
public final class TopicForms {

    private static final double MILLIS_PER_SECOND = 1000;
    private static final double MAX_BACKLOG_SECONDS = 3_155_760_000.0;

    /**
     * The request for a subscription. The credit of its spec is that of the connection.
     *
     * @param tag distinguishes subscriptions with the same id when the node ends one
     * @param joined whether a binary push may serve several subscriptions
     * @param acks whether the client acknowledges the guaranteed messages of a persistent name
     * @param continues whether it goes on to handle those of the subscription that this one
     *     replaces
     * @param yields whether its persistent name becomes an orphan after a day without a subscriber
     * @param longRetries whether a message that it rejects gets the long retries
     * @param setAside whether those end before the name is full
     */
    public record Subscribe(
            SubscriptionSpec spec,
            String tag,
            boolean joined,
            boolean acks,
            boolean continues,
            boolean yields,
            boolean longRetries,
            boolean setAside) {}

    /**
     * The report that the listener of a durable name has handled all messages up to a mark.
     *
     * @param unreadable the error with which it has failed to decode the last one
     * @param rejected the failure of the listener for the last one
     */
    public record Acknowledgement(
            String durable, long mark, Optional<String> unreadable, Optional<Rejection> rejected) {}

    /** The mark up to which a rejection has taken messages back, which come again; 0 for none. */
    public record Acknowledged(long skipThrough) {}

    /**
     * The id of a new subscription, the number of earlier messages that it gets, and whether some
     * may be missing.
     */
    public record Subscribed(String subscription, int replayed, boolean truncated) {}

    /** The report that a listener has refused the sender of a message. */
    public record Denial(Optional<String> user, String topic, String reason, String subscription) {}

    /** The request for the newest message of each topic. */
    public record Latest(String pattern, int limit) {}

    public static final Form<SubscriptionSpec> SPEC =
            Form.builder(SubscriptionSpec.class)
                    .rename("id", "subscription")
                    .rename("backlog", "backlogSeconds")
                    .rename("since", "sinceMessageId")
                    .rename("slowPolicy", "onSlow")
                    .as("patterns", PATTERNS)
                    .as("filter", FieldTypes.STRINGS)
                    .as(
                            "backlog",
                            FieldType.of(
                                    TopicForms::backlog,
                                    time -> Millis.of(time) / MILLIS_PER_SECOND))
                    .preset("choice", GroupChoice.ROUND_ROBIN)
                    .atLeast("credit", 0)
                    .omitPreset("choice", "filter", "backlog", "persistent", "shared")
                    .build();

    /** A message, as it is listed and as it is pushed. */
    public static final Form<Message<Payload>> MESSAGE =
            Form.byHand(
                    List.of("topic", "payload", "headers", "messageId", "timestamp", "replayed"),
                    TopicForms::read,
                    TopicForms::write);

    public static final Operation<Subscribe, Subscribed> SUBSCRIBE =
            Operation.of(
                    "subscribe",
                    Form.builder(Subscribe.class)
                            .inline("spec", SPEC)
                            .preset("tag", "")
                            .omitPreset("acks", "continues", "yields", "longRetries", "setAside")
                            .build(),
                    Form.builder(Subscribed.class).omitPreset("truncated").build());

    public static final Operation<String, Boolean> UNSUBSCRIBE =
            Operation.of("unsubscribe", TEXT.in("subscription"), FLAG.in("removed"));

    public static final Operation<Acknowledgement, Acknowledged> ACK =
            Operation.of(
                    "subscription.ack",
                    Form.builder(Acknowledgement.class).required("mark").atLeast("mark", 1).build(),
                    Form.builder(Acknowledged.class).omitPreset("skipThrough").build());

    public static final Operation<Denial, Nothing> DENY =
            Operation.of("subscription.deny", Form.of(Denial.class), Nothing.FORM);

    public static final Operation<Latest, List<Message<Payload>>> LATEST =
            Operation.of(
                    "latest",
                    Form.builder(Latest.class).preset("limit", 100).atLeast("limit", 1).build(),
                    MESSAGE.list().in("messages"));

    private TopicForms() {}

    private static Duration backlog(Fields in, String name) {
        double seconds = in.number(name);
        if (!(seconds >= 0)) {
            throw in.invalid(name, "it must not be negative");
        }
        return Duration.ofMillis(
                (long) (Math.min(seconds, MAX_BACKLOG_SECONDS) * MILLIS_PER_SECOND));
    }

    private static Message<Payload> read(Fields in) {
        Payload payload = in.payload("payload");
        return new Message<>(
                in.ulid("messageId"),
                in.text("topic"),
                payload,
                payload,
                in.headers(),
                in.instant("timestamp"),
                in.flag("replayed"));
    }

    private static void write(Message<Payload> message, Map<String, @Nullable Object> out) {
        out.put("topic", message.topic());
        out.put("payload", PAYLOAD.json(message.payload()));
        out.put("headers", message.headers().values());
        out.put("messageId", message.id().toString());
        out.put("timestamp", TIME.json(message.timestamp()));
        out.put("replayed", message.replayed());
    }
}
