package io.mpreg.it.probe.name;

import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.topic.MpregSubscribe;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** A bean with a method for each case of a type, which reports its calls to a queue. */
@ApplicationScoped
public class Sorter {

    public static final String EVENTS = "annotated-events";
    public static final String REPORTS = "annotated-events-sorted";

    public sealed interface Event {}

    public record Placed(int order) implements Event {}

    public record Cancelled(int order) implements Event {}

    @Inject MpregClient mpreg;

    @MpregConsumer(queue = EVENTS)
    public void placed(Placed event) {
        report("placed " + event.order());
    }

    @MpregConsumer(queue = EVENTS)
    public void cancelled(Cancelled event) {
        report("cancelled " + event.order());
    }

    @MpregSubscribe(EVENTS)
    public void heard(Cancelled event) {
        report(mpreg.attachment() + " heard " + event.order());
    }

    private void report(String call) {
        mpreg.queues().send(REPORTS, call);
    }
}
