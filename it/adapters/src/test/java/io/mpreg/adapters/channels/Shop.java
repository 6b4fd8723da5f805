package io.mpreg.adapters.channels;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.inject.Inject;
import jakarta.transaction.UserTransaction;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Emitter;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.Outgoing;
import org.eclipse.microprofile.reactive.streams.operators.PublisherBuilder;

/** The channels of the application, and the steps that use them. */
@ApplicationScoped
public class Shop {

    public record Order(int id) {}

    public record Invoice(int order, int total) {}

    @Inject
    @Channel("placed")
    Emitter<Order> placed;

    @Inject
    @Channel("greeting")
    Emitter<String> greeting;

    @Inject
    @Channel("scanned")
    Emitter<byte[]> scanned;

    @Inject
    @Channel("listed")
    Emitter<List<String>> listed;

    @Inject
    @Channel("lists")
    PublisherBuilder<List<String>> lists;

    @Inject
    @Channel("secret")
    Emitter<String> secret;

    @Resource UserTransaction transaction;

    private final Map<String, BlockingQueue<Object>> results = new ConcurrentHashMap<>();
    private final AtomicInteger secondOrders = new AtomicInteger();

    void started(@Observes Startup event) {
        greeting.send("started");
    }

    @Incoming("greetings")
    public void greeted(String text) {
        results("start").add(text);
    }

    @Incoming("careless")
    public void leaveOpen(String text) throws Exception {
        transaction.begin();
    }

    @Incoming("orders")
    @Outgoing("billed")
    public Invoice bill(Order order) {
        if (order.id() == 2 && secondOrders.incrementAndGet() % 2 == 1) {
            throw new IllegalStateException("the first attempt fails");
        }
        return new Invoice(order.id(), 5 * order.id());
    }

    @Incoming("invoices")
    public void archive(Invoice invoice) {
        results("orders").add(invoice);
    }

    @Incoming("scans")
    public void scan(byte[] bytes) {
        results("bytes").add(Arrays.toString(bytes));
    }

    @Incoming("notes")
    public CompletionStage<Void> note(Message<String> note) {
        results("notes").add(note.getPayload() + " " + note.unwrap(Map.class).get("region"));
        return note.ack();
    }

    private BlockingQueue<Object> results(String step) {
        return results.computeIfAbsent(step, first -> new LinkedBlockingQueue<>(100));
    }

    /** Runs a step, and returns its results. */
    public List<Object> run(String step) throws InterruptedException {
        int expected = 1;
        switch (step) {
            case "orders" -> {
                for (expected = 0; expected < 3; ) {
                    placed.send(new Order(++expected));
                }
            }
            case "bytes" -> scanned.send(new byte[] {0, -1});
            case "stream" -> {
                lists.findFirst().run().thenAccept(first -> results(step).add(first.orElseThrow()));
                listed.send(List.of("a", "b"));
            }
            case "denied" -> {
                for (expected = 0; expected < 2; expected++) {
                    secret.send("text")
                            .whenComplete(
                                    (none, failure) ->
                                            results(step)
                                                    .add(
                                                            String.valueOf(failure)
                                                                    .replaceAll(
                                                                            "(?s).*(MPREG-\\d+).*",
                                                                            "$1")));
                }
            }
            default -> {}
        }
        List<Object> all = new ArrayList<>();
        while (all.size() < expected) {
            all.add(results(step).poll(60, TimeUnit.SECONDS));
        }
        return all;
    }
}
