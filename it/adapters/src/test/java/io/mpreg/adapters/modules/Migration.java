package io.mpreg.adapters.modules;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.topic.Publication;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.enterprise.inject.spi.EventMetadata;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.util.Objects;

/** The slow observer of a web module. */
@ApplicationScoped
public class Migration {

    @Inject MpregClient mpreg;
    @Inject Stock stock;

    void start(@Observes Startup event, EventMetadata metadata) throws InterruptedException {
        Objects.requireNonNull(metadata, "a wrapped observer keeps its parameters");
        Stock.TENANT.set("acme");
        mpreg.queues().send("xxx.modules.consumer", "consumer");
        mpreg.queues().send("xxx.modules.driven", "bean");
        Stock.TENANT.remove();
        Thread.sleep(3000);
        stock.ended();
    }

    @Transactional
    void announce(@Observes @Priority(1) Startup event) {
        mpreg.topics()
                .publish(
                        Publication.on("xxx.modules.news")
                                .payload("subscriber")
                                .guarantee(Guarantee.AT_LEAST_ONCE));
    }
}
