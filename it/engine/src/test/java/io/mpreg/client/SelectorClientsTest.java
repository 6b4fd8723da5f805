package io.mpreg.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.client.connection.ClientSettings;
import io.mpreg.config.NodeConfiguration;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.session.spi.Dialect;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.ThreadTimers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The selectors of subscriptions over a connection. */
@Timeout(60)
@Tag("slow")
class SelectorClientsTest {

    private final ExecutorService workers = Executors.newCachedThreadPool();
    private final ThreadTimers timers = new ThreadTimers(Thread::new);
    private LocalNode node;

    @BeforeEach
    void start(@TempDir Path folder) {
        Map<String, String> keys = Map.of("mpreg.node.data-dir", folder.toString());
        node =
                LocalNode.start(
                        NodeConfiguration.read(key -> Optional.ofNullable(keys.get(key))).node(),
                        new Platform(Clock.system(), timers, workers, Thread::new));
    }

    @AfterEach
    void stop() {
        node.close();
        timers.close();
        workers.shutdownNow();
    }

    private RemoteMpregClient connect(String dialect) {
        return new ProtocolClient(
                        new Wire(node, Dialect.valueOf(dialect)),
                        ClientSettings.of("test"),
                        ClientThreads.own(),
                        new ApplicationCodec.Unbound(Codecs.plain()))
                .start();
    }

    private static BlockingQueue<Object> listen(TopicClient topics, String selector) {
        BlockingQueue<Object> heard = new LinkedBlockingQueue<>();
        topics.<String>subscribe(
                SubscriptionSpec.of("t").selector(selector),
                String.class,
                message -> heard.add(message.headers().typed("n").orElseThrow()));
        return heard;
    }

    @ParameterizedTest
    @ValueSource(strings = {"JSON", "BINARY"})
    void eachSubscriptionOfAConnectionGetsWhatItSelects(String dialect) throws Exception {
        try (RemoteMpregClient client = connect(dialect)) {
            TopicClient topics = client.topics();
            BlockingQueue<Object> large = listen(topics, "n > 10");
            BlockingQueue<Object> texts = listen(topics, "n LIKE '2%' OR n = 30.5");
            for (Object n : List.of(5, "20", 20L, 30.5)) {
                topics.publish(
                        Publication.on("t").payload("").headers(Headers.NONE.withTyped("n", n)));
            }

            assertThat(List.of(large.take(), large.take())).isEqualTo(List.of(20L, 30.5));
            assertThat(List.of(texts.take(), texts.take())).isEqualTo(List.of("20", 30.5));
            assertThatThrownBy(() -> listen(topics, "n != 1"))
                    .isInstanceOfSatisfying(
                            MpregRequestException.class,
                            e -> {
                                assertThat(e.code()).isEqualTo(ErrorCode.BAD_SELECTOR);
                                assertThat(e.details())
                                        .containsEntry("field", "selector")
                                        .containsEntry("position", 3L);
                            });
        }
    }
}
