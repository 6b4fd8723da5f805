package io.mpreg.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.config.Configuration;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.VirtualTime;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import org.junit.jupiter.api.Test;

class ChangedKeysTest {

    private static final String KEY = "mpreg.queue.max-retries";

    @Test
    void aKeyThatChangesUnderTheNodeIsNamedOnceWithoutItsValue() {
        List<String> lines = new ArrayList<>();
        Handler handler =
                new StreamHandler() {
                    @Override
                    public synchronized void publish(LogRecord line) {
                        lines.add(new SimpleFormatter().formatMessage(line));
                    }
                };
        Logger logger = Logger.getLogger(ChangedKeys.class.getName());
        VirtualTime time = new VirtualTime();
        logger.addHandler(handler);
        try (ChangedKeys unused =
                new ChangedKeys(
                        () -> Configuration.of(ClassLoader.getPlatformClassLoader()),
                        new Platform(time, time, Runnable::run, Thread::new))) {
            time.advance(ChangedKeys.INTERVAL.multipliedBy(2));
            assertThat(lines).isEmpty();

            System.setProperty(KEY, "4711");
            time.advance(ChangedKeys.INTERVAL.multipliedBy(3));

            assertThat(lines)
                    .singleElement()
                    .asString()
                    .contains(KEY, "restart")
                    .doesNotContain("4711");
        } finally {
            System.clearProperty(KEY);
            logger.removeHandler(handler);
        }
    }
}
