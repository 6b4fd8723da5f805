package io.mpreg.wire.rpc;

import io.mpreg.wire.Fields;
import io.mpreg.wire.Payloads;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.RawJson;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The fields of {@code rpc.call} that a node without workflows would ignore, while it runs the
 * request.
 *
 * <p><b>Threads.</b> Stateless.
 */
public final class NewerFields {

    private static final List<String> OF_A_COMMAND =
            List.of("compensate", "retry", "notBefore", "delayMs", "follows");
    private static final List<String> ARGUMENTS = List.of("args", "kwargs");

    private NewerFields() {}

    /** Returns the first such field of a request. */
    public static Optional<String> first(Fields request) {
        List<Fields> commands = request.objects("commands");
        for (int i = 0; i < commands.size(); i++) {
            Optional<String> field = ofCommand(commands.get(i));
            if (field.isPresent()) {
                return Optional.of("commands[" + i + "]." + field.get());
            }
        }
        return Optional.of("onEnd").filter(request::has);
    }

    private static Optional<String> ofCommand(Fields command) {
        return OF_A_COMMAND.stream()
                .filter(command::has)
                .findFirst()
                .or(
                        () ->
                                ARGUMENTS.stream()
                                        .filter(name -> hasNewerEvent(command.fields().get(name)))
                                        .findFirst());
    }

    /* An older node passes an event with a type or a timeout to the function as a plain object. */
    private static boolean hasNewerEvent(@Nullable Object value) {

        if (value instanceof RawJson raw) {
            return Payloads.mayHaveSpecialField(raw.utf8())
                    && hasNewerEvent(Json.message(raw.utf8()));
        }
        if (value instanceof List<?> items) {
            return items.stream().anyMatch(NewerFields::hasNewerEvent);
        }
        if (!(value instanceof Map<?, ?> object)
                || (object.size() == 1 && object.containsKey("$lit"))) {
            return false;
        }
        return (object.containsKey("$event")
                        && (object.containsKey("type") || object.containsKey("timeoutMs")))
                || object.values().stream().anyMatch(NewerFields::hasNewerEvent);
    }
}
