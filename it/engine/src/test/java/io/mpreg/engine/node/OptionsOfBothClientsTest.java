package io.mpreg.engine.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.ProgressOptions;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.topic.ControlTopics;
import io.mpreg.api.topic.SlowConsumerPolicy;
import io.mpreg.api.topic.Subscription;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.config.NodeConfiguration;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Circles ran for ever, and usage and some defaults were missing, with direct and bridged clients
 * alike.
 */
@Tag("slow")
class OptionsOfBothClientsTest {

    private ThreadedNode node;

    @BeforeEach
    void start(@TempDir Path data) {
        Map<String, String> keys =
                Map.of(
                        "mpreg.node.data-dir",
                        data.toString(),
                        "mpreg.pubsub.on-slow",
                        "disconnect",
                        "mpreg.pubsub.buffer",
                        "20",
                        "mpreg.topic.max-segments",
                        "4",
                        "mpreg.topic.max-bytes",
                        "40");
        node =
                ThreadedNode.withClients(
                        data,
                        preset ->
                                NodeConfiguration.read(key -> Optional.ofNullable(keys.get(key)))
                                        .node());
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private CompletableFuture<String> first(String pattern) {
        CompletableFuture<String> body = new CompletableFuture<>();
        node.direct
                .topics()
                .subscribe(
                        pattern,
                        Object.class,
                        message -> body.complete(String.valueOf(message.body())));
        return body.orTimeout(60, TimeUnit.SECONDS);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFunctionIsMeasuredWatchedAndStopped(boolean direct) {
        MpregClient client = direct ? node.direct : node.bridged;
        client.rpc()
                .register(FunctionSpec.named("big"), call -> Arrays.hashCode(new byte[8 << 20]));
        CompletableFuture<String> done = first("job.command.x.completed");
        RpcRequest request = RpcRequest.of(Command.of("x", "big"));
        CommandOutcome.Usage usage =
                client.rpc()
                        .execute(
                                request.summary(true)
                                        .progress(ProgressOptions.on("job").metadata("value", 17)))
                        .outcomes()
                        .get("x")
                        .usage()
                        .orElseThrow();
        assertThat(usage.allocatedBytes().orElseThrow()).isGreaterThan(8 << 20);
        assertThat(done.join()).contains("value=17");
        assertThat(client.rpc().execute(request).outcomes().get("x").usage()).isEmpty();
        assertThat(client.rpc().analytics().get(0).breakdown().allocatedBytes())
                .isGreaterThan(16 << 20);
        assertThat(client.routing().statistics()).containsKeys("total", "byKind");

        CompletableFuture<String> alert =
                first(ControlTopics.MONITORING_ALERT.withSecond("call_circle"));
        client.rpc()
                .register(
                        FunctionSpec.named("again").topics("ping"),
                        call -> client.topics().publish("ping", 1).matched());
        client.topics().publish("ping", 0);
        assertThat(alert.join()).contains("ping -> again -> ping", "10 calls");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void configuredDefaultsAct(boolean direct) {
        TopicClient topics = (direct ? node.direct : node.bridged).topics();
        assertThatThrownBy(() -> topics.publish("a.b.c.d.e", 1))
                .hasMessageContaining("mpreg.topic.max-segments");
        assertThatThrownBy(() -> topics.publish("é".repeat(21), 1))
                .hasMessageContaining("mpreg.topic.max-bytes");
        SubscriptionSpec idle = SubscriptionSpec.of("a").credit(0);
        Subscription plain = topics.subscribe(idle, Object.class, message -> {});
        topics.subscribe(idle.onSlow(SlowConsumerPolicy.DROP_OLDEST), Object.class, message -> {});
        for (int i = 0; i < 30; i++) {
            topics.publish("a", i);
        }
        assertThatThrownBy(() -> plain.ended().toCompletableFuture().get(60, TimeUnit.SECONDS))
                .hasCauseInstanceOf(MpregLimitException.class);
        assertThat(topics.publish("a", 0).matched()).isPositive();
    }
}
