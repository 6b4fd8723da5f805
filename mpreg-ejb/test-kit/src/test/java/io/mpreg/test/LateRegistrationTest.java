package io.mpreg.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.cdi.node.ApplicationHost;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.route.MpregBinding;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.topic.MpregSubscribe;
import io.mpreg.api.topic.Publication;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.queue.MemoryStore;
import io.mpreg.engine.system.NodeStores;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** The direct messages of an application whose registrations in the background have not come. */
class LateRegistrationTest {

    @Singleton
    public static class Shop {
        final List<String> seen = new CopyOnWriteArrayList<>();

        @MpregConsumer(queue = "news", group = "left")
        @MpregBinding(patterns = "flash", guarantee = Guarantee.BROADCAST)
        public void left(int item) {
            seen.add("left");
        }

        @MpregConsumer(queue = "news", group = "right")
        public void right(int item) {
            seen.add("right");
        }

        @MpregSubscribe("rumour")
        public void hear(int item) {
            seen.add("rumour");
        }

        @MpregFunction("price")
        public void price() {
            seen.add("price");
        }

        @MpregFunction(value = "edit", topics = "draft", publishTo = "flash")
        public int edit(int draft) {
            return draft;
        }
    }

    private static List<String> seenAfter(Consumer<MpregClient> sender) {
        Thread own = Thread.currentThread();
        ApplicationHost slow =
                new ApplicationHost() {
                    @Override
                    public void register(String description, Runnable attempt) {
                        if (own.equals(Thread.currentThread())) {
                            attempt.run();
                        }
                    }
                };
        GivenKeys keys = new GivenKeys(Map.of());
        try (VirtualPlatform platform = new VirtualPlatform();
                LocalNode node =
                        LocalNode.start(
                                keys.node(),
                                platform.platform(),
                                new NodeStores(new MemoryStore()));
                BeanContainer beans =
                        BeanContainer.start(
                                node,
                                platform,
                                new BeanContainer.Hosting(
                                        slow, platform.platform().workers(), false),
                                keys,
                                Shop.class)) {
            sender.accept(beans.bean(MpregClient.class));
            platform.settle();
            return beans.bean(Shop.class).seen;
        }
    }

    @Test
    void aBroadcastFindsEveryConsumer() {
        QueueMessage all = QueueMessage.of(1).guarantee(Guarantee.BROADCAST);
        assertThat(seenAfter(mpreg -> mpreg.queues().send("news", all)))
                .containsExactlyInAnyOrder("left", "right");
        assertThat(seenAfter(mpreg -> mpreg.queues().sendVia("flash", 1)))
                .containsExactlyInAnyOrder("left", "right");
    }

    @Test
    void aPlainPublicationFindsItsSubscriber() {
        assertThat(seenAfter(mpreg -> mpreg.topics().publish("rumour", 1)))
                .containsExactly("rumour");
    }

    @Test
    void aCallFindsItsFunction() {
        RpcRequest request = RpcRequest.of(Command.of("step", "price"));
        assertThat(seenAfter(mpreg -> mpreg.rpc().call("price"))).containsExactly("price");
        assertThat(seenAfter(mpreg -> mpreg.rpc().execute(request))).containsExactly("price");
    }

    @Test
    void theResultOfAFunctionFindsItsReceivers() {
        Publication draft = Publication.on("draft").payload(1).guarantee(Guarantee.AT_LEAST_ONCE);
        assertThat(seenAfter(mpreg -> mpreg.topics().publish(draft)))
                .containsExactlyInAnyOrder("left", "right");
    }
}
