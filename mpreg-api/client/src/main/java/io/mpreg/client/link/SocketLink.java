package io.mpreg.client.link;

import io.mpreg.api.MpregLimitException;
import io.mpreg.client.ClientThreads;
import io.mpreg.client.request.ClientFailures;
import io.mpreg.client.request.Request;
import io.mpreg.wire.ws.CloseCode;
import io.mpreg.wire.ws.CloseFrame;
import io.mpreg.wire.ws.FrameEncoder;
import io.mpreg.wire.ws.ProtocolViolation;
import java.io.IOException;
import java.nio.channels.ByteChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * A link of RFC 6455 frames on a non-blocking socket, for a WebSocket or the TCP transport.
 *
 * <p>Outgoing messages collect in one buffer. A single request is written by its caller; with more
 * in flight, the link's thread writes them in batches. No thread blocks on a write: the remainder
 * is written when the socket is ready.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. One dedicated thread at a time reads
 * and notifies the receiver.
 */
final class SocketLink implements Link, FrameReader.Sink {

    private static final int MAX_BYTES = 32 * 1024 * 1024;
    private static final byte[] NOTHING = {};
    private static final long CLOSE_TIMEOUT_MS = 2_000;

    /** Frames written before the thread checks for input. */
    private static final int TURN = 4;

    /** Bytes in one turn that indicate a stream rather than single replies. */
    private static final int STREAM_BYTES = 8 * 1024;

    /** Turns with few bytes, such as receipts, that may lie within a stream. */
    private static final int STREAM_TURNS = 8;

    // The limits of one wait without sleeping.
    private static final long POLL_NANOS = 60_000;
    private static final int MAX_LOOKS = 100;

    private final ByteChannel channel;
    private final Selector selector;
    private final SelectionKey key;
    private final Inbound inbound;
    private final ClientThreads threads;
    private final boolean binary;
    private final FrameReader reader = new FrameReader(this);
    private final FrameQueue queue;
    private final AtomicBoolean over = new AtomicBoolean();
    private final Object lock = new Object();
    private volatile @Nullable Thread thread;
    private volatile boolean closeRequested;

    /** True if the link's thread has to write. */
    private volatile boolean writeDue;

    /** True if the link's thread sleeps, or is about to, and has to be woken. */
    private volatile boolean sleeping;

    /** The turns left until a stream counts as over; confined to the link's thread. */
    private int streaming;

    /** True while a thread is responsible for writing; guarded by the lock. */
    private boolean writing;

    /**
     * A connection after its handshake.
     *
     * @param stream the socket itself, or TLS over it
     * @param binary true if the binary form was negotiated
     */
    record Opened(SocketChannel socket, ByteChannel stream, FrameEncoder encoder, boolean binary) {}

    SocketLink(Opened opened, Inbound inbound, ClientThreads threads) throws IOException {
        this.channel = opened.stream();
        this.inbound = inbound;
        this.threads = threads;
        this.binary = opened.binary();
        this.queue = new FrameQueue(binary, opened.encoder());
        opened.socket().configureBlocking(false);
        this.selector = Selector.open();
        this.key = opened.socket().register(selector, SelectionKey.OP_READ);
    }

    @Override
    public boolean isBinary() {
        return binary;
    }

    @Override
    public void send(byte[] message) {
        boolean mine;
        synchronized (lock) {
            checkCapacity(message.length);
            queue.add(message);
            mine = begin();
        }
        if (mine) {
            handOver();
        }
    }

    @Override
    public void send(Request request, long id, boolean alone) {
        boolean compact = binary && request.isCompact();
        byte[] json = compact ? NOTHING : request.toFrame(id);
        boolean mine;
        synchronized (lock) {
            checkCapacity(json.length);
            if (compact) {
                queue.add(request, id);
            } else {
                queue.addJson(request, json, id);
            }
            mine = begin();
        }
        if (mine) {
            written(alone);
        }
    }

    private void checkCapacity(int more) {
        if (over.get()) {
            throw ClientFailures.unavailable("the connection is closed");
        }
        if (queue.bytes() + more > MAX_BYTES && queue.bytes() > 0) {
            throw MpregLimitException.refusal(
                    "too many bytes wait for the connection", MAX_BYTES, SendQueue.RETRY_AFTER_MS);
        }
    }

    /*
     * Returns whether the calling thread has become responsible for writing.
     */
    private boolean begin() {
        if (writing) {
            return false;
        }
        writing = true;
        return true;
    }

    private void written(boolean alone) {
        if (alone && Thread.currentThread() != thread) {
            try {
                if (writeOne()) {
                    handOver();
                }
            } catch (IOException e) {
                // The reader sees the failure too, and closes the link.
                handOver();
            }
        } else {
            handOver();
        }
    }

    private void handOver() {
        writeDue = true;
        // A thread that is awake checks the flag before it sleeps.
        if (sleeping) {
            sleeping = false;
            selector.wakeup();
        }
    }

    /*
     * Writes the next frame and returns whether more is queued. Only for the responsible thread.
     */
    private boolean writeOne() throws IOException {
        if (!queue.isInFlight()) {
            synchronized (lock) {
                if (!queue.next()) {
                    writing = false;
                    return false;
                }
            }
            queue.seal();
        }
        queue.writeTo(channel);
        if (queue.isInFlight()) {
            return true;
        }
        synchronized (lock) {
            queue.recycle();
            writing = queue.isWaiting();
            return writing;
        }
    }

    /*
     * Returns the number of bytes written, or 0 if the socket is full.
     */
    private long write() throws IOException {
        writeDue = false;
        long before = queue.written();
        for (int i = 0; i < TURN; i++) {
            if (!writeOne()) {
                key.interestOps(SelectionKey.OP_READ);
                return queue.written() - before;
            }
            if (queue.isInFlight()) {
                key.interestOps(SelectionKey.OP_READ | SelectionKey.OP_WRITE);
                return 0;
            }
        }
        writeDue = true;
        return queue.written() - before;
    }

    /**
     * Reads and writes until the link closes or another thread takes over. Never throws.
     *
     * @param early the bytes that arrived with the handshake response
     */
    void run(byte[] early) {
        serve(early);
    }

    /*
     * Only the first reader gets the early bytes.
     */
    private void serve(byte @Nullable [] early) {
        thread = Thread.currentThread();
        Turn last = Turn.LAST;
        String reason = "the connection was cut";
        try {
            inbound.reads(this::replaceReader);
            if (early != null) {
                reader.begin(early);
            }
            last = inbound.hasRead() ? Turn.MORE : Turn.RELIEVED;
            while (last == Turn.MORE) {
                last = turn();
            }
            reason = reader.endReason();
        } catch (ProtocolViolation e) {
            last = Turn.LAST;
            reason = "the node broke the WebSocket protocol: " + e.getMessage();
        } catch (IOException | RuntimeException e) {
            last = Turn.LAST;
            reason = String.valueOf(e);
        } finally {
            if (last != Turn.RELIEVED) {
                closeQuietly();
                over(reason);
            }
        }
    }

    private enum Turn {
        MORE,
        LAST,
        RELIEVED
    }

    /*
     * Starts a new reader. The old one finds out when its callback returns.
     */
    private boolean replaceReader() {
        Thread before = thread;
        thread = null;
        if (threads.dedicate(() -> serve(null))) {
            return true;
        }
        thread = before;
        return false;
    }

    private Turn turn() throws IOException {
        if (writeDue) {
            selector.selectNow();
        } else if (closeRequested) {
            if (rest(CLOSE_TIMEOUT_MS) == 0 && !writeDue) {
                return Turn.LAST;
            }
        } else if (streaming == 0 || !yieldAndPoll()) {
            rest(0);
        }
        // A key that was not selected still shows the readiness of an earlier turn.
        boolean selected = selector.selectedKeys().remove(key);
        boolean readable = selected && key.isReadable();

        boolean writable = selected && key.isWritable();
        if (readable && !reader.read(channel)) {
            answerClosing();
            return Turn.LAST;
        }
        if (readable && !inbound.hasRead()) {
            return Turn.RELIEVED;
        }
        boolean busy = readable && (reader.lastBytes() >= STREAM_BYTES || reader.isWithinMessage());
        if (writeDue || writable) {
            busy |= write() >= STREAM_BYTES;
        }
        streaming = busy ? STREAM_TURNS : Math.max(0, streaming - 1);
        return Turn.MORE;
    }

    private int rest(long millis) throws IOException {
        sleeping = true;
        int ready = writeDue ? selector.selectNow() : selector.select(millis);
        sleeping = false;
        return ready;
    }

    /*
     * In a stream more input follows soon. Yielding for a moment is cheaper than sleeping and being woken, for the sender too. Returns true if there is work.
     */
    @SuppressWarnings("ThreadPriorityCheck") // only speed depends on the yield
    private boolean yieldAndPoll() throws IOException {
        long begun = threads.nanos();
        for (int look = 0; look < MAX_LOOKS && threads.nanos() - begun < POLL_NANOS; look++) {
            Thread.yield();
            if (selector.selectNow() > 0 || writeDue || closeRequested) {
                return true;
            }
        }
        streaming /= 2;
        return false;
    }

    /*
     * Answers the node's close frame, as far as that is possible without waiting.
     */
    private void answerClosing() throws IOException {
        CloseFrame closing = reader.closing();
        if (closeRequested || closing == null) {
            return;
        }
        boolean mine;
        synchronized (lock) {
            queue.addClose(closing.answerCode());
            mine = begin() || writeDue;
        }
        for (int i = 0; mine && i < TURN; i++) {
            // Queued frames precede the close frame.
            mine = writeOne() && !queue.isInFlight();
        }
    }

    @Override
    public void binary(byte[] array, int from, int to) {
        if (!closeRequested) {
            inbound.binary(array, from, to);
        }
    }

    @Override
    public void text(byte[] utf8) {
        if (!closeRequested) {
            inbound.frame(utf8);
        }
    }

    @Override
    public void ping(byte[] payload) {
        boolean mine;
        synchronized (lock) {
            queue.addPong(payload);
            mine = begin();
        }
        if (mine) {
            handOver();
        }
    }

    private void closeQuietly() {
        try {
            selector.close();
            channel.close();
        } catch (IOException e) {
            System.getLogger(SocketLink.class.getName())
                    .log(System.Logger.Level.DEBUG, "closing the socket failed", e);
        }
    }

    private void over(String reason) {
        if (over.compareAndSet(false, true)) {
            inbound.closed(reason);
        }
    }

    @Override
    public void close() {
        close(CloseCode.NORMAL);
    }

    @Override
    public void close(int code) {
        if (!over.compareAndSet(false, true)) {
            return;
        }
        boolean mine;
        synchronized (lock) {
            queue.addClose(code);
            mine = begin();
        }
        closeRequested = true;
        if (mine) {
            handOver();
        } else {
            selector.wakeup();
        }
        inbound.closed("closed");
    }
}
