package io.mpreg.adapters.table;

import io.mpreg.api.jta.MpregTransactions;
import io.mpreg.api.jta.TransactionMode;
import io.mpreg.api.queue.MpregConsumer;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** Consumers with more calls at once than a server has threads, or its pool connections. */
@ApplicationScoped
public class Crowds {

    @Inject Work work;

    @MpregConsumer(queue = "xxx.cdi.crowd", concurrency = 50)
    @MpregTransactions(TransactionMode.IGNORE)
    public void withoutTransaction(String payload) {
        work.run("xxx.cdi.crowd", payload);
    }

    @MpregConsumer(queue = "xxx.cdi.inbox", concurrency = 60)
    public void withInbox(String payload) {
        work.run("xxx.cdi.inbox", payload);
    }
}
