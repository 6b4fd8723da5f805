package io.mpreg.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregRefusalException;
import io.mpreg.api.rpc.FunctionHandler;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.engine.gate.Caller;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An operator at node a finishes the workflows of node b. */
@Tag("slow")
class WorkflowDecisionsTest extends RestFixture {
    private static final String RESERVE =
            "{'name':'reserve','function':'reserve','args':[1],'compensate':{'function':'release'}}";
    private static final String PAY =
            "{'name':'pay','function':'pay','args':[{'$ref':'reserve'},'bad'],'retry':{'attempts':1}";
    private static final String SAGA =
            RESERVE
                    + ","
                    + PAY
                    + ",'compensate':{'function':'refund','args':['bad']}},{'name':'ship','function':'ship','args':[{'$ref':'pay.receipt'}]}";
    private static final String DONE = "'decision':'DONE','step':'pay','payload':{'receipt':1.50}";
    private static final String NOT_DONE = "'decision':'NOT_DONE','step':'pay'";
    private static final String SKIP = "'decision':'SKIP','step':'pay'";
    private static final String EDIT = "'decision':'EDIT','step':'pay',";

    private final List<Logger> loggers =
            List.of(
                    Logger.getLogger("io.mpreg.audit"),
                    Logger.getLogger("io.mpreg.engine.rpc.workflow.WorkflowLog"));
    private final List<String> log = new ArrayList<>();
    private final List<String> calls = new ArrayList<>();
    private final CompletableFuture<Object> slow = new CompletableFuture<>();

    @BeforeEach
    void cluster() {
        keys.put("mpreg.transport.secured", "true");
        start("a", "b", "c");
        nodes.settle();
        List.of("reserve", "release", "pay", "refund", "ship").forEach(this::provide);
        for (Logger logger : loggers) {
            logger.setLevel(Level.INFO);
            logger.setFilter(line -> !log.add(new SimpleFormatter().formatMessage(line)));
        }
    }

    @AfterEach
    void releaseLog() {
        for (Logger logger : loggers) {
            logger.setFilter(null);
            logger.setLevel(null);
        }
    }

    private void provide(String name) {
        FunctionHandler handler =
                context -> {
                    String call =
                            name
                                    + context.args().toString().replace("\"", "")
                                    + (context.kwargs().isEmpty() ? "" : context.kwargs());
                    calls.add(call);
                    if (call.contains("bad")) {
                        throw new IllegalStateException("a bug");
                    }
                    if (call.contains("decline")) {
                        throw new MpregRefusalException("declined", "no {0}\ncover");
                    }
                    return call.contains("slow")
                            ? slow
                            : name.equals("pay") ? Map.of("receipt", 9) : 7;
                };
        nodes.blocking(() -> nodes.client("c").rpc().register(FunctionSpec.named(name), handler));
    }

    private void submit(String id, String steps) {
        submit("b", "claims", id, steps);
        pass(500);
    }

    private void submit(String node, String kind, String id, String steps) {
        at = node;
        send(
                200,
                "POST /workflows {'requestId':'%s','kind':'%s','undoOnPurpose':true,'commands':[%s]}"
                        .formatted(id, kind, steps));
        at = "a";
    }

    /** Returns the text of the refusal, if it is one. */
    private String decide(int status, String fields) {
        String detail = send(status, "POST /workflows/w/decide {" + fields + "}").text("detail");
        pass(500);
        return detail;
    }

    private RestObject workflow() {
        return get("/workflows/w?payload=true");
    }

    @Test
    void aStuckWorkflowSaysWhyAndGoesOnWithEditedArguments() {
        submit("w", SAGA);
        assertThat(workflow().text("trouble")).contains("step 'pay'", "a bug");
        assertThat(workflow().text("remedy")).contains("verdict");
        assertThat(workflow().rows("nextTries").get(0)).containsEntry("args", "[7,\"bad\"]");
        assertThat(get("/workflows/w")).doesNotContainKey("nextTries");

        decide(200, "'decision':'TRY_NOW'");
        decide(200, EDIT + "'args':[1.50,null,{'$ref':'reserve'}]");

        assertThat(calls)
                .containsExactly(
                        "reserve[1]",
                        "pay[7, bad]",
                        "pay[7, bad]",
                        "pay[1.50, null, {$ref:reserve}]",
                        "ship[9]");
        assertThat(workflow())
                .containsEntry("state", "SUCCEEDED")
                .doesNotContainKeys("cause", "staysDone", "trouble");
        assertThat(log)
                .anyMatch(line -> line.matches(".*'olga'.*EDIT for step 'pay' of workflow 'w'"))
                .noneMatch(line -> line.contains("1.50"));
    }

    @Test
    void editsOfALaterStepAddUpKeepItsReferencesAndMoveWithIt() {
        submit("w", SAGA.replace("[1]", "[{'$signal':'go'}]"));
        decide(200, EDIT + "'setArgs':{'1':'good','fee':null}");
        decide(200, EDIT + "'setArgs':{'2':'EUR'}");
        decide(200, EDIT + "'setArgs':{'2':'EUR'}");
        nodes.stop("b");
        pass(5_000);

        send(200, "POST /workflows/w/signal {'signal':'go'}");
        pass(500);

        assertThat(calls)
                .containsExactly("reserve[null]", "pay[7, good, EUR]{fee=null}", "ship[9]");
    }

    @Test
    void aVerdictMayBeRepeatedButNotChangedAlsoAfterTheEnd() {
        submit("w", SAGA.replace("'name':'ship',", "'name':'ship','delayMs':10000,"));
        decide(200, DONE);
        for (String state : List.of("WAITING", "SUCCEEDED")) {
            assertThat(workflow()).containsEntry("state", state);
            decide(200, DONE.replace(":1.50", ": 1.50"));
            decide(409, DONE.replace("1.50", "2"));
            decide(409, NOT_DONE);
            decide(409, EDIT + "'args':[]");
            pass(10_000);
        }
        assertThat(calls).containsExactly("reserve[1]", "pay[7, bad]", "ship[1.50]");
    }

    @Test
    void aStepThatIsNotDoneUndoesTheOthers() {
        submit("w", SAGA);
        decide(200, NOT_DONE);
        decide(200, NOT_DONE);
        decide(409, DONE);

        assertThat(calls).containsExactly("reserve[1]", "pay[7, bad]", "release[]");
        assertThat(workflow())
                .containsEntry("state", "COMPENSATED")
                .containsEntry("cause", "BROKEN");
    }

    @ParameterizedTest
    @ValueSource(strings = {EDIT + "'args':[]", DONE, NOT_DONE})
    void aCompensationTakesEachDecision(String decision) {
        submit("w", SAGA);
        decide(200, DONE.replace("1.50", "'decline'"));
        assertThat(only("/workflows"))
                .containsEntry("state", "COMPENSATING")
                .containsEntry("cause", "DECLINED");

        decide(200, decision + ",'compensation':true");

        boolean undone = !decision.equals(NOT_DONE);
        assertThat(calls).endsWith("release[]");
        assertThat(workflow()).containsEntry("state", undone ? "COMPENSATED" : "FAILED");
        assertThat(workflow().list("staysDone")).isEqualTo(undone ? List.of() : List.of("pay"));
    }

    @Test
    void aCancelledWorkflowNamesTheStepThatWaitsForAVerdictAndThenStaysDone() {
        submit("w", SAGA.replace(",'compensate':{'function':'refund','args':['bad']}", ""));
        send(200, "POST /workflows/w/cancel");
        pass(500);
        assertThat(workflow()).containsEntry("awaitsVerdict", List.of("pay"));

        decide(200, "'decision':'DONE','step':'pay'");

        assertThat(workflow())
                .containsEntry("cause", "CANCELLED")
                .containsEntry("staysDone", List.of("pay"));
        assertThat(log).anyMatch(line -> line.endsWith("stay done: [pay]"));
    }

    @Test
    void badInputChangesNothing() {
        submit("w", SAGA);
        assertThat(decide(400, DONE.replace("receipt", "reciept")))
                .contains("'ship' uses 'receipt'");
        assertThat(decide(400, "'decision':'DONE','step':'pay','payload':5")).contains("a number");
        assertThat(decide(400, EDIT + "'setArgs':{'3':1}")).contains("from 0 to 2");
        decide(400, EDIT + "'setArgs':{'-1':1}");
        decide(400, EDIT + "'args':[oops]");
        decide(400, EDIT + "'args':5");
        decide(400, EDIT + "'setArgs':{}");
        decide(400, NOT_DONE + ",'payload':1");
        decide(400, "'decision':'DONE'");
        decide(404, "'decision':'DONE','step':'none'");
        assertThat(decide(409, "'decision':'DONE','step':'ship'")).contains("not been tried");
        assertThat(decide(409, "'decision':'DONE','step':'ship','compensation':true"))
                .contains("has none");

        assertThat(calls).containsExactly("reserve[1]", "pay[7, bad]");
    }

    @Test
    void aRunningTryIsAwaitedAndItsLateValueBeatsAVerdict() {
        submit("w", SAGA.replace("'bad'],'retry'", "'slow'],'timeoutMs':5000,'retry'"));
        assertThat(decide(409, NOT_DONE)).contains("it runs");
        assertThat(decide(409, EDIT + "'args':[]")).contains("it runs");
        pass(5_000);
        assertThat(decide(409, NOT_DONE)).contains("may still run");
        assertThat(decide(409, SKIP)).contains("may still run");

        slow.complete(Map.of("receipt", 3));
        pass(100);
        decide(409, NOT_DONE);

        assertThat(calls).containsExactly("reserve[1]", "pay[7, slow]", "ship[3]");
    }

    @Test
    void withoutAProviderOnlyAStepThatWasNeverCalledCanBeNotDone() {
        submit("w", SAGA);
        submit("skipped", SAGA);
        submit("never", SAGA.replace("'function':'pay'", "'function':'gone'"));
        nodes.stop("c");
        pass(61_000);

        send(200, "POST /workflows/never/decide {" + NOT_DONE + "}");
        assertThat(decide(409, NOT_DONE)).contains("skip the step");
        send(200, "POST /workflows/skipped/decide {" + SKIP + "}");
        decide(200, DONE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"pay", "refund", "ship"})
    void aValueNeedsTheRightToCallEachFunctionThatItCanReach(String function) {
        submit("w", SAGA);
        caller = user("ada", "mpreg-admin");
        send("PUT /rules/r {'text':'deny call on " + function + " to user:bob'}");
        for (var stranger : List.of(CLIENT, VIEWER)) {
            caller = stranger;
            decide(403, NOT_DONE);
        }

        caller = user("bob", "mpreg-operator");
        assertThat(decide(403, DONE)).contains("call on '" + function);
        assertThat(decide(403, EDIT + "'args':[]")).contains("call on '" + function);
        assertThat(send(200, "POST /workflow-decisions {'kind':'claims'," + DONE + "}"))
                .containsEntry("done", 0L);
        decide(200, NOT_DONE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"payroll", "mpreg-admin"})
    void aValueThatReachesACallNeedsTheRolesOfTheStarter(String role) {
        caller = user("ann", role);
        submit("w", SAGA);
        submit("unused", RESERVE + "," + PAY + "}");
        caller = user("bob", "mpreg-operator");
        assertThat(decide(403, EDIT + "'args':[]")).contains("[" + role + "]");
        assertThat(decide(403, DONE)).contains("[" + role + "]");
        send(200, "POST /workflows/unused/decide {" + DONE + "}");
        caller = new Caller("test", "eve", Set.of(role, "mpreg-operator"), Caller.Origin.REMOTE);
        decide(200, EDIT + "'args':[]");
        assertThat(calls).endsWith("pay[]", "ship[9]");
    }

    @Test
    void anAdminFinishesAWorkflowWithoutTheRolesOfItsStarter() {
        caller = user("ann", "payroll");
        submit("w", SAGA);
        caller = user("root", "mpreg-admin");
        decide(200, EDIT + "'args':[]");
        assertThat(calls).endsWith("pay[]", "ship[9]");
    }

    @Test
    void aDecisionForAKindGoesByPagesOverAllNodesAndCountsRefusals() {
        for (int i = 0; i < 60; i++) {
            submit(
                    i % 2 == 0 ? "a" : "b",
                    "claims",
                    "w" + i,
                    i < 35 ? SAGA : SAGA.replace("[1]", "['bad']"));
        }
        submit("b", "loans", "other", SAGA);
        submit("ended", RESERVE);
        String request = "POST /workflow-decisions {'kind':'claims','limit':50," + DONE;

        RestObject first = send(200, request + "}");
        RestObject second = send(200, request + ",'cursor':'" + first.text("next") + "'}");
        pass(500);

        assertThat(first).containsEntry("done", 25L).containsEntry("refused", 25L);
        assertThat(first.rows("refusals"))
                .hasSize(20)
                .allMatch(one -> one.text("code").equals("MPREG-1409"));
        assertThat(second)
                .containsEntry("done", 10L)
                .containsEntry("refused", 0L)
                .doesNotContainKey("next");
        assertThat(calls).filteredOn("ship[1.50]"::equals).hasSize(35);
        nodes.kill("b");
        pass(30_000);
        assertThat(send(200, request + "}")).containsEntry("missing", List.of("b"));
    }

    @Test
    void theListAndTheLogTellTheCausesApartAndAFloodHidesNoOther() {
        for (int i = 0; i < 70; i++) {
            submit("b", "claims", "d" + i, SAGA.replace("bad", "decline"));
        }
        submit("late", SAGA.replace("[1]", "[{'$signal':'go','timeoutMs':100}]"));
        submit("dropped", SAGA.replace("[1]", "[{'$signal':'go'}]"));
        send(200, "POST /workflows/dropped/cancel");
        submit("w", SAGA);
        decide(200, NOT_DONE);

        assertThat(get("/workflows").row("byCause"))
                .isEqualTo(Map.of("DECLINED", 70L, "CANCELLED", 1L, "EXPIRED", 1L, "BROKEN", 1L));
        assertThat(only("/workflows?cause=expired")).containsEntry("requestId", "late");
        assertThat(log)
                .filteredOn(line -> line.contains("(declined): step 'pay'"))
                .hasSize(60)
                .allMatch(line -> line.contains("no {0}") && !line.contains("\n"));
        assertThat(log).filteredOn(line -> line.startsWith("further declined")).hasSize(1);
        assertThat(log)
                .anyMatch(
                        line ->
                                line.startsWith(
                                        "workflow 'w' of the kind claims has ended as COMPENSATED (broken)"));
    }
}
