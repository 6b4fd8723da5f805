package io.mpreg.faults.load;

import io.mpreg.bench.Await;
import io.mpreg.bench.UsageException;
import io.mpreg.faults.rig.Rig;
import io.mpreg.faults.rig.RigNode;
import io.mpreg.history.DeliveryAudit;
import io.mpreg.history.StreamAudit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Paced flows of messages through every node of a rig, recorded in an audit. Each node has a
 * connection from the first moment at which it accepts one, because a starting node is the most
 * likely to confirm on a guess.
 */
public final class RecordedLoad implements AutoCloseable {
    private static final int MAX_RATE = 100_000;
    private static final long REDIAL_MS = 100;

    private final Rig rig;
    private final DeliveryAudit audit;
    private final List<RecordedFlow> flows;
    private final long periodMicros;
    private final ScheduledExecutorService threads;
    private final Map<RigNode, AuditedClient> clients = new LinkedHashMap<>();
    private boolean resting;
    private boolean closed;
    private volatile @Nullable RuntimeException failure;

    /** The first number that was sent after the last rest. */
    private int sinceRest;

    /**
     * Prepares a load.
     *
     * @param rate the messages a second of each flow
     */
    public RecordedLoad(Rig rig, DeliveryAudit audit, List<RecordedFlow> flows, int rate) {
        checkRate(rate);
        this.rig = rig;
        this.audit = audit;
        this.flows = List.copyOf(flows);
        periodMicros = TimeUnit.SECONDS.toMicros(rig.nodes().size()) / rate;
        threads = Executors.newScheduledThreadPool(rig.nodes().size() + 1);
    }

    /** Refuses a rate that a load cannot have. */
    public static void checkRate(int rate) {
        if (rate < 1 || rate > MAX_RATE) {
            throw new UsageException("--set rate takes 1 to " + MAX_RATE + " messages a second");
        }
    }

    /** Returns the flows of every kind that a running rig can carry. */
    public static List<RecordedFlow> allFlows(Rig rig, DeliveryAudit audit, long seed) {
        List<RecordedFlow> flows = new ArrayList<>();
        flows.add(new PublicationFlow(audit));
        flows.add(new BroadcastFlow(rig, audit));
        flows.add(new JobFlow(rig, audit));
        flows.add(new ReplicatedFlow(rig, audit, seed));
        for (int replicas : new TreeSet<>(List.of(1, rig.plan().replicas()))) {
            flows.add(new StreamFlow(rig, audit, replicas, false, seed));
            flows.add(new StreamFlow(rig, audit, replicas, true, seed + replicas));
            flows.add(new NameFlow(rig, audit, replicas, seed));
        }
        if (rig.far().isPresent()) {
            flows.add(new FederatedFlow(rig, audit));
        }
        return flows;
    }

    /** Creates the queues and names on a whole cluster, and waits until all flows run. */
    public void start() throws InterruptedException {
        try (AuditedClient client = new AuditedClient(rig.nodes().get(0), audit)) {
            for (RecordedFlow flow : flows) {
                flow.create(client);
            }
        }
        for (RigNode node : rig.nodes()) {
            connect(node);
            repeat(() -> connect(node), TimeUnit.MILLISECONDS.toMicros(REDIAL_MS));
        }
        repeat(this::send, periodMicros);
        awaitTraffic();
    }

    private void repeat(Runnable task, long micros) {
        var unused =
                threads.scheduleWithFixedDelay(
                        () -> {
                            try {
                                task.run();
                            } catch (RuntimeException e) {
                                failure = e;
                            }
                        },
                        0,
                        micros,
                        TimeUnit.MICROSECONDS);
    }

    private void connect(RigNode node) {
        if (open().stream().noneMatch(client -> client.node().equals(node))) {
            try {
                latest(node).ifPresent(AuditedClient::close);
                adopt(new AuditedClient(node, audit));
            } catch (CompletionException e) {
                // The node is down; the next attempt follows.
            }
        }
    }

    private synchronized Optional<AuditedClient> latest(RigNode node) {
        return Optional.ofNullable(clients.get(node));
    }

    private synchronized void adopt(AuditedClient client) {
        if (closed) {
            client.close();
            return;
        }
        clients.put(client.node(), client);
        flows.forEach(flow -> flow.connected(client));
    }

    private synchronized List<AuditedClient> open() {
        return clients.values().stream().filter(AuditedClient::isOpen).toList();
    }

    /** Returns the latest client of a node. */
    public AuditedClient client(RigNode node) {
        return latest(node).orElseThrow();
    }

    private synchronized void send() {
        if (!resting) {
            List<AuditedClient> open = open();
            flows.forEach(flow -> flow.send(open));
        }
    }

    /** Tells that a fault is about to take the consumers of some nodes from their queues. */
    public synchronized void disturb(List<RigNode> nodes) {
        flows.forEach(RecordedFlow::beforeFault);
        nodes.forEach(node -> flows.forEach(flow -> flow.disturbed(node)));
    }

    /** Tells that the cluster is whole again, and waits until all flows run. */
    public void recover() throws InterruptedException {
        synchronized (this) {
            flows.forEach(RecordedFlow::recovered);
        }
        awaitTraffic();
    }

    /** Waits until each flow has delivered a message that is sent from now on. */
    public void awaitTraffic() throws InterruptedException {
        int number = audit.next();
        Await.until(
                () -> "traffic in " + stalled(number) + "; the last errors: " + lastFailures(),
                () -> stalled(number).isEmpty());
    }

    private synchronized List<String> stalled(int number) {
        if (failure != null) {
            throw new IllegalStateException("the load has failed: " + failure, failure);
        }
        return flows.stream()
                .filter(flow -> !flow.flowsSince(number))
                .map(RecordedFlow::name)
                .toList();
    }

    private List<String> lastFailures() {
        return open().stream().map(AuditedClient::lastFailure).toList();
    }

    /**
     * Stops sending until {@link #resume}, reads the durable names and streams at a node, and waits
     * for all confirmed messages. The cluster must be whole.
     */
    public void rest(RigNode reader) throws InterruptedException {
        synchronized (this) {
            resting = true;
        }
        Await.until(() -> "the answers to all sends", this::isIdle);
        List<Receiver> durables =
                flows.stream().flatMap(flow -> flow.absentNames().stream()).toList();
        try (AuditedClient client = new AuditedClient(reader, audit)) {
            durables.forEach(client::attach);
            FlowArrivals.await(
                    FlowArrivals.AFTER_FAULTS, () -> audit.missing(sinceRest, receiver -> true));
            // A message is done only after the subscriber's next pong.
            FlowArrivals.awaitEmpty(reader, NameFlow.QUEUES);
            durables.forEach(client::detach);
        }
        for (RecordedFlow flow : flows) {
            flow.rest(reader);
        }
        sinceRest = audit.next();
    }

    public synchronized void resume() {
        resting = false;
    }

    private synchronized boolean isIdle() {
        return open().stream().allMatch(AuditedClient::isIdle)
                && flows.stream().allMatch(RecordedFlow::isIdle);
    }

    private synchronized List<Receiver> receivers() {
        return flows.stream().flatMap(flow -> flow.receivers().stream()).toList();
    }

    /** Tells that a disk is gone, and with it perhaps the unreplicated messages since the rest. */
    public synchronized void diskLost() {
        flows.forEach(RecordedFlow::diskLost);
        Set<String> replicated =
                receivers().stream()
                        .filter(Receiver::replicated)
                        .map(Receiver::label)
                        .collect(Collectors.toSet());
        audit.diskLost(sinceRest, replicated);
    }

    /** Returns the number of messages with which subscribers have died. */
    public long unhandled() {
        return flows.stream().mapToLong(RecordedFlow::unhandled).sum();
    }

    /** Returns the audits of all streams. */
    public List<StreamAudit> streams() {
        return flows.stream().flatMap(flow -> flow.streams().stream()).toList();
    }

    @Override
    public void close() {
        threads.shutdownNow();
        synchronized (this) {
            closed = true;
            resting = true;
        }
        open().forEach(AuditedClient::close);
        flows.forEach(RecordedFlow::close);
    }
}
