package io.mpreg.it.contract.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Dedupe;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.client.ConnectionState;
import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.client.RemoteOptions;
import io.mpreg.it.contract.Artefacts;
import io.mpreg.it.contract.FaultProxy;
import io.mpreg.it.contract.Node;
import io.mpreg.it.contract.Protocol;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.shrinkwrap.api.spec.EnterpriseArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The Java client on a cut, slow or dead connection. */
@ExtendWith(ArquillianExtension.class)
public class FaultIT {

    static final Duration LIMIT = Duration.ofSeconds(60);

    /** A fixed seed: every run cuts at the same places, as far as the network lets it. */
    private static final long SEED = 20260101;

    private FaultProxy proxy;

    @Deployment(testable = false)
    public static EnterpriseArchive node() {
        return Artefacts.configured("mpreg.transport.heartbeat=1s\n");
    }

    @BeforeEach
    void begin() throws Exception {
        proxy = FaultProxy.open();
    }

    @AfterEach
    void end() throws Exception {
        proxy.close();
    }

    private RemoteMpregClient behindTheProxy() {
        return MpregClients.connect(
                RemoteOptions.to(proxy.webSocket()).timeout(LIMIT).patience(LIMIT));
    }

    static RemoteMpregClient direct() {
        return MpregClients.connect(
                RemoteOptions.to(Node.webSocket()).timeout(LIMIT).patience(LIMIT));
    }

    @Test
    void registrationsAreRestoredAfterEveryCut() throws Exception {
        try (RemoteMpregClient client = behindTheProxy();
                RemoteMpregClient other = direct()) {
            List<ConnectionState> states = new CopyOnWriteArrayList<>();
            client.onState(states::add);
            Registered registered = new Registered(client, "cut");
            registered.assertWorks(other);
            for (int i = 0; i < 5; i++) {
                int before = proxy.made();
                proxy.cut();
                await().atMost(LIMIT)
                        .until(
                                () ->
                                        proxy.made() > before
                                                && client.state() == ConnectionState.CONNECTED);
                registered.assertWorks(other);
            }
            List<ConnectionState> seen = new ArrayList<>(states);
            if (seen.get(0) == ConnectionState.CONNECTED) {
                seen.remove(0); // the first connection may come before or after the observer
            }
            assertThat(seen).startsWith(ConnectionState.CONNECTING);
            for (int i = 0; i < seen.size(); i++) {
                assertThat(seen.get(i))
                        .as("%s of %s", i, seen)
                        .isEqualTo(
                                i % 2 == 0
                                        ? ConnectionState.CONNECTING
                                        : ConnectionState.CONNECTED);
            }
        }
    }

    @Test
    void nothingOfAQueueIsLostByCutsWithinFrames() throws Exception {
        int messages = 2000;
        String queue = "cut-mid-frame";
        Random random = new Random(SEED);
        Set<Integer> seen = ConcurrentHashMap.newKeySet();

        try (RemoteMpregClient client = behindTheProxy();
                RemoteMpregClient other = direct()) {
            other.queues().send(queue, QueueMessage.of(-1));
            other.queues().purge(queue);
            client.queues()
                    .<Integer>consume(
                            ConsumerSpec.of(queue).prefetch(50),
                            Integer.class,
                            delivery -> {
                                seen.add(delivery.body());
                                delivery.ack();
                            });
            for (int i = 0; i < messages; i++) {
                if (i % 100 == 0) {
                    int connections = 1 + i / 100;
                    await().atMost(LIMIT)
                            .until(
                                    () ->
                                            proxy.made() >= connections
                                                    && client.state() == ConnectionState.CONNECTED);
                    proxy.cutAfter(1 + random.nextInt(3000));
                }
                other.queues().send(queue, QueueMessage.of(i));
            }
            await().atMost(LIMIT)
                    .untilAsserted(
                            () ->
                                    assertThat(
                                                    other.queues()
                                                            .info(queue)
                                                            .orElseThrow()
                                                            .stats()
                                                            .depth())
                                            .isZero());
            assertThat(new TreeSet<>(seen))
                    .isEqualTo(new TreeSet<>(IntStream.range(0, messages).boxed().toList()));

            assertThat(proxy.made()).isGreaterThan(messages / 100);
            other.queues().delete(queue);
        }
    }

    @Test
    void aRetryAfterACutIsDeduplicated() throws Exception {
        int messages = 200;
        String queue = "sent-again";
        try (RemoteMpregClient client = behindTheProxy();
                RemoteMpregClient other = direct()) {
            other.queues().create(QueueSpec.builder(queue).dedupe(Dedupe.ID).build());
            Random random = new Random(SEED);
            int again = 0;
            for (int i = 0; i < messages; i++) {
                if (i % 20 == 10) {
                    proxy.cutAfter(random.nextInt(200));
                }
                while (!sent(client, queue, i)) {
                    again++;
                }
            }
            assertThat(again).isPositive();
            assertThat(other.queues().info(queue).orElseThrow().stats().depth())
                    .isEqualTo(messages);
            other.queues().delete(queue);
        }
    }

    private static boolean sent(MpregClient client, String queue, int number) {
        try {
            client.queues().send(queue, QueueMessage.of(number).dedupeId("n" + number));
            return true;
        } catch (MpregUnavailableException e) {
            return false; // it may have taken effect, so retry with the same id
        }
    }

    @Test
    void aHalfOpenConnectionIsClosed() throws Exception {
        try (RemoteMpregClient client = behindTheProxy();
                RemoteMpregClient other = direct()) {
            Registered registered = new Registered(client, "silent");
            registered.assertWorks(other);
            proxy.silent(true);
            await().atMost(LIMIT).until(() -> client.state() == ConnectionState.CONNECTING);
            // The node also closes its end and removes the session's registrations.
            await().atMost(LIMIT)
                    .until(() -> other.topics().publish("silent.topic", 1).matched() == 0);
            proxy.silent(false);
            proxy.cut();
            await().atMost(LIMIT).until(() -> client.state() == ConnectionState.CONNECTED);
            registered.assertWorks(other);
        }
    }

    @Test
    void aSlowLinkKeepsTheOrderAndLosesNothing() throws Exception {
        try (RemoteMpregClient client = behindTheProxy();
                RemoteMpregClient other = direct()) {
            List<Integer> heard = new CopyOnWriteArrayList<>();
            client.topics()
                    .subscribe("slow.topic", Integer.class, message -> heard.add(message.body()));
            assertThat(client.topics().publish("slow.first", 1).matched()).isZero();
            proxy.slow(512, 20);
            for (int i = 0; i < 300; i++) {
                other.topics().publish("slow.topic", i);
            }
            await().atMost(LIMIT).until(() -> heard.size() == 300);
            assertThat(heard).isEqualTo(IntStream.range(0, 300).boxed().toList());
            assertThat(client.state()).isEqualTo(ConnectionState.CONNECTED);
        }
    }

    @Test
    void nothingIsLeftOfClientsThatWereClosed() throws Exception {
        for (int i = 0; i < 5; i++) {
            try (RemoteMpregClient client = behindTheProxy()) {
                client.topics().subscribe("left.#", Integer.class, message -> {});
                proxy.cut();
                assertThat(client.state()).isNotEqualTo(ConnectionState.CLOSED);
            }
        }
        proxy.refusing(true);
        try (RemoteMpregClient client = behindTheProxy()) {
            assertThat(client.state()).isEqualTo(ConnectionState.CONNECTING);
        }
        await().atMost(LIMIT)
                .untilAsserted(
                        () ->
                                assertThat(Thread.getAllStackTraces().keySet())
                                        .noneMatch(
                                                thread ->
                                                        thread.getName()
                                                                .startsWith("mpreg-client")));
        try (Protocol protocol = Protocol.connect()) {
            await().atMost(LIMIT)
                    .untilAsserted(
                            () ->
                                    assertThat(
                                                    protocol.ok(
                                                                    "publish",
                                                                    java.util.Map.of(
                                                                            "topic", "left.topic"))
                                                            .get("matched"))
                                            .isEqualTo(0L));
        }
    }
}
