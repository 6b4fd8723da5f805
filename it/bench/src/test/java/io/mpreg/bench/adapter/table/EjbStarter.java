package io.mpreg.bench.adapter.table;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.inject.Inject;

/** The start of the WAR. The client is first used in an EJB with a transaction of the container. */
@Singleton
@Startup
public class EjbStarter {

    @Inject Setup setup;

    @PostConstruct
    void started() {
        setup.run();
    }
}
