package io.mpreg.wire.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.mpreg.api.MpregException;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.EventDependency.Condition;
import io.mpreg.api.rpc.EventDependency.Operator;
import io.mpreg.api.rpc.Ref;
import java.math.BigDecimal;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeadStepsTest {

    private static Command when(String name, String field, String condition) {
        String[] parts = condition.split(" ");
        Object operand =
                switch (parts[1]) {
                    case "null" -> null;
                    case "true", "false" -> Boolean.valueOf(parts[1]);
                    case String text when text.matches("[0-9]+") -> Integer.valueOf(text);
                    case String text when text.matches("[0-9.]+") -> new BigDecimal(text);
                    case String text -> text;
                };
        return Command.of(name, "f")
                .when(Ref.to("first").field(field), Operator.valueOf(parts[0]), operand);
    }

    private static boolean isRefused(Command one, Command other, Command join) {
        return catchThrowable(
                        () ->
                                DeadSteps.check(
                                        List.of(Command.of("first", "f"), one, other, join),
                                        step ->
                                                step.equals(join)
                                                        ? Set.of("one", "other")
                                                        : Set.of(),
                                        Condition::operand,
                                        true))
                instanceof MpregException;
    }

    @ParameterizedTest
    @CsvSource({
        "EQUALS true, EQUALS false, true",
        "EQUALS van, EQUALS ship, true",
        "EQUALS van, EQUALS null, true",
        "EQUALS van, EQUALS van, false",
        "EQUALS 1, EQUALS 1.0, false",
        "EQUALS 5, GREATER 5, true",
        "EQUALS 6, GREATER 5, false",
        "EQUALS 5, LESS 5, true",
        "EQUALS 4, LESS 5, false",
        "GREATER 100, LESS 100, true",
        "GREATER 100, LESS 101, true",
        "GREATER 100.0, LESS 101.0, false",
        "GREATER 100, LESS 102, false",
        "GREATER m, LESS k, true",
        "GREATER k, LESS m, false",
        "GREATER 1, GREATER 9, false",
        "EXISTS true, EXISTS false, true",
        "EXISTS null, EXISTS false, true",
        "EXISTS false, EQUALS van, true",
        "EXISTS false, EQUALS null, false",
        "EXISTS true, LESS 5, false"
    })
    void aStepThatNeedsTwoConditionsIsRefusedIfTheyExcludeEachOther(
            String one, String other, boolean dead) {
        Command join = Command.of("join", "f");

        assertThat(isRefused(when("one", "x", one), when("other", "x", other), join))
                .isEqualTo(dead);
        assertThat(isRefused(when("one", "x", other), when("other", "x", one), join))
                .isEqualTo(dead);
        assertThat(isRefused(when("one", "x", one), when("other", "y", other), join)).isFalse();
        assertThat(
                        isRefused(
                                when("one", "x", one),
                                when("other", "x", other),
                                join.resources(StagePlan.THEN)))
                .isFalse();
    }
}
