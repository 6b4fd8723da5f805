package io.mpreg.engine.pubsub.names;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.Message;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.PublishReceipt;
import io.mpreg.api.topic.Subscription;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.engine.registry.RegistrySteps;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/** Steps on one persistent name and its subscribers in a cluster. */
final class NameSteps extends RegistrySteps {

    static final SubscriptionSpec NAME = SubscriptionSpec.of("t").durable("n").persistent(true);

    NameSteps(long seed, String... keys) {
        super(seed, keys);
    }

    static NameSteps ofThree(String... keys) {
        NameSteps lab = new NameSteps(1, keys);
        lab.form("a", "b", "c");
        return lab;
    }

    static NameSteps replicated() {
        return ofThree("mpreg.queue.replicas", "mpreg.durable.#=3");
    }

    /** A subscription with the messages that it got. */
    static final class Listener {
        final List<Message<Payload>> messages = new ArrayList<>();
        final Subscription subscription;

        Listener(TopicClient client, SubscriptionSpec spec) {
            subscription = client.<Payload>subscribe(spec, Payload.class, messages::add);
        }

        List<Integer> numbers() {
            return messages.stream().map(one -> Integer.valueOf(one.body().text())).toList();
        }

        boolean hasEnded() {
            return subscription.ended().toCompletableFuture().isDone();
        }

        void assertDisplaced() {
            assertThat(
                            subscription
                                    .ended()
                                    .toCompletableFuture()
                                    .handle((none, why) -> why)
                                    .getNow(null))
                    .isInstanceOfSatisfying(
                            MpregException.class,
                            why -> assertThat(why.code()).isEqualTo(ErrorCode.CONFLICT));
        }
    }

    /** Subscribes as a client over a connection. */
    Listener client(String node, SubscriptionSpec spec) {
        return new Listener(remoteClient(node).topics(), spec);
    }

    /** Subscribes as an application in a node's JVM. */
    Listener instance(String node, SubscriptionSpec spec) {
        return new Listener(application(node).topics(), spec);
    }

    /** Creates a client's name on a node, and leaves it without a subscriber. */
    void define(String node, SubscriptionSpec spec) {
        client(node, spec).subscription.close();
        pass(50);
    }

    CompletionStage<PublishReceipt> begin(String node, int number) {
        return application(node)
                .topics()
                .publishAsync(
                        Publication.on("t").payload(number).guarantee(Guarantee.AT_LEAST_ONCE));
    }

    /** Publishes numbers with a guarantee, and waits for the receipts and the deliveries. */
    void confirm(String node, int from, int to) {
        numbers(from, to).stream().map(n -> begin(node, n)).toList().forEach(this::await);
        pass(100);
    }

    List<String> queues(String node) {
        return at(node).list().stream().filter(name -> name.startsWith("mpreg.durable.")).toList();
    }

    /** Returns the node that owns or leads the name's first queue. */
    String owner() {
        String node = running().iterator().next();
        return at(node).info(queues(node).get(0)).orElseThrow().leader().orElseThrow();
    }

    String other(String... than) {
        return running().stream()
                .filter(id -> !List.of(than).contains(id))
                .findFirst()
                .orElseThrow();
    }

    static List<Integer> numbers(int from, int to) {
        return IntStream.range(from, to).boxed().toList();
    }
}
