package io.mpreg.wire.rpc;

import io.mpreg.api.Headers;
import io.mpreg.api.codec.Compatibility;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.wire.Fields;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The options of an edition that a workflow takes from its starter. In frames and in storage, each
 * is a field that has the value of edition 0.4 unless it is given. {@link RpcRequest} is a released
 * record and gains no component, so in memory an option with the other value is a header with its
 * key, which no function sees.
 *
 * <p><b>Threads.</b> Stateless.
 */
public final class WorkflowOptions {

    /** The field of {@link EditionOption#ONE_EVENT_EACH}. */
    public static final String ONE_EVENT_EACH = "oneEventEach";

    /** The field of {@link EditionOption#UNDO_ON_PURPOSE}. */
    public static final String UNDO_ON_PURPOSE = "undoOnPurpose";

    /** The field of {@link EditionOption#KEEP_RESULTS}. */
    public static final String KEEP_RESULTS = "keepResults";

    private record Field(String name, EditionOption option) {}

    private static final List<Field> FIELDS =
            List.of(
                    new Field(ONE_EVENT_EACH, EditionOption.ONE_EVENT_EACH),
                    new Field("strictIds", EditionOption.STRICT_IDS),
                    new Field(UNDO_ON_PURPOSE, EditionOption.UNDO_ON_PURPOSE),
                    new Field(KEEP_RESULTS, EditionOption.KEEP_RESULTS),
                    new Field("noDeadSteps", EditionOption.NO_DEAD_STEPS));

    private WorkflowOptions() {}

    /** Returns whether an option is on in a request that {@link CallReader} has read. */
    public static boolean has(RpcRequest request, EditionOption option) {
        return request.headers().get(header(option)).isEmpty() == preset(option);
    }

    private static boolean preset(EditionOption option) {
        return Edition.DEFAULT.has(option);
    }

    /* Signals, listeners and calls by topic have nothing to undo or to keep, and must reach older nodes too. */
    private static boolean applies(EditionOption option, RpcRequest request) {
        if (option == EditionOption.NO_DEAD_STEPS) {
            return request.commands().stream().anyMatch(step -> !step.conditions().isEmpty());
        }
        return (option != EditionOption.UNDO_ON_PURPOSE && option != EditionOption.KEEP_RESULTS)
                || !(WorkflowFunctions.serves(request.kind().orElse(""))
                        || TriggeredCalls.includes(request));
    }

    /* A node of 0.5.0 lacks the step of a cancellation. With this option it keeps that until its upgrade, and otherwise only for a day. */
    private static boolean outlastsUpgrade(EditionOption option, RpcRequest request) {
        return option == EditionOption.UNDO_ON_PURPOSE
                && request.kind().equals(Optional.of(WorkflowFunctions.CANCELLATION));
    }

    /* Release 0.4.0 sends and stores this one as a header, and its nodes read no other form. */
    private static String header(EditionOption option) {
        return option == EditionOption.STEP_TIMEOUTS ? Compatibility.KEY : option.key();
    }

    /** Returns the headers of a request without its options. */
    public static Headers removedFrom(Headers headers) {
        Headers own = FlowFields.removedFrom(headers).without(header(EditionOption.STEP_TIMEOUTS));
        for (Field field : FIELDS) {
            own = own.without(header(field.option));
        }
        return own;
    }

    /** Returns the headers of a request, with its options. */
    static Headers read(Fields request) {
        Headers headers = FlowFields.read(request);
        for (Field field : FIELDS) {
            boolean value = request.flag(field.name, preset(field.option));
            if (value != preset(field.option)) {
                headers = headers.with(header(field.option), String.valueOf(value));
            }
        }
        return headers;
    }

    /** Writes the headers of a request, and the options that it or its starter has changed. */
    static void write(RpcRequest request, Edition starter, Map<String, @Nullable Object> object) {
        Predicate<EditionOption> isChanged =
                option ->
                        ((starter.has(option) != preset(option)
                                                || has(request, option) != preset(option))
                                        && applies(option, request))
                                || outlastsUpgrade(option, request);
        Headers headers = removedFrom(request.headers());
        if (isChanged.test(EditionOption.STEP_TIMEOUTS)) {
            headers =
                    headers.with(header(EditionOption.STEP_TIMEOUTS), Compatibility.V0_2.number());
        }
        if (!headers.values().isEmpty()) {
            object.put("headers", headers.values());
        }
        FlowFields.write(request.headers(), object);
        for (Field field : FIELDS) {
            if (isChanged.test(field.option)) {
                object.put(field.name, !preset(field.option));
            }
        }
    }
}
