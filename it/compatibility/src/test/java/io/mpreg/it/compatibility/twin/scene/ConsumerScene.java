package io.mpreg.it.compatibility.twin.scene;

import io.mpreg.api.queue.Dedupe;
import io.mpreg.api.queue.MpregAbortOn;
import io.mpreg.api.queue.MpregBatch;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.queue.RedriveSpec;
import io.mpreg.it.compatibility.twin.program.Desk;
import io.mpreg.it.compatibility.twin.program.Dice;
import io.mpreg.it.compatibility.twin.program.Job;
import io.mpreg.it.compatibility.twin.program.Job.Conduct;
import io.mpreg.it.compatibility.twin.program.Scene;
import io.mpreg.it.compatibility.twin.program.Script;
import io.mpreg.it.compatibility.twin.program.Setup;
import io.mpreg.it.compatibility.twin.scene.Sends.Send;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Annotated consumers whose bodies fail: retries, keys, groups, batches, pauses, dead letters. */
public final class ConsumerScene implements Scene {

    @ApplicationScoped
    static class Consumers {
        @Inject Desk desk;

        @MpregConsumer(queue = "work")
        void work(Job job) throws Exception {
            desk.work("work", job);
        }

        @MpregConsumer(queue = "strict", maxRetries = 2, backoff = "2s", dedupe = Dedupe.ID)
        @MpregAbortOn(IOException.class)
        void strict(Job job) throws Exception {
            desk.work("strict", job);
        }

        @MpregConsumer(queue = "grouped", group = "first", concurrency = 3)
        void first(Job job) throws Exception {
            desk.work("grouped", job);
        }

        @MpregConsumer(queue = "grouped", group = "second")
        @Transactional(Transactional.TxType.REQUIRES_NEW)
        void second(Job job) throws Exception {
            desk.work("second group", job);
        }

        @MpregConsumer(queue = "batches")
        @MpregBatch(3)
        void batch(List<Job> jobs) throws Exception {
            for (Job job : jobs) {
                desk.work("batches", job);
            }
        }
    }

    @Override
    public void write(Script script) {
        Dice dice = script.dice();
        script.deploy(Consumers.class);
        String queue = dice.oneOf("work", "strict", "grouped");
        Map<String, List<Job>> byKey = new TreeMap<>();
        int number = 0;
        for (int round : script.rounds(3, 8)) {
            List<Send> sends = Sends.choose(dice, "c" + ++number, 40);
            Sends.send(script, round, queue, sends);
            for (Send send : sends) {
                if (send.message().delay().isZero()) {
                    send.message()
                            .orderingKey()
                            .ifPresent(
                                    key ->
                                            byKey.computeIfAbsent(key, _ -> new ArrayList<>())
                                                    .add(send.job()));
                }
            }
        }
        // The members of a batch are a matter of chance, and they share their failures.
        Sends.send(
                script, dice.between(1, Setup.LAST_ROUND), "batches", Sends.choose(dice, "b", 0));
        if (script.setup().isCalm() && dice.chance(30)) {
            Sends.send(
                    script,
                    1,
                    "work",
                    List.of(Sends.plain(new Job("t", Conduct.TRUNCATES_AND_FAILS_ONCE))));
        }
        Job stranded = new Job("stranded", Conduct.WORKS);
        script.whileCutOff(
                "send to work " + stranded,
                server -> server.mpreg().queues().send("work", stranded).awaitsCommit());
        if (dice.chance(25)) {
            script.command(2, "pause " + queue, mpreg -> mpreg.queues().pause(queue));
            Sends.inspect(script, 4, queue);
            script.command(4, "resume " + queue, mpreg -> mpreg.queues().resume(queue));
        }
        if (dice.chance(30)) {
            script.step(
                    Setup.LAST_ROUND,
                    "redrive " + queue,
                    server -> server.mpreg().queues().redrive(queue, RedriveSpec.all()));
        }
        byKey.forEach(
                (key, jobs) ->
                        script.step(
                                Script.END,
                                "order of the key " + key + " at " + queue,
                                server -> server.stage().receptions().order(queue, jobs)));
        Sends.inspect(script, Script.END, queue);
    }
}
