package io.mpreg.bench.migrate;

import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.MpregConsumer;
import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.jms.JMSContext;
import jakarta.jms.Queue;
import jakarta.transaction.Transactional;

/** The relay to the old broker. */
@ApplicationScoped
public class BackToJms {
    @Inject JMSContext jms;

    @Resource(lookup = "jms/orders")
    Queue orders;

    @MpregConsumer(queue = "orders")
    @Transactional
    public void relay(Delivery<String> order) {
        jms.createProducer()
                .setProperty("mpregId", order.messageId().toString())
                .send(orders, order.body());
    }
}
