package io.mpreg.bench.sessions;

import io.mpreg.bench.report.Series;
import io.mpreg.bench.server.NodeSpec;
import io.mpreg.bench.sessions.CartConnection.Cart;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The load of one turn: connections that each change their own new sessions in a row, at one
 * server, as behind a balancer with session affinity.
 */
final class Shoppers implements Closeable {

    /** The sessions of all connections: enough for each node to own its share. */
    private static final int SESSIONS = 64;

    private final ProviderCluster cluster;
    private final int sessions;
    private final List<CartConnection> connections = new ArrayList<>();
    private final List<List<Cart>> carts = new ArrayList<>();

    /** The figures of a turn. */
    record Turn(double requestsPerSecond, double processorMicros, double medianMicros) {}

    private Shoppers(ProviderCluster cluster, int sessions) {
        this.sessions = sessions;
        this.cluster = cluster;
    }

    /** Takes a turn, and fails unless another server then has the last change of each session. */
    static Turn turn(ProviderCluster cluster, int connections, long ms)
            throws IOException, InterruptedException, ExecutionException {
        try (Shoppers shoppers = new Shoppers(cluster, SESSIONS)) {
            shoppers.open(connections);
            Turn turn = shoppers.measure(ms);
            shoppers.endElsewhere();
            return turn;
        }
    }

    /** Opens many sessions, which last over several turns. */
    static Shoppers crowd(ProviderCluster cluster, int connections, int sessions)
            throws IOException, InterruptedException, ExecutionException {
        Shoppers crowd = new Shoppers(cluster, sessions);
        for (int index = 0; index < connections; index++) {
            crowd.carts.add(crowd.newCarts(connections));
        }
        while (crowd.carts.stream().flatMap(List::stream).anyMatch(Cart::isNew)) {
            crowd.nextTurn(1_000);
        }
        return crowd;
    }

    /**
     * Goes on with the sessions that have waited longest. The servers close idle connections, so it
     * opens new ones.
     */
    Turn nextTurn(long ms) throws IOException, InterruptedException, ExecutionException {
        try {
            for (int index = 0; index < carts.size(); index++) {
                connections.add(new CartConnection(server(index)));
            }
            return measure(ms);
        } finally {
            close();
            connections.clear();
        }
    }

    /** Returns the reason why the servers do not share their sessions yet. */
    static Optional<String> obstacle(ProviderCluster cluster) {
        try (Shoppers shoppers = new Shoppers(cluster, 1)) {
            shoppers.open(cluster.specs().size());
            shoppers.endElsewhere();
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(e.toString());
        }
    }

    private NodeSpec server(int index) {
        return cluster.specs().get(index % cluster.specs().size());
    }

    private List<Cart> newCarts(int shares) {
        return new ArrayList<>(
                Stream.generate(Cart::new).limit(Math.max(1, sessions / shares)).toList());
    }

    private void open(int count) throws IOException {
        for (int index = 0; index < count; index++) {
            CartConnection connection = new CartConnection(server(index));
            connections.add(connection);
            carts.add(newCarts(count));
            for (Cart cart : carts.get(index)) {
                connection.change(cart);
            }
        }
    }

    private Turn measure(long ms) throws InterruptedException, ExecutionException {
        ExecutorService threads = Executors.newFixedThreadPool(connections.size());
        try {
            long processor = cluster.processorNanos();
            long start = System.nanoTime();
            long end = start + TimeUnit.MILLISECONDS.toNanos(ms);
            List<Callable<List<Long>>> tasks = new ArrayList<>();
            for (int index = 0; index < connections.size(); index++) {
                CartConnection connection = connections.get(index);
                List<Cart> own = carts.get(index);
                tasks.add(() -> change(connection, own, end));
            }
            List<Future<List<Long>>> results = threads.invokeAll(tasks);
            long nanos = System.nanoTime() - start;
            processor = cluster.processorNanos() - processor;
            Series times = new Series();
            for (Future<List<Long>> result : results) {
                result.get().forEach(times::add);
            }
            int requests = times.rounds();
            return new Turn(
                    requests * 1e9 / nanos, processor / 1e3 / requests, times.median() / 1e3);
        } finally {
            threads.shutdown();
        }
    }

    /** Returns the nanoseconds of each request. */
    private static List<Long> change(CartConnection connection, List<Cart> carts, long end)
            throws IOException {
        List<Long> times = new ArrayList<>();
        long now = System.nanoTime();
        do {
            long before = now;
            connection.change(carts.get(times.size() % carts.size()));
            now = System.nanoTime();
            times.add(now - before);
        } while (now - end < 0);
        Collections.rotate(carts, -times.size());
        return times;
    }

    private void endElsewhere() throws IOException {
        for (int index = 0; index < carts.size(); index++) {
            // A server may write a session after its answer, so one more request follows the last.
            connections.get(index).end(new Cart());
            try (CartConnection other = new CartConnection(server(index + 1))) {
                for (Cart cart : carts.get(index)) {
                    other.end(cart);
                }
            }
        }
    }

    @Override
    public void close() throws IOException {
        for (CartConnection connection : connections) {
            connection.close();
        }
    }
}
