package io.mpreg.adapters.table;

import io.mpreg.api.rpc.MpregFunction;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.eclipse.microprofile.faulttolerance.CircuitBreaker;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Outgoing;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscription;

/** The methods of Reactive Messaging. */
@ApplicationScoped
public class Channels {

    @Inject Work work;

    private final BlockingQueue<String> wanted = new LinkedBlockingQueue<>();

    @Incoming("incoming")
    @CircuitBreaker(requestVolumeThreshold = 1, delay = 1500, failOn = Work.Unreachable.class)
    @Transactional
    public void incoming(String payload) {
        work.run("xxx.cdi.incoming", payload);
    }

    @MpregFunction("xxx.cdi.outgoing")
    public void want(String payload) {
        wanted.add(payload);
    }

    /** Generates a message when the test asks for one, and an empty one now and then. */
    @Outgoing("outgoing")
    public String outgoing() throws InterruptedException {
        String payload = wanted.poll(1, TimeUnit.SECONDS);
        return payload == null ? "" : work.run("xxx.cdi.outgoing", payload);
    }

    /** Emits at once, and fails without demand, as RxJava's {@code Flowable.interval} does. */
    @Outgoing("ticks")
    public Publisher<String> ticks() {
        return subscriber -> {
            Demand demand = new Demand();
            subscriber.onSubscribe(demand);
            if (demand.requested) {
                subscriber.onNext("started");
            } else {
                subscriber.onError(new IllegalStateException("no demand"));
            }
        };
    }

    private static final class Demand implements Subscription {
        volatile boolean requested;

        @Override
        public void request(long messages) {
            requested = true;
        }

        @Override
        public void cancel() {}
    }
}
