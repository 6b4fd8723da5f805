package io.mpreg.bench.partition;

import io.mpreg.api.MpregClient;
import io.mpreg.api.Payload;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Paced senders and acknowledging consumers on replicated queues. Each client begins at another
 * node and knows all URLs; none repeats a send.
 */
final class AuditedLoad implements AutoCloseable {
    /** Names that fall into different groups, so that most kills meet a leader. */
    static final List<String> QUEUES = List.of("audited.0", "audited.1", "audited.2");

    private static final int KEYS = 8;
    private static final int WINDOW = 32;
    private static final int BYTES = 1024;

    final QueueAudit audit = new QueueAudit();

    private final List<RemoteMpregClient> clients = new ArrayList<>();
    private final List<Semaphore> windows = new ArrayList<>();
    private final ScheduledExecutorService pace = Executors.newSingleThreadScheduledExecutor();
    private final List<String> failures = new ArrayList<>();

    /** The times of each queue's last confirmation and last acknowledgement. */
    private final Map<String, Long> lastProgress = new HashMap<>();

    private long longestGap;

    void start(List<NodeSpec> specs, int perSecond, Random random) {
        List<String> urls = new ArrayList<>(specs.stream().map(NodeSpec::webSocket).toList());
        List<Runnable> senders = new ArrayList<>();
        for (NodeSpec spec : specs) {
            RemoteMpregClient client =
                    MpregClients.connect(RemoteOptions.to(urls.toArray(String[]::new)));
            clients.add(client);
            Collections.rotate(urls, -1);
            for (String queue : QUEUES) {
                client.queues()
                        .create(
                                QueueSpec.builder(queue)
                                        .replicas(specs.size())
                                        .maxRetries(1_000)
                                        .build());
                client.queues().consume(queue, Payload.class, this::receive);
                Semaphore window = new Semaphore(WINDOW);
                windows.add(window);
                senders.add(
                        () -> {
                            if (window.tryAcquire()) {
                                var unused =
                                        send(client, spec.node(), queue, random.nextInt(KEYS))
                                                .thenRun(window::release);
                            }
                        });
            }
        }
        var unused =
                pace.scheduleWithFixedDelay(
                        () -> senders.get(random.nextInt(senders.size())).run(),
                        0,
                        1_000_000 / perSecond,
                        TimeUnit.MICROSECONDS);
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
                                progress("sent " + queue);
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
                                        progress("acknowledged " + delivery.queue());
                                    }
                                });
    }

    private synchronized void failed(Throwable failure) {
        failures.add(String.valueOf(failure.getMessage()));
    }

    private synchronized void progress(String what) {
        long now = System.nanoTime();
        longestGap =
                Math.max(
                        longestGap,
                        now - Objects.requireNonNullElse(lastProgress.put(what, now), now));
    }

    /** Returns whether every queue has confirmed a send and an acknowledgement since a time. */
    synchronized boolean flowsSince(long nanos) {
        return lastProgress.values().stream().filter(last -> last - nanos > 0).count()
                == 2L * QUEUES.size();
    }

    /**
     * Returns the longest time since the last call in which a queue confirmed no send, or no
     * acknowledgement.
     */
    synchronized long takeStallMillis() {
        long millis = TimeUnit.NANOSECONDS.toMillis(longestGap);
        longestGap = 0;
        return millis;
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

    void stopSending() {
        pace.shutdown();
    }

    boolean isDrained() {
        return pace.isTerminated()
                && windows.stream().allMatch(window -> window.availablePermits() == WINDOW)
                && QUEUES.stream()
                        .map(queue -> clients.get(0).queues().info(queue).orElseThrow().stats())
                        .allMatch(stats -> stats.depth() + stats.inFlight() == 0);
    }

    @Override
    public void close() {
        stopSending();
        clients.forEach(RemoteMpregClient::close);
    }
}
