package io.mpreg.engine.rpc.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.spi.Identity;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.engine.registry.RegistrySteps;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Guaranteed messages from function to function, on a node with room for one call of each function.
 */
@Tag("slow")
class ChainedCallsTest {
    private static final FunctionSpec SECOND = FunctionSpec.named("second").topics("next");
    private static final Publication NEXT =
            Publication.on("next").guarantee(Guarantee.AT_LEAST_ONCE);

    private final RegistrySteps nodes =
            new RegistrySteps(1, "mpreg.rpc.durable-calls", "1", "mpreg.queue.max-bytes", "1MiB")
                    .form("a");

    @AfterEach
    void stop() {
        nodes.close();
    }

    private RpcClient rpc() {
        return nodes.application("a").rpc();
    }

    private CompletableFuture<?> publish(Publication publication) {
        return nodes.application("a").topics().publishAsync(publication).toCompletableFuture();
    }

    private void blockSecond() {
        rpc().register(SECOND, call -> new CompletableFuture<>());
        nodes.pass(1_000);
    }

    @Test
    void confirmedMessagesOfAFunctionSurviveACrashOfAFullNode() {
        List<CompletableFuture<?>> receipts = new ArrayList<>();
        rpc().register(
                        FunctionSpec.named("first").topics("in"),
                        call -> {
                            IntStream.range(0, 5)
                                    .forEach(n -> receipts.add(publish(NEXT.payload(n))));
                            return CompletableFuture.allOf(
                                    receipts.toArray(CompletableFuture<?>[]::new));
                        });
        blockSecond();
        nodes.publish("a", "in", 0);
        nodes.pass(1_000);
        assertThat(receipts).hasSize(5).allSatisfy(receipt -> assertThat(receipt).isCompleted());

        nodes.kill("a");
        nodes.start("a");
        List<Integer> calls = new ArrayList<>();
        rpc().register(SECOND, call -> calls.add(call.arg(0, Integer.class)));
        nodes.pass(120_000);

        assertThat(calls).containsExactlyInAnyOrder(0, 1, 2, 3, 4);
    }

    @Test
    void aFullReserveRefusesTheFunction() {
        blockSecond();
        Publication large = NEXT.payload("x".repeat(400_000)).header(Headers.CHAIN, "first");
        for (int i = 0; i < 4; i++) {
            nodes.await(publish(large));
        }

        assertThatThrownBy(() -> nodes.await(publish(large)))
                .hasCauseInstanceOf(MpregLimitException.class);
    }

    @Test
    void aFullFunctionRefusesItsPublishersButNoWorkflow() {
        blockSecond();
        nodes.await(publish(NEXT));
        RpcRequest workflow =
                RpcRequest.of(Command.of("x", "second"))
                        .headers(Headers.of(Headers.CHAIN, "first next second"));

        assertThatThrownBy(() -> nodes.await(publish(NEXT)))
                .hasCauseInstanceOf(MpregLimitException.class);
        assertThat(nodes.await(rpc().submitAsync(workflow))).isNotEmpty();
    }

    @Test
    void aFullShareOfAUserDoesNotStopAChain() {
        try (RegistrySteps secured =
                new RegistrySteps(
                                1,
                                "mpreg.transport.secured",
                                "true",
                                "mpreg.rpc.durable-calls",
                                "10",
                                "mpreg.security.user-share",
                                "0.1")
                        .form("a")) {
            secured.application("a").rpc().register(SECOND, call -> new CompletableFuture<>());
            secured.pass(1_000);
            TopicClient ann =
                    secured.node("a")
                            .as(new Identity("ann", Set.of("mpreg-client")))
                            .client("test", Codecs.plain())
                            .topics();
            secured.await(ann.publishAsync(NEXT));
            assertThatThrownBy(() -> secured.await(ann.publishAsync(NEXT)))
                    .hasCauseInstanceOf(MpregLimitException.class);

            var chained = ann.publishAsync(NEXT.header(Headers.CHAIN, "first"));

            assertThat(secured.await(chained).matched()).isOne();
        }
    }
}
