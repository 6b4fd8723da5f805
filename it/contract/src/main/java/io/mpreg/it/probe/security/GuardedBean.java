package io.mpreg.it.probe.security;

import io.mpreg.api.Message;
import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.rpc.RpcContext;
import io.mpreg.api.topic.MpregSubscribe;
import jakarta.annotation.security.DenyAll;
import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** A CDI bean whose functions, subscriber and consumer serve clerks only. */
@ApplicationScoped
@RolesAllowed("clerk")
public class GuardedBean {
    @Inject MpregClient mpreg;

    @MpregFunction("cdi.who")
    public String who(RpcContext call) {
        return call.principal().orElseThrow() + " " + call.roles();
    }

    @DenyAll
    @MpregFunction("cdi.never")
    public void never() {}

    @PermitAll
    @MpregFunction("cdi.all")
    public boolean all() {
        return true;
    }

    @MpregSubscribe("cdi.in")
    public void subscribed(Message<String> message) {
        mpreg.topics().publish("seen", message.principal().orElseThrow() + " " + message.roles());
    }

    @MpregConsumer(queue = "cdi.work")
    public void consumed(Delivery<String> delivery) {
        mpreg.topics().publish("seen", delivery.principal().orElseThrow() + " " + delivery.roles());
    }
}
