package example;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.spi.EarlyDeclarer;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.test.ClusterNode;
import io.mpreg.test.TestCluster;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * An application that starts on the first node to come back, while the two others are still down.
 */
@Tag("slow")
class StartBeforeJoinTest {

    @Singleton
    public static class Shop {
        @Inject MpregClient mpreg;
    }

    private final TestCluster cluster =
            TestCluster.start(3, Map.of("mpreg.cluster.without-majority", "refuse"));
    private final ClusterNode first = cluster.node("a");
    private final List<String> heard = new CopyOnWriteArrayList<>();
    private MpregClient mpreg;

    @BeforeEach
    void startAlone() {
        cluster.nodes().forEach(ClusterNode::kill);
        first.restartWith(Shop.class);
        mpreg = first.bean(Shop.class).mpreg;
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private void join() {
        cluster.node("b").restart();
        cluster.node("c").restart();
        cluster.advance(Duration.ofSeconds(10));
    }

    private void publish(String topic) {
        mpreg.topics()
                .publish(Publication.on(topic).payload(topic).guarantee(Guarantee.AT_LEAST_ONCE));
    }

    @Test
    void newNamesAndGroupsGetTheMessagesThatFollowedThem() {
        mpreg.queues().create(QueueSpec.named("orders"));
        mpreg.queues().bind(QueueBinding.of("orders", "shop.#"));
        for (String group : List.of("billing", "archive")) {
            mpreg.queues()
                    .consume(
                            ConsumerSpec.of("orders").group(group).autoAck(true),
                            String.class,
                            delivery -> heard.add(group));
        }
        mpreg.topics()
                .subscribe(
                        SubscriptionSpec.of("shop.#").durable("audit").persistent(true),
                        String.class,
                        message -> heard.add("audit"));
        publish("shop.opened");
        join();
        assertThat(heard).containsExactlyInAnyOrder("billing", "archive", "audit");
    }

    @Test
    void theFirstOperationMayBeAsynchronous() {
        CompletionStage<?> sent = mpreg.queues().sendAsync("orders", QueueMessage.of(1));
        cluster.advance(Duration.ofMinutes(1));
        assertThat(sent).isCompleted();
        join();
        assertThat(cluster.client().queues().browse("orders", 9)).hasSize(1);
    }

    @Test
    void aPublicationWhoseBindingIsNeverMadeBecomesADeadLetter() {
        mpreg.queues().create(QueueSpec.named("orders"));
        mpreg.queues().bind(QueueBinding.of("orders", "shop.#"));
        publish("shop.opened");
        publish("for.nobody");
        first.kill();
        first.restart();
        join();
        assertThat(first.client().queues().deadLetters("unroutable", 9))
                .map(letter -> letter.payload().text())
                .containsExactly("\"shop.opened\"");
    }

    @Test
    void noSendOvertakesOneThatAnotherApplicationHoldsBack() {
        Runnable release = ((EarlyDeclarer) first.client().transactions()).holdEarlyMessages();
        mpreg.queues().send("orders", 1);
        join();
        mpreg.queues().send("orders", 2);
        release.run();
        mpreg.queues().send("orders", 3);
        cluster.advance(Duration.ofSeconds(10));
        assertThat(cluster.client().queues().browse("orders", 9))
                .map(message -> message.payload().text())
                .containsExactly("1", "2", "3");
    }
}
