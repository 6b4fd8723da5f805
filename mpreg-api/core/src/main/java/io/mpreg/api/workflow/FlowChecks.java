package io.mpreg.api.workflow;

import io.mpreg.api.Payload;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.EventDependency.Condition;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.spi.Literal;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.rpc.DeadSteps;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The check of a flow's steps that must not wait for the node, which a transaction reaches later.
 */
final class FlowChecks {

    private FlowChecks() {}

    /** Refuses a step that can never run, or warns of it. */
    static void checkPaths(List<Command> steps, ValueCodec codec) {
        if (steps.stream().anyMatch(step -> !step.conditions().isEmpty())) {
            DeadSteps.check(
                    steps,
                    FlowChecks::uses,
                    condition -> operand(condition, codec),
                    codec.edition().has(EditionOption.NO_DEAD_STEPS));
        }
    }

    private static Set<String> uses(Command step) {
        Set<String> names = new LinkedHashSet<>();
        collect(step.args(), names);
        collect(step.kwargs().values(), names);
        return names;
    }

    private static void collect(Collection<?> arguments, Set<String> names) {
        for (Object argument : arguments) {
            if (argument instanceof Ref ref) {
                names.add(DeadSteps.stepOf(ref.path()));
            } else if (argument instanceof List<?> several) {
                collect(several, names);
            }
        }
    }

    private static @Nullable Object operand(Condition condition, ValueCodec codec) {
        Object given = condition.operand();
        if (given instanceof Integer || given instanceof Long) {
            return given;
        }
        Payload written = new Literal(given).encode(codec);
        Object tree = written.isJson() ? Json.parse(written.bytes()) : written;
        return tree instanceof Number number ? new BigDecimal(number.toString()) : tree;
    }
}
