package io.mpreg.reactive;

import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.QueueStats;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** The tests of channels against one node in memory, each with names of its own. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(60)
abstract class ChannelCase {

    private final Logger log = Logger.getLogger(ChannelWarning.class.getName());
    private final List<Channels> opened = new ArrayList<>();
    private final Handler handler =
            new Handler() {
                @Override
                public void publish(LogRecord line) {
                    warnings.add(line.getMessage());
                }

                @Override
                public void flush() {}

                @Override
                public void close() {}
            };

    final List<String> warnings = new CopyOnWriteArrayList<>();
    ApplicationRig rig;
    MpregClient other;

    /** The name of the test, for its channel, queue or topic. */
    String name;

    @BeforeAll
    void startRig() {
        rig = new ApplicationRig().startNode();
        other = rig.other();
        log.addHandler(handler);
    }

    @AfterAll
    void closeRig() {
        log.removeHandler(handler);
        rig.close();
    }

    @BeforeEach
    void takeName(TestInfo test) {
        name = test.getTestMethod().orElseThrow().getName();
        warnings.clear();
    }

    @AfterEach
    void stopChannels() {
        opened.forEach(channels -> channels.stop(Duration.ZERO));
        opened.clear();
    }

    Channels channels(Type payload) {
        return stoppedLater(rig.channels(payload));
    }

    Channels stoppedLater(Channels channels) {
        opened.add(channels);
        return channels;
    }

    QueueStats stats() {
        return other.queues().info(name).orElseThrow().stats();
    }

    static ConditionFactory await() {
        return Awaitility.await().pollInterval(Duration.ofMillis(5)).atMost(Duration.ofSeconds(20));
    }

    static List<Object> numbers(int from, int to) {
        return IntStream.range(from, to).<Object>mapToObj(Integer::valueOf).toList();
    }
}
