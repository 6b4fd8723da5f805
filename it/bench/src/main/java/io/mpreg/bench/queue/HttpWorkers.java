package io.mpreg.bench.queue;

import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.RawPaths;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** A queue whose sender has a WebSocket, and whose workers poll over HTTP. */
final class HttpWorkers implements Broker {
    private static final int WORKERS = 4;
    private static final byte[] POLL = Json.write(Map.of("max", 100, "waitMs", 1_000));
    private static final RawPaths PAYLOADS = RawPaths.of("messages.payload");

    private final QueueClient sender;
    private final QueueMessage message;
    private final String queue;
    private final List<Thread> workers = new ArrayList<>();
    private volatile boolean closed;

    HttpWorkers(QueueClient sender, String node, int bytes, AtomicLong acknowledged) {
        this.sender = sender;
        this.message = MpregBroker.message(bytes);
        this.queue = node + "/mpreg/api/v1/queues/" + QueueSubject.HTTP;
        sender.create(QueueSpec.named(QueueSubject.HTTP));
        while (workers.size() < WORKERS) {
            workers.add(new Thread(() -> work(acknowledged), "http-worker"));
        }
        workers.forEach(Thread::start);
    }

    private void work(AtomicLong acknowledged) {
        try {
            while (!closed) {
                List<String> receipts =
                        post("/receive", POLL).objects("messages").stream()
                                .map(one -> one.text("receipt"))
                                .toList();
                if (!receipts.isEmpty()) {
                    acknowledged.addAndGet(
                            post("/ack", Json.write(Map.of("receipts", receipts)))
                                    .whole("succeeded"));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Fields post(String action, byte[] body) throws IOException {
        URLConnection request = URI.create(queue + action).toURL().openConnection();
        request.setDoOutput(true);
        request.getOutputStream().write(body);
        try (InputStream response = request.getInputStream()) {
            return Fields.of(Json.message(response.readAllBytes(), PAYLOADS));
        }
    }

    @Override
    public void send(Confirmation confirmation) {
        MpregBroker.send(sender, QueueSubject.HTTP, message, confirmation);
    }

    @Override
    public void close() throws InterruptedException {
        closed = true;
        for (Thread worker : workers) {
            worker.join();
        }
    }
}
