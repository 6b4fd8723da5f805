package io.mpreg.network.federation;

import io.mpreg.client.link.ReadingSocket;
import io.mpreg.ejb.federation.FederationAcceptor;
import io.mpreg.engine.federation.spi.LinkListener;
import io.mpreg.engine.transport.spi.Channel;
import io.mpreg.network.fabric.seed.Seed;
import io.mpreg.wire.bin.MessageType;
import io.mpreg.wire.tcp.Purpose;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * A WebSocket or TCP connection to another cluster's gateway.
 *
 * <p><b>Threads.</b> One thread connects and reads, and a second one writes, so that neither a send
 * nor a close ever blocks.
 */
final class DialledSocket implements Channel {

    private static final Duration STEP_LIMIT = Duration.ofSeconds(5);

    private final LinkListener listener;
    private final Optional<Purpose> tcp;

    // Guarded by this.
    private @Nullable ReadingSocket socket;
    private @Nullable Send waiting;
    private @Nullable String endReason;

    private record Send(ByteBuffer frame, Sent sent) {}

    DialledSocket(LinkListener listener, boolean asksForTcp) {
        this.tcp = asksForTcp ? Optional.of(Purpose.GATEWAY) : Optional.empty();
        this.listener = listener;
    }

    /** Connects to the first of the host's addresses that answers. */
    void connect(URI url, Supplier<SSLContext> tls, Optional<String> authorization)
            throws IOException {
        IOException failure = new IOException("the host has no address");
        for (InetAddress address : Seed.of(url).resolve()) {
            try {
                renew(authorization)
                        .connect(
                                url,
                                address,
                                tls,
                                FederationAcceptor.SUBPROTOCOL,
                                STEP_LIMIT,
                                this::received);
                return;
            } catch (IOException e) {
                failure = e;
            }
        }
        throw failure;
    }

    private synchronized ReadingSocket renew(Optional<String> authorization) throws IOException {
        if (endReason != null) {
            throw new IOException(endReason);
        }
        if (socket != null) {
            socket.close();
        }
        socket = new ReadingSocket(authorization, tcp);
        return socket;
    }

    private synchronized ReadingSocket socket() {
        return Objects.requireNonNull(socket);
    }

    /** Returns the warning about an offered TCP port that the link does not use. */
    Optional<String> detour() {
        return socket().detour();
    }

    private void received(byte[] array, int from, int to) {
        // Open Liberty's streams fill their blocks with padding.
        boolean isPadding =
                to - from > 1
                        && array[from] == MessageType.VERSION
                        && array[from + 1] == MessageType.PADDING;
        if (!isPadding) {
            listener.frame(Arrays.copyOfRange(array, from, to));
        }
    }

    /** Reads until the socket ends, and then tells the listener. */
    void readAll() {
        try {
            socket().readToEnd();
        } catch (IOException e) {
            end(Objects.requireNonNullElse(e.getMessage(), "the connection was cut"));
        } finally {
            listener.closed(end("reading has failed"));
        }
    }

    /** Writes frames until the socket ends. */
    void writeAll() {
        try {
            for (Send next = take(); next != null; next = take()) {
                try {
                    socket().write(next.frame().array());
                    next.sent().sent();
                } catch (IOException e) {
                    next.sent().failed(end("the connection was cut"));
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            end("writing has stopped");
        }
    }

    private synchronized @Nullable Send take() throws InterruptedException {
        while (waiting == null && endReason == null) {
            wait();
        }
        Send next = waiting;
        waiting = null;
        return next;
    }

    @Override
    public void send(byte[] frame, Sent sent) {
        String reason;
        synchronized (this) {
            reason = endReason;
            if (reason == null) {
                waiting = new Send(ByteBuffer.wrap(frame), sent);
                notifyAll();
                return;
            }
        }
        sent.failed(reason);
    }

    @Override
    public void close(int code, String reason) {
        end(reason);
    }

    /* Closes the socket, and returns the first reason that was given. */
    private synchronized String end(String reason) {
        if (endReason == null) {
            endReason = reason;
            if (socket != null) {
                socket.close();
            }
            notifyAll();
        }
        return endReason;
    }
}
