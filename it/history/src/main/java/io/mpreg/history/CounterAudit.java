package io.mpreg.history;

import io.mpreg.history.History.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The history of a counter that starts at 0 and only rises, and its check for linearizability.
 *
 * <p>The values fix the order of the operations, so the check sorts and does not search. It is
 * exact if all uncertain additions are by 1; else it lets any part of their sum explain a gap.
 *
 * <table>
 *   <caption>Violations</caption>
 *   <tr><td>{@code repeated}<td>two additions share a number, or a read is inside an addition
 *   <tr><td>{@code fell}<td>an operation returned less than one that had ended before it began
 *   <tr><td>{@code unexplained}<td>a value exceeds all additions that may have counted
 * </table>
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class CounterAudit {
    /** The input is the amount, which is 0 for a read. */
    private final History<Long, Long> history = new History<>();

    /** Records an addition before it starts. Without a recorded end it is uncertain. */
    public History<Long, Long>.Call adding(long by) {
        if (by < 1) {
            throw new IllegalArgumentException("an addition is by 1 or more, not " + by);
        }
        return history.invoke(by);
    }

    /** Records a read before it starts. */
    public History<Long, Long>.Call reading() {
        return history.invoke(0L);
    }

    /** Checks the history so far. Only additions count as succeeded or uncertain. */
    public AuditResult check() {
        List<Operation<Long, Long>> all = history.operations();
        List<Operation<Long, Long>> uncertain =
                all.stream().filter(one -> one.output().isEmpty() && one.input() > 0).toList();
        // The sort is stable, so the reads of one value stay in the order of their invocations.
        List<Operation<Long, Long>> ordered =
                all.stream()
                        .filter(one -> one.output().isPresent())
                        .sorted(
                                Comparator.comparingLong(CounterAudit::value)
                                        .thenComparing(one -> one.input() == 0))
                        .toList();
        return new AuditResult(
                (int) ordered.stream().filter(one -> one.input() > 0).count(),
                uncertain.size(),
                violations(ordered, uncertain));
    }

    private static List<String> violations(
            List<Operation<Long, Long>> ordered, List<Operation<Long, Long>> uncertain) {
        List<String> violations = new ArrayList<>();
        int[] firstToReturn = firstToReturnFrom(ordered);
        long value = 0;
        long spare = 0;
        int invoked = 0;
        for (int i = 0; i < ordered.size(); i++) {
            Operation<Long, Long> one = ordered.get(i);
            Operation<Long, Long> first = ordered.get(firstToReturn[i]);
            if (first.returned() < one.invoked()) {
                violations.add("fell: " + text(one) + " began after " + text(first));
            }
            while (invoked < uncertain.size()
                    && uncertain.get(invoked).invoked() < first.returned()) {
                spare += uncertain.get(invoked++).input();
            }
            long gap = value(one) - one.input() - value;
            if (gap < 0) {
                violations.add("repeated: " + text(one) + ", but the counter was at " + value);
            } else if (gap > spare) {
                violations.add(
                        "unexplained: %s after %d, and uncertain additions of only %d"
                                .formatted(text(one), value, spare));
            }
            spare -= Math.min(spare, Math.max(0, gap));
            value = value(one);
        }
        return violations;
    }

    /** Returns for each index that of the earliest return from there on. */
    private static int[] firstToReturnFrom(List<Operation<Long, Long>> ordered) {
        int[] indexes = new int[ordered.size()];
        int first = ordered.size() - 1;
        for (int i = first; i >= 0; i--) {
            first = ordered.get(i).returned() < ordered.get(first).returned() ? i : first;
            indexes[i] = first;
        }
        return indexes;
    }

    private static long value(Operation<Long, Long> operation) {
        return operation.output().orElseThrow();
    }

    private static String text(Operation<Long, Long> operation) {
        return (operation.input() == 0 ? "a read" : "an addition of " + operation.input())
                + " that returned "
                + value(operation);
    }
}
