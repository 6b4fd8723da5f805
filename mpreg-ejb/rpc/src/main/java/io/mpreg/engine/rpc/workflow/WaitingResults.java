package io.mpreg.engine.rpc.workflow;

import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.rpc.spi.RpcHost;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The heap for outcomes and results that could not be stored yet. None is ever dropped, because its
 * function would run again; instead no call starts while they are above their limit.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class WaitingResults {

    private static final long MAX_BYTES = 16 << 20;

    private final MemoryAccount account;
    private final long limit;
    private final AtomicLong bytes = new AtomicLong();

    public WaitingResults(RpcHost host) {
        this.account = host.requestMemory();
        this.limit = Math.min(MAX_BYTES, host.memory().limit() / 8);
    }

    /** Counts a result, and returns the action that ends its wait. */
    Runnable add(long size) {
        bytes.addAndGet(size);
        // Bytes booked beyond the budget would keep the store from ever taking them.
        long booked = account.reserve(size) ? size : 0;
        return () -> {
            bytes.addAndGet(-size);
            account.release(booked);
        };
    }

    boolean isFull() {
        return bytes.get() > limit;
    }

    public long bytes() {
        return bytes.get();
    }
}
