package io.mpreg.it.compatibility.twin.scene;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Ulid;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.Subscription;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.it.compatibility.twin.program.Dice;
import io.mpreg.it.compatibility.twin.program.Scene;
import io.mpreg.it.compatibility.twin.program.Script;
import io.mpreg.it.compatibility.twin.program.Setup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/** Subscriptions that code makes, and that catch up by a durable name or from the backlog. */
public final class ReplayScene implements Scene {
    private static final String TOPIC = "history";

    @Override
    public void write(Script script) {
        // Names in memory and backlogs belong to a node, and no promise covers its faults.
        if (!script.setup().isCalm()) {
            return;
        }
        Dice dice = script.dice();
        List<Ulid> ids = new ArrayList<>();
        SubscriptionSpec all = SubscriptionSpec.of(TOPIC);
        SubscriptionSpec named = all.durable("coded").persistent(dice.chance(50));
        subscribe(script, 0, "as coded, persistent=" + named.persistent(), () -> named);
        int number = 0;
        for (int round : script.rounds(2, 4)) {
            String text = "h" + ++number;
            Publication publication =
                    Publication.on(TOPIC)
                            .payload(text)
                            .guarantee(
                                    dice.oneOf(Guarantee.FIRE_AND_FORGET, Guarantee.AT_LEAST_ONCE));
            script.step(
                    round,
                    "publish " + text + " " + publication.guarantee(),
                    server -> ids.add(server.mpreg().topics().publish(publication).messageId()));
        }
        Duration backlog = dice.timer();
        subscribe(
                script,
                Setup.LAST_ROUND,
                "with a backlog of " + backlog,
                () -> all.backlog(backlog));
        subscribe(script, Setup.LAST_ROUND, "since the first", () -> all.since(ids.getFirst()));
        subscribe(
                script,
                Setup.LAST_ROUND,
                "since an unknown id from the future",
                () -> all.since(new Ulid(1L << 62, 1)));
        subscribe(script, Script.END, "as coded again", () -> named);
    }

    private static void subscribe(
            Script script, int round, String text, Supplier<SubscriptionSpec> spec) {
        script.step(
                round,
                "subscribe " + text,
                server -> {
                    List<String> got = new CopyOnWriteArrayList<>();
                    try (Subscription subscription =
                            server.mpreg()
                                    .topics()
                                    .<String>subscribe(
                                            spec.get(),
                                            String.class,
                                            message -> got.add(message.body()))) {
                        server.stage().settle();
                        return got + " truncated=" + subscription.truncated();
                    }
                });
    }
}
