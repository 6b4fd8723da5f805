package io.mpreg.it.compatibility.twin.scene;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.topic.MpregSubscribe;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SharedSubscription;
import io.mpreg.api.topic.SubscriptionOptions;
import io.mpreg.it.compatibility.twin.program.Desk;
import io.mpreg.it.compatibility.twin.program.Scene;
import io.mpreg.it.compatibility.twin.program.Script;
import io.mpreg.it.compatibility.twin.program.Step;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.inject.Inject;

/** An application that sends and publishes to itself while it starts. */
public final class StartupScene implements Scene {

    @ApplicationScoped
    static class Starter {
        @Inject Desk desk;

        void start(@Observes Startup event) {
            MpregClient mpreg = desk.mpreg();
            attempt("send", () -> mpreg.queues().send("boot", "sent"));
            attempt(
                    "publication",
                    () ->
                            mpreg.topics()
                                    .publish(
                                            Publication.on("boot.done")
                                                    .payload("published")
                                                    .guarantee(Guarantee.AT_LEAST_ONCE)));
        }

        private void attempt(String name, Runnable send) {
            try {
                send.run();
            } catch (MpregException e) {
                desk.note("failures of the " + name + " at the start", Step.describe(e));
            }
        }

        @MpregConsumer(queue = "boot")
        void consume(String text) {
            desk.note("consumer of the send at the start", text);
        }

        @MpregSubscribe("boot.done")
        @SubscriptionOptions(durable = "boot", persistent = true)
        @SharedSubscription
        void subscribe(String text) {
            desk.note("subscriber of the publication at the start", text);
        }
    }

    @Override
    public void write(Script script) {
        script.deploy(Starter.class);
    }
}
