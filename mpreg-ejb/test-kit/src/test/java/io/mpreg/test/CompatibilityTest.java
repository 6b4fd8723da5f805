package io.mpreg.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.CommandStatus;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SubscriptionSpec;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Programs that were written for 0.2.0. */
public class CompatibilityTest {
    private final TestNode node =
            TestNode.start(Map.of("mpreg.client.compatibility", "0.2"), Shop.class);
    private final MpregClient mpreg = node.bean(Shop.class).mpreg;

    @Dependent
    static class Shop {
        @Inject MpregClient mpreg;
    }

    public sealed interface Event {}

    public record Priced(Currency currency, Token token) implements Event {}

    public static class Token {
        private String word = "sesame";

        public String word() {
            return word;
        }
    }

    /** The failures that the tests provoke do not fail them. */
    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void anUndecodableMessageIsADeadLetterAndFreesItsKey() {
        List<Integer> got = new ArrayList<>();
        mpreg.queues().send("orders", QueueMessage.of("bad").orderingKey("k"));
        mpreg.queues().send("orders", QueueMessage.of(1).orderingKey("k"));

        mpreg.queues()
                .consume(
                        "orders",
                        Integer.class,
                        one -> {
                            got.add(one.body());
                            one.ack();
                        });
        node.settle();

        assertThat(got).containsExactly(1);
        assertThat(mpreg.queues().deadLetters("orders", 9)).hasSize(1);
    }

    @Test
    void aPersistentSubscriberSkipsOtherTypes() {
        SubscriptionSpec spec = SubscriptionSpec.of("orders.#").durable("audit").persistent(true);
        var first = mpreg.topics().subscribe(spec, Integer.class, one -> {});
        mpreg.topics()
                .publish(
                        Publication.on("orders.note")
                                .payload("text")
                                .guarantee(Guarantee.AT_LEAST_ONCE));
        node.settle();
        first.close();

        List<Object> kept = new ArrayList<>();
        mpreg.topics().subscribe(spec, String.class, one -> kept.add(one.body()));
        node.settle();

        assertThat(kept).isEmpty();
    }

    @Test
    void theJsonIsThatOfTheProviderAlone() {
        mpreg.queues().send("out", new Priced(Currency.getInstance("EUR"), new Token()));

        assertThat(mpreg.queues().browse("out", 1).get(0).payload().text())
                .contains("\"currencyCode\":\"EUR\"", "\"token\":{}")
                .doesNotContain("@type");
    }

    @Test
    void theTimeoutLimitsAllCommandsTogether() {
        List<CompletableFuture<Boolean>> calls = new ArrayList<>();
        mpreg.rpc()
                .register(
                        FunctionSpec.named("slow"),
                        call -> {
                            calls.add(new CompletableFuture<>());
                            return calls.get(calls.size() - 1);
                        });

        String id =
                mpreg.rpc()
                        .submit(
                                RpcRequest.inOrder(
                                                Command.of("a", "slow"),
                                                Command.of("b", "slow"),
                                                Command.of("c", "slow"))
                                        .timeout(Duration.ofSeconds(10)));
        for (int step = 0; step < 3; step++) {
            node.advance(Duration.ofSeconds(8));
            calls.get(calls.size() - 1).complete(true);
            node.settle();
        }

        assertThat(calls).hasSize(2);
        assertThat(mpreg.rpc().result(id).orElseThrow().outcomes().get("b").status())
                .isEqualTo(CommandStatus.TIMED_OUT);
    }

    @Test
    void aWaitDoesNotTimeOutWhileAnEarlierProviderIsAway() {
        String id =
                mpreg.rpc()
                        .submit(
                                RpcRequest.inOrder(
                                        Command.of("a", "ask"),
                                        Command.of("b", "mpreg.echo", Ref.event("answered"))));
        node.advance(Duration.ofMinutes(10));

        mpreg.rpc()
                .register(
                        FunctionSpec.named("ask"),
                        call -> {
                            mpreg.topics().publish("answered", "yes");
                            return true;
                        });
        node.advance(Duration.ofMinutes(2));

        assertThat(mpreg.rpc().result(id).orElseThrow().result("b").as(String.class))
                .isEqualTo("yes");
    }

    @Test
    void anUnknownReleaseIsRefused() {
        assertThatThrownBy(() -> TestNode.start(Map.of("mpreg.client.compatibility", "old")))
                .hasMessageContaining("write 0.2");
    }

    @Test
    void aMapThatLooksLikeAnEventIsDataAndAReferenceStillWaits() {
        Map<String, String> data = Map.of("$event", "click", "type", "mouse");
        assertThat(
                        mpreg.rpc()
                                .execute(RpcRequest.of(Command.of("x", "mpreg.echo", data)))
                                .result("x")
                                .as(Object.class))
                .isEqualTo(data);

        String id =
                mpreg.rpc()
                        .submit(RpcRequest.of(Command.of("x", "mpreg.echo", Ref.signal("paid"))));
        node.settle();
        assertThat(mpreg.rpc().result(id)).isEmpty();
    }

    @Test
    void aLeadingWildcardMatchesTheEventsOfTheNode() {
        String id =
                mpreg.rpc()
                        .submit(
                                RpcRequest.of(
                                        Command.of("x", "mpreg.echo", Ref.event("#.orders.#"))));
        mpreg.queues().send("orders", 1);
        node.advance(Duration.ofSeconds(1));

        assertThat(mpreg.rpc().result(id).orElseThrow().outcomes().get("x").status())
                .isEqualTo(CommandStatus.SUCCEEDED);
    }

    @Test
    void aRegionMayHaveTheNameOfAGuardedOneWithoutReachingThat() {
        String region = "mpreg.guarded.bank.tokens";
        mpreg.cache(region).put("key", 1);

        assertThat(mpreg.cache(region).get("key", Integer.class)).contains(1);
        assertThat(node.client().cache("mpreg-guarded.bank.tokens").contains("key")).isTrue();
    }
}
