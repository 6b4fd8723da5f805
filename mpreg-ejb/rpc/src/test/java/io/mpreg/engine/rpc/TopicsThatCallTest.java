package io.mpreg.engine.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.Registration;
import io.mpreg.api.Ulid;
import io.mpreg.api.route.Explanation;
import io.mpreg.api.rpc.FunctionHandler;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.topic.Publication;
import io.mpreg.engine.queue.MemoryStore;
import io.mpreg.engine.route.Routes;
import io.mpreg.engine.topic.TopicName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Publications call functions, unless {@code mpreg.router.topic-rpc} is off. */
class TopicsThatCallTest {

    private static final FunctionSpec TAXES =
            FunctionSpec.named("taxes.compute")
                    .topics("orders.*.placed", "orders.eu.#")
                    .publishTo("taxes.computed");

    private final RpcFixture node = RpcFixture.withTopics(new MemoryStore(), true);
    private final List<Object> calls = new ArrayList<>();
    private final FunctionHandler half =
            call -> {
                assertThat(call.args()).hasSize(1);
                long amount = call.<Long>arg(0, Long.class);
                calls.add(amount);
                return amount == 0 ? null : amount / 2;
            };

    private static Publication order(long amount, Guarantee guarantee) {
        return Publication.on("orders.eu.placed")
                .payload(amount)
                .correlationId("order-" + amount)
                .guarantee(guarantee);
    }

    @ParameterizedTest
    @EnumSource(Guarantee.class)
    void eachMessageIsOneCallWhoseResultIsPublished(Guarantee guarantee) {
        List<String> heard = node.heard("taxes.computed");
        RpcClient other = node.engine.client(node.context("other"));
        node.client.register(TAXES, half);
        other.register(TAXES, half);
        for (long amount = 0; amount < 20; amount += 2) {
            node.publish(order(amount, guarantee));
        }
        assertThat(calls).hasSize(10).doesNotHaveDuplicates();
        assertThat(heard)
                .as("nothing is published for null")
                .hasSize(9)
                .contains("1 order-2", "9 order-18");
    }

    @Test
    void ordinaryCallsWaitForTheProvider() {
        List<CompletableFuture<Object>> ends = new ArrayList<>();
        node.client.register(
                TAXES.concurrency(2),
                call -> {
                    CompletableFuture<Object> end = new CompletableFuture<>();
                    ends.add(end);
                    return end;
                });
        for (int i = 0; i < 100; i++) {
            node.publish(order(i, Guarantee.FIRE_AND_FORGET));
        }
        assertThat(ends).hasSize(2);
        for (int i = 0; i < 100; i++) {
            ends.get(i).complete(1);
            node.drain();
        }
        assertThat(ends).hasSize(100);
    }

    @Test
    void aMessageWithAGuaranteeIsCalledWhenTheProviderComesBack() {
        Registration first = node.client.register(TAXES, half);
        first.close();
        node.publish(order(2, Guarantee.FIRE_AND_FORGET));
        node.publish(order(4, Guarantee.AT_LEAST_ONCE));
        node.client.register(TAXES, half);
        node.publish(order(6, Guarantee.AT_LEAST_ONCE));
        node.advance(Duration.ofMinutes(1));
        assertThat(calls).containsExactlyInAnyOrder(4L, 6L);
    }

    @Test
    void aDurableCallAndItsPublicationSurviveACrash() {
        SurvivingStore store = new SurvivingStore();
        RpcFixture before = RpcFixture.withTopics(store, true);
        before.client.register(TAXES, call -> new CompletableFuture<>());
        before.publish(order(2, Guarantee.AT_LEAST_ONCE));
        RpcFixture after = RpcFixture.withTopics(store.crash(), true);
        List<String> heard = after.heard("taxes.computed");
        after.client.register(TAXES, half);
        after.advance(Duration.ofMinutes(1));
        assertThat(calls).containsExactly(2L);
        assertThat(heard).containsExactly("1 order-2");
    }

    @Test
    void exactlyOnceIsOneCallHoweverOftenItIsPublished() {
        List<String> heard = node.heard("taxes.computed");
        node.client.register(TAXES, half);
        Ulid id = node.ulids.next();
        for (int i = 0; i < 3; i++) {
            node.publish(order(8, Guarantee.EXACTLY_ONCE).messageId(id));
            node.advance(Duration.ofSeconds(1));
        }
        assertThat(calls).containsExactly(8L);
        assertThat(heard).hasSize(1);
    }

    @Test
    void explainNamesTheFunctionAndTheKeySwitchesItOff() {
        TopicName topic = TopicName.of("orders.eu.placed");
        node.client.register(TAXES, half);
        assertThat(Routes.explain(node.router, topic, Optional.empty()).receivers())
                .singleElement()
                .satisfies(
                        receiver -> {
                            assertThat(receiver.id()).isEqualTo("function taxes.compute");
                            assertThat(receiver.system()).isEqualTo(MpregSystem.RPC);
                            assertThat(receiver.why()).startsWith("PROVIDER");
                        });
        RpcFixture off = RpcFixture.withTopics(new MemoryStore(), false);
        Registration registered = off.client.register(TAXES, half);
        off.publish(order(2, Guarantee.FIRE_AND_FORGET));
        off.publish(order(2, Guarantee.AT_LEAST_ONCE));
        assertThat(calls).isEmpty();
        Explanation told = Routes.explain(off.router, topic, Optional.empty());
        assertThat(told.receivers()).isEmpty();
        assertThat(told.excluded()).hasSize(1);
        assertThat(told.excluded().get(0).reason()).contains("mpreg.router.topic-rpc");
        registered.close();
        assertThat(Routes.explain(off.router, topic, Optional.empty()).excluded()).isEmpty();
    }

    @Test
    void aFullPoolCostsNeitherAMessageNorASlot() {
        node.client.register(TAXES.concurrency(1), half);
        node.workersFull = true;
        node.topics.publishAsync(order(2, Guarantee.FIRE_AND_FORGET));
        node.publish(order(4, Guarantee.FIRE_AND_FORGET));
        assertThat(calls).containsExactly(2L);
        node.workersFull = false;
        node.advance(Duration.ofSeconds(1));
        node.publish(order(6, Guarantee.FIRE_AND_FORGET));
        assertThat(calls).containsExactly(2L, 4L, 6L);
    }

    @Test
    void invalidTriggersAreRefusedByFieldName() {
        refused("topics", FunctionSpec.named("f").topics("orders..placed"));
        refused("publishTo", FunctionSpec.named("f").publishTo("a"));

        refused("publishTo", FunctionSpec.named("f").topics("a.#").publishTo("mpreg.b"));
        refused("publishTo", FunctionSpec.named("f").topics("a.#").publishTo("b.*"));
        assertThat(node.client.functions("f")).isEmpty();
    }

    private void refused(String field, FunctionSpec spec) {
        assertThatThrownBy(() -> node.client.register(spec, half))
                .isInstanceOfSatisfying(
                        MpregRequestException.class,
                        e -> assertThat(e.details()).containsEntry("field", field));
    }
}
