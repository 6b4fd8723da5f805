package io.mpreg.engine.released;

import static io.mpreg.engine.released.EarlyCommitRecorder.READER;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.QueueType;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The early commits of {@link EarlyCommitRecorder} take effect once, when their node has joined.
 * Never regenerate an archive.
 */
@ParameterizedClass
@ValueSource(strings = {"0.4.0/early-commits", "0.5.0/early-commits"})
@Tag("slow")
class ReleasedEarlyCommitsTest extends OpenedArchive {

    ReleasedEarlyCommitsTest(String name) {
        super(name);
    }

    @Test
    void messagesArriveOnceOverTwoStarts() throws IOException {
        open(SOON);
        nodes.close();
        start(SOON.plusMinutes(1));
        expect("known", "joined", "early");
        expect("created", "early");
        assertThat(settings("created").type()).isEqualTo(QueueType.PRIORITY);
    }

    @Test
    void theQueueItsBindingAndItsGroupsPrecedeTheMessages() throws IOException {
        open(SOON);
        expect(ConsumerSpec.of("declared").group("audit"), "sent", "published");
        expect(ConsumerSpec.of("declared").group("billing"), "sent", "published");
        assertThat(settings("declared").maxDepth()).isEqualTo(50);
    }

    @Test
    void thePersistentNamePrecedesThePublication() throws IOException {
        open(SOON);
        List<String> received = new CopyOnWriteArrayList<>();
        nodes.run(
                () ->
                        ann.topics()
                                .<String>subscribe(
                                        READER, String.class, one -> received.add(one.body())));
        nodes.idle(Duration.ofSeconds(2));
        assertThat(received).containsExactly("published");
    }

    private QueueSettings settings(String queue) {
        return nodes.call(() -> queues.info(queue)).orElseThrow().settings();
    }
}
