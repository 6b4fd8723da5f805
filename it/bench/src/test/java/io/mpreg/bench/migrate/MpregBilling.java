package io.mpreg.bench.migrate;

import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.MpregConsumer;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** The service on MPREG. */
@ApplicationScoped
public class MpregBilling {
    @Inject Invoices invoices;
    @Inject MpregClient mpreg;

    @MpregConsumer(queue = "orders")
    public void bill(String order) {
        mpreg.topics().publish("billed", invoices.write(order));
    }
}
