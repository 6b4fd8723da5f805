package io.mpreg.faults.load;

import io.mpreg.api.Payload;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.QueueStats;
import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.client.RemoteOptions;
import io.mpreg.faults.rig.Rig;
import io.mpreg.history.DeliveryAudit;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Sends with ordering keys to replicated queues, and their consumers, on Java clients. Each client
 * knows another pair of nodes, so that they never all use one; none repeats a send. A node that is
 * cut off gets sends too, and must not confirm them.
 */
public final class ReplicatedFlow implements RecordedFlow {
    /** Names that fall into different groups, so that most faults meet a leader. */
    private static final List<String> QUEUES = List.of("audited.0", "audited.1", "audited.2");

    private static final int KEYS = 8;
    private static final int WINDOW = 32;
    private static final int BYTES = 1024;

    private final Rig rig;
    private final DeliveryAudit audit;
    private final Random random;
    private final List<Receiver> lasting;
    private final List<Sender> senders = new ArrayList<>();
    private final List<Receiver> inUse = new CopyOnWriteArrayList<>();
    private final List<String> failures = new ArrayList<>();

    /** The times of each queue's last confirmation and last acknowledgement. */
    private final Map<String, Long> lastProgress = new HashMap<>();

    private final Map<Step, Long> longestGaps = new HashMap<>();

    /** The progress of a message whose stalls are measured. */
    public enum Step {
        CONFIRMATION,
        ACKNOWLEDGEMENT
    }

    private record Sender(String name, RemoteMpregClient client, Semaphore window) {}

    public ReplicatedFlow(Rig rig, DeliveryAudit audit, long seed) {
        this.rig = rig;
        this.audit = audit;
        this.random = new Random(seed);
        lasting = QUEUES.stream().map(name -> Receiver.queue(name, rig.plan().replicas())).toList();
    }

    @Override
    public void create(AuditedClient unused) {
        for (var node : rig.nodes()) {
            String[] urls =
                    Stream.of(node, rig.next(node))
                            .map(one -> one.spec().webSocket())
                            .distinct()
                            .toArray(String[]::new);
            senders.add(
                    new Sender(
                            "client of " + node,
                            MpregClients.connect(RemoteOptions.to(urls)),
                            new Semaphore(WINDOW)));
        }
        lasting.forEach(this::add);
    }

    /** Returns whether a node confirms a send to each of the replicated queues. */
    public static boolean confirmsAt(AuditedClient client, int replicas) {
        return QUEUES.stream()
                .allMatch(name -> client.send(List.of(Receiver.queue(name, replicas))).join());
    }

    /** Creates a queue, and lets all clients send and consume. */
    public void add(Receiver queue) {
        int replicas = queue.replicated() ? rig.plan().replicas() : 1;
        QueueSpec spec =
                QueueSpec.builder(queue.name()).replicas(replicas).maxRetries(1_000).build();
        for (Sender sender : senders) {
            sender.client.queues().create(spec);
            sender.client.queues().consume(queue.name(), Payload.class, this::receive);
        }
        inUse.add(queue);
    }

    /** Deletes an added queue if it is empty, and returns whether it was. The load must rest. */
    public boolean removeIfEmpty(Receiver queue) {
        inUse.remove(queue);
        var queues = senders.get(0).client.queues();
        QueueStats stats = queues.info(queue.name()).orElseThrow().stats();
        return stats.depth() + stats.inFlight() == 0 && queues.delete(queue.name());
    }

    @Override
    public List<Receiver> receivers() {
        return lasting;
    }

    @Override
    public void send(List<AuditedClient> clients) {
        List<Receiver> queues = List.copyOf(inUse);
        for (Sender sender : senders) {
            if (sender.window.tryAcquire()) {
                var unused =
                        send(sender, queues.get(random.nextInt(queues.size())))
                                .thenRun(sender.window::release);
            }
        }
        for (AuditedClient client : clients) {
            Receiver queue = lasting.get(random.nextInt(lasting.size()));
            if (client.node().isIsolated() && client.hasRoom(queue.name())) {
                var unused = client.sendInOrder(queue, "k0", Map.of());
            }
        }
    }

    private CompletableFuture<?> send(Sender sender, Receiver queue) {
        String key = "k" + random.nextInt(KEYS);
        int number = audit.sending(List.of(queue.label()), sender.name, key);
        Payload payload =
                new Payload(
                        "text/plain",
                        (number + " ".repeat(BYTES)).getBytes(StandardCharsets.US_ASCII));
        return sender.client
                .queues()
                .sendAsync(queue.name(), QueueMessage.of(payload).orderingKey(key))
                .toCompletableFuture()
                .handle(
                        (receipt, failure) -> {
                            if (failure == null) {
                                audit.confirmed(number);
                                progress(Step.CONFIRMATION, queue.name());
                            } else {
                                failed(failure);
                            }
                            return failure == null;
                        });
    }

    private void receive(Delivery<Payload> delivery) {
        String text = new String(delivery.payload().bytes(), StandardCharsets.US_ASCII);
        int number = Integer.parseInt(text.strip());
        audit.delivered(delivery.queue(), number, delivery.messageId().toString());
        var unused =
                delivery.ack()
                        .thenAccept(
                                settled -> {
                                    if (settled) {
                                        audit.acknowledged(delivery.queue(), number);
                                        progress(Step.ACKNOWLEDGEMENT, delivery.queue());
                                    }
                                });
    }

    private synchronized void failed(Throwable failure) {
        failures.add(String.valueOf(failure.getMessage()));
    }

    private synchronized void progress(Step step, String queue) {
        long now = System.nanoTime();
        Long last = lastProgress.put(step + " " + queue, now);
        longestGaps.merge(step, now - Objects.requireNonNullElse(last, now), Math::max);
    }

    @Override
    public boolean flowsSince(int number) {
        return lasting.stream().allMatch(queue -> audit.newestReceived(queue.label()) >= number);
    }

    @Override
    public boolean isIdle() {
        return senders.stream().allMatch(sender -> sender.window.availablePermits() == WINDOW);
    }

    /** Returns the longest time since the last call in which a queue has not made a step. */
    public synchronized long takeStallMillis(Step step) {
        return TimeUnit.NANOSECONDS.toMillis(
                Objects.requireNonNullElse(longestGaps.remove(step), 0L));
    }

    /** Forgets the stalls so far, such as a rest of the load. */
    public synchronized void forgetStalls() {
        lastProgress.clear();
        longestGaps.clear();
    }

    /** Returns the errors of the Java clients' sends that have failed since the last call. */
    public synchronized List<String> takeFailures() {
        List<String> all = List.copyOf(failures);
        failures.clear();
        return all;
    }

    @Override
    public void close() {
        senders.forEach(sender -> sender.client.close());
    }
}
