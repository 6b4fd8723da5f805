package io.mpreg.wire.rpc;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.EventDependency.Condition;
import io.mpreg.api.rpc.EventDependency.Operator;
import io.mpreg.api.spi.Advice;
import io.mpreg.api.spi.WorkflowFunctions;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The search for a step that can never run. A step is skipped with any step whose result it uses,
 * so it needs the conditions of all those. Two of them may exclude each other, as where two paths
 * join.
 *
 * <p><b>Threads.</b> Stateless.
 */
public final class DeadSteps {

    private record Need(String step, Condition condition) {}

    private DeadSteps() {}

    /**
     * Refuses steps of which one can never run, or warns of it.
     *
     * @param steps each after those that it uses
     * @param uses gives the names of the steps to which the arguments of a step refer
     * @param operands gives an operand as a JSON tree. An {@code Integer} or a {@code Long} says
     *     that its field has no fractions
     */
    public static void check(
            List<Command> steps,
            Function<Command, Set<String>> uses,
            Function<Condition, @Nullable Object> operands,
            boolean strict) {
        Map<String, Map<String, Set<Need>>> needsByStep = new HashMap<>();
        for (Command step : steps) {
            List<Need> all = new ArrayList<>();
            Set<String> sources =
                    new LinkedHashSet<>(takesSkipped(step) ? Set.of() : uses.apply(step));
            for (Condition own : step.conditions()) {
                all.add(
                        new Need(
                                step.name(),
                                new Condition(own.field(), own.operator(), operands.apply(own))));
                sources.add(stepOf(own.field()));
            }
            sources.forEach(
                    source ->
                            needsByStep
                                    .getOrDefault(source, Map.of())
                                    .values()
                                    .forEach(all::addAll));
            Map<String, Set<Need>> byField = new LinkedHashMap<>();
            for (Need need : all) {
                Set<Need> others =
                        byField.computeIfAbsent(
                                need.condition.field(), any -> new LinkedHashSet<>());
                if (others.contains(need)) {
                    continue;
                }
                for (Need other : others) {
                    if (excludes(need.condition, other.condition)
                            || excludes(other.condition, need.condition)) {
                        report(step, other, need, strict);
                        return;
                    }
                }
                others.add(need);
            }
            needsByStep.put(step.name(), byField);
        }
    }

    /** Returns whether a step runs although a step is skipped whose result it uses. */
    public static boolean takesSkipped(Command step) {
        return step.function().equals(WorkflowFunctions.EITHER) || StagePlan.plans(step);
    }

    /** Returns the name of the step at the start of a path. */
    public static String stepOf(String path) {
        return path.split("[.\\[]", 2)[0];
    }

    private static void report(Command step, Need one, Need other, boolean strict) {
        String text =
                "step '%s' can never run, because it needs the conditions of '%s' and '%s' on '%s', which exclude each other; to go on with whichever of two paths ran, use flow.either"
                        .formatted(step.name(), one.step, other.step, one.condition.field());
        if (strict) {
            throw MpregException.of(
                    ErrorCode.BAD_GRAPH, text, Map.of("command", step.name(), "path", "when"));
        }
        Advice.warn(
                "dead step " + step.function(),
                ErrorCode.BAD_GRAPH.id() + ": " + text + ". Edition 0.6 refuses this");
    }

    private static boolean excludes(Condition one, Condition other) {
        Object first = one.operand();
        Object second = other.operand();
        return switch (one.operator()) {
            case EXISTS ->
                    Boolean.FALSE.equals(first)
                            && (other.operator() == Operator.EXISTS
                                    ? !Boolean.FALSE.equals(second)
                                    : second != null);
            case EQUALS ->
                    switch (other.operator()) {
                        case EQUALS -> differ(first, second);
                        case GREATER -> !isBelow(second, first);
                        case LESS -> !isBelow(first, second);
                        case EXISTS -> false;
                    };
            case GREATER ->
                    other.operator() == Operator.LESS
                            && !isBelow(
                                    isWhole(first) && isWhole(second)
                                            ? decimal(first).add(BigDecimal.ONE)
                                            : first,
                                    second);
            case LESS -> false;
        };
    }

    /* Objects and lists that differ in their text may still be the same value. */
    private static boolean differ(@Nullable Object one, @Nullable Object other) {
        if (one instanceof Number && other instanceof Number) {
            return decimal(one).compareTo(decimal(other)) != 0;
        }
        return !(one instanceof Map || one instanceof List) && !Objects.equals(one, other);
    }

    private static boolean isBelow(@Nullable Object one, @Nullable Object other) {
        if (one instanceof Number && other instanceof Number) {
            return decimal(one).compareTo(decimal(other)) < 0;
        }
        return one instanceof String first
                && other instanceof String second
                && first.compareTo(second) < 0;
    }

    private static boolean isWhole(@Nullable Object operand) {
        return operand instanceof Integer || operand instanceof Long;
    }

    private static BigDecimal decimal(@Nullable Object number) {
        return new BigDecimal(String.valueOf(number));
    }
}
