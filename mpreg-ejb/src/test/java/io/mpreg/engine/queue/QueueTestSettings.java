package io.mpreg.engine.queue;

import io.mpreg.api.queue.QueueSettings;
import io.mpreg.engine.queue.spi.NoMatch;
import io.mpreg.engine.queue.spi.QueueEngineSettings;

/** The default settings with some of them changed. */
public final class QueueTestSettings {

    private static final QueueEngineSettings BASE = QueueEngineSettings.defaults();

    private QueueTestSettings() {}

    public static QueueEngineSettings queue(QueueSettings queue) {
        return new QueueEngineSettings(
                queue,
                BASE.maxBackoff(),
                BASE.maxBytes(),
                BASE.maxQueues(),
                BASE.autoCreate(),
                BASE.prefetch(),
                BASE.maxFanOut(),
                BASE.noMatch(),
                BASE.cacheBytes(),
                BASE.maxDeadLetters(),
                BASE.groupTime(),
                BASE.quietTime());
    }

    public static QueueEngineSettings limits(int maxQueues, long maxBytes, int maxDeadLetters) {
        return new QueueEngineSettings(
                BASE.queue(),
                BASE.maxBackoff(),
                maxBytes,
                maxQueues,
                BASE.autoCreate(),
                BASE.prefetch(),
                BASE.maxFanOut(),
                BASE.noMatch(),
                BASE.cacheBytes(),
                maxDeadLetters,
                BASE.groupTime(),
                BASE.quietTime());
    }

    public static QueueEngineSettings autoCreate(boolean autoCreate) {
        return new QueueEngineSettings(
                BASE.queue(),
                BASE.maxBackoff(),
                BASE.maxBytes(),
                BASE.maxQueues(),
                autoCreate,
                BASE.prefetch(),
                BASE.maxFanOut(),
                BASE.noMatch(),
                BASE.cacheBytes(),
                BASE.maxDeadLetters(),
                BASE.groupTime(),
                BASE.quietTime());
    }

    public static QueueEngineSettings routing(int maxFanOut, NoMatch noMatch) {
        return new QueueEngineSettings(
                BASE.queue(),
                BASE.maxBackoff(),
                BASE.maxBytes(),
                BASE.maxQueues(),
                BASE.autoCreate(),
                BASE.prefetch(),
                maxFanOut,
                noMatch,
                BASE.cacheBytes(),
                BASE.maxDeadLetters(),
                BASE.groupTime(),
                BASE.quietTime());
    }

    public static QueueEngineSettings cache(long cacheBytes) {
        return new QueueEngineSettings(
                BASE.queue(),
                BASE.maxBackoff(),
                BASE.maxBytes(),
                BASE.maxQueues(),
                BASE.autoCreate(),
                BASE.prefetch(),
                BASE.maxFanOut(),
                BASE.noMatch(),
                cacheBytes,
                BASE.maxDeadLetters(),
                BASE.groupTime(),
                BASE.quietTime());
    }
}
