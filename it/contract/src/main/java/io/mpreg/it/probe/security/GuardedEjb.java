package io.mpreg.it.probe.security;

import io.mpreg.api.Message;
import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.rpc.RpcContext;
import io.mpreg.api.topic.MpregSubscribe;
import jakarta.annotation.Resource;
import jakarta.annotation.security.DenyAll;
import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ejb.SessionContext;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;

/** A session bean whose functions, subscriber and consumer serve clerks only. */
@Stateless
@RolesAllowed("clerk")
public class GuardedEjb {
    @Inject MpregClient mpreg;
    @Resource SessionContext context;

    @MpregFunction("ejb.who")
    public String who(RpcContext call) {
        return context.getCallerPrincipal().getName() + " " + call.roles();
    }

    @DenyAll
    @MpregFunction("ejb.never")
    public void never() {}

    @PermitAll
    @MpregFunction("ejb.all")
    public boolean all() {
        return true;
    }

    @MpregSubscribe("ejb.in")
    public void subscribed(Message<String> message) {
        mpreg.topics()
                .publish("seen", context.getCallerPrincipal().getName() + " " + message.roles());
    }

    @MpregConsumer(queue = "ejb.work")
    public void consumed(Delivery<String> delivery) {
        mpreg.topics()
                .publish("seen", context.getCallerPrincipal().getName() + " " + delivery.roles());
    }
}
