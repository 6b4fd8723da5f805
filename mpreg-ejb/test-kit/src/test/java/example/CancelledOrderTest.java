package example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.spi.NodeRegistry;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.test.TestNode;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A cancellation follows its transaction, and never overtakes the start of its workflow. */
@Tag("slow")
class CancelledOrderTest {
    private static final String OUTBOX = "jdbc/shop";
    private static final Duration SOON = Duration.ofSeconds(10);

    private TestNode node;
    private Shop shop;
    private RpcClient rpc;

    @ApplicationScoped
    static class Shop {
        @Inject MpregClient mpreg;
        private final List<String> shipped = new CopyOnWriteArrayList<>();

        @MpregConsumer(queue = "orders")
        void hear(String event) {
            String order = event.substring(event.indexOf(' ') + 1);
            if (event.startsWith("placed")) {
                mpreg.rpc().submit(order(order, SOON));
            } else {
                mpreg.rpc().cancel(order);
            }
        }

        @MpregFunction("ship")
        void ship(String order) {
            shipped.add(order);
        }

        @Transactional
        void commit(Consumer<RpcClient> work) {
            work.accept(mpreg.rpc());
        }

        List<String> shipped() {
            return shipped;
        }
    }

    private static RpcRequest order(String id, Duration delay) {
        return RpcRequest.of(Command.of("ship", "ship", id).delay(delay)).requestId(id);
    }

    private void start(String edition, String outbox, String... more) {
        Map<String, String> keys =
                new HashMap<>(
                        Map.of(
                                "mpreg.client.compatibility",
                                edition,
                                "mpreg.client.transactions",
                                "JOIN"));
        if (outbox != null) {
            keys.put("mpreg.client.outbox", outbox);
        }
        for (int i = 0; i < more.length; i += 2) {
            keys.put(more[i], more[i + 1]);
        }
        node = TestNode.start(keys, Shop.class);
        shop = node.bean(Shop.class);
        rpc = node.bean(MpregClient.class).rpc();
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private WorkflowState stateLater(String order) {
        node.advance(SOON.multipliedBy(2));
        return rpc.status(order).orElseThrow().state();
    }

    /** Commits a start that stays in the outbox until an earlier order has been shipped. */
    private void startBehindAFullNode(String edition, String order) {
        start(edition, OUTBOX, "mpreg.rpc.durable-calls", "10");
        assertThatThrownBy(
                        () ->
                                IntStream.range(0, 11)
                                        .forEach(n -> rpc.submit(order("early" + n, SOON))))
                .isInstanceOf(MpregLimitException.class);
        shop.commit(joined -> joined.submit(order(order, Duration.ZERO)));
        node.settle();
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.5", "0.6"})
    void aConsumerShipsNoneOfTheOrdersThatWereCancelled(String edition) {
        start(edition, OUTBOX);
        for (int n = 0; n < 50; n++) {
            for (String event : List.of("placed ", "cancelled ")) {
                node.client()
                        .queues()
                        .send("orders", QueueMessage.of(event + n).orderingKey("" + n));
            }
        }
        node.client().queues().send("orders", "placed kept");

        assertThat(stateLater("kept")).isEqualTo(WorkflowState.SUCCEEDED);
        assertThat(shop.shipped()).containsExactly("kept");
    }

    @ParameterizedTest
    @CsvSource({"0.4,jdbc/shop", "0.5,jdbc/shop", "0.5,", "0.6,jdbc/shop", "0.6,"})
    void noStepBeginsIfOneTransactionStartsAndCancels(String edition, String outbox) {
        start(edition, outbox);

        shop.commit(
                joined -> {
                    joined.submit(order("o", Duration.ZERO));
                    joined.submit(order("kept", Duration.ZERO));
                    assertThat(joined.cancel("o")).isTrue();
                });

        assertThat(stateLater("o")).isEqualTo(WorkflowState.CANCELLED);
        assertThat(shop.shipped()).containsExactly("kept");
    }

    @ParameterizedTest
    @CsvSource({"0.5,jdbc/shop,CANCELLED", "0.6,jdbc/shop,SUCCEEDED", "0.6,,SUCCEEDED"})
    void aRollbackDropsTheCancellationFromEdition06(
            String edition, String outbox, WorkflowState end) {
        start(edition, outbox);
        rpc.submit(order("o", SOON));

        assertThatThrownBy(
                        () ->
                                shop.commit(
                                        joined -> {
                                            joined.cancel("o");
                                            throw new IllegalStateException("undone");
                                        }))
                .hasMessage("undone");

        assertThat(stateLater("o")).isEqualTo(end);
    }

    @ParameterizedTest
    @CsvSource({"0.5,jdbc/shop,SUCCEEDED", "0.6,jdbc/shop,CANCELLED", "0.6,,CANCELLED"})
    void aJoinedCancellationIsKeptForALaterStart(String edition, String outbox, WorkflowState end) {
        start(edition, outbox);
        shop.commit(joined -> assertThat(joined.cancel("o")).isEqualTo(edition.equals("0.6")));
        node.advance(Duration.ofMinutes(5));

        rpc.submit(order("o", Duration.ZERO));

        assertThat(stateLater("o")).isEqualTo(end);
    }

    /** Cancels four times as many unknown workflows as a node with a limit of 100 keeps. */
    private void cancelMissingReminders() {
        for (int n = 0; n < 40; n++) {
            String reminder = "reminder" + n;
            shop.commit(joined -> joined.cancel(reminder));
            node.settle();
        }
        node.advance(Duration.ofSeconds(2));
    }

    @Test
    void cancellationsOfUnknownWorkflowsDisplaceTheOldestAndHoldUpNothing() {
        start("0.6", OUTBOX, "mpreg.rpc.durable-calls", "100");
        cancelMissingReminders();

        shop.commit(
                joined -> {
                    joined.submit(order("o", Duration.ZERO));
                    joined.cancel("o");
                    joined.submit(order("reminder0", Duration.ZERO));
                    joined.submit(order("reminder39", Duration.ZERO));
                });

        assertThat(stateLater("o")).isEqualTo(WorkflowState.CANCELLED);
        assertThat(stateLater("reminder39")).isEqualTo(WorkflowState.CANCELLED);
        assertThat(shop.shipped()).containsExactly("reminder0");
    }

    @Test
    void aDisplacedCancellationStillWaitsForAStartInTheOutbox() {
        start("0.6", OUTBOX, "mpreg.rpc.durable-calls", "100");
        IntStream.range(0, 100).forEach(n -> rpc.submit(order("early" + n, SOON)));
        shop.commit(
                joined -> {
                    joined.submit(order("o", Duration.ZERO));
                    joined.cancel("o");
                });

        cancelMissingReminders();

        node.advance(SOON.multipliedBy(2));
        assertThat(stateLater("o")).isEqualTo(WorkflowState.CANCELLED);
        assertThat(shop.shipped()).hasSize(100);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.5", "0.6"})
    void anImmediateCancellationWaitsForAStartInTheOutbox(String edition) {
        startBehindAFullNode(edition, "o");

        assertThat(rpc.cancel("o")).isTrue();
        assertThat(rpc.cancel("never")).isFalse();

        assertThat(stateLater("o")).isEqualTo(WorkflowState.CANCELLED);
        assertThat(shop.shipped()).isNotEmpty().doesNotContain("o");
    }

    @Test
    void aCancellationDoesNotOvertakeTheSignalBeforeIt() {
        start("0.6", OUTBOX);
        Command waits = Command.of("ship", "ship", Ref.signal("paid"), Ref.signal("packed"));
        List<String> orders = IntStream.range(0, 200).mapToObj(n -> "o" + n).toList();
        orders.forEach(id -> rpc.submit(RpcRequest.of(waits).requestId(id)));

        shop.commit(
                joined ->
                        orders.forEach(
                                id -> {
                                    joined.signal(id, "paid", Map.of("$ref", id));
                                    joined.cancel(id);
                                }));

        assertThat(stateLater("o199")).isEqualTo(WorkflowState.CANCELLED);
        assertThat(node.client().queues().info("unroutable")).isEmpty();
    }

    @Test
    void aWorkflowIsKnownDirectlyAfterTheCommitOfItsStart() {
        start("0.6", OUTBOX);
        for (int n = 0; n < 20; n++) {
            String id = "o" + n;
            shop.commit(joined -> joined.submit(order(id, Duration.ofDays(1))));

            assertThat(rpc.status(id)).isPresent();
        }
        assertThat(rpc.status("never")).isEmpty();
    }

    @Test
    void upToEdition05AStartInTheOutboxIsUnknown() {
        startBehindAFullNode("0.5", "o");
        assertThat(rpc.status("o")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.4", "0.6"})
    void aClientWithoutTheOutboxDoesNotOvertakeAStartInIt(String edition) {
        startBehindAFullNode(edition, "o");
        RpcClient other = NodeRegistry.current().orElseThrow().client("desk", Codecs.plain()).rpc();
        assertThat(other.cancel("never")).isFalse();
        assertThatThrownBy(() -> other.cancel("o"))
                .isInstanceOf(MpregUnavailableException.class)
                .hasMessageContaining("may be in the outbox");
    }

    @Test
    void aStartThatStaysInTheOutboxIsNotCalledUnknown() {
        startBehindAFullNode("0.6", "o");

        assertThatThrownBy(() -> rpc.skip("o", "ship"))
                .isInstanceOf(MpregUnavailableException.class)
                .hasMessageContaining("still in the outbox");
    }

    @Test
    void aJoinedCancellationNeedsTheRightToCancel() {
        start(
                "0.6",
                OUTBOX,
                "mpreg.transport.secured",
                "true",
                "mpreg.client.identity",
                "shop",
                "mpreg.client.roles",
                "mpreg-client");
        RpcClient bank = NodeRegistry.current().orElseThrow().client("bank", Codecs.plain()).rpc();
        bank.submit(RpcRequest.of(Command.of("pay", "mpreg.echo", 1).delay(SOON)).requestId("o"));
        assertThatThrownBy(() -> rpc.cancel("o")).hasMessageContaining("cancel");

        shop.commit(joined -> joined.cancel("o"));
        node.advance(SOON.multipliedBy(2));

        assertThat(bank.status("o").orElseThrow().state()).isEqualTo(WorkflowState.SUCCEEDED);
        assertThat(node.client().queues().deadLetters("unroutable", 9))
                .singleElement()
                .asString()
                .contains("cancel");
    }

    @Test
    void aJoinedCancellationNeedsAnId() {
        start("0.6", OUTBOX);

        for (String id : List.of(" ", "x".repeat(1000))) {
            assertThatThrownBy(() -> shop.commit(joined -> joined.cancel(id)))
                    .isInstanceOf(MpregRequestException.class);
        }
    }
}
