package io.mpreg.history;

import io.mpreg.history.History.Operation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A search for a sequential order of a history that the model allows and that respects real time.
 *
 * <p>The search is depth-first. It places an operation only when the next return needs it, and
 * visits no configuration twice. Its cost grows linearly with the length of the history, and at
 * worst exponentially with the number of overlapping operations.
 */
public final class Linearizability<S, I, O> {
    private static final int MAX_CONFIGURATIONS = 2_000_000;

    /**
     * The result of a check.
     *
     * @param explanation the first operation that no order explains; empty if there is none
     */
    public record Verdict(
            boolean linearizable, int operations, int indefinite, String explanation) {}

    /**
     * A point of the search.
     *
     * @param passed the number of returns that are explained
     * @param placed the invocation times of the operations that took effect and have not returned
     */
    private record Configuration<S>(int passed, Set<Long> placed, S state) {}

    /** The return of an operation, and the others that are open then. */
    private record Return<I, O>(Operation<I, O> operation, List<Operation<I, O>> open) {}

    private final Model<S, I, O> model;
    private final Deque<Configuration<S>> stack = new ArrayDeque<>();
    private final Set<Configuration<S>> seen = new HashSet<>();

    private Linearizability(Model<S, I, O> model) {
        this.model = model;
    }

    /**
     * Checks a history.
     *
     * @throws IllegalStateException if too many operations overlap for a decision
     */
    public static <S, I, O> Verdict check(Model<S, I, O> model, History<I, O> history) {
        List<Operation<I, O>> all = history.operations();
        List<Return<I, O>> returns = returns(all);
        String explanation = new Linearizability<>(model).search(returns);
        return new Verdict(
                explanation.isEmpty(), all.size(), all.size() - returns.size(), explanation);
    }

    private static <I, O> List<Return<I, O>> returns(List<Operation<I, O>> all) {
        List<Operation<I, O>> byReturn = new ArrayList<>(all);
        byReturn.removeIf(operation -> operation.output().isEmpty());
        byReturn.sort(Comparator.comparingLong(Operation::returned));
        Deque<Operation<I, O>> later = new ArrayDeque<>(all);
        List<Operation<I, O>> open = new ArrayList<>();
        List<Return<I, O>> returns = new ArrayList<>();
        for (Operation<I, O> operation : byReturn) {
            while (!later.isEmpty() && later.element().invoked() < operation.returned()) {
                open.add(later.remove());
            }
            open.remove(operation);
            // The search tries the last one first, and the earliest return is the likeliest.
            open.sort(Comparator.comparingLong(other -> -other.returned()));
            returns.add(new Return<>(operation, List.copyOf(open)));
        }
        return returns;
    }

    private String search(List<Return<I, O>> returns) {
        Configuration<S> furthest = new Configuration<>(0, Set.of(), model.initial());
        visit(furthest);
        while (!stack.isEmpty()) {
            Configuration<S> at = stack.pop();
            if (at.passed() == returns.size()) {
                return "";
            }
            furthest = at.passed() > furthest.passed() ? at : furthest;
            expand(at, returns.get(at.passed()));
        }
        Return<I, O> stuck = returns.get(furthest.passed());
        return "no order explains return "
                + (furthest.passed() + 1)
                + ", "
                + stuck.operation()
                + ", for example in state "
                + furthest.state()
                + "; open: "
                + stuck.open();
    }

    private void expand(Configuration<S> at, Return<I, O> next) {
        Set<Long> rest = new HashSet<>(at.placed());
        if (rest.remove(next.operation().invoked())) {
            visit(new Configuration<>(at.passed() + 1, Set.copyOf(rest), at.state()));
        } else {
            next.open().forEach(other -> place(at, other));
            place(at, next.operation());
        }
    }

    private void place(Configuration<S> at, Operation<I, O> operation) {
        if (at.placed().contains(operation.invoked())) {
            return;
        }
        for (S state : model.step(at.state(), operation.input(), operation.output())) {
            // An indefinite operation that changes nothing may as well never happen.
            if (operation.output().isPresent() || !state.equals(at.state())) {
                Set<Long> placed = new HashSet<>(at.placed());
                placed.add(operation.invoked());
                visit(new Configuration<>(at.passed(), Set.copyOf(placed), state));
            }
        }
    }

    private void visit(Configuration<S> configuration) {
        if (seen.add(configuration)) {
            stack.push(configuration);
        }
        if (seen.size() > MAX_CONFIGURATIONS) {
            throw new IllegalStateException(
                    "undecided after "
                            + MAX_CONFIGURATIONS
                            + " configurations; record fewer overlapping operations");
        }
    }
}
