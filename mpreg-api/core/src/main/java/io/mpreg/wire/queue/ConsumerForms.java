package io.mpreg.wire.queue;

import static io.mpreg.wire.form.FieldTypes.FLAG;
import static io.mpreg.wire.form.FieldTypes.TEXT;

import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.ExceptionText;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.stream.StreamStart;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.form.Nothing;
import io.mpreg.wire.form.Operation;
import java.time.Duration;
import java.util.Optional;

/** The operations of consumers and their deliveries, except the acknowledgement. */
public final class ConsumerForms {

    /**
     * The reply to {@code queue.consume}.
     *
     * @param prefetch 0 if the request named none
     * @param start present for a stream
     * @param truncated whether the group may lack messages
     */
    public record Started(
            String consumer, int prefetch, Optional<StreamStart> start, boolean truncated) {}

    /** The refusal of a delivery. */
    public record Nack(String delivery, Refusal refusal, Optional<ExceptionText> exception) {}

    /**
     * More time for a delivery.
     *
     * @param atLeast whether the time that is left must not get shorter
     */
    public record Extension(String delivery, Duration time, boolean atLeast) {}

    /**
     * A take of a pull consumer.
     *
     * @param take the client's number for it, which its end repeats
     */
    public record Take(String consumer, long take, int max, Duration waitTime) {}

    /** The withdrawal of a take. */
    public record Withdrawal(String consumer, long take) {}

    /**
     * The flag of {@link #CONSUME} and {@link #PULL} that a {@link ConsumerSpec} has no room for.
     */
    public static final String LONG_RETRIES = "longRetries";

    /** Another such flag, for {@link io.mpreg.api.edition.EditionOption#LONG_PAUSES}. */
    public static final String LONG_PAUSES = "longPauses";

    /** The fields of a rejection. */
    public static final Form<Refusal> REFUSAL =
            Form.builder(Refusal.class)
                    .preset("action", Refusal.Action.REQUEUE)
                    .omitPreset("delay", "reason")
                    .build();

    public static final Operation<ConsumerSpec, Started> CONSUME =
            Operation.of(
                    "queue.consume",
                    Form.builder(ConsumerSpec.class)
                            .rename("id", "consumer")
                            .atLeast("prefetch", 1)
                            .as("from", StreamForms.POSITION.optional())
                            .omitPreset("prefetch", "exclusive", "keyAffinity")
                            .order("consumer queue group autoAck exclusive")
                            .build(),
                    Form.builder(Started.class)
                            .omitPreset("prefetch", "truncated")
                            .inline("start", StreamForms.START.orAbsent())
                            .build());

    /** The start of a pull consumer, which has a name of its own so that older nodes refuse it. */
    public static final Operation<ConsumerSpec, Started> PULL =
            Operation.of("queue.pull", CONSUME.request(), CONSUME.reply());

    public static final Operation<Take, Nothing> TAKE =
            Operation.of(
                    "queue.take",
                    Form.builder(Take.class)
                            .preset("take", 0L)
                            .preset("max", 1)
                            .atLeast("max", 1)
                            .rename("waitTime", "waitMs")
                            .preset("waitTime", Duration.ZERO)
                            .build(),
                    Nothing.FORM);

    public static final Operation<Withdrawal, Nothing> WITHDRAW =
            Operation.of(
                    "queue.withdraw",
                    Form.builder(Withdrawal.class).preset("take", 0L).build(),
                    Nothing.FORM);

    public static final Operation<String, Nothing> CANCEL =
            Operation.of("queue.cancel", TEXT.in("consumer"), Nothing.FORM);

    public static final Operation<Nack, Boolean> NACK =
            Operation.of(
                    "queue.nack",
                    Form.builder(Nack.class).inline("refusal", REFUSAL).build(),
                    FLAG.orElse(true).in("settled"));

    public static final Operation<Extension, Nothing> EXTEND =
            Operation.of(
                    "queue.extend",
                    Form.builder(Extension.class)
                            .rename("time", "ms")
                            .omitPreset("atLeast")
                            .build(),
                    Nothing.FORM);

    /**
     * The receipt for a delivery that has left the client's buffer, and that its listener has had.
     */
    public static final Operation<String, Nothing> PASSED =
            Operation.of("queue.passed", TEXT.in("delivery"), Nothing.FORM);

    private ConsumerForms() {}
}
