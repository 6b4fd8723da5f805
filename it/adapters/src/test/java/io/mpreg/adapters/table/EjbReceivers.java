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
import jakarta.ejb.LocalBean;
import jakarta.ejb.Stateless;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import org.eclipse.microprofile.faulttolerance.CircuitBreaker;
import org.eclipse.microprofile.faulttolerance.Retry;

/** The methods of an EJB, which has a transaction by default. */
@Stateless
@RolesAllowed("mpreg-admin")
@MpregProvider
@LocalBean
public class EjbReceivers implements EjbService {

    @Inject
    @MpregQueue("${table.name}.ejb.sender.out")
    Sender<String> out;

    @Inject Work work;

    @MpregConsumer(queue = "xxx.ejb.consumer", concurrency = 4)
    @CircuitBreaker(requestVolumeThreshold = 1, delay = 1500, failOn = Work.Unreachable.class)
    public void consumer(String payload) {
        work.run("xxx.ejb.consumer", payload);
    }

    @MpregConsumer(queue = "xxx.ejb.retrying")
    @Retry(maxRetries = 1, jitter = 0)
    public void retrying(String payload) {
        work.run("xxx.ejb.retrying", payload);
    }

    @MpregSubscribe("xxx.ejb.subscriber")
    @CircuitBreaker(requestVolumeThreshold = 1, delay = 1500, failOn = Work.Unreachable.class)
    public void subscriber(String payload) {
        work.run("xxx.ejb.subscriber", payload);
    }

    @CircuitBreaker(requestVolumeThreshold = 1, delay = 1500, failOn = Work.Unreachable.class)
    public void observer(@Observes @OnTopic("xxx.ejb.observer") String payload) {
        work.run("xxx.ejb.observer", payload);
    }

    @MpregSubscribe("xxx.ejb.persistent")
    @SubscriptionOptions(durable = "xxx-ejb", persistent = true)
    @CircuitBreaker(requestVolumeThreshold = 1, delay = 1500, failOn = Work.Unreachable.class)
    public void persistent(String payload) {
        work.run("xxx.ejb.persistent", payload);
    }

    @MpregFunction("xxx.ejb.function")
    @CircuitBreaker(requestVolumeThreshold = 1, delay = 1500, failOn = Work.Unreachable.class)
    public String function(String payload) {
        return work.run("xxx.ejb.function", payload);
    }

    @MpregSchedule(name = "xxx.ejb.schedule", cron = "0 0 29 2 *")
    @CircuitBreaker(requestVolumeThreshold = 1, delay = 1500, failOn = Work.Unreachable.class)
    public void schedule() {
        work.run("xxx.ejb.schedule", "");
    }

    @MpregCached(region = "xxx.ejb.cached")
    public String cached(String payload) {
        return work.run("xxx.ejb.cached", payload);
    }

    @MpregConsumer(queue = "${table.name}.ejb.sender")
    @CircuitBreaker(requestVolumeThreshold = 1, delay = 1500, failOn = Work.Unreachable.class)
    public void sender(String payload) {
        work.run("xxx.ejb.sender", payload, out::send);
    }

    @Override
    @CircuitBreaker(requestVolumeThreshold = 1, delay = 1500, failOn = Work.Unreachable.class)
    public String provider(String payload) {
        return work.run("xxx.ejb.provider", payload);
    }

    @MpregFunction("xxx.ejb.locked")
    @MpregLocked("xxx.ejb.{payload}")
    @CircuitBreaker(requestVolumeThreshold = 1, delay = 1500, failOn = Work.Unreachable.class)
    public void locked(String payload) {
        work.run("xxx.ejb.locked", payload);
    }
}
