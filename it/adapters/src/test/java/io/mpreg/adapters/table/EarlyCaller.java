package io.mpreg.adapters.table;

import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.inject.Inject;

/**
 * A bean that a listener creates during the start, which then needs it too. Its creation calls an
 * EJB.
 */
@ApplicationScoped
public class EarlyCaller {
    @Inject Work work;
    @Inject EarlyCallee ejb;

    @PostConstruct
    void created() {
        ejb.call();
    }

    public void call(String text) {
        work.run("xxx.early", text);
    }

    void started(@Observes Startup event) {}
}
