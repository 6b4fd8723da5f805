package io.mpreg.jms.adapter;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.spi.NodeRegistry;
import io.mpreg.jms.MpregConnectionFactory;
import io.mpreg.jms.RunningNode;
import io.mpreg.jms.destination.MpregTopic;
import jakarta.jms.JMSContext;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.BootstrapContext;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Durable beans find the subscriptions that a release has stored for them. Never regenerate an
 * archive.
 */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ReleasedSubscriptionsTest {

    private static final MpregTopic TOPIC = new MpregTopic("orders");
    private static final String SHOP = "shop#shop.war#Audit";
    private static final String DESK = "desk#desk.war#Audit";

    /**
     * Records the archive that the argument names, on the class path of a release. The shop's bean
     * has kept the subscription that is named after its class alone, and the same class in the desk
     * has its own.
     */
    public static void main(String[] args) throws Exception {
        Path data = Files.createTempDirectory("mpreg-release");
        try (Server server = new Server(data);
                JMSContext context = server.context()) {
            context.createSharedDurableConsumer(TOPIC, new FakeBean().getEndpointClass().getName())
                    .close();
            server.undeploy(server.deploy(SHOP));
            context.createProducer().send(TOPIC, "for the shop");
            server.undeploy(server.deploy(DESK));
            context.createProducer().send(TOPIC, "for both");
        }
        try (FileSystem zip = FileSystems.newFileSystem(Path.of(args[0]), Map.of("create", true))) {
            copy(data, zip.getPath("/"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.4.0", "0.5.0"})
    void eachBeanContinuesItsSubscription(String release, @TempDir Path data) throws Exception {
        Path archive = Path.of("src/test/resources/released", release, "subscriptions.zip");
        try (FileSystem zip = FileSystems.newFileSystem(archive)) {
            copy(zip.getPath("/"), data);
        }
        try (Server server = new Server(data);
                JMSContext context = server.context()) {
            assertThat(server.node.client("test").queues().list())
                    .anyMatch(queue -> queue.contains("=kept-by-"));

            // Without that queue, the first new application would get the subscription of the shop.
            FakeBean newcomer = server.deploy("kiosk#kiosk.war#Audit");
            FakeBean desk = server.deploy(DESK);
            FakeBean shop = server.deploy(SHOP);
            context.createProducer().send(TOPIC, "new");

            assertThat(next(1, newcomer)).containsExactly("new");
            assertThat(next(2, desk)).containsExactlyInAnyOrder("for both", "new");
            assertThat(next(3, shop)).containsExactlyInAnyOrder("for the shop", "for both", "new");
        }
    }

    private static List<String> next(int count, FakeBean bean) throws InterruptedException {
        List<String> texts = new ArrayList<>();
        while (texts.size() < count) {
            // After a restart, a message may be marked as redelivered.
            texts.add(bean.got.take().replace("*", ""));
        }
        return texts;
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.skip(1).toList()) {
                Files.copy(file, to.resolve(from.relativize(file).toString()));
            }
        }
    }

    /** A node on a data folder, with the resource adapter. */
    private static final class Server implements AutoCloseable {
        private final MpregResourceAdapter adapter = new MpregResourceAdapter();
        private final MpregActivationSpec spec = new MpregActivationSpec();
        private final RunningNode node;

        Server(Path data) throws ResourceException {
            node =
                    RunningNode.start(
                            Map.of(
                                    "mpreg.node.data-dir",
                                    data.toString(),
                                    "mpreg.journal.segment-size",
                                    "64KiB"));
            Object registry =
                    ActivationTest.answering(TransactionSynchronizationRegistry.class, null);
            adapter.start(ActivationTest.answering(BootstrapContext.class, registry));
            NodeRegistry.publish(node.node());
            spec.setDestination("orders");
            spec.setDestinationType("Topic");
            spec.setSubscriptionDurability("Durable");
        }

        JMSContext context() {
            return new MpregConnectionFactory(node.client("test")).createContext();
        }

        FakeBean deploy(String name) throws ResourceException {
            FakeBean bean = new FakeBean();
            bean.name = name;
            adapter.endpointActivation(bean, spec);
            adapter.activations().catchUp();
            return bean;
        }

        void undeploy(FakeBean bean) {
            adapter.endpointDeactivation(bean, spec);
        }

        @Override
        public void close() {
            adapter.stop();
            NodeRegistry.withdraw(node.node());
            node.close();
        }
    }
}
