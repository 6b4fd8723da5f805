package io.mpreg.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HoldCommandsTest extends ScriptedNode {
    @Test
    void aHoldIsListedWithItsCoordinator() {
        replies.add(
                "{'items':[{'transaction':'T1','coordinator':'n3','node':'n1','messages':2,'heldAt':'2026-01-31T08:30:00Z'}]}");
        assertThat(run("queue", "holds", "q").out()).containsPattern("T1 +n3 +n1 +2");
    }

    @Test
    void aHoldEndsOnlyWithAnOutcomeAndAConfirmation() {
        assertThat(run("queue", "end-hold", "q", "T1", "--yes").exit()).isEqualTo(2);
        assertThat(run("queue", "end-hold", "q", "T1", "commit").exit()).isNotZero();
        assertThat(requests).isEmpty();

        replies.add("{'messages':2,'unanswered':['n2']}");
        Result result = run("queue", "end-hold", "q", "T1", "rollback", "--yes");
        assertThat(result.out()).isEqualTo("2 messages are delivered again.");
        assertThat(result.err()).contains("No answer from n2");
        assertThat(requests).singleElement().asString().contains("/queues/q/holds/T1/rollback");
    }
}
