package io.mpreg.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Payload;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.engine.backup.BackupBlock;
import io.mpreg.engine.backup.BackupReader;
import io.mpreg.engine.cluster.spi.ReleaseLevel;
import io.mpreg.engine.rpc.spi.SavedRequest;
import io.mpreg.wire.Fields;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.rpc.StagePlan;
import io.mpreg.wire.rpc.StepHandler;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Workflows with stages or children, across a backup and a restore into an empty cluster. */
class StagedBackupTest extends BackupFixture {
    private final List<String> calls = new ArrayList<>();

    /**
     * The steps of each stage, with apostrophes for quotes, and @ for the prefix of their names.
     */
    private IntFunction<String> stages = stage -> "";

    private RpcClient rpc() {
        return nodes.client(at).rpc();
    }

    private void provide() {
        for (String function : List.of("do", "undo")) {
            rpc().register(
                            FunctionSpec.named(function),
                            call -> calls.add(function + " " + call.arg(0, String.class)));
        }
        rpc().register(
                        FunctionSpec.named("plan"),
                        StepHandler.of(
                                call -> null,
                                terms -> call -> plan(terms.plans().orElseThrow().stage())));
        pass(200);
    }

    private Payload plan(int stage) {
        String steps = stages.apply(stage).replace("@", StagePlan.prefix(stage));
        return Payload.json("{\"commands\":[" + steps.replace('\'', '"') + "]}");
    }

    private static String undoable(String what) {
        return "{'name':'@do','function':'do','args':['%1$s'],'compensate':{'function':'undo','args':['%1$s']}}"
                .formatted(what);
    }

    private static String planning(String resource) {
        return "{'name':'@plan','function':'plan','resources':['%s']}".formatted(resource);
    }

    private static final String AWAIT =
            "{'name':'@go','function':'mpreg.workflow.value','args':[{'$ref':'@signal'}],'after':[{'dependency':'@signal','type':'SIGNAL','pattern':'go'}]}";

    private static String request(String id, String... steps) {
        return "{'requestId':'%s','kind':'k','undoOnPurpose':true,'commands':[%s]}"
                .formatted(id, String.join(",", steps).replace("@", ""));
    }

    private static String child(String id, String... steps) {
        return "{'name':'%1$s','function':'mpreg.workflow.child','args':['%1$s',{'$lit':%2$s}],'compensate':{'function':'mpreg.workflow.undo-child','args':['%1$s']}}"
                .formatted(id, request(id, steps));
    }

    private void submit(String id, String... steps) {
        send(200, "POST /workflows " + request(id, steps));
        pass(2_000);
    }

    private void signal(String id, String signalId) {
        send(
                200,
                "POST /workflows/" + id + "/signal {'signal':'go','signalId':'" + signalId + "'}");
        pass(2_000);
    }

    private String state(String id) {
        return get("/workflows/" + id).text("state");
    }

    private RestObject stagesOf(String id) {
        return get("/workflows/" + id).row("stages");
    }

    private void beginWith(String replicas) {
        keys.put("mpreg.queue.replicas", replicas);
        begin("a", "b", "c");
        provide();
    }

    private void backUpAndWipe() {
        send(200, "GET /backup");
        calls.clear();
        wipe("x", "y", "z");
        provide();
    }

    private RestObject restoreAll() {
        RestObject restored = restore("{}");
        assertThat(restored.text("phase")).as("%s", restored).isEqualTo("DONE");
        pass(2_000);
        return restored;
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "3"})
    void aLaterRoundKeepsItsTrailAndTheIdsOfItsSignals(String replicas) {
        beginWith(replicas);
        stages = stage -> String.join(",", undoable("" + stage), AWAIT, planning(StagePlan.REPEAT));
        submit("loop", planning(StagePlan.REPEAT));
        signal("loop", "first");
        signal("loop", "second");
        RestObject before = stagesOf("loop");
        assertThat(before.rows("trail")).hasSize(3);

        backUpAndWipe();
        RestObject restored = restoreAll();

        assertThat(restored.toString()).contains("1 open workflows", "workflows=1");
        assertThat(stagesOf("loop")).isEqualTo(before);
        signal("loop", "first");
        assertThat(calls).isEmpty();
        signal("loop", "third");
        send(200, "POST /workflows/loop/cancel");
        pass(5_000);
        assertThat(calls).containsExactly("do 5", "undo 5");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "3"})
    void theEarlierStagesOfARoundAreStillUndone(String replicas) {
        beginWith(replicas);
        stages =
                stage ->
                        undoable("" + stage) + "," + (stage < 4 ? planning(StagePlan.THEN) : AWAIT);
        submit("saga", undoable("1"), planning(StagePlan.THEN));

        backUpAndWipe();
        restoreAll();
        send(200, "POST /workflows/saga/cancel");
        pass(5_000);

        assertThat(calls).containsExactly("undo 4", "undo 3", "undo 2", "undo 1");
        assertThat(state("saga")).isEqualTo("CANCELLED");
    }

    private void submitFamily() {
        submit(
                "parent",
                child("done", undoable("done")),
                child("ended", "{'name':'do','function':'do','args':['ended']}"),
                child("running", undoable("running"), AWAIT));
        assertThat(calls).containsExactlyInAnyOrder("do done", "do ended", "do running");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "3"})
    void aFamilyGoesOnToItsEnd(String replicas) {
        beginWith(replicas);
        submitFamily();
        RestObject before = stagesOf("parent");

        backUpAndWipe();
        restoreAll();

        assertThat(stagesOf("parent")).isEqualTo(before);
        assertThat(List.of("done", "ended", "running"))
                .allMatch(id -> stagesOf(id).text("parent").equals("parent"));
        assertThat(state("done")).isEqualTo("WAITING");
        signal("running", "first");
        pass(60_000);
        assertThat(List.of("parent", "done", "running")).map(this::state).containsOnly("SUCCEEDED");
        assertThat(calls).isEmpty();
    }

    /* A large restore takes a while, and its first workflows run meanwhile. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "parent running done ended",
                "running done ended parent",
                "done parent running ended"
            })
    void aFamilyIsUndoneWhicheverOfItsMembersIsRestoredFirst(String order) throws IOException {
        beginWith("1");
        submitFamily();
        backUpAndWipe();
        Map<String, SavedRequest> saved = new HashMap<>();
        for (Fields one : savedWorkflows()) {
            List<Fields> records = one.objects(one.has("records") ? "records" : "stagedRecords");
            saved.put(
                    one.text("id"),
                    new SavedRequest(
                            one.text("id"),
                            one.flag("ended"),
                            records.stream().map(Form.of(SavedRequest.Part.class)::read).toList()));
        }

        for (String id : order.split(" ", -1)) {
            nodes.await(nodes.node(at).rpc().backups().restore(saved.get(id)));
            pass(10_000);
        }
        assertThat(List.of("parent", "done", "running")).map(this::state).containsOnly("WAITING");
        send(200, "POST /workflows/parent/cancel");
        pass(60_000);

        assertThat(calls).containsExactlyInAnyOrder("undo done", "undo running");
        assertThat(List.of("parent", "done", "running")).map(this::state).containsOnly("CANCELLED");
    }

    private List<Fields> savedWorkflows() throws IOException {
        List<Fields> all = new ArrayList<>();
        BackupReader reader = new BackupReader(new ByteArrayInputStream(file));
        for (BackupBlock block = reader.next();
                block.kind() != BackupBlock.Kind.END;
                block = reader.next()) {
            if (block.kind() == BackupBlock.Kind.COUNTERS) {
                all.addAll(block.fields().objects("workflows"));
            }
        }
        return all;
    }

    /* Release 0.5.0 refuses a file in which a workflow has no records. */
    @Test
    void onlyTheWorkflowsThatAnOlderReleaseCannotRunAreHiddenFromIt() throws IOException {
        beginWith("1");
        submitFamily();
        submit("plain", AWAIT);
        submit("first-stage", AWAIT, planning(StagePlan.THEN));

        send(200, "GET /backup");

        assertThat(savedWorkflows())
                .hasSize(6)
                .filteredOn(one -> one.has("records"))
                .map(one -> one.text("id"))
                .containsExactlyInAnyOrder("plain", "ended");
    }

    @Test
    void aClusterWithAnOlderNodeRefusesThemBeforeItChangesAnything() {
        beginWith("1");
        submit("first-stage", AWAIT, planning(StagePlan.THEN));
        send(200, "POST /queues/mail/messages {'payload':1}");
        send(200, "GET /backup");
        stop();
        doors.clear();
        start();
        nodes.network().installRelease(ReleaseLevel.V0_5, "y");
        nodes.start("x", "y", "z");
        administer("x");
        at = "x";
        String upload = upload();

        assertThat(send(503, "POST /restores/" + upload + "/run {}").text("detail"))
                .contains("a workflow with stages", "needs the release level 0.6", "[y]");

        send(404, "GET /queues/mail");
        assertThat(finish(upload, "{'queues':['mail']}").text("phase")).isEqualTo("DONE");
    }
}
