package io.mpreg.adapters.modules;

import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.MpregConsumer;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.inject.Inject;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The bean of an EJB module, whose receivers report how many observers of {@code Startup} have
 * ended.
 */
@ApplicationScoped
public class Stock {

    public static final ThreadLocal<String> TENANT = new ThreadLocal<>();

    @Inject MpregClient mpreg;

    private final AtomicInteger ended = new AtomicInteger();

    void start(@Observes Startup event) {
        ended();
    }

    public void ended() {
        ended.incrementAndGet();
    }

    @MpregConsumer(queue = "xxx.modules.consumer")
    public void report(String receiver) {
        mpreg.queues()
                .send(
                        "modules.report",
                        "xxx " + receiver + " after " + ended + " as " + TENANT.get());
    }
}
