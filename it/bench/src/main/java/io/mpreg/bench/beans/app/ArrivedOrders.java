package io.mpreg.bench.beans.app;

import io.mpreg.bench.report.Latencies;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * The number of orders that have arrived, and the sum of their numbers. They lie in a mapped file,
 * so that the sender's process sees them without a message.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class ArrivedOrders {

    /** The system property with the file. */
    public static final String FILE = "bench.arrivals";

    /** The latencies that this process has seen. */
    static final Latencies LATENCIES = new Latencies();

    private static final VarHandle LONGS =
            MethodHandles.byteBufferViewVarHandle(long[].class, ByteOrder.nativeOrder());
    private static final int COUNT = 0;
    private static final int SUM = Long.BYTES;
    private static final ByteBuffer SHARED = map();

    private ArrivedOrders() {}

    private static ByteBuffer map() {
        try (FileChannel file =
                FileChannel.open(
                        Path.of(System.getProperty(FILE)),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE)) {
            return file.map(FileChannel.MapMode.READ_WRITE, 0, 2L * Long.BYTES);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Counts an order that a receiver has got. */
    public static void add(ShopOrder order) {
        if (order.items().size() != 2) {
            throw new IllegalStateException("order " + order.number() + " has lost its items");
        }
        time(order);
        add(SUM, order.number());
        add(COUNT, 1);
    }

    /** Records the latency of an order that has arrived or was answered, if it is timed. */
    static void time(ShopOrder order) {
        if (order.due() != 0) {
            LATENCIES.addSince(order.due());
        }
    }

    private static long add(int place, long amount) {
        return (long) LONGS.getAndAdd(SHARED, place, amount);
    }

    static long count() {
        return (long) LONGS.getVolatile(SHARED, COUNT);
    }

    static long sum() {
        return (long) LONGS.getVolatile(SHARED, SUM);
    }
}
