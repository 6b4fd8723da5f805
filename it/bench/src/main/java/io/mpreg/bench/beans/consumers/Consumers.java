package io.mpreg.bench.beans.consumers;

import io.mpreg.api.queue.MpregConsumer;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.util.concurrent.atomic.AtomicLong;

/** Consumers with default settings, apart from their concurrency. */
@ApplicationScoped
public class Consumers {

    private static final int BLOCKING_MS = 50;
    private static final long COMPUTING_NANOS = 2_000_000;

    private final AtomicLong handled = new AtomicLong();
    private final AtomicLong disordered = new AtomicLong();
    private final AtomicLong last = new AtomicLong(-1);

    /** Waits in a socket, as a call of a database or of a web service does. */
    @MpregConsumer(queue = "blocking", concurrency = 50)
    public void block(long number) throws IOException {
        try (DatagramSocket silent = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            silent.setSoTimeout(BLOCKING_MS);
            silent.receive(new DatagramPacket(new byte[1], 1));
        } catch (SocketTimeoutException expected) {
            handled.incrementAndGet();
        }
    }

    @MpregConsumer(queue = "computing", concurrency = 50)
    public void compute(long number) {
        long end = System.nanoTime() + COMPUTING_NANOS;
        while (System.nanoTime() < end) {
            Thread.onSpinWait();
        }
        handled.incrementAndGet();
    }

    @MpregConsumer(queue = "distant")
    public void take(long number) {
        if (last.getAndSet(number) >= number) {
            disordered.incrementAndGet();
        }
        handled.incrementAndGet();
    }

    public long handled() {
        return handled.get();
    }

    public long disordered() {
        return disordered.get();
    }
}
