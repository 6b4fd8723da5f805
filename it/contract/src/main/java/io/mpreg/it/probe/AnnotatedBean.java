package io.mpreg.it.probe;

import io.mpreg.api.Message;
import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.topic.MpregSubscribe;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Queue;
import java.util.concurrent.LinkedBlockingQueue;

/** A bean whose methods are a function, a subscriber and a consumer. */
@ApplicationScoped
public class AnnotatedBean {

    private final Queue<String> calls = new LinkedBlockingQueue<>(1000);

    @Inject MpregClient mpreg;

    @MpregFunction("annotated.twice")
    public long twice(long number) {
        return 2 * number;
    }

    @MpregSubscribe("annotated.*.said")
    public void said(Message<String> message) {
        calls.add("said " + message.topic() + " " + message.body());
    }

    @MpregConsumer(queue = "annotated-work", concurrency = 2)
    public void work(Scenario.Order order) {
        calls.add("work " + order.id());
    }

    @MpregSubscribe("relay.in")
    public void relayPublication(int number) {
        relay("subscriber");
    }

    @MpregConsumer(queue = "relay", concurrency = 2)
    public void relayMessage(int number) {
        relay("consumer");
    }

    @MpregFunction(value = "annotated.again", topics = "circle.ping", publishTo = "circle.seen")
    public int again(int round) {
        mpreg.topics().publish("circle.ping", round + 1);
        return round;
    }

    private void relay(String kind) {
        mpreg.topics().publish("relay.out", kind + " " + mpreg.attachment());
    }

    Queue<String> calls() {
        return calls;
    }
}
