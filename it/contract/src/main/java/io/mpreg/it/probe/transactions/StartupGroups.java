package io.mpreg.it.probe.transactions;

import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.MpregConsumer;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** The groups of the queue to which {@link StartupWork} sends. Each passes its copy on. */
@ApplicationScoped
public class StartupGroups {

    @Inject MpregClient mpreg;

    @MpregConsumer(queue = "startup-groups", group = "billing")
    public void bill(int order) {
        mpreg.queues().send("startup-billing", order);
    }

    @MpregConsumer(queue = "startup-groups", group = "archive")
    public void archive(int order) {
        mpreg.queues().send("startup-archive", order);
    }
}
