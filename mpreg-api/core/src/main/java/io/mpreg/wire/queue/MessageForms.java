package io.mpreg.wire.queue;

import static io.mpreg.wire.form.FieldTypes.INTEGER;
import static io.mpreg.wire.form.FieldTypes.NANOS;

import io.mpreg.api.Ulid;
import io.mpreg.api.queue.DeadLetter;
import io.mpreg.api.queue.ExceptionText;
import io.mpreg.api.queue.RedriveSpec;
import io.mpreg.api.queue.RoutedReceipt;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.api.queue.WaitingMessage;
import io.mpreg.wire.form.FieldType;
import io.mpreg.wire.form.FieldTypes;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.form.FormBuilder;
import io.mpreg.wire.form.Operation;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The operations that list, remove and redrive the messages of a queue, and the receipt of a routed
 * send.
 */
public final class MessageForms {

    /**
     * A request for one page of messages.
     *
     * @param messageIds the dead letters to list; absent for all
     * @param selector the condition for waiting messages
     * @param delayed whether waiting messages that are not due yet are listed
     */
    public record Listing(
            String queue,
            Optional<List<Ulid>> messageIds,
            int limit,
            Optional<String> cursor,
            Optional<String> selector,
            boolean delayed) {

        /** Creates a request without a condition for waiting messages. */
        public Listing(
                String queue, Optional<List<Ulid>> messageIds, int limit, Optional<String> cursor) {
            this(queue, messageIds, limit, cursor, Optional.empty(), true);
        }
    }

    /** Some messages, with the cursor of the next page unless this one is the last. */
    public record Page<M>(List<M> messages, Optional<String> cursor) {}

    /** A redrive of the dead letters of a queue. */
    public record Redrive(String queue, RedriveSpec spec) {}

    /** One message of a queue. */
    public record One(String queue, Ulid messageId) {}

    /** Some messages of a queue. */
    public record Named(String queue, List<Ulid> messageIds) {}

    /** The number of messages in a page whose request names no limit. */
    static final int DEFAULT_LIMIT = 100;

    public static final Form<WaitingMessage> WAITING = Form.of(WaitingMessage.class);

    public static final Form<DeadLetter> DEAD = Form.of(DeadLetter.class);

    /** The reply to {@code queue.sendVia}. */
    public static final Form<RoutedReceipt> ROUTED =
            Form.builder(RoutedReceipt.class)
                    .constant("awaitsCommit", false)
                    .preset("strategy", SendStrategy.FANOUT_ALL)
                    .rename("routingTime", "routingNs")
                    .as("routingTime", NANOS)
                    .extra("routingMs", receipt -> receipt.routingTime().toMillis())
                    .order("messageId correlationId queues matchedPatterns strategy routingMs")
                    .build();

    private static final FieldType<Map<String, String>> FILTER_HEADERS =
            FieldType.of((filter, name) -> filter.correlatedHeaders().values(), headers -> headers);

    private static final Form<RedriveSpec> REDRIVE_SPEC =
            Form.builder(RedriveSpec.class)
                    .rename("reason", "filter.reason")
                    .rename("topic", "filter.topic")
                    .rename("headers", "filter.headers")
                    .as("headers", FILTER_HEADERS)
                    .omitPreset("messageIds", "headers")
                    .build();

    public static final Operation<Listing, Page<WaitingMessage>> BROWSE =
            Operation.of(
                    "queue.browse",
                    listing()
                            .constant("messageIds", Optional.empty())
                            .preset("delayed", true)
                            .omitPreset("delayed")
                            .build(),
                    page(WAITING));

    public static final Operation<Listing, Page<DeadLetter>> LIST_DEAD =
            Operation.of(
                    "queue.dlq.list",
                    listing()
                            .constant("selector", Optional.empty())
                            .constant("delayed", true)
                            .build(),
                    page(DEAD));

    public static final Operation<One, Optional<ExceptionText>> EXCEPTION =
            Operation.of(
                    "queue.dlq.exception",
                    Form.of(One.class),
                    Form.of(ExceptionText.class).optional().in("exception"));

    public static final Operation<Redrive, Integer> REDRIVE =
            Operation.of(
                    "queue.dlq.redrive",
                    Form.builder(Redrive.class).inline("spec", REDRIVE_SPEC).build(),
                    INTEGER.in("redriven"));

    public static final Operation<Named, List<Ulid>> REMOVE =
            Operation.of(
                    "queue.remove",
                    Form.builder(Named.class)
                            .as("messageIds", FieldTypes.notEmpty(FieldTypes.ULID.list()))
                            .build(),
                    FieldTypes.ULID.list().in("removed"));

    private MessageForms() {}

    private static FormBuilder<Listing> listing() {
        return Form.builder(Listing.class).preset("limit", DEFAULT_LIMIT).atLeast("limit", 1);
    }

    @SuppressWarnings("unchecked") // a class literal has no type argument
    private static <M> Form<Page<M>> page(Form<M> message) {
        return (Form<Page<M>>)
                (Form<?>) Form.builder(Page.class).as("messages", message.list()).build();
    }
}
