package io.mpreg.adapters;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * The test's end of the sockets on which the table's methods report their calls and wait for
 * orders.
 */
final class Switchboard implements AutoCloseable {

    /** A call that blocks until it is answered. */
    record Call(String payload, String faults, Socket socket) {
        void answer(String order) {
            try (socket) {
                socket.getOutputStream().write(order.getBytes(UTF_8));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private final ServerSocket server = new ServerSocket(0, 1000, InetAddress.getLoopbackAddress());
    private final Map<String, BlockingQueue<Call>> held = new ConcurrentHashMap<>();
    private final Map<List<String>, CompletableFuture<Call>> first = new ConcurrentHashMap<>();

    Switchboard() throws IOException {
        Thread thread = new Thread(this::serve, "switchboard");
        thread.setDaemon(true);
        thread.start();
    }

    int port() {
        return server.getLocalPort();
    }

    /**
     * Returns the further calls of a row. Until then, and after {@link #release}, they end at once.
     */
    BlockingQueue<Call> hold(String row) {
        return held.computeIfAbsent(row, name -> new LinkedBlockingQueue<>());
    }

    synchronized void release(String row) {
        held.remove(row).forEach(call -> call.answer("ok"));
    }

    /** Returns the first call of a row with a payload, even if it has ended. */
    CompletableFuture<Call> first(String row, String payload) {
        return first.computeIfAbsent(List.of(row, payload), key -> new CompletableFuture<>());
    }

    private void serve() {
        while (!server.isClosed()) {
            try {
                Socket socket = server.accept();
                String line =
                        new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8))
                                .readLine();
                if (line != null) {
                    String[] fields = line.split("\t", -1);
                    arrived(fields[0], new Call(fields[1], fields[2], socket));
                }
            } catch (IOException | UncheckedIOException gone) {
                // A server or the test has ended. A cell that waits for the call reports that.
            }
        }
    }

    private synchronized void arrived(String row, Call call) {
        first(row, call.payload()).complete(call);
        BlockingQueue<Call> calls = held.get(row);
        if (calls == null) {
            call.answer("ok");
        } else {
            calls.add(call);
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
