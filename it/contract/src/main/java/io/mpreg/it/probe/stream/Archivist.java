package io.mpreg.it.probe.stream;

import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.stream.MpregStream;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** A bean that declares a stream, and reports its messages to a queue. */
@ApplicationScoped
public class Archivist {

    public static final String STREAM = "annotated-history";
    public static final String REPORTS = "annotated-archive";

    @Inject MpregClient mpreg;

    @MpregConsumer(queue = STREAM, group = "archive")
    @MpregStream(retainTime = "2d", from = "FIRST")
    public void archive(Delivery<String> delivery) {
        mpreg.queues().send(REPORTS, delivery.offset().orElseThrow() + " " + delivery.body());
    }
}
