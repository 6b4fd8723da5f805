package io.mpreg.it.probe.name;

import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.queue.MpregThrottle;
import io.mpreg.api.route.MpregBinding;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** A bean with declared bindings, whose consumer has limits and reports its messages to a queue. */
@ApplicationScoped
@MpregBinding(queue = Texter.COPIES, patterns = "texts.#")
public class Texter {

    public static final String QUEUE = "annotated-texts";
    public static final String COPIES = "annotated-text-copies";
    public static final String REPORTS = "annotated-texts-sent";

    @Inject MpregClient mpreg;

    @MpregConsumer(queue = QUEUE)
    @MpregThrottle(ratePerSecond = 12.5, maxInFlight = 2)
    @MpregBinding(patterns = "texts.eu")
    @MpregBinding(patterns = "texts.us", priority = 1)
    public void send(String text) {
        mpreg.queues().send(REPORTS, text);
    }
}
