package io.mpreg.engine.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.engine.rpc.spi.RequestMoves;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.ThreadTimers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Workflows wait for their function, until the node takes no more. */
@Tag("slow")
class WorkflowsInASmallJournalTest {
    private final ExecutorService workers = Executors.newCachedThreadPool();
    private final ThreadTimers timers = new ThreadTimers(Thread::new);

    @AfterEach
    void stop() {
        timers.close();
        workers.shutdownNow();
    }

    @Test
    void theyAllEndOnceItIsThere(@TempDir Path data) {
        Map<String, String> keys =
                Map.of(
                        "mpreg.node.data-dir",
                        data.toString(),
                        "mpreg.transport.max-payload",
                        "64KiB",
                        "mpreg.journal.segment-size",
                        "1MiB",
                        "mpreg.journal.max-bytes",
                        "8MiB");
        try (LocalNode node =
                LocalNode.start(
                        ConfigKeys.read(keys).node(),
                        new Platform(Clock.system(), timers, workers, Thread::new))) {
            MpregClient client = node.client("test", Codecs.plain());
            List<String> ids = new ArrayList<>();
            RpcRequest request =
                    RpcRequest.of(Command.of("step", "echo-later", "x".repeat(20_000)));
            assertThatThrownBy(
                            () ->
                                    IntStream.range(0, 1_000)
                                            .forEach(n -> ids.add(client.rpc().submit(request))))
                    .isInstanceOf(MpregException.class);

            client.rpc()
                    .register(FunctionSpec.named("echo-later"), call -> call.arg(0, String.class));

            await().atMost(Duration.ofSeconds(30))
                    .until(
                            () ->
                                    client.queues()
                                                    .info(RequestMoves.QUEUE)
                                                    .orElseThrow()
                                                    .stats()
                                                    .depth()
                                            == 0);

            assertThatThrownBy(
                            () -> {
                                while (true) {
                                    String id = client.rpc().submit(request);
                                    await().pollInterval(Duration.ofMillis(2))
                                            .until(() -> client.rpc().result(id).isPresent());
                                }
                            })
                    .hasMessageContaining("kept results");
            assertThat(ids)
                    .as("results may exceed a quarter")
                    .allMatch(id -> client.rpc().result(id).isPresent());
            assertThat(client.queues().send("other", QueueMessage.of(1)).duplicate()).isFalse();
        }
    }
}
