package io.mpreg.engine.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.time.VirtualTime;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;

/** The errors and warnings of loggers, which reach the console only with {@code -Dverbose=true}. */
public final class LoggedProblems extends Handler {

    public final List<String> errors = new CopyOnWriteArrayList<>();
    public final List<String> warnings = new CopyOnWriteArrayList<>();
    private final VirtualTime time;
    private final List<Logger> logs;

    public LoggedProblems(VirtualTime time, String... loggers) {
        this.time = time;
        logs = Arrays.stream(loggers).map(Logger::getLogger).toList();
        for (Logger log : logs) {
            log.addHandler(this);
            log.setUseParentHandlers(false);
        }
    }

    @Override
    public void publish(LogRecord line) {
        if (Boolean.getBoolean("verbose")) {
            System.err.println(
                    time.nanos() / 1_000_000 + " " + new SimpleFormatter().formatMessage(line));
        }
        if (line.getLevel().equals(Level.SEVERE)) {
            errors.add(new SimpleFormatter().format(line));
        } else if (line.getLevel().equals(Level.WARNING)) {
            warnings.add(new SimpleFormatter().formatMessage(line));
        }
    }

    /** Stops the nodes, and asserts that they had logged no error before. */
    public void assertNoErrorBefore(Runnable stop) {
        List<String> logged = errors.stream().limit(2).toList();
        stop.run();
        close();
        assertThat(logged).as("errors in the log").isEmpty();
    }

    @Override
    public void flush() {}

    @Override
    public void close() {
        for (Logger log : logs) {
            log.removeHandler(this);
            log.setUseParentHandlers(true);
        }
    }
}
