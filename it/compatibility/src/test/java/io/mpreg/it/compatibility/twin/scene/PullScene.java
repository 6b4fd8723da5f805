package io.mpreg.it.compatibility.twin.scene;

import io.mpreg.api.queue.Dedupe;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.QueueStats;
import io.mpreg.api.queue.QueueType;
import io.mpreg.api.queue.RedriveSpec;
import io.mpreg.api.queue.Refusal;
import io.mpreg.it.compatibility.twin.program.Dice;
import io.mpreg.it.compatibility.twin.program.Job;
import io.mpreg.it.compatibility.twin.program.Scene;
import io.mpreg.it.compatibility.twin.program.Script;
import io.mpreg.it.compatibility.twin.program.Server;
import io.mpreg.it.compatibility.twin.program.Setup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A queue with random settings from which the program takes: orders, limits and lifetimes. */
public final class PullScene implements Scene {
    private static final String QUEUE = "pulled";

    private enum Answer {
        ACK,
        REQUEUE,
        RELEASE,
        DELAY,
        DEAD_LETTER
    }

    @Override
    public void write(Script script) {
        Dice dice = script.dice();
        create(script);
        for (int round = 1; round <= Setup.LAST_ROUND; round++) {
            if (round > 1 && dice.chance(50)) {
                Sends.browse(script, round, QUEUE);
            }
            // One change a round, so that a relay that waits for room races with none.
            switch (dice.between(round < 3 ? 5 : 0, 11)) {
                case 0, 1, 2 ->
                        take(script, round, dice.between(1, 3), dice.oneOf(Answer.values()));
                case 3 ->
                        script.step(
                                round,
                                "redrive " + QUEUE,
                                server ->
                                        server.mpreg().queues().redrive(QUEUE, RedriveSpec.all()));
                case 4 ->
                        script.step(
                                round,
                                "purge " + QUEUE,
                                server -> server.mpreg().queues().purge(QUEUE));
                default -> Sends.send(script, round, QUEUE, Sends.choose(dice, "p" + round, 0));
            }
        }
        Sends.browse(script, Script.END, QUEUE);
        Sends.inspect(script, Script.END, QUEUE);
        if (script.setup().isCalm()) {
            script.step(Script.END, "counts of " + QUEUE, PullScene::counts);
        }
        take(script, Script.END, 20, Answer.ACK);
    }

    private static void create(Script script) {
        Dice dice = script.dice();
        QueueType type = dice.oneOf(QueueType.values());
        Dedupe dedupe = dice.oneOf(Dedupe.values());
        int depth = dice.oneOf(3, 5, 100);
        int retries = dice.between(0, 2);
        Duration window = dice.timer();
        QueueSpec spec =
                QueueSpec.builder(QUEUE)
                        .type(type)
                        .dedupe(dedupe)
                        .dedupeWindow(window)
                        .maxDepth(depth)
                        .maxRetries(retries)
                        .build();
        script.step(
                0,
                "create %s %s dedupe=%s/%s maxDepth=%d maxRetries=%d"
                        .formatted(QUEUE, type, dedupe, window, depth, retries),
                server -> server.mpreg().queues().create(spec));
    }

    private static void take(Script script, int round, int most, Answer answer) {
        script.step(
                round,
                "take up to " + most + " from " + QUEUE + " and " + answer,
                server -> {
                    QueueClient queues = server.mpreg().queues();
                    List<String> taken = new ArrayList<>();
                    for (int left = queues.browse(QUEUE, most).size(); left > 0; left--) {
                        Optional<Delivery<Job>> next =
                                queues.take(QUEUE, Job.class, Duration.ofMillis(1));
                        if (next.isEmpty()) {
                            break;
                        }
                        taken.add(next.get().body().id() + " attempt " + next.get().attempt());
                        answer(next.get(), answer);
                        server.stage().settle();
                    }
                    return taken;
                });
    }

    private static void answer(Delivery<Job> delivery, Answer answer) {
        switch (answer) {
            case ACK -> delivery.ack();
            case REQUEUE -> delivery.nack("planned");
            case RELEASE -> delivery.nack(Refusal.release());
            case DELAY -> delivery.nack(Refusal.delay(Duration.ofSeconds(100), "planned"));
            case DEAD_LETTER -> delivery.nack(Refusal.deadLetter("planned"));
        }
    }

    private static String counts(Server server) {
        QueueStats stats = server.mpreg().queues().info(QUEUE).orElseThrow().stats();
        return "sent=%d delivered=%d acknowledged=%d failed=%d expired=%d requeued=%d dead=%d"
                .formatted(
                        stats.sent(),
                        stats.delivered(),
                        stats.acknowledged(),
                        stats.failed(),
                        stats.expired(),
                        stats.requeued(),
                        stats.deadLettered());
    }
}
