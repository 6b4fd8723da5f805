package io.mpreg.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RepairCommandsTest extends ScriptedNode {
    @Test
    void whyPrintsTheSentenceAndNamesTheMessageOnce() {
        replies.add("{'text':'3 messages wait.','message':{'messageId':'M1'}}");
        assertThat(run("queue", "why", "q").out()).isEqualTo("3 messages wait. Message: M1");
        replies.add("{'text':'Nothing waits.'}");
        assertThat(run("queue", "why", "q").out()).isEqualTo("Nothing waits.");
    }

    @Test
    void aSearchFollowsEmptyPagesAndShowsStateKeyAndError() {
        replies.add("{'items':[],'cursor':'c'}");
        replies.add(
                "{'items':[{'queue':'q','messageId':'M1','state':'delayed','orderingKey':'acme','lastError':'no VAT'}]}");
        assertThat(run("queue", "find", "4711").out())
                .containsPattern("q +M1 +delayed .*acme .*no VAT");
    }

    @Test
    void aRejectionNamesTheMessageThatDidNotWait() {
        replies.add("{'rejected':['M1']}");
        var result = run("queue", "reject", "q", "--id", "M1", "--id", "M2", "--yes");
        assertThat(requests.get(0)).contains("/queues/q/messages/reject");
        assertThat(result.err()).contains("M2", "does not wait for another try");
    }

    @Test
    void aRetryAsksAndCounts() {
        assertThat(run("queue", "retry", "q").exit()).isNotZero();
        assertThat(requests).isEmpty();
        replies.add("{'retried':2}");
        assertThat(run("queue", "retry", "q", "--yes").out()).isEqualTo("2 messages made ready.");
    }

    @Test
    void aStackFollowsItsClassAndCause() {
        replies.add(
                "{'items':[{'cause':'no VAT','exception':'a.Bad','stack':'a.Bad\\n\\tat a.B.c'}]}");
        assertThat(run("queue", "stack", "q", "--id", "M1").out().lines())
                .containsExactly("a.Bad: no VAT", "    at a.B.c");
        replies.add("{'items':[]}");
        assertThat(run("queue", "stack", "q", "--id", "M1").err()).contains("no dead letter M1");
    }

    @Test
    void aRemovalAsksAndFailsForAMessageThatDoesNotWait() {
        assertThat(run("queue", "remove", "q", "--id", "M1").exit()).isNotZero();
        assertThat(requests).isEmpty();

        replies.add("{'removed':['M1']}");
        Result result = run("queue", "remove", "q", "--id", "m1", "--id", "M2", "--yes");
        assertThat(result.out()).isEqualTo("1 of 2 removed.");
        assertThat(result.err()).contains("M2 does not wait");
        assertThat(result.exit()).isOne();
    }

    @Test
    void anEditSendsOnlyWhatChanges() {
        assertThat(run("queue", "edit", "q", "--id", "M1", "--yes").exit()).isEqualTo(2);
        replies.add("{'state':'dead'}");
        assertThat(run("queue", "edit", "q", "--id", "M1", "-H", "a=b", "--yes").out())
                .contains("still dead");
        replies.add("{'state':'ready'}");
        run("queue", "edit", "q", "--id", "M1", "[1.50]", "--yes");
        assertThat(requests.get(0)).contains("/messages/edit", "headers").doesNotContain("payload");
        assertThat(requests.get(1)).contains("[1.50]").doesNotContain("headers");
    }

    @Test
    void aMoveOfABacklogIsCountedFirst() {
        replies.add("{'state':'COUNTED','total':3}");
        replies.add("{'state':'DONE','total':3,'done':2}");
        Result result = run("queue", "move", "q", "--state", "ready", "--to", "r", "--yes");
        assertThat(result.out()).isEqualTo("2 of 3 done.");
        assertThat(result.err()).contains("consumed meanwhile");
        assertThat(requests).hasSize(2).allMatch(one -> one.contains("/queues/q/messages/move"));
    }
}
