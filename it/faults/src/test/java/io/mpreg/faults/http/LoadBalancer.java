package io.mpreg.faults.http;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A proxy on the loopback address that gives its connections to some ports in turn. */
final class LoadBalancer implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();

    LoadBalancer(List<Integer> ports) throws IOException {
        threads.execute(() -> accept(ports));
    }

    String http() {
        return "http://127.0.0.1:" + listener.getLocalPort();
    }

    private void accept(List<Integer> ports) {
        for (int turn = 0; !listener.isClosed(); turn++) {
            try {
                Socket client = listener.accept();
                int port = ports.get(turn % ports.size());
                threads.execute(() -> serve(client, port));
            } catch (IOException closed) {
                return;
            }
        }
    }

    /* A client whose node is down sees a closed connection. */
    private void serve(Socket client, int port) {
        try (client;
                Socket node = new Socket(InetAddress.getLoopbackAddress(), port)) {
            threads.execute(() -> pass(client, node));
            pass(node, client);
        } catch (IOException down) {
            System.out.println("the node at port " + port + " is down");
        }
    }

    private static void pass(Socket from, Socket to) {
        try (from;
                to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException ended) {
            // The other direction has closed both sockets.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        threads.shutdownNow();
    }
}
