package io.mpreg.adapters.table;

import io.mpreg.api.Sender;
import io.mpreg.api.cache.MpregCached;
import io.mpreg.api.lock.MpregLocked;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.queue.MpregQueue;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.rpc.MpregProvider;
import io.mpreg.api.schedule.MpregSchedule;
import io.mpreg.api.topic.MpregSubscribe;
import io.mpreg.api.topic.OnTopic;
import io.mpreg.api.topic.SubscriptionOptions;
import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import org.eclipse.microprofile.faulttolerance.CircuitBreaker;
import org.eclipse.microprofile.faulttolerance.Retry;

/** The methods of a CDI bean. */
@ApplicationScoped
@RolesAllowed("mpreg-admin")
@MpregProvider
public class CdiReceivers implements CdiService {

    @Inject
    @MpregQueue("${table.name}.cdi.sender.out")
    Sender<String> out;

    @Inject Work work;

    @MpregConsumer(queue = "xxx.cdi.consumer")
    @CircuitBreaker(requestVolumeThreshold = 1, delay = 1500, failOn = Work.Unreachable.class)
    public void consumer(String payload) {
        work.run("xxx.cdi.consumer", payload);
    }

    @MpregConsumer(queue = "xxx.cdi.retrying")
    @Retry(maxRetries = 1, jitter = 0)
    public void retrying(String payload) {
        work.run("xxx.cdi.retrying", payload);
    }

    @MpregSubscribe("xxx.cdi.subscriber")
    @CircuitBreaker(requestVolumeThreshold = 1, delay = 1500, failOn = Work.Unreachable.class)
    @Transactional
    public void subscriber(String payload) {
        work.run("xxx.cdi.subscriber", payload);
    }

    @CircuitBreaker(requestVolumeThreshold = 1, delay = 1500, failOn = Work.Unreachable.class)
    @Transactional
    public void observer(@Observes @OnTopic("xxx.cdi.observer") String payload) {
        work.run("xxx.cdi.observer", payload);
    }

    @MpregSubscribe("xxx.cdi.persistent")
    @SubscriptionOptions(durable = "xxx-cdi", persistent = true)
    @CircuitBreaker(requestVolumeThreshold = 1, delay = 1500, failOn = Work.Unreachable.class)
    @Transactional
    public void persistent(String payload) {
        work.run("xxx.cdi.persistent", payload);
    }

    @MpregFunction("xxx.cdi.function")
    @CircuitBreaker(requestVolumeThreshold = 1, delay = 1500, failOn = Work.Unreachable.class)
    @Transactional
    public String function(String payload) {
        return work.run("xxx.cdi.function", payload);
    }

    @MpregSchedule(name = "xxx.cdi.schedule", cron = "0 0 29 2 *")
    @CircuitBreaker(requestVolumeThreshold = 1, delay = 1500, failOn = Work.Unreachable.class)
    public void schedule() {
        work.run("xxx.cdi.schedule", "");
    }

    @MpregCached(region = "xxx.cdi.cached")
    @Transactional
    public String cached(String payload) {
        return work.run("xxx.cdi.cached", payload);
    }

    @MpregConsumer(queue = "${table.name}.cdi.sender")
    @CircuitBreaker(requestVolumeThreshold = 1, delay = 1500, failOn = Work.Unreachable.class)
    public void sender(String payload) {
        work.run("xxx.cdi.sender", payload, out::send);
    }

    @Override
    @CircuitBreaker(requestVolumeThreshold = 1, delay = 1500, failOn = Work.Unreachable.class)
    @Transactional
    public String provider(String payload) {
        return work.run("xxx.cdi.provider", payload);
    }

    @MpregFunction("xxx.cdi.locked")
    @Transactional
    @MpregLocked("xxx.cdi.{payload}")
    @CircuitBreaker(requestVolumeThreshold = 1, delay = 1500, failOn = Work.Unreachable.class)
    public void locked(String payload) {
        work.run("xxx.cdi.locked", payload);
    }
}
