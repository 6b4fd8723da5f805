package io.mpreg.it.compatibility.twin.scene;

import io.mpreg.api.Payload;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.it.compatibility.twin.program.Dice;
import io.mpreg.it.compatibility.twin.program.Job;
import io.mpreg.it.compatibility.twin.program.Script;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Random messages for queues, and the ways to look at a queue. */
final class Sends {
    private Sends() {}

    /** A message with its readable form. */
    record Send(Job job, QueueMessage message, String text) {
        Send with(String option, QueueMessage changed) {
            return new Send(job, changed, text + " " + option);
        }
    }

    /** Returns one or more messages. The ids of their jobs begin with a prefix. */
    static List<Send> choose(Dice dice, String prefix, int troublePercent) {
        return IntStream.range(0, dice.oneOf(1, 1, 2, 4))
                .mapToObj(
                        i -> withOptions(dice, Job.choose(dice, prefix + "-" + i, troublePercent)))
                .toList();
    }

    static Send plain(Job job) {
        return new Send(job, QueueMessage.of(job), job.toString());
    }

    private static Send withOptions(Dice dice, Job job) {
        Send send = plain(job);
        if (dice.chance(45)) {
            String key = dice.oneOf("k1", "k2");
            send = send.with("key=" + key, send.message.orderingKey(key));
        }
        if (dice.chance(15)) {
            Duration delay = dice.timer();
            send = send.with("delay=" + delay, send.message.delay(delay));
        }
        if (dice.chance(20)) {
            // It never ends together with a delay.
            Duration life = dice.timer().plusSeconds(5);
            send = send.with("ttl=" + life, send.message.timeToLive(life));
        }
        if (dice.chance(30)) {
            int priority = dice.between(-2, 2);
            send = send.with("priority=" + priority, send.message.priority(priority));
        }
        if (dice.chance(25)) {
            String id = dice.oneOf("d1", "d2");
            send = send.with("dedupeId=" + id, send.message.dedupeId(id));
        }
        return send;
    }

    static void send(Script script, int round, String queue, List<Send> sends) {
        script.transaction(
                round,
                "send to " + queue + " " + sends.stream().map(Send::text).toList(),
                server -> {
                    List<String> receipts = new ArrayList<>();
                    for (Send send : sends) {
                        SendReceipt receipt = server.mpreg().queues().send(queue, send.message);
                        receipts.add(
                                "%s duplicate=%s awaitsCommit=%s parked=%s"
                                        .formatted(
                                                receipt.durability(),
                                                receipt.duplicate(),
                                                receipt.awaitsCommit(),
                                                receipt.parked()));
                        server.stage().settle();
                    }
                    return receipts;
                });
    }

    /** Observes a queue's depth and its dead letters. */
    static void inspect(Script script, int round, String queue) {
        script.step(
                round,
                "depth of " + queue,
                server -> server.mpreg().queues().info(queue).map(info -> info.stats().depth()));
        script.step(
                round,
                "dead letters of " + queue,
                server ->
                        server.mpreg().queues().deadLetters(queue, 100).stream()
                                .map(
                                        dead ->
                                                id(dead.payload())
                                                        + " "
                                                        + (script.setup().isCalm()
                                                                ? dead.attempts()
                                                                        + " "
                                                                        + dead.lastError()
                                                                : ""))
                                .sorted()
                                .toList());
    }

    static void browse(Script script, int round, String queue) {
        script.step(
                round,
                "browse " + queue,
                server ->
                        server.mpreg().queues().browse(queue, 100).stream()
                                .map(waiting -> id(waiting.payload()))
                                .toList());
    }

    /** Returns the id of the job in a payload. */
    static String id(Payload payload) {
        return payload.text().replaceFirst(".*\"id\":\"([^\"]*)\".*", "$1");
    }
}
