package io.mpreg.wire.queue;

import static io.mpreg.wire.form.FieldTypes.FLAG;

import io.mpreg.api.declaration.DurableReceiver;
import io.mpreg.wire.Fields;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.form.Nothing;
import io.mpreg.wire.form.Operation;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The operations that declare single receivers. */
public final class DeclarationForms {
    private static final Form<DurableReceiver> RECEIVER =
            Form.byHand(
                    List.of("queue", "group", "durable", "function"),
                    DeclarationForms::read,
                    DeclarationForms::write);

    public static final Operation<DurableReceiver, Nothing> PUT =
            Operation.of("declaration.put", RECEIVER, Nothing.FORM);

    public static final Operation<DurableReceiver, Boolean> REMOVE =
            Operation.of("declaration.remove", RECEIVER, FLAG.in("removed"));

    private DeclarationForms() {}

    private static DurableReceiver read(Fields in) {
        String group = in.text("group", "");
        if (Stream.of("queue", "durable", "function")
                        .filter(field -> in.optionalText(field).isPresent())
                        .count()
                != 1) {
            throw in.invalid("queue", "exactly one of queue, durable and function is required");
        }
        if (in.has("queue")) {
            return DurableReceiver.group(in.text("queue"), group);
        }
        if (in.has("group")) {
            throw in.invalid("group", "only a queue has groups");
        }
        return in.has("durable")
                ? DurableReceiver.name(in.text("durable"))
                : DurableReceiver.function(in.text("function"));
    }

    private static void write(DurableReceiver receiver, Map<String, @Nullable Object> out) {
        out.put(
                switch (receiver.kind()) {
                    case GROUP -> "queue";
                    case NAME -> "durable";
                    case FUNCTION -> "function";
                },
                receiver.name());
        if (!receiver.group().isEmpty()) {
            out.put("group", receiver.group());
        }
    }
}
