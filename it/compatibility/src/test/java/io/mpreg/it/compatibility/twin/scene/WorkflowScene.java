package io.mpreg.it.compatibility.twin.scene;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.workflow.EndTarget;
import io.mpreg.api.workflow.Flow;
import io.mpreg.api.workflow.Signal;
import io.mpreg.api.workflow.WorkflowInfo;
import io.mpreg.api.workflow.WorkflowQuery;
import io.mpreg.api.workflow.WorkflowStatus;
import io.mpreg.it.compatibility.twin.program.Desk;
import io.mpreg.it.compatibility.twin.program.Dice;
import io.mpreg.it.compatibility.twin.program.Job;
import io.mpreg.it.compatibility.twin.program.Job.Conduct;
import io.mpreg.it.compatibility.twin.program.Scene;
import io.mpreg.it.compatibility.twin.program.Script;
import io.mpreg.it.compatibility.twin.program.Setup;
import io.mpreg.it.compatibility.twin.program.Step.Transaction;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;

/** Workflows with failing steps, compensations and waits, and what clients do to them. */
public final class WorkflowScene implements Scene {

    /** The course of a workflow, which is a part of its id. */
    private enum Story {
        LEFT_ALONE,
        SIGNALLED,
        SIGNALLED_BEFORE_ITS_START,
        GIVEN_AN_EVENT,
        CANCELLED_LATER,
        CANCELLED_IN_ITS_TRANSACTION,
        STARTED_TWICE,
        SKIPPED,
        REFUSED_IN_DOUBT,
        AWAITING_ANOTHER
    }

    @ApplicationScoped
    static class Steps {
        @Inject Desk desk;

        @MpregFunction("steps.run")
        String run(Job job) throws Exception {
            return desk.work("step", job);
        }

        @MpregFunction("steps.undo")
        void undo(Job job) throws Exception {
            desk.work("compensation", job);
        }

        @MpregFunction("steps.take")
        String take(String value) {
            return value;
        }

        @MpregConsumer(queue = "ended")
        void ended(RpcResult result) {
            String id = result.requestId();
            desk.note("end of " + id + ": state", result.state());
            desk.note("end of " + id + ": steps", CallScene.describe(result.outcomes()));
            desk.note(
                    "end of " + id + ": compensations", CallScene.describe(result.compensations()));
            desk.note(
                    "end of " + id + ": done and unknown",
                    result.stepsDone() + " " + result.stepsUnknown());
            desk.noteTime("end of " + id + ": time");
        }
    }

    @Override
    public void write(Script script) {
        Dice dice = script.dice();
        script.deploy(Steps.class);
        for (int number = dice.between(3, 5); number > 0; number--) {
            Story story = dice.oneOf(Story.values());
            tell(script, story, "w" + number + "-" + story);
        }
        script.step(
                dice.between(2, Script.END),
                "list the ids of the workflows",
                server ->
                        server
                                .mpreg()
                                .rpc()
                                .workflows(WorkflowQuery.all().kind("twin"))
                                .workflows()
                                .stream()
                                .map(WorkflowInfo::requestId)
                                .sorted()
                                .toList());
    }

    private static void tell(Script script, Story story, String id) {
        Dice dice = script.dice();
        int start = dice.between(1, 4);
        int later = Math.min(start + dice.between(0, 2), Setup.LAST_ROUND);
        Plan plan =
                switch (story) {
                    case CANCELLED_IN_ITS_TRANSACTION -> Plan.delayed(id, Conduct.WORKS);
                    case REFUSED_IN_DOUBT -> Plan.delayed(id, Conduct.FAILS_ONCE_THEN_REFUSES);
                    case GIVEN_AN_EVENT -> Plan.choose(script, id, Ref.event("events." + id));
                    default -> Plan.choose(script, id, Ref.signal("go"));
                };
        if (story == Story.SIGNALLED_BEFORE_ITS_START) {
            signal(script, start, id);
        }
        switch (story) {
            case CANCELLED_IN_ITS_TRANSACTION ->
                    script.step(
                            start,
                            Transaction.COMMITTED,
                            "submit and cancel " + plan,
                            server -> submitAndCancel(server.mpreg().rpc(), plan));
            case AWAITING_ANOTHER -> awaitAnother(script, start, id);
            default -> submit(script, start, plan);
        }
        switch (story) {
            case SIGNALLED -> {
                for (int times = dice.between(1, 2); times > 0; times--) {
                    signal(script, later, id);
                }
            }
            case GIVEN_AN_EVENT ->
                    script.transaction(
                            later,
                            "publish the event of " + id,
                            server ->
                                    server.mpreg()
                                            .topics()
                                            .publish(
                                                    Publication.on("events." + id)
                                                            .payload("event")
                                                            .guarantee(Guarantee.AT_LEAST_ONCE))
                                            .duplicate());
            case CANCELLED_LATER ->
                    script.transaction(
                            later, "cancel " + id, server -> server.mpreg().rpc().cancel(id));
            case STARTED_TWICE -> submit(script, later, plan);
            case SKIPPED ->
                    script.step(
                            later,
                            "skip the wait of " + id,
                            server -> server.mpreg().rpc().skip(id, "wait"));
            default -> {}
        }
        for (int round : List.of(later, Script.END)) {
            script.step(
                    round,
                    "status of " + id,
                    server -> server.mpreg().rpc().status(id).map(WorkflowScene::describe));
        }
    }

    private static void submit(Script script, int round, Plan plan) {
        script.transaction(
                round, "submit " + plan, server -> server.mpreg().rpc().submit(plan.request()));
    }

    private static String submitAndCancel(RpcClient rpc, Plan plan) {
        String id = rpc.submit(plan.request());
        try {
            return "cancelled=" + rpc.cancel(id);
        } catch (MpregException e) {
            return "cancelled=" + e.code().id();
        }
    }

    private static void signal(Script script, int round, String id) {
        String signalId = script.dice().oneOf("s1", "s2");
        script.transaction(
                round,
                "signal " + id + " with the id " + signalId,
                server -> server.mpreg().rpc().signal(id, "go", "signal", signalId));
    }

    /* This one is written as a flow, so that the scene covers that API too. */
    private static void awaitAnother(Script script, int round, String id) {
        String other = id.replace("AWAITING_ANOTHER", "AWAITED");
        Duration pause = script.dice().timer();
        if (script.setup().isCalm()) {
            script.configure("mpreg.rpc.durable-result-time", "30s");
        }
        script.transaction(
                round,
                "start " + id + ", which waits " + pause + " for a signal and then for " + other,
                server -> {
                    Flow flow = server.mpreg().workflows().define("flow", id);
                    flow.await(Signal.of("go", String.class), pause, "no signal");
                    flow.awaitEnd(other);
                    return flow.onEnd(EndTarget.queue("ended")).start();
                });
        script.step(
                round,
                "submit " + other + ", which ends at once",
                server ->
                        server.mpreg()
                                .rpc()
                                .submit(
                                        RpcRequest.of(Command.of("only", "steps.take", "x"))
                                                .requestId(other)));
    }

    private static String describe(WorkflowStatus status) {
        return status.state()
                + " "
                + status.steps().stream().map(step -> step.call().state()).toList();
    }
}
