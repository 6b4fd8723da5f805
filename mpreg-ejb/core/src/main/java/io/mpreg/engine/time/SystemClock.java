package io.mpreg.engine.time;

import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.wire.rpc.ThreadUsage;
import java.util.Optional;
import java.util.function.Supplier;

/** The system clock. */
enum SystemClock implements Clock {
    INSTANCE;

    @Override
    public long nanos() {
        return System.nanoTime();
    }

    @Override
    public long millis() {
        return System.currentTimeMillis();
    }

    @Override
    public Supplier<Optional<CommandOutcome.Usage>> threadUsage() {
        return ThreadUsage.start();
    }
}
