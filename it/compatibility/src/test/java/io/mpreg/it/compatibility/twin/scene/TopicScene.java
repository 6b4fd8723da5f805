package io.mpreg.it.compatibility.twin.scene;

import io.mpreg.api.Guarantee;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.topic.MpregSubscribe;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.PublishReceipt;
import io.mpreg.api.topic.SharedSubscription;
import io.mpreg.api.topic.SubscriptionOptions;
import io.mpreg.it.compatibility.twin.program.Desk;
import io.mpreg.it.compatibility.twin.program.Dice;
import io.mpreg.it.compatibility.twin.program.Job;
import io.mpreg.it.compatibility.twin.program.Scene;
import io.mpreg.it.compatibility.twin.program.Script;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;

/** Publications for each kind of subscriber, for a function by topic, and for a bound queue. */
public final class TopicScene implements Scene {
    private static final String BOUND = "bound";

    @ApplicationScoped
    static class Subscribers {
        @Inject Desk desk;

        @MpregSubscribe("news.plain.*")
        void plain(Job job) throws Exception {
            desk.work("plain", job);
        }

        @MpregSubscribe(value = "news.group.*", group = "readers")
        void group(Job job) throws Exception {
            desk.work("group", job);
        }

        @MpregSubscribe("news.persistent.#")
        @SubscriptionOptions(durable = "each", persistent = true)
        void persistent(Job job) throws Exception {
            desk.work("persistent", job);
        }

        @MpregSubscribe("news.shared.#")
        @SubscriptionOptions(durable = "once", persistent = true)
        @SharedSubscription
        void shared(Job job) throws Exception {
            desk.work("shared", job);
        }

        @MpregFunction(value = "function", topics = "news.function.*", publishTo = "answers")
        String function(Job job) throws Exception {
            return desk.work("function", job);
        }

        @MpregSubscribe(value = "answers", group = "readers")
        void answer(String id) {
            desk.note("result of the function for " + id, "published");
        }
    }

    @Override
    public void write(Script script) {
        Dice dice = script.dice();
        script.deploy(Subscribers.class);
        // A bound queue exceeds its limit only if its leader is on another node.
        int depth = dice.oneOf(script.setup().isReplicated() ? List.of(100) : List.of(2, 5, 100));
        script.command(
                0,
                "bind " + BOUND + " with maxDepth=" + depth + " to news.*.bound",
                mpreg -> {
                    mpreg.queues().create(QueueSpec.builder(BOUND).maxDepth(depth).build());
                    mpreg.queues().bind(QueueBinding.of(BOUND, "news.*.bound"));
                });
        int number = 0;
        for (int round : script.rounds(3, 8)) {
            String receiver =
                    dice.oneOf("plain", "group", "persistent", "shared", "function", "nobody");
            String topic = "news." + receiver + dice.oneOf(".bound", ".free");
            // Each server's instance of these gets the job, and they would share its failures.
            boolean each = script.setup().isClustered() && receiver.matches("plain|persistent");
            List<Job> jobs = new ArrayList<>();
            for (int left = dice.oneOf(1, 1, 3, 7); left > 0; left--) {
                jobs.add(Job.choose(dice, "n" + ++number, each ? 0 : 25));
            }
            if (dice.chance(15)) {
                script.transaction(
                        round,
                        "send via " + topic + " " + jobs.getFirst(),
                        server -> server.mpreg().queues().sendVia(topic, jobs.getFirst()).queues());
            } else {
                publish(script, round, topic, jobs);
            }
            if (!each && receiver.matches("plain|persistent") && script.setup().isCalm()) {
                script.step(
                        Script.END,
                        "order of " + jobs,
                        server -> server.stage().receptions().order(receiver, jobs));
            }
        }
        Sends.browse(script, 5, BOUND);
        script.step(5, "purge " + BOUND, server -> server.mpreg().queues().purge(BOUND));
        Sends.browse(script, Script.END, BOUND);
        Sends.inspect(script, Script.END, "mpreg.durable.function.function");
    }

    private static void publish(Script script, int round, String topic, List<Job> jobs) {
        Guarantee guarantee =
                script.dice()
                        .oneOf(
                                Guarantee.FIRE_AND_FORGET,
                                Guarantee.AT_LEAST_ONCE,
                                Guarantee.AT_LEAST_ONCE,
                                Guarantee.EXACTLY_ONCE);
        script.transaction(
                round,
                "publish " + guarantee + " on " + topic + " " + jobs,
                server -> {
                    List<String> receipts = new ArrayList<>();
                    for (Job job : jobs) {
                        PublishReceipt receipt =
                                server.mpreg()
                                        .topics()
                                        .publish(
                                                Publication.on(topic)
                                                        .payload(job)
                                                        .guarantee(guarantee));
                        receipts.add(
                                "matched=%d queues=%s kept=%s"
                                        .formatted(
                                                receipt.matched(),
                                                receipt.queues(),
                                                receipt.isKept()));
                        server.stage().settle();
                    }
                    return receipts;
                });
    }
}
