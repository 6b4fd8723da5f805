package io.mpreg.adapters;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.topic.Publication;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * One method of the table on one server, for the time of one column. It holds the method's calls.
 */
final class Cell implements AutoCloseable {

    static final Duration PATIENCE = Duration.ofSeconds(Integer.getInteger("patience", 60));

    private static final AtomicInteger PAYLOADS = new AtomicInteger();

    final AdapterServer server;
    final Row row;
    final String name;

    private final BlockingQueue<Switchboard.Call> calls;
    private final List<Switchboard.Call> open = new ArrayList<>();

    Cell(AdapterServer server, Row row, String name) {
        this.server = server;
        this.row = row;
        this.name = name;
        calls = server.switchboard.hold(name);
    }

    /** Causes a call as the administrator; the stage ends with the call if its caller waits. */
    CompletionStage<?> cause() {
        return cause(server.client(), "call " + PAYLOADS.incrementAndGet());
    }

    CompletionStage<?> cause(MpregClient client, String payload) {
        return switch (row.way) {
            case QUEUE -> client.queues().sendAsync(name, QueueMessage.of(payload));
            case TOPIC ->
                    client.topics()
                            .publishAsync(
                                    Publication.on(name)
                                            .payload(payload)
                                            .guarantee(
                                                    row == Row.PERSISTENT
                                                            ? Guarantee.AT_LEAST_ONCE
                                                            : Guarantee.FIRE_AND_FORGET));
            case CALL -> client.rpc().callAsync(name, payload);
            case SCHEDULE -> {
                // The run before may not have been acknowledged yet.
                await().atMost(PATIENCE)
                        .ignoreExceptions()
                        .until(() -> client.schedules().run(name) != null);
                yield CompletableFuture.completedFuture(null);
            }
        };
    }

    /** Waits for the next call, which must have its application's context. */
    Switchboard.Call next() throws InterruptedException {
        Switchboard.Call call = calls.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        assertThat(call).as("a call beside %d others", open.size()).isNotNull();
        open.add(call);
        assertThat(call.faults()).isEqualTo("[]");
        return call;
    }

    /** Gives the next call an order. */
    void answer(String order) throws InterruptedException {
        Switchboard.Call call = next();
        open.remove(call);
        call.answer(order);
    }

    /** Gives all calls an order until a condition holds. */
    void answerUntil(String order, Callable<Boolean> condition) {
        await().atMost(PATIENCE)
                .until(
                        () -> {
                            while (!calls.isEmpty()) {
                                answer(order);
                            }
                            return condition.call();
                        });
    }

    /**
     * Causes calls with an order until a condition holds, because the first ones may get broken
     * connections.
     */
    void causeUntil(String order, Callable<Boolean> condition) {
        await().atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(500))
                .until(
                        () -> {
                            var unused = cause();
                            answer(order);
                            return condition.call();
                        });
    }

    /**
     * Causes calls until one arrives, because a publication or call may come before its receiver.
     */
    void causeUntilCalled() {
        await().atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptions()
                .until(
                        () -> {
                            if (calls.isEmpty()) {
                                var unused = cause();
                            }
                            return !calls.isEmpty();
                        });
    }

    /** Checks that exactly one order has left its row and its message, and no other anything. */
    void assertWrittenOnce(List<String> rows) {
        await().atMost(PATIENCE).ignoreExceptions().until(() -> sent().contains("\"commit\""));
        assertThat(sent()).containsExactly("\"commit\"");
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(server.written(name)).isEqualTo(rows));
    }

    /**
     * Returns the node's page of the method in both applications, which has the reason for a fault.
     */
    String listing() throws IOException {
        return server.get("/mpreg/api/v1/receivers?filter=" + row.method(name));
    }

    /** Returns the kind and state with which the node lists the method. */
    List<String> listed() throws IOException {

        return Fields.of(Json.parse(listing().getBytes(UTF_8))).objects("items").stream()
                .filter(item -> item.text("application").equals("table-" + name.substring(0, 3)))
                .map(item -> item.text("kind") + " " + item.text("state"))
                .toList();
    }

    private List<String> sent() {
        return server.client().queues().browse(name + ".out", 10).stream()
                .map(message -> message.payload().text())
                .toList();
    }

    @Override
    public void close() {
        open.forEach(call -> call.answer("ok"));
        server.switchboard.release(name);
    }
}
