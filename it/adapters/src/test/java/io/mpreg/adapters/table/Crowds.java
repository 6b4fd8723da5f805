package io.mpreg.adapters.table;

import io.mpreg.api.jta.MpregTransactions;
import io.mpreg.api.jta.TransactionMode;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.rpc.MpregFunction;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Arrays;

/** Receivers with more calls at once than a server has threads, or its pool connections. */
@ApplicationScoped
public class Crowds {

    @Inject Work work;

    @MpregConsumer(queue = "xxx.cdi.crowd", concurrency = 50)
    @MpregTransactions(TransactionMode.IGNORE)
    public void withoutTransaction(String payload) {
        work.run("xxx.cdi.crowd", payload);
    }

    @MpregFunction(value = "xxx.cdi.backlog", topics = "xxx.cdi.backlog")
    @MpregTransactions(TransactionMode.JOIN)
    public void byTopic(String payload) {
        work.run("xxx.cdi.backlog", payload);
    }

    /** Returns the number of the server's threads that are within the call of a function. */
    @MpregFunction("xxx.cdi.threads")
    public long threadsOfFunctions() {
        return Thread.getAllStackTraces().values().stream()
                .filter(stack -> Arrays.toString(stack).contains("FunctionCalls.invoke"))
                .count();
    }

    @MpregConsumer(queue = "xxx.cdi.inbox", concurrency = 60)
    public void withInbox(String payload) {
        work.run("xxx.cdi.inbox", payload);
    }
}
