package io.mpreg.it.probe.ejbmodule;

import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregConfigException;
import io.mpreg.api.jta.TransactionMode;
import io.mpreg.api.queue.QueueMessage;
import jakarta.annotation.PostConstruct;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.inject.Inject;

/** A bean that sends in a transaction before its application has started. */
@Singleton
@Startup
public class StartupSender {

    @Inject MpregClient mpreg;

    @PostConstruct
    void started() {
        try {
            mpreg.queues().send("started", 1);
        } catch (MpregConfigException e) {
            mpreg.queues()
                    .send(
                            "refusals",
                            QueueMessage.of(e.getMessage()).transactions(TransactionMode.IGNORE));
        }
    }
}
