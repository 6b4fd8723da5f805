package io.mpreg.engine.rpc.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.Registration;
import io.mpreg.api.Ulid;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.EventDependency;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.TopicClient;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Triggers, awaited events and progress topics across nodes. */
@Tag("slow")
class CallsAndTopicsTest extends ClusterFixture {
    private static final FunctionSpec F = FunctionSpec.named("f");
    private static final FunctionSpec TRIGGERED = F.topics("in").publishTo("out");

    private List<Object> listen(String pattern) {
        List<Object> heard = new ArrayList<>();
        nodes.client("c")
                .topics()
                .subscribe(pattern, Object.class, message -> heard.add(message.body()));
        return heard;
    }

    private List<Object> resultsOfTen(Guarantee guarantee) {
        pass(50);
        List<Object> heard = listen("out");
        for (int i = 0; i < 10; i++) {
            nodes.client(i % 2 == 0 ? "a" : "c")
                    .topics()
                    .publishAsync(Publication.on("in").payload(i).guarantee(guarantee));
        }
        pass(100);
        return heard;
    }

    @ParameterizedTest
    @ValueSource(strings = {"FIRE_AND_FORGET", "AT_LEAST_ONCE"})
    void aMessageIsOneCallWhileProvidersMove(Guarantee guarantee) {
        Registration first = serve("a", TRIGGERED);
        Registration second = serve("b", TRIGGERED);
        assertThat(resultsOfTen(guarantee)).hasSize(10);
        first.close();
        assertThat(resultsOfTen(guarantee)).hasSize(10).containsOnly("b");
        second.close();
        serve("a", TRIGGERED);
        assertThat(resultsOfTen(guarantee)).hasSize(10).containsOnly("a");
    }

    @Test
    void aSuspendedProviderTakesNoMessages() {
        nodes.network().isolate("a");
        pass(4000);
        serve("b", TRIGGERED);
        pass(10);
        serve("a", TRIGGERED.functionId("other").publishTo("astray"));
        nodes.network().heal();
        pass(4000);
        assertThat(resultsOfTen(Guarantee.FIRE_AND_FORGET)).hasSize(10).containsOnly("b");
    }

    @Test
    void aCommandGetsTheEventThatItsOwnRequestCausesElsewhere() {
        rpc("b").register(
                        F,
                        call -> {
                            nodes.client("c").topics().publish("paid", "yes");
                            return 0;
                        });
        for (int i = 0; i < 20; i++) {
            assertThat(
                            outcome(
                                    begin(
                                            "a",
                                            RpcRequest.of(
                                                    Command.of("pay", "f"),
                                                    Command.of(
                                                            "x",
                                                            "mpreg.echo",
                                                            Ref.event("paid"))))))
                    .isEqualTo("yes");
            pass(20_000);
        }
    }

    @Test
    void aCommandWaitsForTheCommandOfAnotherNode() {
        serve("b", F);
        var waiting =
                begin(
                        "a",
                        RpcRequest.of(
                                Command.of("x", "mpreg.echo", Ref.to("e"))
                                        .after(
                                                EventDependency.on(
                                                        "e",
                                                        EventDependency.Type.RPC_COMMAND,
                                                        "job:x.completed"))));
        begin("c", request().requestId("job"));
        assertThat(outcome(waiting)).isEqualTo("b");
    }

    @Test
    void progressIsPublishedOnceForAThirdNode() {
        List<Object> heard = listen("mpreg.rpc.command.*.progress");
        hold("b", F);
        begin("a", request().progress(true));
        held.get(0).context().progress(40, "counting");
        pass(20);
        assertThat(heard).singleElement().asString().contains("counting", "node=b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"prices.set", "mpreg.rpc.function.prices.*.completed"})
    void aFunctionOfAnyNodeInvalidatesByItsName(String pattern) {
        keys.put("mpreg.cache.invalidate-on", pattern + " r key stale, prices.# r key kept");
        nodes.start("d");
        CacheClient cache = nodes.client("d").cache("r");
        serve("b", FunctionSpec.named("prices.set"));
        cache.put("stale", 1);
        cache.put("kept", 1);
        call("a", Command.of("x", "mpreg.echo", 1));
        assertThat(cache.contains("stale")).isTrue();
        call("a", Command.of("x", "prices.set"));
        pass(20);
        assertThat(cache.contains("stale")).isFalse();
        assertThat(cache.contains("kept")).isTrue();
    }

    @Test
    void aGuaranteedPublicationIsConfirmedOnlyIfItsCallIsStored() {
        keys.put("mpreg.rpc.durable-calls", "1");
        nodes.start("d");
        hold("d", TRIGGERED);
        Publication order = Publication.on("in").guarantee(Guarantee.AT_LEAST_ONCE);
        nodes.await(nodes.client("a").topics().publishAsync(order));
        for (String node : List.of("a", "d")) {
            assertThatThrownBy(() -> nodes.await(nodes.client(node).topics().publishAsync(order)))
                    .hasCauseInstanceOf(MpregLimitException.class);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "d"})
    void theRepetitionOfARefusedMessageIsNotConfirmedAsADuplicate(String node) {
        keys.put("mpreg.rpc.durable-calls", "1");
        nodes.start("d");
        hold("d", TRIGGERED);
        TopicClient topics = nodes.client(node).topics();
        Publication first =
                Publication.on("in").guarantee(Guarantee.EXACTLY_ONCE).messageId(new Ulid(1, 1));
        for (int i = 0; i < 3; i++) {
            assertThat(nodes.await(topics.publishAsync(first)).duplicate()).isEqualTo(i > 0);
            assertThatThrownBy(
                            () -> nodes.await(topics.publishAsync(first.messageId(new Ulid(1, 2)))))
                    .hasCauseInstanceOf(MpregLimitException.class);
        }
    }

    @Test
    void aRefusedMessageCallsNothing() {
        keys.put("mpreg.rpc.durable-calls", "1");
        nodes.start("d");
        Registration busy = serve("d", TRIGGERED);
        busy.close();
        for (int i = 0; i < 10; i++) {
            nodes.client("d")
                    .topics()
                    .publishAsync(Publication.on("in").guarantee(Guarantee.AT_LEAST_ONCE));
            pass(20);
        }
        List<Object> heard = listen("out");
        serve("d", TRIGGERED);
        pass(20_000);

        assertThat(heard).hasSize(1);
    }

    @Test
    void messagesBeyondTheTriggerBufferAreCounted() {
        keys.put("mpreg.rpc.trigger-buffer", "2");
        nodes.start("d");
        hold("d", TRIGGERED.concurrency(1));
        resultsOfTen(Guarantee.FIRE_AND_FORGET);
        assertThat(nodes.client("d").monitor().metrics().get("rpc.triggers.lost"))
                .asString()
                .matches("7(.0)?");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b"})
    void everyNodeExplainsATriggerAsAFunction(String asked) {
        serve("b", TRIGGERED);
        pass(50);

        assertThat(nodes.client(asked).explain("in").receivers())
                .singleElement()
                .satisfies(
                        receiver -> {
                            assertThat(receiver.system()).isEqualTo(MpregSystem.RPC);
                            assertThat(receiver.node()).isEqualTo("b");
                            assertThat(receiver.why()).startsWith("PROVIDER");
                        });
    }
}
