package io.mpreg.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.cli.terminal.Formats;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WorkflowCommandsTest extends ScriptedNode {
    private static final String INFO =
            "'requestId':'order-17','state':'COMPENSATING','stuck':true,'owner':'ann','node':'web1',"
                    + "'functions':['stock.reserve','parcels.ship'],'submittedAt':'2020-01-15T12:00:00Z'";
    private static final String RESULT =
            "{'requestId':'r','state':'COMPENSATED','results':{'a':[1.50,12345678901234567890]},'outcomes':{"
                    + "'a':{'status':'SUCCEEDED'},'b':{'status':'SUCCEEDED','value':{'id':7}},"
                    + "'c':{'status':'FAILED','error':{'code':'MPREG-1003','message':'no'}},"
                    + "'d':{'status':'SKIPPED','skippedBecause':'c'}},"
                    + "'compensations':{'b':{'status':'SUCCEEDED','value':null}}}";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "workflow ls --state done",
                "workflow ls --limit 0",
                "workflow skip order-17",
                "workflow retry",
                "workflow retry r --kind k",
                "workflow retry r --stuck",
                "workflow retry r --with tenant=acme",
                "workflow ls --with acme",
                "workflow ls --with tenant=",
                "queue find",
                "workflow edit r --step a -y",
                "workflow edit r --step a --set 0=oops -y",
                "workflow verdict r --step a -y",
                "workflow verdict r --step a --done",
                "workflow verdict r --step a --not-done --value 1 -y",
                "workflow submit",
                "workflow submit [1]",
                "workflow submit saga.json",
                "workflow submit {broken",
                "workflow cancel order-17"
            })
    void wrongUseSendsNothing(String line) {
        assertThat(run(line.split(" ")).exit()).isEqualTo(2);
        assertThat(requests).isEmpty();
    }

    @Test
    void theListSaysWhatIsStuckAndWhatIsMissing() {
        replies.add(
                "{'items':[{"
                        + INFO
                        + "}],'counts':{'WAITING':100000,'RUNNING':0,'COMPENSATING':1},'stuck':1,'unanswered':['web2']}");

        Result list = run("workflow", "list", "--stuck", "--state", "compensating");

        assertThat(requests.get(0)).contains("/workflows?state=COMPENSATING&stuck=true&limit=100 ");
        assertThat(list.out())
                .containsPattern(
                        "order-17 +compensating, stuck .* ann +web1 +stock.reserve, parcels");
        assertThat(list.err())
                .contains(
                        "no answer from web2", "In all: 100000 waiting, 1 compensating; 1 stuck.");
    }

    @Test
    void stepsStandBelowThoseThatTheyFollowAndErrorsAreWhole() {
        environment.put("COLUMNS", "80");
        String error = "MPREG-1003: " + "down ".repeat(30);
        replies.add(
                "{"
                        + INFO
                        + ",'correlationId':'c-1','reason':'ship has failed','steps':["
                        + "{'name':'ship','level':1,'dependsOn':['reserve'],'awaits':['paid.17'],"
                        + "'call':{'function':'parcels.ship','state':'TIMED_OUT','failures':1}},"
                        + "{'name':'reserve','level':0,'call':{'function':'stock.reserve','state':'SUCCEEDED','failures':0},"
                        + "'compensation':{'function':'stock.release','state':'RETRYING','failures':5,'stuck':true,"
                        + "'error':'"
                        + error
                        + "\\u001b[2J'}}]}");

        assertThat(run("workflow", "show", "order-17").out().lines().skip(2))
                .containsExactly(
                        "ship has failed",
                        "",
                        "STEP     STATE        FUNCTION       FAILURES  NEXT TRY  AFTER",
                        "reserve  succeeded    stock.reserve         0  -",
                        "  undo   held, stuck  stock.release         5  -",
                        "ship     timed out    parcels.ship          1  -         event paid.17, reserve",
                        "",
                        "undo reserve: " + error + "\\u001b[2J");
    }

    @Test
    void aStuckWorkflowShowsItsCauseAndItsRemedy() {
        replies.add(
                "{"
                        + INFO
                        + ",'cause':'DECLINED','staysDone':['mail'],'awaitsVerdict':['pay'],'trouble':'it fails','remedy':'mend it','nextTries':[{'step':'pay','args':'[1]'}]}");

        assertThat(run("workflow", "info", "order-17", "--payload").out().lines())
                .contains(
                        "order-17: compensating, declined, stuck",
                        "stays done: mail",
                        "waits for a verdict: pay",
                        "stuck: it fails",
                        "remedy: mend it",
                        "arguments of pay: [1]");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "verdict r --done --value 1.50 | 'DONE','step':'a','compensation':false,'payload':1.50}",
                "verdict r --not-done --compensation | 'NOT_DONE','step':'a','compensation':true}",
                "edit r --args [1.50] --set fee=null | 'EDIT','step':'a','compensation':false,'args':[1.50],'setArgs':{'fee':null}}"
            })
    void aDecisionIsSentAsItIsWritten(String line, String body) {
        replies.add("{'decided':true}");

        assertThat(run(("workflow " + line + " --step a -y").split(" ")).exit()).isZero();
        assertThat(requests.get(0).replace('"', '\''))
                .contains("/workflows/r/decide {'decision':" + body);
    }

    @Test
    void aDecisionForAKindAddsUpItsPagesAndFailsIfOneIsRefused() {
        replies.add(
                "{'done':99,'refused':1,'refusals':[{'requestId':'r','code':'MPREG-1409','message':'it runs'}],'next':'c'}");
        replies.add("{'done':5,'refused':0}");

        Result all = run("workflow", "retry", "--kind", "claims", "--stuck");

        assertThat(all.out().lines())
                .containsExactly("104 done, 1 refused.", "r: MPREG-1409: it runs");
        assertThat(all.exit()).isEqualTo(1);
        assertThat(requests.get(1).replace('"', '\''))
                .contains("'kind':'claims','stuck':true,'cursor':'c'");
    }

    @Test
    void aResultKeepsItsDigits() {
        replies.addAll(List.of(RESULT, RESULT));

        assertThat(run("workflow", "result", "r", "--json").out())
                .isEqualTo(RESULT.replace('\'', '"'));
        assertThat(run("workflow", "result", "r").out().lines())
                .containsExactly(
                        "r: compensated",
                        "",
                        "STEP    STATE      VALUE OR ERROR",
                        "a       succeeded  [1.50,12345678901234567890]",
                        "b       succeeded  {\"id\":7}",
                        "  undo  succeeded  null",
                        "c       failed     MPREG-1003: no",
                        "d       skipped    because of c");
    }

    @Test
    void aKeptSignalShowsItsWorkflowAndName() {
        replies.add(
                "{"
                        + INFO
                        + ",'steps':[{'name':'deliver','call':{'state':'WAITING','arguments':'w, paid, 1'}}]}");

        assertThat(run("workflow", "info", "s", "--payload").out().lines())
                .contains("arguments of deliver: w, paid, 1");
    }

    @Test
    void aSignalTakesAnId() {
        replies.add("{'delivered':true}");

        assertThat(run("workflow", "signal", "w", "paid", "1", "--id", "p1").exit()).isZero();
        assertThat(requests.get(0)).contains("\"signalId\":\"p1\"");
    }

    @Test
    void theEditionSelectsTheCourse() {
        environment.put("MPREG_CLIENT_COMPATIBILITY", "0.5");
        replies.add("{'requestId':'r'}");

        assertThat(run("workflow", "submit", "{\"commands\":[]}").exit()).isZero();
        assertThat(requests.get(0)).contains("\"undoOnPurpose\":true", "\"keepResults\":true");
    }

    @Test
    void aRequestIsSubmittedAsItIsWritten() {
        replies.add("{'requestId':'r'}");
        String commands = "\"commands\":[{\"name\":\"a\",\"function\":\"f\",\"args\":[1.50]}]";
        input = "\n{" + commands + "}\n";

        assertThat(run("workflow", "submit", "-", "--id", "r").out()).isEqualTo("r");
        assertThat(requests.get(0))
                .startsWith("POST /mpreg/api/v1/workflows {" + commands + ",\"requestId\":\"r\"}");
    }

    @Test
    void aUserWhoMayNotSeeAWorkflowIsToldBothMeaningsOfASkip() {
        replies.addAll(List.of("{'code':'MPREG-1403','detail':'denied'}", "{'skipped':true}"));
        input = "a";

        Result result = run("workflow", "skip", "17", "a");

        assertThat(result.exit()).as(result.err()).isZero();
        assertThat(result.err()).contains("goes on without a", "gives up undoing a");
        assertThat(requests).last().asString().contains("/skip {\"command\":\"a\"}");
    }

    @ParameterizedTest
    @CsvSource({"WAITING, counts as succeeded, false", "COMPENSATING, gives up undoing a, true"})
    void aSkipSaysWhatItMeansAndHoldsTheNodeToThat(
            String state, String meaning, boolean compensating) {
        String found = "{'state':'" + state + "'}";
        replies.addAll(List.of(found, found, "{'skipped':true}"));

        input = "y";
        Result declined = run("workflow", "skip", "eu/17", "a");
        assertThat(declined.exit()).isEqualTo(1);
        assertThat(declined.err()).contains(meaning);
        input = "a";
        assertThat(run("workflow", "skip", "eu/17", "a").exit()).isZero();

        assertThat(requests)
                .hasSize(3)
                .last()
                .asString()
                .contains(
                        "/workflows/-/skip?workflow=eu%2F17 {\"command\":\"a\",\"compensating\":"
                                + compensating);
    }

    @ParameterizedTest
    @CsvSource({"workflow retry r, retry", "workflow cancel r -y, cancel"})
    void aWorkflowIsRetriedAndCancelled(String line, String verb) {
        replies.add("{'done':true}");

        assertThat(run(line.split(" ")).exit()).isZero();
        assertThat(requests.get(0)).startsWith("POST /mpreg/api/v1/workflows/r/" + verb + " ");
    }

    private static String step(String name, int level, String function, String state) {
        return "{'name':'%s','level':%d,'call':{'function':'%s','state':'%s','failures':0,'arguments':'[1]'}}"
                .formatted(name, level, function, state);
    }

    private static String child(String name, String state, String undo) {
        return step(name, 1, "mpreg.workflow.child", state)
                .replace(
                        "}}",
                        "},'compensation':{'function':'mpreg.workflow.undo-child','state':'"
                                + undo
                                + "','failures':0}}");
    }

    private static String stage(int number, int round, int count, String more) {
        return "{'number':%d,'round':%d,'begunAt':'2020-01-15T12:00:00Z','stepCount':%d,%s}"
                .formatted(number, round, count, more);
    }

    @Test
    void stagesGroupTheStepsAndTheIdsOfChildrenAreWhole() {
        environment.put("COLUMNS", "100");
        String longId = "parcel-" + "9".repeat(100);
        replies.add(
                "{"
                        + INFO
                        + ",'steps':["
                        + String.join(
                                ",",
                                step("s3-pick", 0, "orders.pick", "SUCCEEDED"),
                                child("s4-a", "WAITING", "PENDING"),
                                child("s4-b", "SUCCEEDED", "SUCCEEDED"),
                                step("s4-bill", 2, "orders.bill", "PENDING"))
                        + "],'stages':{'trail':["
                        + stage(2, 1, 1000, "'steps':['s2-a','s2-b','s2-c','s2-d','s2-again']")
                        + ","
                        + stage(3, 2, 1, "'steps':['s3-pick']")
                        + "],'present':"
                        + stage(4, 2, 3, "'planningStep':'s4-bill'")
                        + ",'parent':'batch\\u001b[2J','children':[{'step':'s4-a','requestId':'"
                        + longId
                        + "'},{'step':'s4-b','requestId':'b'}]}}");
        String begun = Formats.time(Instant.parse("2020-01-15T12:00:00Z"));

        assertThat(
                        run("workflow", "info", "order-17")
                                .out()
                                .lines()
                                .skip(2)
                                .map(line -> line.replace(begun, "THEN").replaceAll(" +", " ")))
                .containsExactly(
                        "stage 4 in round 2, begun THEN, with the planning step s4-bill",
                        "parent: batch\\u001b[2J",
                        "",
                        "Earlier stages:",
                        "STAGE ROUND BEGUN STEPS",
                        " 2 1 THEN s2-a, s2-b, s2-c, s2-d, 995 more, s2-again",
                        " 3 2 THEN s3-pick",
                        "",
                        "STEP STATE FUNCTION FAILURES NEXT TRY AFTER",
                        "-- stage 3",
                        "s3-pick succeeded orders.pick 0 -",
                        "-- stage 4",
                        "s4-a waiting mpreg.workflow.child 0 -",
                        "s4-b succeeded mpreg.workflow.child 0 -",
                        " undo succeeded mpreg.workflow.undo-child 0 -",
                        "s4-bill pending orders.bill 0 -",
                        "",
                        "Children: 1 waiting; 1 undone",
                        "STEP STATE OF THE STEP CHILD",
                        "s4-a waiting " + longId,
                        "s4-b undone b");
        assertThat(requests).hasSize(1);
    }

    @Test
    void aFinalRoundShowsNoUndo() {
        String undoable =
                child("s2-charge", "SUCCEEDED", "PENDING").replace("mpreg.workflow.", "bank.");
        for (boolean isFinal : List.of(false, true)) {
            replies.add(
                    "{"
                            + INFO
                            + ",'steps':["
                            + undoable
                            + "],'stages':{'present':"
                            + stage(2, 1, 1, "'steps':['s2-charge']")
                            + ",'roundIsFinal':"
                            + isFinal
                            + "}}");

            assertThat(run("workflow", "info", "order-17").out().contains("bank.undo-child"))
                    .isEqualTo(!isFinal);
        }
    }

    @Test
    void aChildWithoutAPlanningStepShowsItsParentAndNoStage() {
        replies.add(
                "{"
                        + INFO
                        + ",'steps':["
                        + step("s2-pack", 0, "pack", "SUCCEEDED")
                        + "],'stages':{'present':"
                        + stage(1, 1, 1, "'steps':['s2-pack']")
                        + ",'parent':'batch'}}");

        assertThat(run("workflow", "info", "order-17").out())
                .contains("parent: batch")
                .doesNotContain("stage");
    }

    @Test
    void theLatestStepOfANameIsLeftToTheNode() {
        replies.add("{'done':2,'refused':0}");
        replies.add("{'state':'WAITING'}");
        replies.add("{'skipped':true}");

        assertThat(
                        run("workflow edit --kind plans --step latest:charge --set 0=1 -y"
                                        .split(" "))
                                .out())
                .isEqualTo("2 done, 0 refused.");
        assertThat(run("workflow skip plan-7 latest:sleep -y".split(" ")).out())
                .isEqualTo("Skipped latest:sleep.");

        assertThat(requests.getFirst()).contains("\"step\":\"latest:charge\"");
        assertThat(requests.getLast()).contains("\"command\":\"latest:sleep\"");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
    workflow ls                    | with=tenant%3Da%26b&with=order%3D7
    queue browse q --dead          | with=tenant%3Da%26b&with=order%3D7
    queue find                     | with=tenant%3Da%26b&with=order%3D7
    workflow retry --kind k        | "carried":{"order":"7","tenant":"a&b"}
    queue redrive q -y             | "mpreg.carried.tenant":"a&b"
    workflow submit {"headers":{"own":"kept"}} | "own":"kept"
    workflow submit {"commands":[]} | "mpreg.carried.tenant":"a&b"
    """)
    void carriedValuesSelectOrAreSent(String line, String sent) {
        replies.add("{'items':[],'total':0,'requestId':'r'}");

        Result result = run((line + " --with tenant=a&b --with order=7").split(" ", -1));

        assertThat(result.exit()).as(result.err()).isZero();
        assertThat(requests.getFirst()).contains(sent);
    }

    @Test
    void aWorkflowShowsItsCarriedValuesAsText() {
        replies.add("{" + INFO + ",'carried':{'tenant':'a\\u001b[2J','order':'7'}}");

        assertThat(run("workflow", "info", "order-17").out().lines())
                .containsSequence("with order=7", "with tenant=a\\u001b[2J");
    }
}
