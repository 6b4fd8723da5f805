package io.mpreg.network.tcp;

import io.mpreg.wire.tcp.BufferPool;
import io.mpreg.wire.text.LogText;
import java.io.Closeable;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.function.Consumer;

/**
 * A thread that serves the sockets of one selector. In each round, every ready socket gets one read
 * into the loop's buffer.
 *
 * <p><b>Failure.</b> Anything that a handler throws ends its own connection only.
 *
 * <p><b>Threads.</b> One thread runs the loop; the other methods are safe for any thread.
 */
final class SelectorLoop implements Runnable {

    private static final Logger LOG = System.getLogger(SelectorLoop.class.getName());

    private final Selector selector;
    private final String name;
    private final ByteBuffer buffer = ByteBuffer.allocate(BufferPool.BYTES);

    /** The attachment of a key. */
    interface Handler {
        /**
         * Handles the ready operations without blocking.
         *
         * @param buffer an empty buffer, which is reused after the call
         */
        void ready(int operations, ByteBuffer buffer) throws IOException;

        /** Handles a failure. May be called by any thread, and repeatedly. */
        void failed(Throwable failure);
    }

    SelectorLoop(String name) throws IOException {
        this.name = name;
        this.selector = Selector.open();
    }

    /** Registers a channel without an interest, so that a handler can be attached first. */
    SelectionKey register(SelectableChannel channel) throws IOException {
        return channel.configureBlocking(false).register(selector, 0);
    }

    @Override
    public void run() {
        Thread.currentThread().setName(name);
        Consumer<SelectionKey> dispatch = this::dispatch;
        while (selector.isOpen()) {
            try {
                // A server interrupts its threads before the node has said goodbye.
                Thread.interrupted();
                selector.select(dispatch);
            } catch (ClosedSelectorException e) {
                return;
            } catch (IOException | RuntimeException | Error e) {
                report(e);
            }
        }
    }

    private void dispatch(SelectionKey key) {
        Handler handler = (Handler) key.attachment();
        try {
            handler.ready(key.readyOps(), buffer.clear());
        } catch (IOException | CancelledKeyException e) {
            handler.failed(e);
        } catch (RuntimeException | Error e) {
            report(e);
            handler.failed(e);
        }
    }

    /** Logs an unexpected failure. */
    static void report(Throwable failure) {
        try {
            LOG.log(Level.ERROR, "MPREG-1500: a TCP connection has failed", LogText.of(failure));
        } catch (OutOfMemoryError ignored) {
            // The loop must outlive a shortage of memory, even unreported.
        }
    }

    /** Ends the loop after its current round. */
    void close() {
        closeQuietly(selector);
    }

    static void closeQuietly(Closeable resource) {
        try {
            resource.close();
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "closing a socket failed", e);
        }
    }
}
