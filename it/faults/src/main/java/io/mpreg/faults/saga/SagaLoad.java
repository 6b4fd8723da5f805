package io.mpreg.faults.saga;

import static io.mpreg.faults.saga.SagaScript.ENDS;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.workflow.EndTarget;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.api.workflow.WorkflowStatus;
import io.mpreg.api.workflow.WorkflowStatus.CallState;
import io.mpreg.bench.Await;
import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.client.RemoteOptions;
import io.mpreg.faults.load.FlowArrivals;
import io.mpreg.faults.rig.Rig;
import io.mpreg.faults.rig.RigNode;
import io.mpreg.faults.saga.steps.SagaLog;
import io.mpreg.history.SagaEntry;
import io.mpreg.history.SagaEntry.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The clients of the sagas, one for each node of a rig. They submit, publish the awaited events,
 * ask for the status of open sagas and consume the ends, and log what they learn.
 */
final class SagaLoad implements AutoCloseable {

    private static final long REPEAT_MS = 250;
    private static final long STATUS_PAUSE_MS = 30;
    private static final int MAX_EVENT_DELAY_MS = 5_000;

    /** The time without any end after which the open sagas count as unfinished. */
    private static final Duration QUIET = Duration.ofSeconds(90);

    private final Rig rig;
    private final SagaLog log;
    private final List<RemoteMpregClient> clients = new ArrayList<>();
    private final ScheduledExecutorService threads;
    private final Set<String> released = ConcurrentHashMap.newKeySet();
    private final Set<String> announced = ConcurrentHashMap.newKeySet();

    /** The sagas whose status is asked for in turn, until their ends are announced. */
    private final Queue<String> watched = new ConcurrentLinkedQueue<>();

    private final AtomicInteger confirmed = new AtomicInteger();
    private final AtomicInteger repeated = new AtomicInteger();
    private volatile String runner = "";
    private volatile String lastError = "none";
    private volatile @Nullable Throwable failure;

    SagaLoad(Rig rig, SagaLog log) {
        this.rig = rig;
        this.log = log;
        // A question for a status blocks its thread while its node is away.
        threads = Executors.newScheduledThreadPool(2 * rig.nodes().size());
    }

    /** Connects to a whole cluster, and creates the queue of the ends. */
    void start(int replicas) {
        for (RigNode node : rig.nodes()) {
            String url = node.spec().webSocket();

            RemoteMpregClient client =
                    MpregClients.connect(RemoteOptions.to(url, rig.next(node).spec().webSocket()));
            clients.add(client);
            client.queues()
                    .create(QueueSpec.builder(ENDS).replicas(replicas).maxRetries(1_000).build());
            client.queues().bind(QueueBinding.of(ENDS, ENDS));
            client.queues().consume(ENDS, Payload.class, this::receive);
            later(0, () -> watch(client));
        }
    }

    /** Submits sagas evenly over a time, through all clients. */
    void release(List<SagaScript> sagas, Duration time) {
        for (int i = 0; i < sagas.size(); i++) {
            SagaScript saga = sagas.get(i);
            RemoteMpregClient client = clients.get(i % clients.size());
            released.add(saga.id());
            later(
                    time.toMillis() * i / sagas.size(),
                    () ->
                            insist(
                                    () -> client.rpc().submitAsync(saga.request()),
                                    () -> confirm(saga)));
        }
    }

    /**
     * Submits a request through the client of a number after some milliseconds, until it is
     * confirmed.
     */
    void submit(int client, long millis, RpcRequest request) {
        later(
                millis,
                () ->
                        insist(
                                () ->
                                        clients.get(client % clients.size())
                                                .rpc()
                                                .submitAsync(request),
                                () -> {}));
    }

    /** Returns the final state of a request; empty while it is open or out of reach. */
    Optional<WorkflowState> endOf(String id) {
        try {
            return clients.get(0).rpc().result(id).map(RpcResult::state);
        } catch (MpregException away) {
            return Optional.empty();
        }
    }

    private void confirm(SagaScript saga) {
        log.append(SagaEntry.of(Kind.CONFIRMED, saga.id()));
        confirmed.incrementAndGet();
        watched.add(saga.id());
        if (saga.awaitsEvent()) {
            later(ThreadLocalRandom.current().nextInt(MAX_EVENT_DELAY_MS), () -> pay(saga.id()));
        }
    }

    /* One confirmed publication has to be enough, at whichever node. */
    private void pay(String id) {
        log.append(new SagaEntry(Kind.DONE, id, SagaScript.PAID, id));
        Publication event =
                Publication.on(SagaScript.topic(id)).payload(id).guarantee(Guarantee.AT_LEAST_ONCE);
        RemoteMpregClient client = clients.get(ThreadLocalRandom.current().nextInt(clients.size()));
        insist(() -> client.topics().publishAsync(event), () -> {});
    }

    /** Repeats a request until it is confirmed. One that is refused as wrong fails the load. */
    private void insist(Supplier<CompletionStage<?>> request, Runnable then) {
        var unused =
                request.get()
                        .whenComplete(
                                (reply, error) -> {
                                    Throwable cause =
                                            error instanceof CompletionException
                                                    ? error.getCause()
                                                    : error;
                                    if (cause == null) {
                                        later(0, then);
                                    } else if (cause instanceof MpregRequestException) {
                                        failure = cause;
                                    } else {
                                        lastError = String.valueOf(cause.getMessage());
                                        repeated.incrementAndGet();
                                        later(REPEAT_MS, () -> insist(request, then));
                                    }
                                });
    }

    private void later(long millis, Runnable task) {
        var unused =
                threads.schedule(
                        () -> {
                            try {
                                task.run();
                            } catch (RuntimeException e) {
                                failure = e;
                            }
                        },
                        millis,
                        TimeUnit.MILLISECONDS);
    }

    private void watch(RemoteMpregClient client) {
        String id = watched.poll();
        while (id != null && announced.contains(id)) {
            id = watched.poll();
        }
        if (id != null) {
            try {
                client.rpc().status(id).ifPresent(this::shown);
            } catch (MpregRequestException e) {
                failure = e;
            } catch (MpregException e) {
                lastError = String.valueOf(e.getMessage());
            }
            watched.add(id);
        }
        later(STATUS_PAUSE_MS, () -> watch(client));
    }

    private void shown(WorkflowStatus status) {
        String id = status.info().requestId();
        runner = status.info().node();
        for (WorkflowStatus.Step step : status.steps()) {
            if (step.call().state() == CallState.SUCCEEDED) {
                log.append(new SagaEntry(Kind.SHOWN, id, step.name(), ""));
            }
            if (step.compensation().filter(c -> c.state() == CallState.SUCCEEDED).isPresent()) {
                log.append(new SagaEntry(Kind.SHOWN, id, step.name() + SagaEntry.UNDO, ""));
            }
        }
    }

    private void receive(Delivery<Payload> delivery) {
        String id = delivery.headers().get(EndTarget.REQUEST).orElse("");
        String state = delivery.headers().get(EndTarget.STATE).orElse("");
        log.append(new SagaEntry(Kind.ANNOUNCED, id, delivery.messageId().toString(), state));
        announced.add(id);
        var unused =
                delivery.ack()
                        .thenAccept(
                                counted -> {
                                    if (counted) {
                                        log.append(SagaEntry.of(Kind.ACKNOWLEDGED, id));
                                    }
                                });
    }

    /** Returns the node that has run the saga whose status was seen last. */
    Optional<RigNode> runner() {
        return rig.nodes().stream().filter(node -> node.id().equals(runner)).findFirst();
    }

    int confirmed() {
        return confirmed.get();
    }

    int announced() {
        return announced.size();
    }

    /** Returns the number of submissions and publications that had to be repeated. */
    int repeated() {
        return repeated.get();
    }

    private int open() {
        if (failure != null) {
            throw new IllegalStateException("the load has failed: " + failure, failure);
        }
        return released.size() - announced.size();
    }

    /** Waits until at most so many of the released sagas are open. */
    void awaitOpen(int most) throws InterruptedException {
        Await.until(
                () -> "the end of " + open() + " sagas; the last error: " + lastError,
                () -> open() <= most);
    }

    /**
     * Waits for the last ends on a whole cluster, and logs all results.
     *
     * @return the queue of the ends with its messages, if it does not become empty
     */
    Map<String, String> finish() throws InterruptedException {
        FlowArrivals.await(QUIET, this::open);
        List.copyOf(released).parallelStream().forEach(this::logResult);
        return FlowArrivals.awaitEmpty(rig.nodes().get(0), ENDS);
    }

    private void logResult(String id) {
        clients.get(Math.floorMod(id.hashCode(), clients.size()))
                .rpc()
                .result(id)
                .map(result -> new SagaEntry(Kind.ENDED, id, "", result.state().name()))
                .ifPresent(log::append);
    }

    /** Describes some of the sagas whose ends have not been announced. */
    List<String> describeOpen(int limit) {
        return released.stream()
                .filter(id -> !announced.contains(id))
                .limit(limit)
                .map(this::describe)
                .toList();
    }

    private String describe(String id) {
        try {
            return id + " is open: " + clients.get(0).rpc().status(id);
        } catch (MpregException e) {
            return id + " is open: " + e;
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
        clients.forEach(RemoteMpregClient::close);
    }
}
