package io.mpreg.engine.rpc.history;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.workflow.Signal;
import io.mpreg.engine.rpc.graph.EventPlan;
import io.mpreg.engine.rpc.graph.LazyJson;
import io.mpreg.engine.rpc.graph.ValuePath;
import io.mpreg.wire.json.Json;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The check of a signal's payload against what its wait expects. A version of the type may have
 * more fields, or fewer.
 */
public final class SignalShape {
    private SignalShape() {}

    static List<String> fields(EventPlan wait) {
        String names = wait.isSignal() ? wait.spec().filter().getOrDefault(Signal.FIELDS, "") : "";
        return names.isEmpty() ? List.of() : List.of(names.split(" "));
    }

    /** Returns the value that a wait takes from a payload, or refuses a payload of another type. */
    public static Payload valueOf(EventPlan wait, Payload payload) {
        String json = wait.spec().filter().get(Signal.JSON);
        if (json != null) {
            Object tree = payload.isJson() ? Json.parse(payload.bytes()) : null;
            if (!json.equals(kind(tree))) {
                throw refusal(wait, "it should be a JSON " + json);
            }
            if (tree instanceof Map<?, ?> object) {
                Set<String> given = plain(object.keySet());
                Set<String> wanted = plain(fields(wait));
                if (!given.containsAll(wanted) && !wanted.containsAll(given)) {
                    throw refusal(
                            wait,
                            "it should have the fields "
                                    + fields(wait)
                                    + ", also those that are null; a Java sender writes them with "
                                    + EditionOption.SIGNAL_NULLS.key()
                                    + "=true");
                }
            }
        }
        try {
            return new LazyJson(payload).at(wait.field());
        } catch (ValuePath.Missing e) {
            throw refusal(wait, "it should have the field '" + wait.field() + "'");
        }
    }

    private static String kind(@Nullable Object tree) {
        if (tree instanceof Map || tree instanceof List) {
            return tree instanceof Map ? "object" : "array";
        }
        if (tree instanceof Number) {
            return "number";
        }
        return tree == null ? "null" : tree instanceof Boolean ? "boolean" : "string";
    }

    /* A naming strategy changes only the case and the separators, and the tag of a sealed type is no field. */
    private static Set<String> plain(Collection<?> names) {
        return names.stream()
                .filter(name -> !name.equals("@type"))
                .map(name -> name.toString().replaceAll("[-_ ]", "").toLowerCase(Locale.ROOT))
                .collect(Collectors.toSet());
    }

    private static MpregException refusal(EventPlan wait, String reason) {
        return MpregException.of(
                ErrorCode.BAD_REQUEST,
                "the payload does not fit the signal '" + wait.spec().pattern() + "': " + reason,
                Map.of("field", "payload"));
    }
}
