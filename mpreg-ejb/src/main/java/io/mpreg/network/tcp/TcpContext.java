package io.mpreg.network.tcp;

import io.mpreg.engine.time.Timers;
import io.mpreg.wire.tcp.BufferPool;
import java.time.Duration;
import java.util.concurrent.Executor;

/**
 * The services that the connections of a listener share.
 *
 * @param blocking runs the work that must not stall a selector thread
 */
record TcpContext(
        TcpSettings settings,
        Duration sendTimeout,
        Timers timers,
        Executor blocking,
        BufferPool buffers,
        TcpCounters counters) {}
