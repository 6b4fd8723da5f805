package io.mpreg.it.probe.name;

import io.mpreg.api.MpregClient;
import io.mpreg.api.topic.MpregSubscribe;
import io.mpreg.api.topic.SharedSubscription;
import io.mpreg.api.topic.SubscriptionOptions;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** A bean whose two methods share a persistent name, and report their messages to a queue. */
@ApplicationScoped
public class Biller {

    public static final String TOPIC = "billed.orders";
    public static final String NAME = "billing";
    public static final String REPORTS = "annotated-bills";

    @Inject MpregClient mpreg;

    @MpregSubscribe(TOPIC)
    @SubscriptionOptions(durable = NAME, persistent = true)
    @SharedSubscription
    public void bill(String order) {
        mpreg.queues().send(REPORTS, mpreg.attachment() + " " + order);
    }

    @MpregSubscribe(TOPIC)
    @SubscriptionOptions(durable = NAME, persistent = true)
    @SharedSubscription
    public void billInReserve(String order) {
        bill(order);
    }
}
