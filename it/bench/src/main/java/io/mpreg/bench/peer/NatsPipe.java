package io.mpreg.bench.peer;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;

/**
 * A minimal NATS connection with large buffers: it publishes without waiting and counts incoming
 * messages.
 *
 * <p><b>Threads.</b> One thread publishes; a dedicated thread reads.
 */
public final class NatsPipe implements AutoCloseable {

    private static final int BUFFER = 256 << 10;
    private static final byte[] END = {'\r', '\n'};

    private final Socket socket;
    private final OutputStream out;
    private final LineInput in;
    private final Arrival arrival;
    private final Thread reader;

    /** A listener for incoming messages. */
    @FunctionalInterface
    public interface Arrival {

        /**
         * A message came.
         *
         * @param subscription the number of the subscription
         */
        void message(int subscription);
    }

    /** Connects. */
    public NatsPipe(String url, Arrival arrival) throws IOException {
        URI address = URI.create(url);
        socket = new Socket(address.getHost(), address.getPort());
        socket.setTcpNoDelay(true);
        out = new BufferedOutputStream(socket.getOutputStream(), BUFFER);
        in = new LineInput(socket.getInputStream(), BUFFER);
        this.arrival = arrival;
        in.line();
        write("CONNECT {\"verbose\":false,\"pedantic\":false,\"protocol\":1}\r\n");
        roundTrip();
        reader = new Thread(this::read, "nats");
        reader.setDaemon(true);
    }

    /** Subscribes; to be called before {@link #listen}. */
    public void subscribe(String subject, int subscription) throws IOException {
        write("SUB " + subject + " " + subscription + "\r\n");
        roundTrip();
    }

    /** Begins to read messages. */
    public void listen() {
        reader.start();
    }

    /** The head of messages on a subject. */
    public static byte[] head(String subject, int bytes) {
        return ("PUB " + subject + " " + bytes + "\r\n").getBytes(StandardCharsets.US_ASCII);
    }

    /** Publishes; the message may wait for {@link #flush}. */
    public void publish(byte[] head, byte[] payload) throws IOException {
        out.write(head);
        out.write(payload);
        out.write(END);
    }

    /** Sends the buffered messages. */
    public void flush() throws IOException {
        out.flush();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }

    private void roundTrip() throws IOException {
        write("PING\r\n");
        while (!in.line().startsWith("PONG")) {
            // Skip lines until the reply.
        }
    }

    private synchronized void write(String text) throws IOException {
        out.write(text.getBytes(StandardCharsets.US_ASCII));
        out.flush();
    }

    private void read() {
        try {
            while (true) {
                if (in.peek() == 'M') {
                    // MSG <subject> <subscription> <bytes>, read without an allocation.
                    in.skipPast(' ');
                    in.skipPast(' ');
                    int subscription = in.number();
                    in.skipPast(' ');
                    in.skip(in.number() + 2 * END.length);
                    arrival.message(subscription);
                } else if (in.line().startsWith("PING")) {
                    socket.getOutputStream().write("PONG\r\n".getBytes(StandardCharsets.US_ASCII));
                }
            }
        } catch (IOException e) {
            // The connection was closed.
            return;
        }
    }
}
