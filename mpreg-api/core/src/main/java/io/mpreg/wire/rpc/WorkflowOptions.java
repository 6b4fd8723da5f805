package io.mpreg.wire.rpc;

import io.mpreg.api.Headers;
import io.mpreg.api.codec.Compatibility;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.wire.Fields;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The options of an edition that a workflow takes from its starter. In frames and in storage, each
 * is a field that is true unless it is given. {@link RpcRequest} is a released record and gains no
 * component, so in memory an option that is off is a header with its key, which no function sees.
 *
 * <p><b>Threads.</b> Stateless.
 */
public final class WorkflowOptions {

    /** The field of {@link EditionOption#ONE_EVENT_EACH}. */
    public static final String ONE_EVENT_EACH = "oneEventEach";

    private record Field(String name, EditionOption option) {}

    private static final List<Field> FIELDS =
            List.of(
                    new Field(ONE_EVENT_EACH, EditionOption.ONE_EVENT_EACH),
                    new Field("strictIds", EditionOption.STRICT_IDS));

    private WorkflowOptions() {}

    /** Returns whether an option is on in a request that {@link CallReader} has read. */
    public static boolean has(RpcRequest request, EditionOption option) {
        return request.headers().get(header(option)).isEmpty();
    }

    /* Release 0.4.0 sends and stores this one as a header, and its nodes read no other form. */
    private static String header(EditionOption option) {
        return option == EditionOption.STEP_TIMEOUTS ? Compatibility.KEY : option.key();
    }

    /** Returns the headers of a request without its options. */
    public static Headers removedFrom(Headers headers) {
        Headers own = headers.without(header(EditionOption.STEP_TIMEOUTS));
        for (Field field : FIELDS) {
            own = own.without(header(field.option));
        }
        return own;
    }

    /** Returns the headers of a request, with its options. */
    static Headers read(Fields request) {
        Headers headers = request.headers();
        for (Field field : FIELDS) {
            if (!request.flag(field.name, true)) {
                headers = headers.with(header(field.option), "false");
            }
        }
        return headers;
    }

    /** Writes the headers of a request, and the options that it or its starter has turned off. */
    static void write(RpcRequest request, Edition starter, Map<String, @Nullable Object> object) {
        Predicate<EditionOption> isOff = option -> !starter.has(option) || !has(request, option);
        Headers headers = removedFrom(request.headers());
        if (isOff.test(EditionOption.STEP_TIMEOUTS)) {
            headers =
                    headers.with(header(EditionOption.STEP_TIMEOUTS), Compatibility.V0_2.number());
        }
        if (!headers.values().isEmpty()) {
            object.put("headers", headers.values());
        }
        for (Field field : FIELDS) {
            if (isOff.test(field.option)) {
                object.put(field.name, false);
            }
        }
    }
}
