package io.mpreg.config;

import io.mpreg.api.MpregException;
import io.mpreg.api.config.Configuration;
import io.mpreg.api.spi.ServerRuntime;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.Timers;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The watch for keys that change while the node runs. A server takes up an edited {@code
 * server.xml} at once, but the node reads its keys only at its start.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class ChangedKeys implements AutoCloseable {

    static final Duration INTERVAL = Duration.ofSeconds(10);

    private static final System.Logger LOG = System.getLogger(ChangedKeys.class.getName());

    private final Supplier<Configuration> source;
    private final Platform platform;

    // Used by one check at a time.
    private Map<String, String> known;

    private volatile Timers.@Nullable Timer timer;
    private volatile boolean closed;

    /**
     * Starts the watch.
     *
     * @param source returns the keys as they are now
     */
    public ChangedKeys(Supplier<Configuration> source, Platform platform) {
        this.source = source;
        this.platform = platform;
        known = read();
        checkLater();
    }

    private void checkLater() {
        if (!closed) {
            timer = platform.timers().upkeep(INTERVAL, this::checkOnWorker);
        }
    }

    private void checkOnWorker() {
        try {
            platform.workers().execute(this::check);
        } catch (RejectedExecutionException busy) {
            checkLater();
        }
    }

    private void check() {
        try {
            Map<String, String> now = read();
            Set<String> changed = new TreeSet<>(now.keySet());
            changed.addAll(known.keySet());
            changed.removeIf(key -> Objects.equals(now.get(key), known.get(key)));
            known = now;
            // Values may be secrets. A stopping Liberty has withdrawn its variables.
            if (!changed.isEmpty() && !closed && !ServerRuntime.isStopping()) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "the configuration of {0} has changed, but the node reads its keys only at its start; restart the server or redeploy mpreg.ear",
                        String.join(", ", changed));
            }
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "the configuration cannot be read now", e);
        } finally {
            checkLater();
        }
    }

    private Map<String, String> read() {
        Configuration configuration = source.get();
        Map<String, String> values = new HashMap<>();
        for (String key : configuration.names()) {
            if (key.startsWith("mpreg.") && !key.startsWith("mpreg.client.")) {
                try {
                    configuration.apply(key).ifPresent(value -> values.put(key, value));
                } catch (MpregException unreadable) {
                    values.put(key, String.valueOf(unreadable.getMessage()));
                }
            }
        }
        return values;
    }

    @Override
    public void close() {
        closed = true;
        Timers.cancel(timer);
    }
}
