package io.mpreg.adapters.table;

import io.mpreg.api.MpregClient;
import io.mpreg.api.Sender;
import io.mpreg.api.queue.MpregQueue;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueSpec;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** The code that runs while the application starts. */
@ApplicationScoped
public class Setup {

    @Inject MpregClient mpreg;
    @Inject Work work;

    @Inject
    @MpregQueue("xxx.cdi.sender")
    Sender<String> cdi;

    @Inject
    @MpregQueue("xxx.ejb.sender")
    Sender<String> ejb;

    public void run() {
        String queue = "xxx.cdi.listener";
        mpreg.queues().create(QueueSpec.named(queue));
        mpreg.queues().bind(QueueBinding.of(queue, "xxx.started"));
        mpreg.queues()
                .consume(
                        queue,
                        String.class,
                        delivery -> {
                            work.run(queue, delivery.body());
                            var unused = delivery.ack();
                        });
        mpreg.queues().sendVia("xxx.started", "started");
        mpreg.queues().send("xxx.cdi.consumer", "started");
        mpreg.queues().send("xxx.ejb.consumer", "started");
        cdi.send("started");
        ejb.send("started");
    }
}
