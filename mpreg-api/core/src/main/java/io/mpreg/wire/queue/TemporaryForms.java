package io.mpreg.wire.queue;

import io.mpreg.api.queue.QueueType;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.form.Nothing;
import io.mpreg.wire.form.Operation;

/** The operations on temporary queues. {@link QueueForms#DELETE} closes one. */
public final class TemporaryForms {

    /** The push that tells a session of the end of a queue that it has not deleted itself. */
    public static final String ENDED = "temporary.ended";

    /** The request for a temporary queue. */
    public record Wanted(QueueType type) {}

    /** A temporary queue, and the secret with which its client's next session takes it over. */
    public record Claim(String queue, String key) {}

    private static final Form<Claim> CLAIM = Form.of(Claim.class);

    public static final Operation<Wanted, Claim> CREATE =
            Operation.of(
                    "temporary.create",
                    Form.builder(Wanted.class).preset("type", QueueType.FIFO).build(),
                    CLAIM);

    public static final Operation<Claim, Nothing> RESUME =
            Operation.of("temporary.resume", CLAIM, Nothing.FORM);

    private TemporaryForms() {}
}
