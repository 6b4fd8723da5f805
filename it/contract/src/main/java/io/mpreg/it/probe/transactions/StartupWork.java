package io.mpreg.it.probe.transactions;

import io.mpreg.api.MpregClient;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.Resource;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.inject.Inject;

/** An EJB that is the first user of the client, in the transaction of its start. */
@Singleton
@Startup
public class StartupWork {

    @Inject MpregClient mpreg;

    @Resource(lookup = "java:app/AppName")
    String application;

    @PostConstruct
    void send() {
        // The deployments with other names are misconfigured or cut off on purpose.
        if (application.equals("probe")) {
            mpreg.queues().send("startup", 1);
            mpreg.queues().send("startup-groups", 1);
        }
    }
}
