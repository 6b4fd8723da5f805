package io.mpreg.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class AccessCommandsTest extends ScriptedNode {
    @Test
    void whatEndsSomethingNeedsAConfirmation() {
        assertThat(run("rule", "put", "r", "deny call on f to user:u").exit()).isNotZero();
        assertThat(run("rule", "rm", "r").exit()).isNotZero();
        assertThat(run("user", "block", "carl").exit()).isNotZero();
        assertThat(requests).isEmpty();
    }

    @Test
    void aChangeSaysWhereItMayNotAct() {
        replies.add(
                "{'created':true,'provisional':true,'unanswered':['n2'],'warnings':['can never match x']}");
        assertThat(run("rule", "put", "r", "deny", "call on f to user:u", "--yes").out())
                .contains(
                        "Created r.", "can never match x", "Only this node", "Not confirmed by n2");
        assertThat(requests)
                .singleElement()
                .asString()
                .contains("/rules/r", "deny call on f to user:u");
    }

    @Test
    void usersAreListedWithTheirState() {
        replies.add(
                "{'items':[{'user':'ann','kind':'block'},{'user':'carl','kind':'limit','perSecond':50}]}");
        assertThat(run("user", "ls").out())
                .containsPattern("ann +blocked")
                .containsPattern("carl +limited to 50/s");
    }
}
