package io.mpreg.wire.rpc;

import io.mpreg.api.rpc.EventDependency;
import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.wire.Fields;
import io.mpreg.wire.Payloads;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.RawJson;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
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
        return ofSignals(request).or(() -> ofWorkflows(request));
    }

    /** Returns the first field that a node of 0.3.0 would ignore or misread. */
    public static Optional<String> ofSignals(Fields request) {
        List<Fields> commands = request.objects("commands");
        for (int i = 0; i < commands.size(); i++) {
            Fields command = commands.get(i);
            if (command.has("when")
                    || WorkflowFunctions.includes(command.text("function", ""))
                    || waits(command, true)) {
                return Optional.of("commands[" + i + "]");
            }
        }
        return Optional.of("kind").filter(request::has);
    }

    /**
     * Returns whether a workflow may rely on one event for several waits, which a node of 0.4.0
     * would ignore. Such a node ignores {@code strictIds} too, but refuses the request wherever
     * that option matters.
     */
    public static boolean sharesEvents(Fields request) {
        return !request.flag(WorkflowOptions.ONE_EVENT_EACH, true)
                && request.objects("commands").stream()
                                .filter(command -> waits(command, false))
                                .count()
                        > 1;
    }

    /** Returns whether a workflow sends a signal with an id, which a node of 0.4.0 would ignore. */
    public static boolean hasSignalId(Fields request) {
        return request.objects("commands").stream()
                .filter(command -> command.text("function", "").equals(WorkflowFunctions.SIGNAL))
                .map(command -> command.fields().get("args"))
                .map(args -> args instanceof RawJson raw ? Json.message(raw.utf8()) : args)
                .anyMatch(
                        args ->
                                args instanceof List<?> all
                                        && all.size() > WorkflowFunctions.SIGNAL_ID);
    }

    /** Returns whether a command waits for a signal, or else for an event. */
    public static boolean waits(Fields command, boolean signal) {
        return command.objects("after").stream()
                        .anyMatch(
                                event ->
                                        event.text("type")
                                                        .equals(EventDependency.Type.SIGNAL.name())
                                                == signal)
                || ARGUMENTS.stream()
                        .anyMatch(
                                name ->
                                        has(
                                                command.fields().get(name),
                                                object ->
                                                        object.containsKey(RefForm.EVENT)
                                                                && EventDependency.Type.SIGNAL
                                                                                .name()
                                                                                .equals(
                                                                                        object.get(
                                                                                                RefForm
                                                                                                        .TYPE))
                                                                        == signal));
    }

    private static Optional<String> ofWorkflows(Fields request) {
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

        return has(
                value,
                object ->
                        object.containsKey(RefForm.EVENT)
                                && (object.containsKey(RefForm.TYPE)
                                        || object.containsKey(RefForm.TIMEOUT)));
    }

    private static boolean has(@Nullable Object value, Predicate<Map<?, ?>> wanted) {
        if (value instanceof RawJson raw) {
            return Payloads.mayHaveSpecialField(raw.utf8())
                    && has(Json.message(raw.utf8()), wanted);
        }
        if (value instanceof List<?> items) {
            return items.stream().anyMatch(item -> has(item, wanted));
        }
        if (!(value instanceof Map<?, ?> object)
                || (object.size() == 1 && object.containsKey("$lit"))) {
            return false;
        }
        return wanted.test(object) || object.values().stream().anyMatch(item -> has(item, wanted));
    }
}
