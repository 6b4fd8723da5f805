package io.mpreg.engine.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.TransactionWork;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.queue.cluster.OwnerSteps;
import io.mpreg.engine.session.spi.SessionClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A commit writes to persistent names in its first phase. */
@Tag("slow")
class CommitsToNamesTest {

    private static final SubscriptionSpec AUDIT =
            SubscriptionSpec.of("orders.#").durable("audit").persistent(true);

    private final CrashableNode node =
            new CrashableNode(Map.of("mpreg.pubsub.durable-messages", "3"));

    private DeferredOperation order(String text) {
        return node.deferred.publish(
                Publication.on("orders.new").payload(text).guarantee(Guarantee.AT_LEAST_ONCE));
    }

    private static String declare(MpregClient client) {
        client.topics().subscribe(AUDIT, String.class, message -> {}).close();
        return client.queues().list().stream()
                .filter(queue -> queue.endsWith(".audit"))
                .findAny()
                .orElseThrow();
    }

    private static List<String> listen(MpregClient client, SubscriptionSpec spec) {
        List<String> got = new ArrayList<>();
        client.topics().<String>subscribe(spec, String.class, message -> got.add(message.body()));
        return got;
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7, 8})
    void aNameHasEachCommitOnceWhereverTheNodeCrashes(int operations) {
        String queue = declare(node.client);
        Ulid id = node.prepare(order("1"));
        List<DeferredOperation> rows = List.of(order("2"));
        node.disk.crashAfter(operations);
        var unused =
                catchThrowable(
                        () -> {
                            node.transactions.commit(id);
                            node.transactions.deliver(rows);
                        });
        node.restart();
        node.transactions.commit(id);
        assertThat(node.transactions.deliver(rows)).isEmpty();
        node.advance(3);

        assertThat(node.waiting(queue)).containsExactly("1", "2");
    }

    @Test
    void anAdmittedCommitExceedsTheLimitAndTheNextIsRefused() {
        String queue = declare(node.client);
        Ulid first = node.prepare(order("1"), order("2"), order("3"), order("4"));
        Ulid second = node.prepare(order("5"));
        node.transactions.commit(first);
        node.transactions.commit(second);

        CrashableNode.assertFails(ErrorCode.LIMIT_REACHED, () -> node.prepare(order("6")));
        assertThat(node.waiting(queue)).containsExactly("1", "2", "3", "4", "5");
        assertThat(node.metric("transactions.open")).isZero();
    }

    @Test
    void plainAndGuaranteedPublicationsKeepTheirOrder() {
        List<String> got = listen(node.client, AUDIT);
        node.transactions.commit(
                node.prepare(
                        node.deferred.publish(Publication.on("orders.new").payload("1")),
                        order("2")));
        node.settle();

        assertThat(got).containsExactly("1", "2");
    }

    @Test
    void theNamesAtTheCommitCount() {
        Ulid before = node.prepare(order("1"));
        String queue = declare(node.client);
        Ulid after = node.prepare(order("2"));
        node.transactions.commit(before);
        assertThat(node.waiting(queue)).containsExactly("1");

        node.client.queues().delete(queue);
        node.transactions.commit(after);
        assertThat(node.client.queues().list()).isEmpty();
    }

    @Test
    void theSecondPhasesOfAnEarlierReleaseReachAFullName() {
        String queue = declare(node.client);
        node.transactions.commit(node.prepare(order("1"), order("2"), order("3")));
        Ulid id = node.deferred.nextId();
        DeferredOperation row = order("5");
        node.node
                .queues()
                .deferred()
                .putNotes(
                        List.of(
                                TransactionNotes.prepared(
                                        new TransactionNotes.Prepared(
                                                id,
                                                Caller.local("shop"),
                                                node.time.millis(),
                                                order("4"),
                                                List.of())),
                                TransactionNotes.step(id, TransactionNotes.Step.QUEUED),
                                TransactionNotes.delivered("application shop", List.of(row.id()))),
                        Durability.DISK);

        node.restart();
        node.advance(3);

        assertThat(node.transactions.deliver(List.of(row))).isEmpty();
        assertThat(node.waiting(queue)).containsExactly("1", "2", "3", "4", "5");
    }

    @Test
    void anotherNodeCommitsTheBranchOfALostOne() {
        try (OwnerSteps lab = new OwnerSteps(1, "mpreg.queue.replicas", "3")) {
            declare(lab.client("b"));
            lab.client("a")
                    .transactions()
                    .branches()
                    .prepare(
                            Relay.xid(1),
                            new TransactionWork(List.of(order("1"), order("2")), List.of()));
            lab.lose("a");
            lab.pass(8_000);

            lab.client("b").transactions().branches().commit(Relay.xid(1));
            List<String> got = listen(lab.client("c"), AUDIT);
            lab.pass(3_000);

            assertThat(got).containsExactly("1", "2");
        }
    }

    @Test
    void theParkedCopiesOfALostNodeKeepTheirForms() {
        try (OwnerSteps lab = new OwnerSteps(1, "mpreg.queue.replicas", "3")) {
            String name = declare(lab.client("b"));
            lab.at("b").create(QueueSpec.builder("q").maxDepth(1).build());
            lab.at("b").bind(QueueBinding.of("q", "orders.#"));
            Ulid id = node.deferred.nextId();
            var transactions = lab.client("a").transactions();
            transactions.prepare(
                    id, List.of(node.send("q", "fits"), node.send("q", "waits"), order("1")));
            transactions.commit(id);
            lab.lose("a");
            lab.pass(8_000);

            lab.at("b").configure(QueueSpec.builder("q").maxDepth(9).build());
            ((SessionClient) lab.application("b")).clusterAdministration().forget("a");
            lab.pass(6_000);

            assertThat(lab.at("b").browse("q", 9))
                    .hasSize(3)
                    .noneMatch(copy -> copy.headers().get("mpreg.publication").isPresent());
            assertThat(lab.at("b").browse(name, 9)).hasSize(1);
        }
    }

    @Test
    void aCommitDoesNotOvertakeEarlierPublications() {
        try (OwnerSteps lab = new OwnerSteps(1)) {
            List<String> got = listen(lab.client("b"), AUDIT);
            for (int i = 0; i < 3_000; i++) {
                lab.client("a").topics().publish("orders.new", "earlier");
            }
            lab.client("a")
                    .transactions()
                    .execute(
                            node.deferred.nextId(),
                            new TransactionWork(List.of(order("last")), List.of()));
            lab.pass(1_000);

            assertThat(got.indexOf("last")).isEqualTo(3_000);
        }
    }
}
