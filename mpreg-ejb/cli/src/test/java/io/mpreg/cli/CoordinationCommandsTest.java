package io.mpreg.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CoordinationCommandsTest extends ScriptedNode {
    private static final String LONG = "9007199254740993";
    private static final String NIGHTLY =
            "{'schedule':'nightly','cron':'0 3 * * *','zone':'UTC','queue':'reports',"
                    + "'next':'2999-01-15T03:00:00Z','paused':false,'undeclared':false}";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "lock run a",
                "lock run a --",
                "lock run a --wait soon -- true",
                "branch commit T",
                "branch rollback T",
                "branch forget T",
                "transaction commit T",
                "transaction rollback T",
                "counter add c 0",
                "counter add c 1.5",
                "counter add c 9223372036854775808",
                "schedule put s --queue q",
                "schedule put s --cron @daily --every 1h --queue q",
                "schedule put s --cron @daily",
                "schedule put s --cron @daily --queue q --topic t",
                "schedule put s --cron @daily --queue q --missed twice",
                "schedule put s --cron @daily --queue q --content-type image/png",
                "schedule put s {broken --cron @daily --queue q"
            })
    void wrongUseSendsNothing(String line) {
        assertThat(run(line.split(" ")).exit()).isEqualTo(2);
        assertThat(requests).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "lock run a psql --user ann, put -- before the command",
        "lock run a git log -- file, put -- before the command",
        "lock run a --ttl 1ms -- git log --json -- file, MPREG-1400: ttlMs"
    })
    void aCommandKeepsItsOwnOptions(String line, String refusal) {
        assertThat(run(line.split(" ")).err()).contains(refusal).startsWith("MPREG-1400");
    }

    @Test
    void aBranchIsListedWithItsXidAndDecidedByHand() {
        replies.add("{'items':[{'transaction':'T','xid':'7:00ff:01'}]}");
        assertThat(run("branch", "ls").out()).contains("7:00ff:01");
        for (String verb : List.of("commit", "rollback", "forget")) {
            replies.add("{'found':true}");
            assertThat(run("branch", verb, "T", "--yes").exit()).isZero();
        }
        assertThat(requests.get(1)).startsWith("POST").contains("/branches/T/commit");
        assertThat(requests.get(2)).startsWith("POST").contains("/branches/T/rollback");
        assertThat(requests.get(3)).startsWith("DELETE").contains("/branches/T");
    }

    @Test
    void aTransactionIsShownWithWholePayloadsAndDecided() {
        String order = "x".repeat(500);
        replies.add(
                "{'items':[{'kind':'SEND','target':'q','readable':true,'options':{'orderingKey':'k'},'payload':{'text':'"
                        + order
                        + "'}},{'kind':'PUBLISH','target':'pay','readable':false}],'cursor':'2','total':9}");
        var shown = run("transaction", "show", "T", "--limit", "2");
        assertThat(shown.out())
                .containsSubsequence(
                        "SEND q", "orderingKey: k", order, "PUBLISH pay", "may not read");
        assertThat(shown.err()).contains("9 in all");
        for (String verb : List.of("commit", "rollback")) {
            replies.add("{'found':true}");
            assertThat(run("transaction", verb, "T", "--yes").exit()).isZero();
        }
        assertThat(requests.get(0)).contains("/transactions/T/operations?payload=true");
        assertThat(requests.get(1)).startsWith("POST").contains("/transactions/T/commit");
        assertThat(requests.get(2)).startsWith("POST").contains("/transactions/T/rollback");
    }

    @Test
    void valuesAndFencesKeepTheirDigits() {
        replies.addAll(
                List.of(
                        "{'counter':'eu/c','value':" + LONG + "}",
                        "{'items':[{'counter':'c','value':" + LONG + "}]}",
                        "{'items':[{'lock':'l','holder':'\\u001b[2J','fence':" + LONG + "}]}"));
        assertThat(run("counter", "add", "eu/c", LONG).out()).isEqualTo(LONG);
        assertThat(requests.get(0))
                .contains("/counters/-/add?counter=eu%2Fc {\"by\":" + LONG + "}");
        assertThat(run("counter", "ls").out()).contains(LONG);
        assertThat(run("lock", "ls").out()).contains(LONG).doesNotContain("\033");
    }

    @ParameterizedTest
    @CsvSource({
        "lock revoke x, y, from ann, POST /mpreg/api/v1/locks/x/revoke",
        "counter rm x, x, up to 17, DELETE /mpreg/api/v1/counters/x",
        "schedule rm x, x, to topic t, DELETE /mpreg/api/v1/schedules/x"
    })
    void aRemovalSaysWhatItTakesAndAsksFirst(
            String line, String answer, String effect, String request) {
        String found = "{'holder':'ann','value':17,'everyMs':1000,'topic':'t'}";
        replies.addAll(List.of(found, found, "{'removed':true}"));
        input = "no";
        Result declined = run(line.split(" "));
        assertThat(declined.exit()).isEqualTo(1);
        assertThat(declined.err()).contains(effect);
        input = answer;
        assertThat(run(line.split(" ")).exit()).isZero();
        assertThat(requests).hasSize(3).last().asString().startsWith(request + " ");
    }

    @Test
    void aScheduleIsPutWithTheGivenFieldsAlone() {
        replies.addAll(List.of("{'created':true}", "{'created':false}"));
        assertThat(run("schedule", "put", "s", "--cron", "0 3 * * *", "--queue", "q").out())
                .matches("Created s. Next due: \\w+day [\\d-]+ 03:00:00 UTC.");
        assertThat(run("schedule put s [1.50] --every 1m --topic t --missed all".split(" ")).out())
                .isEqualTo("Replaced s.");
        assertThat(requests.get(0)).contains("{\"cron\":\"0 3 * * *\",\"queue\":\"q\"}");
        assertThat(requests.get(1))
                .contains(
                        "{\"everyMs\":60000,\"topic\":\"t\",\"missed\":\"ALL\",\"payload\":[1.50]}");
    }

    @Test
    void theListOfSchedulesShowsDatesAndStates() {
        replies.add(
                "{'items':["
                        + NIGHTLY
                        + ",{'schedule':'old','everyMs':90000,'topic':'t','paused':true,"
                        + "'undeclared':true,'failure':'full'}]}");
        assertThat(run("schedule", "ls", "--failing", "--filter", "l").out())
                .containsPattern(
                        "nightly +0 3 \\* \\* \\* UTC +queue reports +2999-01-1.* - +active")
                .containsPattern(
                        "old +every 1.5 min +topic t +- +- +paused, no longer declared, failing: full");
        assertThat(requests.get(0)).contains("/schedules?failing=true&filter=l");
    }
}
