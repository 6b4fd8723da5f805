package io.mpreg.it.probe.carried;

import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.route.MpregBinding;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import org.slf4j.MDC;

/** A consumer that is an EJB. */
@Stateless
public class BillingEjb {
    @Inject Invoices invoices;

    @MpregConsumer(queue = "carried-copies")
    @MpregBinding(patterns = "carried.orders")
    public void copy(String order) {
        invoices.add("ejb " + MDC.get("request"));
    }
}
