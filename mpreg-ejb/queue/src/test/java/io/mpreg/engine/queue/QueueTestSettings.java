package io.mpreg.engine.queue;

import io.mpreg.api.queue.QueueSettings;
import io.mpreg.engine.RecordCopy;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import io.mpreg.engine.queue.spi.QueueEngineSettings.NoMatch;

/** The default settings with some of them changed. */
public final class QueueTestSettings {

    private static final QueueEngineSettings BASE = QueueEngineSettings.defaults();

    private QueueTestSettings() {}

    public static QueueEngineSettings queue(QueueSettings queue) {
        return RecordCopy.of(BASE).with("queue", queue).build();
    }

    public static QueueEngineSettings limits(int maxQueues, long maxBytes, int maxDeadLetters) {
        return RecordCopy.of(BASE)
                .with("maxBytes", maxBytes)
                .with("maxQueues", maxQueues)
                .with("maxDeadLetters", maxDeadLetters)
                .with("dropsDeadLetters", true)
                .build();
    }

    public static QueueEngineSettings autoCreate(boolean autoCreate) {
        return RecordCopy.of(BASE).with("autoCreate", autoCreate).build();
    }

    public static QueueEngineSettings routing(int maxFanOut, NoMatch noMatch) {
        return RecordCopy.of(BASE).with("maxFanOut", maxFanOut).with("noMatch", noMatch).build();
    }

    public static QueueEngineSettings cache(long cacheBytes) {
        return RecordCopy.of(BASE).with("cacheBytes", cacheBytes).build();
    }
}
