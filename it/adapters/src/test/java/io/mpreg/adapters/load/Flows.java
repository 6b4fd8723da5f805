package io.mpreg.adapters.load;

import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.topic.MpregSubscribe;
import io.mpreg.api.topic.Publication;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Emitter;
import org.eclipse.microprofile.reactive.messaging.Incoming;

/** A flow for each kind of receiver. */
@ApplicationScoped
public class Flows {

    @Inject MpregClient client;

    @Inject
    @Channel("to-queue")
    Emitter<Integer> toQueue;

    @Inject
    @Channel("to-topic")
    Emitter<Integer> toTopic;

    private final Map<String, Flow> all =
            Map.of(
                    "queue channel", new Flow(true, number -> toQueue.send(number)),
                    "topic channel", new Flow(false, number -> toTopic.send(number)),
                    "consumer", new Flow(true, number -> send("load.consumer", number)),
                    "bean", new Flow(true, number -> send("load.bean", String.valueOf(number))),
                    "subscriber", new Flow(false, this::publish),
                    "function", new Flow(true, this::call));

    Map<String, Flow> all() {
        return all;
    }

    private CompletionStage<?> send(String queue, Object payload) {
        return client.queues().sendAsync(queue, QueueMessage.of(payload));
    }

    private CompletionStage<?> publish(int number) {
        return client.topics().publishAsync(Publication.on("load.subscriber").payload(number));
    }

    private CompletionStage<?> call(int number) {
        return client.rpc().callAsync("load.function", number);
    }

    @Incoming("from-queue")
    public void fromQueue(Integer number) {
        all.get("queue channel").received(number);
    }

    @Incoming("from-topic")
    public void fromTopic(Integer number) {
        all.get("topic channel").received(number);
    }

    /* With concurrency, the calls run on the application's own threads. */
    @MpregConsumer(queue = "load.consumer", concurrency = 2)
    public void consumer(Integer number) {
        all.get("consumer").received(number);
    }

    @MpregSubscribe("load.subscriber")
    public void subscriber(Integer number) {
        all.get("subscriber").received(number);
    }

    @MpregFunction("load.function")
    public int function(int number) {
        all.get("function").received(number);
        return number;
    }
}
