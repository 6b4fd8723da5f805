package io.mpreg.engine.rpc.history;

import io.mpreg.api.Payload;
import io.mpreg.api.workflow.WorkflowStatus;
import io.mpreg.api.workflow.WorkflowStatus.Call;
import io.mpreg.api.workflow.WorkflowStatus.Step;
import io.mpreg.engine.rpc.graph.CallArguments;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** The starts of payloads, as the status of a workflow shows them. */
public final class Previews {
    /** The bytes of one payload. */
    private static final int MAX_BYTES = 1_024;

    /** The bytes that the calls of one workflow share. */
    private static final int SHARED_BYTES = 64 << 10;

    private Previews() {}

    /** Returns the length of each preview in a workflow of some calls. */
    public static int length(int calls) {
        return Math.min(MAX_BYTES, SHARED_BYTES / Math.max(1, calls));
    }

    public static String of(Payload payload, int length) {
        if (!payload.isJson()) {
            return "(" + payload.size() + " bytes of " + payload.contentType() + ")";
        }
        byte[] json = payload.bytes();
        int end = Math.min(json.length, length);
        while (end > 0 && end < json.length && (json[end] & 0xC0) == 0x80) {
            end--;
        }
        return new String(json, 0, end, StandardCharsets.UTF_8) + (end < json.length ? "..." : "");
    }

    public static String of(CallArguments arguments, int length) {
        StringJoiner all = new StringJoiner(", ");
        arguments.args().forEach(one -> add(all, "", one, length));
        arguments
                .kwargs()
                .forEach(
                        (name, one) ->
                                add(
                                        all,
                                        name.substring(0, Math.min(name.length(), length)) + "=",
                                        one,
                                        length));
        return all.toString();
    }

    private static void add(StringJoiner all, String name, Payload one, int length) {
        if (all.length() <= length) {
            all.add(name + of(one, length - all.length()));
        }
    }

    /** Returns steps with the values of their calls, which a function gives by their names. */
    public static List<Step> withResults(
            List<Step> steps, Function<String, Optional<Payload>> values) {
        int length = length(steps.size());
        List<Step> shown = new ArrayList<>(steps.size());
        for (Step step : steps) {
            Call call = step.call();
            Optional<Payload> value =
                    call.state() == WorkflowStatus.CallState.SUCCEEDED
                            ? values.apply(step.name())
                            : Optional.empty();
            shown.add(
                    step.withCalls(
                            call.withDetails(
                                    call.tries(),
                                    call.arguments(),
                                    value.map(one -> of(one, length))),
                            step.compensation()));
        }
        return shown;
    }

    /** Returns steps without their tries and payloads. */
    static List<Step> withoutDetails(List<Step> steps) {
        UnaryOperator<Call> bare =
                call -> call.withDetails(List.of(), Optional.empty(), Optional.empty());
        return steps.stream()
                .map(step -> step.withCalls(bare.apply(step.call()), step.compensation().map(bare)))
                .toList();
    }
}
