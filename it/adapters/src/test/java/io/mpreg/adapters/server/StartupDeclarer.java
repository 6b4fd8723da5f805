package io.mpreg.adapters.server;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.topic.Publication;
import jakarta.annotation.PostConstruct;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.inject.Inject;

/** Creates, binds, consumes and sends while its server starts, before a cluster can form. */
@Singleton
@Startup
public class StartupDeclarer {

    @Inject MpregClient mpreg;

    @PostConstruct
    void started() {
        String own = "early." + mpreg.node().node();
        QueueClient queues = mpreg.queues();
        queues.create(QueueSpec.named(own));
        queues.bind(QueueBinding.of(own, own));
        queues.consume(
                own,
                String.class,
                delivery -> {
                    queues.send("heard", delivery.body());
                    var unused = delivery.ack();
                });
        queues.sendVia(own, own + " routed");
        mpreg.topics()
                .publish(
                        Publication.on(own)
                                .payload(own + " published")
                                .guarantee(Guarantee.AT_LEAST_ONCE));
        queues.send(own, own + " sent");
    }
}
