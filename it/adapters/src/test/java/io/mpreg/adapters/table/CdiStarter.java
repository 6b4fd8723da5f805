package io.mpreg.adapters.table;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.util.concurrent.atomic.AtomicBoolean;

/** The start of the EAR. On WildFly, the thread of this event belongs to no component. */
@ApplicationScoped
public class CdiStarter {

    @Inject Setup setup;

    private final AtomicBoolean due = new AtomicBoolean(true);

    /* Each module has the event. */
    void started(@Observes @Priority(1) @Initialized(ApplicationScoped.class) Object event) {
        if (due.getAndSet(false)) {
            setup.run();
        }
    }
}
