package io.mpreg.it.compatibility.twin.scene;

import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.it.compatibility.twin.program.Desk;
import io.mpreg.it.compatibility.twin.program.Dice;
import io.mpreg.it.compatibility.twin.program.Job;
import io.mpreg.it.compatibility.twin.program.Job.Conduct;
import io.mpreg.it.compatibility.twin.program.Scene;
import io.mpreg.it.compatibility.twin.program.Script;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Calls and graphs of calls, to functions that return, fail, refuse, are slow or are missing. */
public final class CallScene implements Scene {

    @ApplicationScoped
    static class Functions {
        @Inject Desk desk;

        @MpregFunction("calls.work")
        String work(Job job) throws Exception {
            return desk.work("calls.work", job);
        }

        @MpregFunction(value = "calls.cached", idempotent = true, cacheFor = "105s")
        String cached(Job job) throws Exception {
            return desk.work("calls.cached", job);
        }

        @MpregFunction("calls.join")
        String join(String left, int right) {
            return left + right;
        }
    }

    @Override
    public void write(Script script) {
        Dice dice = script.dice();
        script.deploy(Functions.class);
        int number = 0;
        for (int round : script.rounds(2, 6)) {
            Job job = Job.choose(dice, "r" + ++number, 50);
            switch (dice.between(0, 5)) {
                case 0 -> call(script, round, "calls.work", job);
                case 1 -> call(script, round, "calls.cached", new Job("same", Conduct.WORKS));
                case 2 ->
                        call(
                                script,
                                round,
                                dice.oneOf("calls.join", "calls.join", "calls.missing"),
                                "a",
                                dice.oneOf(List.<Object>of(1, "2", "x", 2.5, List.of(1))));
                default ->
                        graph(
                                script,
                                round,
                                script.setup().isCalm() && dice.chance(8)
                                        ? new Job(job.id(), Conduct.IS_SLOW_ONCE)
                                        : job);
            }
        }
    }

    private static void call(Script script, int round, String function, Object... arguments) {
        script.transaction(
                round,
                "call " + function + List.of(arguments),
                server -> server.mpreg().rpc().call(function, arguments).payload().text());
    }

    private static void graph(Script script, int round, Job job) {
        RpcRequest request =
                RpcRequest.of(
                        Command.of("first", "calls.work", job).timeout(Duration.ofSeconds(2)),
                        Command.of("second", "calls.join", Ref.to("first"), 2),
                        Command.of("beside", "calls.join", "b", 3));
        script.step(
                round,
                "execute calls.work[" + job + "], a call that needs it, and one beside it",
                server -> describe(server.mpreg().rpc().execute(request).outcomes()));
    }

    static Map<String, String> describe(Map<String, CommandOutcome> outcomes) {
        Map<String, String> described = new TreeMap<>();
        outcomes.forEach(
                (name, outcome) ->
                        described.put(
                                name,
                                outcome.status()
                                        + outcome.value()
                                                .map(value -> " " + value.payload().text())
                                                .orElse("")
                                        + outcome.error()
                                                .map(
                                                        error ->
                                                                " "
                                                                        + error.code()
                                                                        + " "
                                                                        + error.type())
                                                .orElse("")));
        return described;
    }
}
