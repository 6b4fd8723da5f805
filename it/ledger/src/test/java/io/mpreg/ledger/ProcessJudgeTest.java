package io.mpreg.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.ledger.app.ProcessRow;
import io.mpreg.ledger.app.ProcessRow.Event;
import io.mpreg.ledger.app.ProcessStage;
import io.mpreg.ledger.app.ProcessStage.Action;
import io.mpreg.ledger.app.ProcessStage.Link;
import io.mpreg.ledger.app.ProcessStage.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The judge on written histories of one process. Its stages are:
 *
 * <ol>
 *   <li>the step a, and a repeat;
 *   <li>the step b, a wait, and a then;
 *   <li>a child with the step c, then a choice between the paths left and right, and their join. If
 *       the decision before it is 1, the choice refuses.
 * </ol>
 */
class ProcessJudgeTest {

    private static final long ROOT = ProcessStage.FAMILY;
    private static final long CHILD = ROOT + 3_000;

    private static final String TWO = "a plan1 b signal2 plan2 ";
    private static final String REFUSING = "a plan1 b signal2 plan2=1 ";
    private static final String ALL = TWO + "c choose left join ";
    private static final String ENDS = "SUCCEEDED child:SUCCEEDED";
    private static final String UNDONE = "child:CANCELLED COMPENSATED";

    private static ProcessStage shape(long process, int number, int decision) {
        if (process == CHILD) {
            return stage(CHILD, 1, Link.LAST, false, Action.WRITE);
        }
        return switch (number) {
            case 1 -> stage(ROOT, 1, Link.REPEAT, false, Action.WRITE);
            case 2 -> stage(ROOT, 2, Link.THEN, false, Action.WRITE, Action.WAIT);
            default ->
                    stage(
                            ROOT,
                            3,
                            Link.LAST,
                            decision == 1,
                            Action.CHILD,
                            Action.CHOOSE,
                            Action.PATH,
                            Action.JOIN);
        };
    }

    private static ProcessStage stage(
            long process, int number, Link link, boolean refuses, Action... actions) {
        List<List<Task>> layers = new ArrayList<>();
        int slot = 0;
        for (Action action : actions) {
            List<Task> layer = new ArrayList<>();
            for (int path = 0; path < (action == Action.PATH ? 2 : 1); path++) {
                layer.add(
                        new Task(
                                process,
                                number,
                                ++slot,
                                action,
                                action == Action.WRITE,
                                refuses && action == Action.CHOOSE,
                                action == Action.CHILD ? CHILD : path));
            }
            layers.add(layer);
        }
        return new ProcessStage(process, number, layers, link, false);
    }

    /**
     * Reads a word such as {@code b}, {@code -b} for its undoing, or {@code join=4} with an amount.
     */
    private static ProcessRow row(int seq, String word) {
        List<String> parts = List.of(word.split("=", -1));
        String name = parts.getFirst();
        Event event = name.startsWith("-") ? Event.UNDO : Event.STEP;
        ProcessRow row =
                switch (name.replace("-", "")) {
                    case "start" -> new ProcessRow(seq, Event.STARTED, ROOT, 0, 0, 0);
                    case "a" -> new ProcessRow(seq, event, ROOT, 1, 1, 1);
                    case "b" -> new ProcessRow(seq, event, ROOT, 2, 1, 1);
                    case "c" -> new ProcessRow(seq, event, CHILD, 1, 1, 1);
                    case "choose" -> new ProcessRow(seq, event, ROOT, 3, 2, 0);
                    case "left" -> new ProcessRow(seq, event, ROOT, 3, 3, 3);
                    case "right" -> new ProcessRow(seq, event, ROOT, 3, 4, 4);
                    case "join" -> new ProcessRow(seq, event, ROOT, 3, 5, 3);
                    case "plan1" -> new ProcessRow(seq, Event.PLAN, ROOT, 1, 0, 0);
                    case "plan2" -> new ProcessRow(seq, Event.PLAN, ROOT, 2, 0, 0);
                    case "signal2" -> new ProcessRow(seq, Event.SIGNAL, ROOT, 2, 0, 2);
                    case "unsent" -> new ProcessRow(seq, Event.SIGNAL_REFUSED, ROOT, 2, 0, 0);
                    case "try" -> new ProcessRow(seq, Event.CANCELLING, ROOT, 0, 0, 0);
                    case "cancel" -> new ProcessRow(seq, Event.CANCELLED, ROOT, 0, 0, 0);
                    case "cancel1" -> new ProcessRow(seq, Event.CANCELLED, ROOT, 1, 0, 0);
                    case "cancel2" -> new ProcessRow(seq, Event.CANCELLED, ROOT, 2, 0, 0);
                    default ->
                            new ProcessRow(
                                    seq,
                                    Event.ENDED,
                                    name.startsWith("child:") ? CHILD : ROOT,
                                    0,
                                    0,
                                    WorkflowState.valueOf(name.replace("child:", "")).ordinal());
                };
        return parts.size() == 1
                ? row
                : new ProcessRow(
                        seq,
                        row.event(),
                        row.process(),
                        row.stage(),
                        row.slot(),
                        Integer.parseInt(parts.getLast()));
    }

    private static Stream<String> brokenRules(String history) {
        List<ProcessRow> rows = new ArrayList<>();
        for (String word : ("start " + history).split(" +", -1)) {
            rows.add(row(rows.size() + 1, word));
        }
        return ProcessJudge.verdict(rows, ProcessJudgeTest::shape).stream()
                .map(Violation::rule)
                .distinct();
    }

    @ParameterizedTest
    @CsvSource({
        ALL + ENDS,
        TWO + "c choose=1 right join=4 " + ENDS,
        REFUSING + "c -c -b " + UNDONE,
        "try cancel a -a CANCELLED",
        "a try cancel CANCELLED",
        "a plan1 try cancel1 CANCELLED",
        TWO + "try cancel2 -b CANCELLED",
        TWO + "c choose left try cancel join " + ENDS
    })
    void aLegalHistoryPasses(String history) {
        assertThat(brokenRules(history)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "doubled, a " + ALL + ENDS,
        "doubled, " + TWO + "plan2 try cancel -b CANCELLED",
        "doubled, " + REFUSING + "c -c -b -b " + UNDONE,
        "doubled, " + ALL + ENDS + " SUCCEEDED",
        "stray, " + TWO + "c choose left right=0 join " + ENDS,
        "stray, " + REFUSING + "c choose try -c -b " + UNDONE,
        "stray, a plan1 try -b CANCELLED",
        "stray, a b try CANCELLED",
        "stray, a c try CANCELLED",
        "out of order, plan1 a b signal2 plan2 c choose left join " + ENDS,
        "out of order, a plan1 b signal2 plan2 choose c left join " + ENDS,
        "out of order, a plan1 signal2 plan2 try CANCELLED",
        "wrong value, " + TWO + "c choose left join=4 " + ENDS,
        "wrong signal, a plan1 b signal2=1 plan2 c choose left join " + ENDS,
        "wrong signal, signal2 " + ALL + ENDS,
        "wait passed over, a plan1 b plan2 c choose left join " + ENDS,
        "signal refused, unsent " + ALL + ENDS,
        "not stopped, try cancel a plan1 CANCELLED",
        "not stopped, a plan1 try cancel1 b -b CANCELLED",
        "not stopped, " + TWO + "try cancel2 c choose left join " + ENDS,
        "succeeded too early, " + TWO + "c choose left " + ENDS,
        "final step undone, " + REFUSING + "c -c -b -a " + UNDONE,
        "final step undone, " + ALL + "-b " + ENDS,
        "undo missing, " + REFUSING + "c -c " + UNDONE,
        "undo missing, " + REFUSING + "c -b " + UNDONE,
        "undone out of order, " + REFUSING + "c -b -c " + UNDONE,
        "kept without its child, " + ALL + "-c child:CANCELLED SUCCEEDED",
        "child stays done, " + REFUSING + "c -b child:SUCCEEDED COMPENSATED",
        "unfinished, " + REFUSING + "c -b COMPENSATED",
        "unfinished, a plan1 b",
        "changed after its end, a plan1 b try cancel CANCELLED -b",
        "stopped without a reason, " + TWO + "c -c -b " + UNDONE
    })
    void aBadHistoryBreaksItsRule(String rule, String history) {
        assertThat(brokenRules(history)).containsExactly("process " + rule);
    }
}
