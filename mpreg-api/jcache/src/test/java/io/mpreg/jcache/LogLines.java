package io.mpreg.jcache;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** The lines of a logger, which do not reach the console meanwhile. */
final class LogLines extends Handler implements AutoCloseable {
    private final Logger logger;
    private final Consumer<String> observer;
    private final List<String> lines = Collections.synchronizedList(new ArrayList<>());

    LogLines(String name, Consumer<String> observer) {
        this.observer = observer;
        logger = Logger.getLogger(name);
        logger.setUseParentHandlers(false);
        logger.addHandler(this);
    }

    List<String> lines() {
        return List.copyOf(lines);
    }

    @Override
    public void publish(LogRecord line) {
        String text = String.valueOf(line.getMessage());
        lines.add(text);
        observer.accept(text);
    }

    @Override
    public void flush() {}

    @Override
    public void close() {
        logger.removeHandler(this);
        logger.setUseParentHandlers(true);
    }
}
