package io.mpreg.bench.sessions;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.mpreg.bench.peer.LineInput;
import io.mpreg.bench.server.NodeSpec;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;

/**
 * A lasting HTTP connection to the shop of one server. It is a bare socket, because the JDK's
 * clients would take much of the processor time that is compared.
 */
final class CartConnection implements Closeable {

    static final String APPLICATION = "shop";

    private static final int PATIENCE_MS = 60_000;
    private static final int BUFFER = 4096;
    private static final String SET_COOKIE = "Set-Cookie: ";

    private final NodeSpec server;
    private final Socket socket;
    private final LineInput input;

    /** The browser's side of a session. */
    static final class Cart {
        private String cookie = "";
        private long changes;

        boolean isNew() {
            return changes == 0;
        }
    }

    CartConnection(NodeSpec server) throws IOException {
        this.server = server;
        this.socket = new Socket(InetAddress.getLoopbackAddress(), server.port());
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(PATIENCE_MS);
        this.input = new LineInput(socket.getInputStream(), BUFFER);
    }

    /** Changes a cart, and fails unless the server has counted all its changes. */
    void change(Cart cart) throws IOException {
        cart.changes++;
        exchange("POST", cart);
    }

    /** Ends the session of a cart, with the same check. */
    void end(Cart cart) throws IOException {
        exchange("DELETE", cart);
    }

    private void exchange(String method, Cart cart) throws IOException {
        String request =
                method
                        + " /"
                        + APPLICATION
                        + "/cart HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Length: 0\r\n"
                        + cart.cookie
                        + "\r\n";
        socket.getOutputStream().write(request.getBytes(US_ASCII));
        String status = input.line();
        if (!status.startsWith("HTTP/1.1 200")) {
            throw failure(status.strip());
        }
        boolean chunked = false;
        for (String header = input.line(); !header.isBlank(); header = input.line()) {
            chunked |= header.strip().equalsIgnoreCase("Transfer-Encoding: chunked");
            if (header.startsWith(SET_COOKIE)) {
                String cookie = header.substring(SET_COOKIE.length(), header.indexOf(';'));
                cart.cookie = "Cookie: " + cookie + "\r\n";
            }
        }
        String changes = chunked ? chunkedLine() : input.line();
        if (!changes.equals(Long.toString(cart.changes))) {
            throw failure("'" + changes + "' to " + method + " after " + cart.changes + " changes");
        }
    }

    /** Reads a body of one line in one chunk, up to the end of the response. */
    private String chunkedLine() throws IOException {
        input.skipPast('\n');
        String line = input.line();
        if (!input.line().isBlank() || !input.line().equals("0\r") || !input.line().isBlank()) {
            throw failure("more than the line '" + line + "'");
        }
        return line;
    }

    private IOException failure(String answer) {
        return new IOException(
                "%s answered %s, see %s".formatted(server.node(), answer, server.folder()));
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
