package io.mpreg.bench.migrate;

import io.mpreg.api.Sender;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.topic.MpregTopic;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** The service on MPREG. */
@ApplicationScoped
public class MpregBilling {
    @Inject Invoices invoices;

    @Inject
    @MpregTopic("billed")
    Sender<String> billed;

    @MpregConsumer(queue = "orders")
    public void bill(String order) {
        billed.send(invoices.write(order));
    }
}
