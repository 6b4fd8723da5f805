package io.mpreg.it.compatibility.twin.program;

import io.mpreg.api.MpregClient;
import io.mpreg.it.compatibility.twin.program.Step.Action;
import io.mpreg.it.compatibility.twin.program.Step.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** The part of a program that one scene writes. */
public final class Script {
    /** The round after the ending, in which a scene looks at its outcome. */
    public static final int END = Setup.LAST_ROUND + 1;

    final List<Step> steps = new ArrayList<>();
    final List<Class<?>> beans = new ArrayList<>();
    private final Setup setup;
    private final Dice dice;

    Script(Setup setup, Dice dice) {
        this.setup = setup;
        this.dice = dice;
    }

    public Setup setup() {
        return setup;
    }

    public Dice dice() {
        return dice;
    }

    public void deploy(Class<?>... classes) {
        beans.addAll(List.of(classes));
    }

    public void configure(String key, String value) {
        setup.keys().put(key, value);
    }

    /** Returns some rounds in their order, with repetitions. */
    public int[] rounds(int least, int most) {
        return IntStream.range(0, dice.between(least, most))
                .map(_ -> dice.between(1, Setup.LAST_ROUND))
                .sorted()
                .toArray();
    }

    /** Adds a step without a transaction, on any healthy node. */
    public void step(int round, String text, Action action) {
        step(round, Transaction.NONE, text, action);
    }

    public void step(int round, Transaction transaction, String text, Action action) {
        steps.add(new Step(round, dice.oneOf(setup.healthy(round)), transaction, text, action));
    }

    /** Adds a step that may have a transaction, which may roll back. */
    public void transaction(int round, String text, Action action) {
        step(
                round,
                dice.chance(15)
                        ? Transaction.ROLLED_BACK
                        : dice.oneOf(Transaction.NONE, Transaction.COMMITTED),
                text,
                action);
    }

    /** Adds a transaction on a server that is cut off and has an outbox, if the program has one. */
    public void whileCutOff(String text, Action action) {
        setup.faults().stream()
                .filter(fault -> fault.kind() == Fault.Kind.CUT_OFF && setup.hasOutbox())
                .limit(1)
                .forEach(
                        cut ->
                                steps.add(
                                        new Step(
                                                cut.to(),
                                                cut.node(),
                                                Transaction.COMMITTED,
                                                text,
                                                action)));
    }

    /** Adds a step without a result. */
    public void command(int round, String text, Consumer<MpregClient> action) {
        step(
                round,
                text,
                server -> {
                    action.accept(server.mpreg());
                    return "done";
                });
    }
}
