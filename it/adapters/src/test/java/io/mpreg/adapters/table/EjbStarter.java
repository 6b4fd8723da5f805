package io.mpreg.adapters.table;

import io.mpreg.api.MpregClient;
import io.mpreg.api.jta.MpregTransactions;
import io.mpreg.api.jta.TransactionMode;
import io.mpreg.api.rpc.FunctionInfo;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * The start and stop of the WAR. The client is first used in an EJB with a transaction of the
 * container.
 */
@Singleton
@Startup
public class EjbStarter {

    @Inject Setup setup;
    @Inject Work work;
    @Inject EarlyCaller early;

    @Inject
    @MpregTransactions(TransactionMode.IGNORE)
    MpregClient mpreg;

    @Inject Instance<EjbReceivers> receivers;

    /* On Open Liberty, a delivery that reached the EJB first would block this thread. */
    @PostConstruct
    void started() {
        setup.run();
        mpreg.queues().send("xxx.ejb.retrying", "started");
        mpreg.queues().send("xxx.early", "started");
        mpreg.queues()
                .consume(
                        "xxx.early",
                        String.class,
                        delivery -> {
                            early.call(delivery.body());
                            delivery.ack();
                        });
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(500));
        receivers.destroy(receivers.get());
    }

    /** Reports the functions that are still offered when the EJBs stop. */
    @PreDestroy
    void stopped() {
        work.run(
                "xxx.stopped",
                mpreg.rpc().functions("xxx.*.function").stream()
                        .map(FunctionInfo::name)
                        .toList()
                        .toString());
    }
}
