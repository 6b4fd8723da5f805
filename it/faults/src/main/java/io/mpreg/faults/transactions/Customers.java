package io.mpreg.faults.transactions;

import static java.util.Objects.requireNonNull;

import io.mpreg.bench.server.NodeSpec;
import io.mpreg.wire.json.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;

/** HTTP clients of the order desk that remember its answers. Thread-safe. */
final class Customers {

    static final String QUEUE = "order-desk-invoices";
    static final long WITHIN_LIMIT = 4_200;
    static final long ABOVE_LIMIT = 4_200_000;

    private static final int THREADS = 4;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final URI orders;
    private final Set<String> confirmed = ConcurrentHashMap.newKeySet();
    private final AtomicLong declined = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();

    Customers(NodeSpec spec) {
        orders = URI.create(spec.http() + "/orders/api/orders");
    }

    /**
     * Places orders on several threads until all are placed or the server is gone.
     *
     * @param cents the total of each order, by its number from 1
     */
    CompletableFuture<Void> place(long count, LongUnaryOperator cents) {
        AtomicLong next = new AtomicLong();
        Runnable customer =
                () -> {
                    long number = next.incrementAndGet();
                    while (number <= count && placeOne(cents.applyAsLong(number))) {
                        number = next.incrementAndGet();
                    }
                };
        return CompletableFuture.allOf(
                Stream.generate(
                                () ->
                                        CompletableFuture.runAsync(
                                                customer, task -> new Thread(task).start()))
                        .limit(THREADS)
                        .toArray(CompletableFuture<?>[]::new));
    }

    /** Places an order, and returns whether the server answered. */
    private boolean placeOne(long cents) {
        byte[] form = Json.write(Map.of("customer", "Ada", "article", "Lamp", "cents", cents));
        HttpRequest request =
                HttpRequest.newBuilder(orders)
                        .timeout(TIMEOUT)
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofByteArray(form))
                        .build();
        try {
            HttpResponse<byte[]> response =
                    http.send(request, HttpResponse.BodyHandlers.ofByteArray());
            switch (response.statusCode()) {
                case 200 -> confirmed.add(idOf(response.body()));
                case 422 -> declined.incrementAndGet();
                default -> failed.incrementAndGet();
            }
            return true;
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static String idOf(byte[] order) {
        return String.valueOf(requireNonNull((Map<?, ?>) Json.parse(order)).get("id"));
    }

    /** Returns the ids of the orders that the desk reported as committed. */
    Set<String> confirmed() {
        return confirmed;
    }

    long declined() {
        return declined.get();
    }

    long failed() {
        return failed.get();
    }
}
