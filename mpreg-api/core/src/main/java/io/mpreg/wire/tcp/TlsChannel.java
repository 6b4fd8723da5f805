package io.mpreg.wire.tcp;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;

/**
 * TLS over a channel, which may be non-blocking. Reading drives the handshake and runs its tasks on
 * the calling thread. Between calls, only the bytes that could not be passed on are kept.
 *
 * <p><b>Threads.</b> One thread may read while another writes.
 */
public final class TlsChannel implements ByteChannel {

    /** Leaves the engine room for one more record in a pooled buffer. */
    private static final int READ_BYTES = BufferPool.BYTES - (40 << 10);

    /** One batch of data, and the answers to some hundred key updates. */
    private static final int MAX_UNSENT = BufferPool.BYTES + (8 << 10);

    private final ByteChannel socket;
    private final SSLEngine engine;
    private final BufferPool buffers;
    private final ByteBuffer nothing = ByteBuffer.allocate(0);
    private volatile boolean established;

    // Confined to the reader.
    private ByteBuffer undecrypted;
    private ByteBuffer unread = nothing;

    // Guarded by this.
    private ByteBuffer unsent = nothing;

    /** True if the next byte to write is already in {@link #unsent}. */
    private boolean withheld;

    /**
     * Begins the handshake.
     *
     * @param early the bytes that were already read from the socket
     */
    public TlsChannel(ByteChannel socket, SSLEngine engine, BufferPool buffers, ByteBuffer early)
            throws IOException {
        this.socket = socket;
        this.engine = engine;
        this.buffers = buffers;
        this.undecrypted = rest(early);
        engine.beginHandshake();
        serveEngine();
    }

    public boolean isEstablished() {
        return established;
    }

    public SSLSession session() {
        return engine.getSession();
    }

    /**
     * Reads from the socket at most once. Decrypted bytes are kept only if the target is full
     * afterwards, and never if it has room for {@link BufferPool#BYTES}.
     */
    @Override
    public int read(ByteBuffer target) throws IOException {
        int before = target.position();
        if (unread.hasRemaining()) {
            move(unread, target);
            if (!unread.hasRemaining()) {
                unread = nothing;
            }
            return target.position() - before;
        }
        boolean open = receive(target);
        return open || target.position() > before ? target.position() - before : -1;
    }

    /* Returns false at the end of input. */
    private boolean receive(ByteBuffer target) throws IOException {
        boolean fits = target.remaining() >= BufferPool.BYTES;
        ByteBuffer records = buffers.take();
        ByteBuffer plain = fits ? target : buffers.take();
        try {
            int read = socket.read(append(records.limit(READ_BYTES), undecrypted));
            decrypt(records.flip(), plain);
            undecrypted = engine.isInboundDone() ? nothing : rest(records);
            if (!fits) {
                move(plain.flip(), target);
                unread = rest(plain);
            }
            return read >= 0 && !engine.isInboundDone();
        } finally {
            buffers.release(records);
            if (!fits) {
                buffers.release(plain);
            }
        }
    }

    private void decrypt(ByteBuffer records, ByteBuffer plain) throws IOException {
        while (records.hasRemaining()) {
            SSLEngineResult result = noted(engine.unwrap(records, plain));
            if (result.getStatus() == Status.BUFFER_OVERFLOW) {
                throw new SSLException("a record is too long");
            }
            if (result.getStatus() != Status.OK) {
                return;
            }
            if (result.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING) {
                serveEngine();
            }
        }
    }

    private SSLEngineResult noted(SSLEngineResult result) {
        if (result.getHandshakeStatus() == HandshakeStatus.FINISHED) {
            established = true;
        }
        return result;
    }

    /* Does the work of the handshake, or of a key update, until the engine needs input. */
    private synchronized void serveEngine() throws IOException {
        while (true) {
            HandshakeStatus status = engine.getHandshakeStatus();
            if (status == HandshakeStatus.NEED_WRAP) {
                encrypt(nothing);
            } else if (status != HandshakeStatus.NEED_TASK) {
                return;
            } else if (established && !session().getProtocol().equals("TLSv1.3")) {
                // A second handshake could change the peer's identity, and would occupy the reader.
                throw new SSLException("renegotiation is not supported");
            } else {
                engine.getDelegatedTask().run();
            }
        }
    }

    /**
     * Writes as much as the socket takes. While encrypted bytes wait for the socket, the last byte
     * of their source counts as unwritten, so the caller continues as after any partial write.
     */
    @Override
    public synchronized int write(ByteBuffer source) throws IOException {
        int before = source.position();
        if (!flush() || !source.hasRemaining()) {
            return 0;
        }
        if (withheld) {
            withheld = false;
            source.position(before + 1);
        }
        while (source.hasRemaining() && !unsent.hasRemaining()) {
            encrypt(source);
        }
        if (unsent.hasRemaining() && !source.hasRemaining()) {
            withheld = true;
            source.position(source.position() - 1);
        }
        return source.position() - before;
    }

    /* Encrypts as many records as fit a buffer, and writes them with one call. */
    private void encrypt(ByteBuffer source) throws IOException {
        ByteBuffer records = buffers.take();
        try {
            SSLEngineResult result;
            do {
                result = noted(engine.wrap(source, records));
            } while (result.bytesProduced() > 0 && source.hasRemaining());
            if (records.position() == 0
                    && (source.hasRemaining()
                            || result.getHandshakeStatus() == HandshakeStatus.NEED_WRAP)) {
                throw new SSLException("the connection takes no more data: " + result.getStatus());
            }
            records.flip();
            if (flush()) {
                socket.write(records);
            }
            keep(records);
        } finally {
            buffers.release(records);
        }
    }

    /* The engine's own records, such as the answer to a key update, may have to wait behind data. */
    private void keep(ByteBuffer records) throws SSLException {
        int size = unsent.remaining() + records.remaining();
        if (size > MAX_UNSENT) {
            throw new SSLException("the peer asks for key updates and reads nothing");
        }
        if (records.hasRemaining()) {
            unsent = append(ByteBuffer.allocate(size), unsent).put(records).flip();
        }
    }

    /** Writes the encrypted bytes that wait, and returns whether none are left. */
    public synchronized boolean flush() throws IOException {
        if (unsent.hasRemaining()) {
            socket.write(unsent);
        }
        if (unsent.hasRemaining()) {
            return false;
        }
        unsent = nothing;
        return true;
    }

    /** Sends the closing alert, or that of a failed handshake, as far as the socket takes it. */
    public synchronized void shutdownOutput() throws IOException {
        engine.closeOutbound();
        while (!engine.isOutboundDone()
                && engine.getHandshakeStatus() == HandshakeStatus.NEED_WRAP) {
            encrypt(nothing);
        }
    }

    private ByteBuffer rest(ByteBuffer borrowed) {
        return borrowed.hasRemaining()
                ? ByteBuffer.allocate(borrowed.remaining()).put(borrowed).flip()
                : nothing;
    }

    private static ByteBuffer append(ByteBuffer to, ByteBuffer kept) {
        return kept.hasRemaining() ? to.put(kept) : to;
    }

    private static void move(ByteBuffer from, ByteBuffer to) {
        int count = Math.min(from.remaining(), to.remaining());
        to.put(from.slice(from.position(), count));
        from.position(from.position() + count);
    }

    @Override
    public boolean isOpen() {
        return socket.isOpen();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
