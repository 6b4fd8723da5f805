package io.mpreg.bench.partition;

import io.mpreg.api.MpregClient;
import io.mpreg.api.Payload;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.QueueStats;
import io.mpreg.api.replica.ReplicaGroup;
import io.mpreg.bench.server.NodeSpec;
import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.client.RemoteOptions;
import io.mpreg.history.QueueAudit;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Paced senders and acknowledging consumers on replicated queues. Each client knows another pair of
 * nodes, so that they never all use one; none repeats a send.
 */
final class AuditedLoad implements AutoCloseable {
    /** Names that fall into different groups, so that most kills meet a leader. */
    static final List<String> QUEUES = List.of("audited.0", "audited.1", "audited.2");

    private static final int KEYS = 8;
    private static final int WINDOW = 32;
    private static final int BYTES = 1024;

    final QueueAudit audit = new QueueAudit();

    private final List<RemoteMpregClient> clients = new ArrayList<>();
    private final List<Sender> senders = new CopyOnWriteArrayList<>();
    private final Set<String> ended = ConcurrentHashMap.newKeySet();
    private final ScheduledExecutorService pace = Executors.newSingleThreadScheduledExecutor();
    private final List<String> failures = new ArrayList<>();

    /** The times of each queue's last confirmation and last acknowledgement. */
    private final Map<String, Long> lastProgress = new HashMap<>();

    private final Map<String, Long> longestGaps = new HashMap<>();

    private record Sender(RemoteMpregClient client, String queue, Semaphore window) {}

    void start(List<NodeSpec> specs, int perSecond, Random random) {
        List<String> urls = new ArrayList<>(specs.stream().map(NodeSpec::webSocket).toList());
        while (clients.size() < urls.size()) {
            clients.add(MpregClients.connect(RemoteOptions.to(urls.get(0), urls.get(1))));
            Collections.rotate(urls, -1);
        }
        QUEUES.forEach(queue -> add(queue, specs.size()));
        var unused =
                pace.scheduleWithFixedDelay(
                        () -> sendOne(random), 0, 1_000_000 / perSecond, TimeUnit.MICROSECONDS);
    }

    /** Creates a queue, and lets all clients send and consume. */
    void add(String queue, int replicas) {
        for (RemoteMpregClient client : clients) {
            client.queues()
                    .create(QueueSpec.builder(queue).replicas(replicas).maxRetries(1_000).build());
            client.queues().consume(queue, Payload.class, this::receive);
            senders.add(new Sender(client, queue, new Semaphore(WINDOW)));
        }
    }

    private void sendOne(Random random) {
        Sender sender = senders.get(random.nextInt(senders.size()));
        if (sender.window.tryAcquire()) {
            CompletableFuture<Boolean> sent =
                    ended.contains(sender.queue)
                            ? CompletableFuture.completedFuture(false)
                            : send(
                                    sender.client,
                                    "client " + clients.indexOf(sender.client),
                                    sender.queue,
                                    random.nextInt(KEYS));
            var unused = sent.thenRun(sender.window::release);
        }
    }

    /** Sends a message; the result tells whether it was confirmed. */
    CompletableFuture<Boolean> send(MpregClient client, String sender, String queue, int key) {
        int number = audit.sending(sender, queue + "/" + key);
        Payload payload =
                new Payload(
                        "application/octet-stream",
                        ByteBuffer.allocate(BYTES).putInt(number).array());
        return client.queues()
                .sendAsync(queue, QueueMessage.of(payload).orderingKey("k" + key))
                .toCompletableFuture()
                .handle(
                        (receipt, failure) -> {
                            if (failure == null) {
                                audit.confirmed(number);
                                progress("sent", queue);
                            } else {
                                failed(failure);
                            }
                            return failure == null;
                        });
    }

    private void receive(Delivery<Payload> delivery) {
        int number = ByteBuffer.wrap(delivery.payload().bytes()).getInt();
        audit.delivered(number);
        var unused =
                delivery.ack()
                        .thenAccept(
                                settled -> {
                                    if (settled) {
                                        audit.acknowledged(number);
                                        progress("acknowledged", delivery.queue());
                                    }
                                });
    }

    private synchronized void failed(Throwable failure) {
        failures.add(String.valueOf(failure.getMessage()));
    }

    private synchronized void progress(String what, String queue) {
        long now = System.nanoTime();
        longestGaps.merge(
                what,
                now - Objects.requireNonNullElse(lastProgress.put(what + " " + queue, now), now),
                Math::max);
    }

    /** Returns whether every queue has confirmed a send and an acknowledgement since a time. */
    synchronized boolean flowsSince(long nanos) {
        return QUEUES.stream()
                .flatMap(queue -> Stream.of("sent " + queue, "acknowledged " + queue))
                .allMatch(what -> lastProgress.getOrDefault(what, nanos) - nanos > 0);
    }

    /**
     * Returns the longest time since the last call in which a queue had no message {@code sent}, or
     * none {@code acknowledged}.
     */
    synchronized long takeStallMillis(String what) {
        return TimeUnit.NANOSECONDS.toMillis(
                Objects.requireNonNullElse(longestGaps.remove(what), 0L));
    }

    /** Returns the errors of the sends that have failed since the last call. */
    synchronized List<String> takeFailures() {
        List<String> all = List.copyOf(failures);
        failures.clear();
        return all;
    }

    List<ReplicaGroup> groups() {
        return clients.get(0).replicas().groups();
    }

    /** Ends the sends to a queue, and returns whether all its messages are acknowledged. */
    boolean drain(String queue) {
        ended.add(queue);
        if (senders.stream()
                .anyMatch(
                        one -> one.queue.equals(queue) && one.window.availablePermits() < WINDOW)) {
            return false;
        }
        QueueStats stats = clients.get(0).queues().info(queue).orElseThrow().stats();
        return stats.depth() + stats.inFlight() == 0;
    }

    void delete(String queue) {
        clients.get(0).queues().delete(queue);
    }

    @Override
    public void close() {
        pace.shutdown();
        clients.forEach(RemoteMpregClient::close);
    }
}
