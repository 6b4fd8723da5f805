package io.mpreg.ledger.app;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * The shape of one stage of a process. The number of stages and the stages that wait follow from
 * the process's id. The rest also depends on the decision of the planning step before it.
 *
 * @param number its number from 1
 * @param layers its tasks. Those of a layer run side by side, after all of the layer before
 * @param planRefuses whether its planning step refuses
 */
public record ProcessStage(
        long process, int number, List<List<Task>> layers, Link link, boolean planRefuses) {

    /** The id of a process without a parent is a multiple of this. Its descendants follow it. */
    public static final long FAMILY = 10_000;

    /** The number of decisions that a planning step can make. */
    public static final int DECISIONS = 3;

    private static final long GENERATION = 100;

    /** The end of a stage. Without tasks, a last stage is {@code Stage.END}. */
    public enum Link {
        THEN,
        REPEAT,
        LAST
    }

    /** The things that a task does. */
    public enum Action {
        /** Writes a row. It always has a compensation, so it never needs a verdict. */
        WRITE,
        /** Writes a row, and declares that only this counts. */
        WRITE_DECLARED,
        /** Writes a row with the sum of the results of the layer before. */
        SUM,
        /** Writes a row with 0 or 1, the position of the path that must run. */
        CHOOSE,
        PATH,
        /** Writes a row with the result of either path. */
        JOIN,
        /** Waits for a signal, which goes to the next task or else to the planning step. */
        WAIT,
        TAKE,
        SLEEP,
        CHILD
    }

    /**
     * A step.
     *
     * @param slot its number from 1 within its stage, which is also the result of a plain step
     * @param detail the position of a path, the milliseconds of a sleep, or the id of a child
     */
    public record Task(
            long process,
            int stage,
            int slot,
            Action action,
            boolean hasUndo,
            boolean refuses,
            long detail) {}

    /** Returns the first stage of a process. */
    public static ProcessStage first(long process) {
        return of(process, 1, 0);
    }

    public static ProcessStage of(long process, int number, int decision) {
        Draft draft = new Draft(process, number, random(process, number, 1 + decision));
        SplittableRandom random = draft.random;
        boolean isLast = number == stages(process);
        boolean waits = waits(process, number);
        int parts = random.nextInt(number == 1 && isLast ? 1 : 0, depth(process) == 0 ? 4 : 3);
        int waitAt = waits ? random.nextInt(parts + 1) : -1;
        for (int part = 0; part <= parts; part++) {
            if (part == waitAt) {
                draft.add(Action.WAIT, 0);
                if (part < parts || isLast) {
                    draft.add(Action.TAKE, 0);
                }
            }
            if (part < parts) {
                draft.addPart(1 + decision);
            }
        }
        Link link = isLast ? Link.LAST : random.nextInt(5) < 2 ? Link.REPEAT : Link.THEN;
        return new ProcessStage(
                process, number, List.copyOf(draft.layers), link, !isLast && draft.refuses());
    }

    public static long root(long process) {
        return process - process % FAMILY;
    }

    private static int depth(long process) {
        return process % FAMILY == 0 ? 0 : process % GENERATION == 0 ? 1 : 2;
    }

    private static int stages(long process) {
        SplittableRandom random = random(process, 0, 0);
        return depth(process) == 0 ? random.nextInt(2, 7) : random.nextInt(1, 4);
    }

    /* A child's first stage has no wait, because nobody knows whether the child will start. */
    private static boolean waits(long process, int number) {
        return (number > 1 || depth(process) == 0) && random(process, number, 0).nextInt(5) < 2;
    }

    /** Returns the first stage after a given one that waits for a signal. */
    public static OptionalInt nextWait(long process, int after) {
        return IntStream.rangeClosed(after + 1, stages(process))
                .filter(number -> waits(process, number))
                .findFirst();
    }

    private static SplittableRandom random(long process, int number, int variant) {
        return new SplittableRandom(process * 100 + number * 10L + variant);
    }

    public static String workflow(long process) {
        return "p" + process;
    }

    public List<Task> tasks() {
        return layers.stream().flatMap(List::stream).toList();
    }

    public boolean waits() {
        return tasks().stream().anyMatch(task -> task.action == Action.WAIT);
    }

    /** The layers of a stage while they are drawn. */
    private static final class Draft {
        private final long process;
        private final int number;
        private final SplittableRandom random;
        private final List<List<Task>> layers = new ArrayList<>();
        private int slots;
        private int children;

        Draft(long process, int number, SplittableRandom random) {
            this.process = process;
            this.number = number;
            this.random = random;
        }

        void addPart(int items) {
            switch (random.nextInt(depth(process) == 2 ? 6 : depth(process) == 1 ? 7 : 8)) {
                case 0, 1 -> layers.add(List.of(write()));
                case 2 -> {
                    layers.add(IntStream.range(0, items).mapToObj(item -> write()).toList());
                    add(Action.SUM, 0);
                }
                case 3 -> {
                    add(Action.CHOOSE, 0);
                    layers.add(List.of(task(Action.PATH, 0), task(Action.PATH, 1)));
                    add(Action.JOIN, 0);
                }
                case 4 -> add(Action.SLEEP, random.nextInt(1, 1_200));
                case 5 -> layers.add(List.of(write(), task(Action.SLEEP, random.nextInt(1, 300))));
                case 6 -> layers.add(List.of(child(), write()));
                default -> layers.add(IntStream.range(0, items).mapToObj(item -> child()).toList());
            }
        }

        void add(Action action, long detail) {
            layers.add(List.of(task(action, detail)));
        }

        private Task write() {
            return task(random.nextBoolean() ? Action.WRITE : Action.WRITE_DECLARED, 0);
        }

        private Task child() {
            long place = number * 10L + children++;
            return task(Action.CHILD, process + place * (depth(process) == 0 ? GENERATION : 1));
        }

        private Task task(Action action, long detail) {
            boolean writes = !List.of(Action.WAIT, Action.SLEEP, Action.CHILD).contains(action);
            boolean hasUndo = writes && (action == Action.WRITE || random.nextBoolean());
            return new Task(process, number, ++slots, action, hasUndo, writes && refuses(), detail);
        }

        boolean refuses() {
            return random.nextInt(50) == 0;
        }
    }
}
