package io.mpreg.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.spi.BridgePublication;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.engine.node.ThreadedNode;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Applications of different editions that reach one node through the protocol. */
class MixedEditionsTest {

    private final List<RemoteMpregClient> clients = new CopyOnWriteArrayList<>();
    private ThreadedNode node;
    private BridgePublication bridge;

    @BeforeEach
    void start(@TempDir Path data) {
        node = new ThreadedNode(data);
        bridge = BridgePublication.publish(node.node);
    }

    @AfterEach
    void stop() {
        clients.forEach(RemoteMpregClient::close);
        bridge.close();
        node.close();
    }

    private MpregClient client(String edition) {
        ApplicationCodec codec =
                Codecs.inEdition(new ApplicationCodec.Unbound(Codecs.plain()), Edition.of(edition));
        RemoteMpregClient client =
                MpregClients.bridge("shop-" + edition, codec, ClientThreads.own());
        clients.add(client);
        return client;
    }

    private static RpcResult result(MpregClient starter, String id) {
        return await().until(() -> starter.rpc().result(id), Optional::isPresent).orElseThrow();
    }

    @Test
    void eachWorkflowFollowsItsStarterAndNoFunctionSeesTheOptions() {
        MpregClient old = client("0.3");
        MpregClient newest = client("0.5");
        newest.rpc()
                .register(
                        FunctionSpec.named("headers"), call -> call.headers().values().toString());
        RpcRequest booking =
                RpcRequest.inOrder(
                        Command.of("book", "headers", Ref.event("paid")),
                        Command.of("receipt", "mpreg.echo", Ref.event("paid")));
        String first = old.rpc().submit(booking);
        String second = newest.rpc().submit(booking);

        newest.topics().publish("paid", 1);
        newest.topics().publish("paid", 2);

        assertThat(result(old, first).result("receipt").as(Integer.class)).isEqualTo(1);
        assertThat(result(newest, second).result("receipt").as(Integer.class)).isEqualTo(2);
        assertThat(result(old, first).result("book").as(String.class))
                .doesNotContain("mpreg.client");
    }

    @Test
    void aDelayBeyondTheLifeInAQueueIsRefusedByTheSendersEdition() {
        MpregClient old = client("0.4");
        MpregClient newest = client("0.5");
        old.queues().create(QueueSpec.builder("brief").timeToLive(Duration.ofHours(1)).build());
        QueueMessage late = QueueMessage.of("late").delay(Duration.ofHours(2));
        DeferredOperation send =
                new DeferredOperations(Codecs.plain(), Clock.systemUTC()).send("brief", late);

        assertThatThrownBy(() -> newest.queues().send("brief", late))
                .isInstanceOf(MpregRequestException.class)
                .hasMessageContaining("ends first");
        assertThatThrownBy(() -> newest.transactions().check(send))
                .isInstanceOf(MpregRequestException.class)
                .hasMessageContaining("ends first");
        old.transactions().check(send);
        old.queues().send("brief", late);
        newest.queues().send("brief", late.delay(Duration.ofMinutes(30)));

        assertThat(old.queues().info("brief").orElseThrow().stats().depth()).isEqualTo(2);
    }

    public record Page(List<String> lines, int total) implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return lines.iterator();
        }
    }

    @Test
    void anIterableIsAnArgumentWithItsMembersOnlyInTheNewestEdition() {
        Page page = new Page(List.of("a"), 7);

        assertThat(client("0.4").rpc().call("mpreg.echo", page).as(String[].class))
                .containsExactly("a");
        assertThat(client("0.5").rpc().call("mpreg.echo", page).as(Page.class)).isEqualTo(page);
    }

    @Test
    void aNewVersionReadsAndAcknowledgesUnderTheNameOfTheOldOne() {
        SubscriptionSpec name = SubscriptionSpec.of("t").durable("audit").persistent(true);
        MpregClient old = client("0.4");
        old.topics().subscribe(name, String.class, message -> {}).close();
        old.topics()
                .publish(Publication.on("t").payload("kept").guarantee(Guarantee.AT_LEAST_ONCE));

        List<String> got = new CopyOnWriteArrayList<>();
        client("0.5")
                .topics()
                .<String>subscribe(name, String.class, message -> got.add(message.body()));

        await().untilAsserted(
                        () ->
                                assertThat(
                                                old.queues()
                                                        .info("mpreg.durable.app-shop-0%2E4.audit")
                                                        .orElseThrow()
                                                        .stats()
                                                        .acknowledged())
                                        .isOne());
        assertThat(got).containsExactly("kept");
    }

    @Test
    void onOneQueueEachReceiverRejectsByItsOwnEdition() {
        MpregClient old = client("0.2");
        MpregClient newest = client("0.5");
        List<Object> read = new CopyOnWriteArrayList<>();
        old.queues().create(QueueSpec.named("orders"));
        ConsumerSpec patient = ConsumerSpec.of("orders").group("new");
        old.queues().consume(ConsumerSpec.of("orders").group("old"), Integer.class, Delivery::ack);
        newest.queues()
                .consume(
                        patient,
                        Integer.class,
                        one -> {
                            read.add(one.body());
                            one.ack();
                        });

        old.queues().send("orders", "by 0.2");
        newest.queues().send("orders", "by 0.5");
        newest.queues().send("orders", 1);
        await().until(() -> read.contains(1) && old.queues().deadLetters("orders", 9).size() == 2);
        newest.queues().consume(patient, String.class, one -> read.add(one.body()));

        await().untilAsserted(
                        () -> assertThat(read).containsExactlyInAnyOrder(1, "by 0.2", "by 0.5"));
    }

    /** In an older edition a failure would end the message, so it is only postponed. */
    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"0.5,true,1", "0.5,false,1", "0.4,true,0", "0.4,false,0"})
    void theLostProviderOfANestedCallCostsATryOnlyWithRetries(
            String edition, boolean remote, int failed) {
        MpregClient shop =
                remote
                        ? client(edition)
                        : node.node.client(
                                "shop",
                                Codecs.inEdition(
                                        new ApplicationCodec.Unbound(Codecs.plain()),
                                        Edition.of(edition)),
                                Runnable::run);
        AtomicInteger tries = new AtomicInteger();
        shop.rpc()
                .register(
                        FunctionSpec.named("tax"),
                        call -> {
                            throw MpregException.of(ErrorCode.PROVIDER_UNREACHABLE, "gone");
                        });
        shop.rpc()
                .register(
                        FunctionSpec.named("bill").topics("orders"),
                        call -> tries.incrementAndGet() == 1 ? shop.rpc().call("tax") : 0);

        shop.topics()
                .publish(Publication.on("orders").payload(1).guarantee(Guarantee.AT_LEAST_ONCE));

        await().until(() -> tries.get() == 2);
        assertThat(shop.queues().info("mpreg.durable.function.bill").orElseThrow().stats().failed())
                .isEqualTo(failed);
    }
}
