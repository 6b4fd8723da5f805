package io.mpreg.engine.cache.structure;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.cache.AtomicOperation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of an atomic operation, computed without side effects.
 *
 * @param write the value to write; empty if the operation is refused
 * @param reason the reason for a refusal; empty on success
 */
public record AtomicOutcome(Optional<Payload> write, String reason) {

    public static AtomicOutcome of(
            AtomicOperation operation, @Nullable Payload before, Payload expected, Payload value) {
        return switch (operation) {
            case TEST_AND_SET ->
                    JsonTrees.same(before == null ? Payload.NULL : before, expected)
                            ? written(value)
                            : refused(before);
            case COMPARE_AND_SET ->
                    before != null && JsonTrees.same(before, expected)
                            ? written(value)
                            : refused(before);
            case PUT_IF_ABSENT -> before == null ? written(value) : refused("there is an entry");
            case INCREMENT -> add(before, amount(value));
            case DECREMENT -> add(before, JsonTrees.negated(amount(value)));
            case APPEND -> extend(before, value, true);
            case PREPEND -> extend(before, value, false);
        };
    }

    private static AtomicOutcome add(@Nullable Payload before, Number amount) {
        Object present = before == null ? Long.valueOf(0) : JsonTrees.tree(before);
        if (!(present instanceof Number number)) {
            return refused("the entry is not a number");
        }
        return JsonTrees.sum(number, amount)
                .map(sum -> written(JsonTrees.payload(sum)))
                .orElseGet(() -> refused("the sum is out of range"));
    }

    private static Number amount(Payload value) {
        Object tree = JsonTrees.tree(value);
        if (tree == null) {
            return 1L;
        }
        if (tree instanceof Number number) {
            return number;
        }
        throw MpregRequestException.field("value", "it must be a number");
    }

    private static AtomicOutcome extend(@Nullable Payload before, Payload value, boolean atEnd) {
        Object addition = JsonTrees.tree(value);
        if (before != null && before.isJson() && value.isJson()) {
            Payload joined = JsonConcatenation.join(before, value, addition, atEnd);
            if (joined != null) {
                return written(joined);
            }
        }
        Object present = before == null ? null : JsonTrees.tree(before);
        if (present instanceof String || (before == null && addition instanceof String)) {
            if (!(addition instanceof String)) {
                return refused("the entry is a string and takes strings only");
            }
            String old = before == null ? "" : (String) present;
            return written(JsonTrees.payload(atEnd ? old + addition : addition + old));
        }
        if (before == null || present instanceof List<?>) {
            List<@Nullable Object> items =
                    present instanceof List<?> list ? new ArrayList<>(list) : new ArrayList<>();
            items.add(atEnd ? items.size() : 0, addition);
            return written(JsonTrees.payload(items));
        }
        return refused("the entry is neither a string nor a list");
    }

    private static AtomicOutcome written(Payload value) {
        return new AtomicOutcome(Optional.of(value), "");
    }

    private static AtomicOutcome refused(String reason) {
        return new AtomicOutcome(Optional.empty(), reason);
    }

    private static AtomicOutcome refused(@Nullable Payload before) {
        return refused(before == null ? "there is no entry" : "the entry is not what was expected");
    }
}
