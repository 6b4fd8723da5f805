package io.mpreg.it.probe.carried;

import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.route.MpregBinding;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.workflow.EndTarget;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import org.slf4j.MDC;

/** A sender and receivers that know nothing of tenants. Each writes one invoice for an order. */
@ApplicationScoped
public class Billing {
    @Inject MpregClient mpreg;
    @Inject Invoices invoices;

    @Transactional
    public void place(String order) {
        add("desk");
        mpreg.queues().sendVia("carried.orders", order);
    }

    @MpregConsumer(queue = "carried-orders", concurrency = 2)
    @MpregBinding(patterns = "carried.orders")
    public void start(String order) {
        add("consumer");
        mpreg.rpc()
                .submit(
                        RpcRequest.of(Command.of("bill", "carried.bill", order))
                                .onEnd(EndTarget.queue("carried-ends")));
    }

    @MpregFunction("carried.bill")
    public void bill(String order) {
        add("step");
    }

    @MpregConsumer(queue = "carried-ends")
    public void ended(RpcResult result) {
        add("end");
    }

    @MpregFunction("carried.count")
    @Transactional
    public String count() {
        return invoices.count();
    }

    private void add(String place) {
        invoices.add(place + " " + MDC.get("request"));
    }
}
