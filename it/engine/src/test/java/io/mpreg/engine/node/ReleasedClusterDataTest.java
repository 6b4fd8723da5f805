package io.mpreg.engine.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.federation.FederationClient;
import io.mpreg.api.federation.FederationRule;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.api.transaction.TransactionClient;
import io.mpreg.engine.system.NodeIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Nodes open the data folders of a cluster of version 0.2.0. The archive must never be regenerated.
 * It was written in these steps:
 *
 * <ol>
 *   <li>Node c hands {@code moved} over to a, and restarts.
 *   <li>Node a gets {@code orders} and {@code deleted}, b {@code invoices}, and c {@code mail};
 *       {@code ledger}, {@code deleted-early} and {@code deleted-late} are replicated. All are
 *       bound to {@code orders.#}, and {@code deleted-early} is deleted. Each node gets a
 *       persistent name for {@code news.#}. Four rules are put, of which {@code again} is removed.
 *   <li>Node c crashes, and another node stands in for its name. The other two queues are deleted.
 *       One rule is removed, one is changed, and {@code again} is put again. Node a parks a message
 *       for {@code mail}, and prepares a transaction. Then a and b crash.
 * </ol>
 */
@Tag("slow")
class ReleasedClusterDataTest {

    private static final String ARCHIVE = "/cluster-0.2.0.zip";
    private static final Instant WRITTEN = Instant.parse("2026-12-25T22:24:29Z");
    private static final List<String> ALL = List.of("a", "b", "c");
    private static final List<String> QUEUES =
            List.of("invoices", "ledger", "mail", "moved", "orders");
    private static final List<String> NAMES = List.of("index", "reader", "archive");
    private static final List<String> RULES = List.of("again.#", "changed.again", "quakes.#");

    private NodesOnFiles nodes;

    @BeforeEach
    void prepare(@TempDir Path data) {
        nodes = new NodesOnFiles(data, WRITTEN.plus(Duration.ofMinutes(2)));
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    private void startAll() throws IOException {
        nodes.unpack(ARCHIVE, ALL);
        nodes.startAll(ALL);
    }

    @Test
    void settingsGroupsDeadLettersKeysAndTransactionsSurvive() throws IOException {
        startAll();
        expectEverything();
        QueueClient queues = nodes.client("c").queues();
        QueueSettings settings = nodes.call(() -> queues.info("orders")).orElseThrow().settings();
        assertThat(List.of(settings.maxDepth(), settings.maxRetries())).containsExactly(500, 7);
        assertThat(
                        Stream.of("orders", "invoices", "mail", "moved")
                                .map(
                                        queue ->
                                                nodes.call(() -> queues.info(queue))
                                                        .orElseThrow()
                                                        .leader()
                                                        .orElseThrow()))
                .containsExactly("a", "b", "c", "a");
        assertThat(nodes.call(() -> queues.deadLetters("invoices", 9)))
                .singleElement()
                .matches(letter -> letter.lastError().contains("no such customer"));
        assertThat(
                        nodes.call(
                                        () ->
                                                queues.send(
                                                        "invoices",
                                                        QueueMessage.of("again").dedupeId("done")))
                                .duplicate())
                .isTrue();
        commitThePreparedTransaction();
        expect("c", ConsumerSpec.of("orders").group("billing"), "orders 2", "prepared");
        expect("c", ConsumerSpec.of("orders").group("audit"), "orders 1", "orders 2", "prepared");
        expect("c", ConsumerSpec.of("invoices"), "invoices 1", "invoices 2", "prepared");
        NAMES.forEach(name -> expectNews("b", name));
    }

    @ParameterizedTest
    @ValueSource(strings = {"abc", "acb", "bac", "bca", "cab", "cba"})
    void nothingIsConfirmedUntilTheLastNodeHasStarted(String order) throws IOException {
        nodes.unpack(ARCHIVE, ALL);
        for (int i = 0; i < 2; i++) {
            String id = order.substring(i, i + 1);
            nodes.start(id);
            nodes.idle(Duration.ofMinutes(1));
            MpregClient client = nodes.client(id);
            List<CompletionStage<?>> early =
                    List.of(
                            client.topics().publishAsync(guaranteed("orders.eu")),
                            client.topics().publishAsync(guaranteed("news.eu")),
                            client.queues()
                                    .sendViaAsync(
                                            "orders.eu",
                                            QueueMessage.of("new"),
                                            SendStrategy.FANOUT_ALL));
            nodes.eventually(
                    () ->
                            assertThat(early)
                                    .allMatch(stage -> stage.toCompletableFuture().isDone()));
            assertThat(early)
                    .allSatisfy(
                            stage ->
                                    assertThat(stage.toCompletableFuture())
                                            .failsWithin(Duration.ZERO)
                                            .withThrowableThat()
                                            .withMessageContaining("not current"));
        }
        nodes.startAll(List.of(order.substring(2)));
        expectEverything();
        TopicClient topics = nodes.client(order.substring(2)).topics();
        assertThat(nodes.call(() -> topics.publish(guaranteed("orders.eu"))).queues())
                .containsExactlyInAnyOrderElementsOf(QUEUES);
        assertThat(nodes.call(() -> topics.publish(guaranteed("news.eu"))).durables())
                .hasSameElementsAs(NAMES);
        NAMES.forEach(name -> expectNews("b", name, "news 1", "news 2", "new"));
    }

    @Test
    void aReplicatedQueueStaysDeletedThoughAStoppedReplicaStillHasIt() throws IOException {
        startAll();
        awaitTheLeadersVerdict();
        nodes.close();
        ALL.forEach(nodes::start);
        nodes.awaitCurrent();
        assertThat(nodes.call(() -> nodes.client("c").queues().list()))
                .doesNotContain("deleted-late");
    }

    @Test
    void aSecondStartChangesNothing() throws IOException {
        startAll();
        expectEverything();
        String id = nodes.registry("a").id();
        nodes.close();
        ALL.forEach(nodes::start);
        assertThat(ALL).allMatch(node -> nodes.registry(node).provisional() == 0);
        nodes.awaitCurrent();
        assertThat(nodes.registry("a").id()).isEqualTo(id);
        expectEverything();
        NAMES.forEach(name -> expectNews("a", name));
    }

    @Test
    void aRemovedRuleStaysRemovedWhenANodeReturnsWithItsFolderOfTheRelease(@TempDir Path backup)
            throws IOException {
        startAll();
        FederationClient rules = nodes.client("a").federation();
        assertThat(nodes.call(() -> rules.remove("changed"))).isTrue();
        assertThat(nodes.call(() -> rules.remove("removed"))).isFalse();
        assertThat(nodes.call(() -> rules.put(FederationRule.of("quakes", "quakes.strong"))))
                .isFalse();
        nodes.kill("c");
        nodes.idle(Duration.ofSeconds(5));
        try (NodesOnFiles old = new NodesOnFiles(backup, WRITTEN)) {
            old.unpack(ARCHIVE, List.of("c"));
        }
        nodes.start(new NodeIdentity("c", "lab"), backup.resolve("c").toString(), true);
        nodes.awaitCurrent();
        assertThat(ALL)
                .allSatisfy(
                        node ->
                                assertThat(patterns(node))
                                        .containsExactly("again.#", "quakes.strong"));
    }

    @Test
    void oneFolderOpensWithoutACluster() throws IOException {
        nodes.unpack(ARCHIVE, List.of("a"));
        NodeIdentity alone = new NodeIdentity("a", "lab");
        nodes.start(alone, "a", false);
        assertThat(patterns("a")).isEqualTo(RULES);
        assertThat(nodes.client("a").federation().remove("quakes")).isTrue();
        nodes.close();
        nodes.start(alone, "a", false);
        assertThat(patterns("a")).containsExactly("again.#", "changed.again");
        assertThat(nodes.client("a").queues().list())
                .contains("orders", "moved")
                .doesNotContain("deleted");
        assertThat(nodes.waiting("a", "moved")).containsExactly("moved 1", "moved 2");
        assertThat(nodes.waiting("a", "mpreg.parked.mail"))
                .singleElement()
                .asString()
                .endsWith("parked");
        commitThePreparedTransaction();
        expect("a", ConsumerSpec.of("orders").group("audit"), "orders 1", "orders 2", "prepared");
        expectNews("a", "index");
    }

    /* A queue in the log of a replica is listed until its group has a leader. */
    private void awaitTheLeadersVerdict() {
        for (String node : ALL) {
            nodes.eventually(
                    () ->
                            assertThat(nodes.call(() -> nodes.client(node).queues().list()))
                                    .doesNotContain("deleted-late"));
        }
    }

    private void expectEverything() {
        awaitTheLeadersVerdict();
        for (String node : ALL) {
            assertThat(nodes.call(() -> nodes.client(node).queues().list()))
                    .filteredOn(queue -> !queue.startsWith("mpreg."))
                    .containsExactlyElementsOf(QUEUES);
            assertThat(patterns(node)).isEqualTo(RULES);
        }
        for (String queue : List.of("invoices", "ledger", "moved", "orders")) {
            assertThat(nodes.waiting("c", queue)).containsExactly(queue + " 1", queue + " 2");
        }
        nodes.eventually(
                () ->
                        assertThat(nodes.waiting("c", "mail"))
                                .containsExactly("mail 1", "mail 2", "parked"));
    }

    private List<String> patterns(String node) {
        return nodes.client(node).federation().rules().stream()
                .map(FederationRule::pattern)
                .toList();
    }

    private void commitThePreparedTransaction() {
        TransactionClient transactions = nodes.client("a").transactions();
        assertThat(transactions.undecided(9)).hasSize(1);
        assertThat(nodes.call(() -> transactions.commit(transactions.undecided(9).get(0).id())))
                .isTrue();
    }

    private static Publication guaranteed(String topic) {
        return Publication.on(topic).payload("new").guarantee(Guarantee.AT_LEAST_ONCE);
    }

    private void expect(String node, ConsumerSpec consumer, String... bodies) {
        List<String> received = new CopyOnWriteArrayList<>();
        nodes.call(
                () ->
                        nodes.client(node)
                                .queues()
                                .<String>consume(
                                        consumer,
                                        String.class,
                                        delivery -> received.add(delivery.body())));
        nodes.eventually(() -> assertThat(received).containsExactly(bodies));
    }

    private void expectNews(String node, String name) {
        expectNews(node, name, "news 1", "news 2");
    }

    private void expectNews(String node, String name, String... bodies) {
        List<String> received = new CopyOnWriteArrayList<>();
        nodes.call(
                () ->
                        nodes.client(node)
                                .topics()
                                .<String>subscribe(
                                        SubscriptionSpec.of("news.#")
                                                .durable(name)
                                                .persistent(true),
                                        String.class,
                                        message -> received.add(message.body())));
        nodes.eventually(() -> assertThat(received).containsExactly(bodies));
    }
}
