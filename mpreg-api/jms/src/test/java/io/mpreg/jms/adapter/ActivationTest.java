package io.mpreg.jms.adapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.mpreg.api.LogLines;
import io.mpreg.api.cdi.startup.StartupCode;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueStats;
import io.mpreg.api.spi.Advice;
import io.mpreg.api.spi.MessageDrivenBeans;
import io.mpreg.api.spi.MpregNode;
import io.mpreg.api.spi.NodeRegistry;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.jms.MpregConnectionFactory;
import io.mpreg.jms.RunningNode;
import io.mpreg.jms.destination.MpregQueue;
import io.mpreg.jms.destination.MpregTopic;
import jakarta.jms.Destination;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.resource.spi.ActivationSpec;
import jakarta.resource.spi.BootstrapContext;
import jakarta.resource.spi.InvalidPropertyException;
import jakarta.resource.spi.ManagedConnection;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.lang.ref.Reference;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.eclipse.microprofile.faulttolerance.exceptions.BulkheadException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The adapter's side of message-driven beans, in cases that a real server rarely makes. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ActivationTest {

    private final RunningNode node = RunningNode.start();
    private final MpregResourceAdapter adapter = new MpregResourceAdapter();
    private final FakeBean bean = new FakeBean();
    private final MpregActivationSpec spec = new MpregActivationSpec();

    @BeforeEach
    void start() throws Exception {
        TransactionSynchronizationRegistry registry =
                answering(TransactionSynchronizationRegistry.class, null);
        adapter.start(answering(BootstrapContext.class, registry));
        NodeRegistry.publish(node.node());
        spec.setDestination("orders");
    }

    static <T> T answering(Class<T> type, Object answer) {
        return type.cast(
                Proxy.newProxyInstance(
                        type.getClassLoader(),
                        new Class<?>[] {type},
                        (proxy, method, arguments) -> answer));
    }

    @AfterEach
    void stop() {
        adapter.stop();
        NodeRegistry.withdraw(node.node());
        node.close();
    }

    private void send(Destination to, String... texts) {
        try (JMSContext context = new MpregConnectionFactory(node.client("test")).createContext()) {
            for (String text : texts) {
                context.createProducer().send(to, text);
            }
        }
    }

    private void send(String... texts) {
        send(new MpregQueue("orders"), texts);
    }

    private List<String> got(int count) throws InterruptedException {
        List<String> all = new ArrayList<>();
        while (all.size() < count) {
            all.add(bean.got.take());
        }
        return all;
    }

    private void awaitEmpty() {
        await().pollInterval(Duration.ofMillis(5))
                .untilAsserted(
                        () ->
                                assertThat(
                                                node.client("test")
                                                        .queues()
                                                        .info("orders")
                                                        .orElseThrow()
                                                        .stats())
                                        .returns(0L, QueueStats::depth)
                                        .returns(0L, QueueStats::inFlight));
    }

    @Test
    void aBeanWaitsForStartupCodeUntilThatWaitsForItsMessage() throws Exception {
        AtomicBoolean frozen = new AtomicBoolean(true);
        AtomicInteger readings = new AtomicInteger();
        Instant begin = Instant.now();
        StartupCode startup =
                new StartupCode(
                        () -> {
                            readings.incrementAndGet();
                            return frozen.get() ? begin : Instant.now();
                        });
        startup.include(ActivationTest.class);
        startup.begin();
        try {
            startup.enter();
            adapter.endpointActivation(bean, spec);
            send("first");
            // A held delivery reads the clock each time that it looks at this thread, which works.
            while (readings.get() < 10 && bean.got.isEmpty()) {
                Thread.onSpinWait();
            }
            adapter.endpointDeactivation(bean, spec);
            assertThat(bean.got).isEmpty();

            frozen.set(false);
            adapter.endpointActivation(bean, spec);
            while (bean.got.isEmpty()) {
                Thread.sleep(20);
            }
            assertThat(bean.got).containsExactly("first");
        } finally {
            startup.end();
        }
    }

    @Test
    void theServersLimitOfEndpointsIsTheConcurrencyAndKeepsTheOrder() throws Exception {
        bean.maxEndpoints = 1;
        bean.body = text -> await().pollDelay(Duration.ZERO).until(() -> bean.refusals.get() > 0);
        List<String> texts = IntStream.range(0, 40).mapToObj(String::valueOf).toList();
        send(texts.toArray(String[]::new));

        adapter.endpointActivation(bean, spec);

        assertThat(got(40)).isEqualTo(texts);
        assertThat(bean.refusals).hasValue(1);
    }

    @Test
    void aBeanThatComesBeforeTheNodeMissesNoPublicationOfItsServer() throws Exception {
        NodeRegistry.withdraw(node.node());
        spec.setDestinationType("javax.jms.Topic");
        adapter.endpointActivation(bean, spec);
        NodeRegistry.publish(node.node());
        adapter.activations().catchUp();
        send(new MpregTopic("orders"), "first");
        assertThat(got(1)).containsExactly("first");
    }

    @Test
    void itsApplicationLearnsWhenABeanHasItsSubscription() throws Exception {
        List<MessageDrivenBeans.Activated> seen = new ArrayList<>();
        Consumer<MessageDrivenBeans.Activated> application = seen::add;
        MessageDrivenBeans.watch(application);
        NodeRegistry.withdraw(node.node());
        spec.setDestinationType("Topic");
        try {
            adapter.endpointActivation(bean, spec);
        } finally {
            Reference.reachabilityFence(application);
        }
        MessageDrivenBeans.Activated activated = seen.get(0);
        assertThat(activated.destination()).isEqualTo("orders");
        assertThat(activated.answered()).isNotDone();

        NodeRegistry.publish(node.node());
        activated.answered().toCompletableFuture().get();
        send(new MpregTopic("orders"), "first");
        assertThat(got(1)).containsExactly("first");
    }

    @Test
    void aBeanMissesNoPublicationOfItsServerAfterARedeploymentOfTheNode() throws Exception {
        spec.setDestinationType("Topic");
        adapter.endpointActivation(bean, spec);
        adapter.activations().catchUp();
        NodeRegistry.withdraw(node.node());
        node.restart();
        NodeRegistry.publish(node.node());
        adapter.activations().catchUp();
        send(new MpregTopic("orders"), "first");
        assertThat(got(1)).containsExactly("first");
    }

    @Test
    void aNodeThatWaitsForItsClusterHoldsUpNoDeployment() throws Exception {
        CountDownLatch current = new CountDownLatch(1);
        MpregNode waiting =
                (MpregNode)
                        Proxy.newProxyInstance(
                                getClass().getClassLoader(),
                                new Class<?>[] {MpregNode.class},
                                (proxy, method, arguments) -> {
                                    current.await();
                                    return method.invoke(node.node(), arguments);
                                });
        NodeRegistry.publish(waiting);
        try {
            adapter.endpointActivation(bean, spec);
            current.countDown();
            send("a");
            assertThat(got(1)).containsExactly("a");
        } finally {
            NodeRegistry.withdraw(waiting);
        }
    }

    @Test
    void aBeanWaitsForAQueueThatItMayNotCreate() throws Exception {
        adapter.setCreateQueues(" False ");
        adapter.endpointActivation(bean, spec);
        assertThat(node.client("test").queues().list()).isEmpty();
        send("a");
        assertThat(got(1)).containsExactly("a");
    }

    @Test
    void aWrongSelectorFailsTheActivation() {
        spec.setMessageSelector("level >");
        assertThatThrownBy(() -> adapter.endpointActivation(bean, spec))
                .isInstanceOf(InvalidPropertyException.class)
                .hasCauseInstanceOf(jakarta.jms.InvalidSelectorException.class)
                .hasMessageContaining("MPREG-1422");
    }

    @ParameterizedTest
    @CsvSource({
        "maxSession, many, maxConcurrency is 'many'",
        "prefetch, 0, from 1 to 1000",
        "acknowledgeMode, Client, Auto-acknowledge or Dups-ok-acknowledge",
        "destinationType, Stream, jakarta.jms.Queue or",
        "destinationLookup, jms/none, no queue or topic with the JNDI name 'jms/none'",
        "destination, java:/jms/none, no queue or topic with the JNDI name",
        "destination, '', names no queue or topic",
        "connectionFactoryLookup, jms/none, bind a connection factory",
        "objectFilter, maxdepth=x, jdk.serialFilter",
        "roles, clerk, set identity too",
        "url, ftp://127.0.0.1, ftp",
        "user, ann, cannot check the password of 'ann'"
    })
    void aWrongPropertyIsRefusedByName(String property, String value, String message)
            throws Exception {
        String setter = "set" + Character.toUpperCase(property.charAt(0)) + property.substring(1);
        MpregActivationSpec.class.getMethod(setter, String.class).invoke(spec, value);
        assertThatThrownBy(() -> adapter.endpointActivation(bean, spec))
                .isInstanceOf(InvalidPropertyException.class)
                .hasMessageContaining("MPREG-")
                .hasMessageContaining(message);
    }

    @Test
    void aServerThatCannotCallTheBeanCostsNoAttempt() throws Exception {
        bean.unavailable = true;
        send("a");
        adapter.endpointActivation(bean, spec);
        await().until(() -> bean.refusals.get() > 0);
        bean.unavailable = false;
        assertThat(got(1)).containsExactly("a");
    }

    @Test
    void aMessageThatWaitsForAnotherBeanLetsOthersPass() throws Exception {
        AtomicBoolean passed = new AtomicBoolean();
        bean.body =
                text -> {
                    if (text.equals("b")) {
                        passed.set(true);
                    } else if (!passed.get()) {
                        throw new BulkheadException();
                    }
                };
        spec.setMaxConcurrency("1");
        send("a");
        send("b");
        adapter.endpointActivation(bean, spec);
        await().untilTrue(passed);
        awaitEmpty();
    }

    @Test
    void aBeanPausesForItsOwnBulkhead() throws Exception {
        class NeverReached implements MessageListener {
            @Override
            public void onMessage(Message message) {}
        }
        AtomicInteger calls = new AtomicInteger();
        bean.type = NeverReached.class;
        bean.body =
                text -> {
                    if (calls.incrementAndGet() <= 2) {
                        throw new BulkheadException();
                    }
                };
        spec.setMaxConcurrency("1");
        send("a");
        send("b");
        adapter.endpointActivation(bean, spec);
        assertThat(got(4)).containsExactly("a", "a", "a", "b");
    }

    @Test
    void aFailedCallIsNotCommittedEvenIfTheServerTries() throws Exception {
        bean.body =
                text -> {
                    if (text.equals("a")) {
                        throw new IllegalArgumentException("asked to fail");
                    }
                };
        send("a");
        adapter.endpointActivation(bean, spec);
        assertThat(got(2)).containsExactly("a", "a*");
        awaitEmpty();
    }

    @Test
    void aSingleBeanKeepsTheOrderAfterTheRollbackOfAPreparedBranch() throws Exception {
        AtomicInteger calls = new AtomicInteger();
        bean.ending =
                (resource, xid) -> {
                    resource.prepare(xid);
                    if (calls.incrementAndGet() == 1) {
                        resource.rollback(xid);
                    } else {
                        resource.commit(xid, false);
                    }
                };
        spec.setMaxConcurrency("1");
        send("a", "b", "c");
        adapter.endpointActivation(bean, spec);
        assertThat(got(4)).containsExactly("a", "a*", "b", "c");
    }

    @Test
    void aDeactivationWaitsForTheCallsAndLeavesTheOtherMessagesUnseen() throws Exception {
        Semaphore gate = new Semaphore(0);
        bean.body = text -> gate.acquireUninterruptibly();
        spec.setMaxConcurrency("2");
        send("a", "b", "c");
        adapter.endpointActivation(bean, spec);
        assertThat(got(2)).containsExactlyInAnyOrder("a", "b");

        CompletableFuture<Void> ended =
                CompletableFuture.runAsync(() -> adapter.endpointDeactivation(bean, spec));
        await().until(
                        () ->
                                node.client("test")
                                                .queues()
                                                .info("orders")
                                                .orElseThrow()
                                                .stats()
                                                .inFlight()
                                        == 2);
        assertThat(ended).isNotDone();
        gate.release(3);
        ended.join();
        assertThat(bean.endpoints).hasValue(0);
        assertThat(bean.got).isEmpty();

        adapter.endpointActivation(bean, spec);
        assertThat(got(1)).containsExactly("c");
        awaitEmpty();
    }

    @Test
    void beansShareASubscriptionIfTheyAskForIt() throws Exception {
        for (MpregActivationSpec each : List.of(spec, new MpregActivationSpec())) {
            each.setDestination("news");
            each.setDestinationType("Topic");
            each.setShareSubscriptions("true");
            adapter.endpointActivation(bean, each);
        }
        adapter.activations().catchUp();
        send(new MpregTopic("news"), "a");
        assertThat(got(1)).containsExactly("a");
        assertThat(node.client("test").queues().list())
                .singleElement()
                .asString()
                .startsWith("jms.shared.");
    }

    @Test
    void aLocalTransactionOfTheServerSendsAsTheIdentityWithItsCommit() throws Exception {
        MpregManagedConnectionFactory factory = new MpregManagedConnectionFactory();
        factory.setResourceAdapter(adapter);
        adapter.setIdentity("ann");
        adapter.setRoles("mpreg-client, clerk");
        factory.setUserName("guest");
        factory.setIgnoreLogins("true");
        ManagedConnection connection = factory.createManagedConnection(null, null);
        DeferredOperations operations = new DeferredOperations(Codecs.plain(), Clock.systemUTC());
        for (String text : List.of("rolled back", "committed")) {
            connection.getLocalTransaction().begin();
            try (PooledConnection.Handle handle =
                    (PooledConnection.Handle) connection.getConnection(null, null)) {
                handle.use()
                        .branch()
                        .orElseThrow()
                        .add(operations.send("orders", QueueMessage.of(text)));
            }
            if (text.equals("committed")) {
                connection.getLocalTransaction().commit();
            } else {
                connection.getLocalTransaction().rollback();
            }
        }
        connection.destroy();
        assertThat(node.client("test").queues().browse("orders", 10))
                .singleElement()
                .satisfies(
                        sent -> {
                            assertThat(sent.payload().text()).contains("committed");
                            assertThat(sent.headers().principal()).contains("ann");
                            assertThat(sent.headers().roles()).contains("clerk");
                        });
    }

    @Test
    void recoveryNeedsNoNameOfTheApplication() throws Exception {
        spec.setConnectionFactoryLookup("java:comp/DefaultJMSConnectionFactory");
        XAResource[] resources = adapter.getXAResources(new ActivationSpec[] {spec});
        assertThat(resources[0].recover(XAResource.TMSTARTRSCAN)).isEmpty();
    }

    @Test
    void recoveryFailsWithoutTheNodeAndFindsTheBranchWithIt() throws Exception {
        CompletableFuture<Xid> prepared = new CompletableFuture<>();
        bean.ending =
                (resource, xid) -> {
                    resource.prepare(xid);
                    prepared.complete(xid);
                };
        send("a");
        adapter.endpointActivation(bean, spec);
        Xid xid = prepared.join();
        adapter.endpointDeactivation(bean, spec);

        NodeRegistry.withdraw(node.node());
        XAResource[] resources = adapter.getXAResources(new ActivationSpec[] {spec, spec});
        assertThat(resources).hasSize(1);
        assertThatThrownBy(() -> resources[0].recover(XAResource.TMSTARTRSCAN))
                .isInstanceOfSatisfying(
                        XAException.class,
                        failure -> assertThat(failure.errorCode).isEqualTo(XAException.XAER_RMFAIL))
                .hasMessageContaining("MPREG-1503");

        NodeRegistry.publish(node.node());
        assertThat(resources[0].recover(XAResource.TMSTARTRSCAN)).containsExactly(xid);
        resources[0].commit(xid, false);
        awaitEmpty();
    }

    private FakeBean durable(String name) throws Exception {
        FakeBean made = new FakeBean();
        made.name = name;
        spec.setDestinationType("Topic");
        spec.setSubscriptionDurability("Durable");
        adapter.endpointActivation(made, spec);
        adapter.activations().catchUp();
        return made;
    }

    @Test
    void aDurableBeanKeepsTheSubscriptionOfItsClassAndAnotherApplicationGetsItsOwn()
            throws Exception {
        MpregTopic topic = new MpregTopic("orders");
        try (JMSContext released =
                new MpregConnectionFactory(node.client("test")).createContext()) {
            released.createSharedDurableConsumer(topic, bean.getEndpointClass().getName());
        }
        adapter.endpointDeactivation(durable("shop-1.0#shop-1.0.war#Audit"), spec);
        send(topic, "old");

        FakeBean other = durable("desk#desk.war#Audit");
        FakeBean first = durable("shop-1.1-SNAPSHOT#shop-1.1-SNAPSHOT.war#Audit");
        send(topic, "new");

        await().untilAsserted(
                        () -> {
                            assertThat(first.got).containsExactlyInAnyOrder("old", "new");
                            assertThat(other.got).containsExactly("new");
                        });
    }

    @Test
    void twoDurableBeansOfOneClassInOneModuleNeedNames() throws Exception {
        durable("shop#shop.war#Audit");

        assertThatThrownBy(() -> durable("shop#shop.war#Archive"))
                .hasMessageContaining("subscriptionName");
    }

    @Test
    void aBeanUnderTwoNamesIsToldThatEachGetsEveryMessage() throws Exception {
        try (LogLines log = new LogLines(Advice.class.getName())) {
            durable("blue#blue.war#Audit");
            durable("green#green.war#Audit");

            assertThat(log.with("each get"))
                    .singleElement()
                    .asString()
                    .contains("blue", "green", "subscriptionName");
        }
    }
}
