package io.mpreg.it.probe.transactions;

import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.Sender;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.api.queue.MpregQueue;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.workflow.Flow;
import io.mpreg.api.workflow.Signal;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Each operation that depends on the caller's transaction, and some that do not, with their
 * effects.
 */
@ApplicationScoped
public class Operations {
    private static final String QUEUE = "phases";
    private static final Signal<String> GO = Signal.of("go", String.class);

    /** The ways in which an operation depends on a transaction. */
    public enum Rule {
        /** It waits for the commit, and is refused if there can be none. */
        JOINS,
        /** It has a lasting effect only with a commit, and is never refused. */
        FOLLOWS,
        IMMEDIATE
    }

    /** An operation. Its three functions take a name that is used once. */
    private record Operation(
            String name,
            Rule rule,
            Consumer<String> setUp,
            Consumer<String> act,
            Predicate<String> hasActed) {}

    @Inject MpregClient mpreg;

    @Inject
    @MpregQueue(QUEUE)
    Sender<String> sender;

    private final Map<String, String> refusals = new ConcurrentHashMap<>();

    private List<Operation> all() {
        List<Operation> all = new ArrayList<>();
        Map.<String, Consumer<String>>of(
                        "Sender.send", n -> sender.send(n),
                        "QueueClient.send", n -> mpreg.queues().send(QUEUE, n),
                        "QueueClient.sendAsync",
                                n -> end(mpreg.queues().sendAsync(QUEUE, QueueMessage.of(n))),
                        "QueueClient.sendVia", n -> mpreg.queues().sendVia(QUEUE, n),
                        "QueueClient.sendMessageVia",
                                n -> mpreg.queues().sendMessageVia(QUEUE, QueueMessage.of(n)),
                        "QueueClient.sendViaAsync",
                                n ->
                                        end(
                                                mpreg.queues()
                                                        .sendViaAsync(
                                                                QUEUE,
                                                                QueueMessage.of(n),
                                                                SendStrategy.FANOUT_ALL)),
                        "TopicClient.publish", n -> mpreg.topics().publish(QUEUE, n),
                        "TopicClient.publishAsync",
                                n ->
                                        end(
                                                mpreg.topics()
                                                        .publishAsync(
                                                                Publication.on(QUEUE).payload(n))),
                        "TopicClient.publishUnconfirmed",
                                n ->
                                        mpreg.topics()
                                                .publishUnconfirmed(
                                                        Publication.on(QUEUE).payload(n)))
                .forEach(
                        (name, send) ->
                                all.add(
                                        new Operation(
                                                name,
                                                Rule.JOINS,
                                                n -> {},
                                                send,
                                                this::hasArrived)));
        Map.<String, Consumer<String>>of(
                        "RpcClient.submit", n -> mpreg.rpc().submit(waiting(n).request()),
                        "RpcClient.submitAsync",
                                n -> end(mpreg.rpc().submitAsync(waiting(n).request())),
                        "Flow.start", n -> waiting(n).start())
                .forEach(
                        (name, start) ->
                                all.add(
                                        new Operation(
                                                name,
                                                Rule.JOINS,
                                                n -> {},
                                                start,
                                                n -> mpreg.rpc().status(n).isPresent())));
        Map.<String, Consumer<String>>of(
                        "RpcClient.signal", n -> mpreg.rpc().signal(n, GO.name(), ""),
                        "WorkflowClient.signal", n -> mpreg.workflows().signal(n, GO, ""),
                        "RpcClient.cancel", n -> mpreg.rpc().cancel(n))
                .forEach(
                        (name, end) ->
                                all.add(
                                        new Operation(
                                                name,
                                                Rule.JOINS,
                                                n -> waiting(n).start(),
                                                end,
                                                this::hasEnded)));
        Consumer<String> fill =
                n -> cache().put(n, 1, PutOptions.NONE.tags(n).dependsOn(n + "-input"));
        Map.<String, Consumer<String>>of(
                        "CacheClient.invalidate", n -> cache().invalidate(n),
                        "CacheClient.invalidatePattern", n -> cache().invalidatePattern(n),
                        "CacheClient.invalidateTag", n -> cache().invalidateTag(n),
                        "CacheClient.invalidateDependency",
                                n -> cache().invalidateDependency(n + "-input"))
                .forEach(
                        (name, drop) ->
                                all.add(
                                        new Operation(
                                                name,
                                                Rule.FOLLOWS,
                                                fill,
                                                drop,
                                                n -> !cache().contains(n))));
        Map.<String, Consumer<String>>of(
                        "CacheClient.put", n -> cache().put(n, 1),
                        "CacheClient.putAll", n -> cache().putAll(Map.of(n, 1), PutOptions.NONE),
                        "CacheClient.getOrLoad",
                                n -> cache().getOrLoad(n, Integer.class, key -> 1, PutOptions.NONE),
                        "CacheClient.getOrLoadAll",
                                n ->
                                        cache().getOrLoadAll(
                                                        List.of(n),
                                                        Integer.class,
                                                        key -> 1,
                                                        PutOptions.NONE),
                        "CacheClient.getOrReserve",
                                n ->
                                        cache().getOrReserve(n, PutOptions.NONE)
                                                .reservation()
                                                .orElseThrow()
                                                .keep(1))
                .forEach(
                        (name, store) ->
                                all.add(
                                        new Operation(
                                                name,
                                                Rule.FOLLOWS,
                                                n -> {},
                                                store,
                                                n -> cache().contains(n))));
        all.add(
                new Operation(
                        "CacheClient.remove",
                        Rule.IMMEDIATE,
                        fill,
                        n -> cache().remove(n),
                        n -> !cache().contains(n)));
        all.add(
                new Operation(
                        "CounterClient.add",
                        Rule.IMMEDIATE,
                        n -> {},
                        n -> mpreg.counters().add(n, 1),
                        n -> mpreg.counters().get(n) == 1));
        all.add(
                new Operation(
                        "RpcClient.skip",
                        Rule.IMMEDIATE,
                        n ->
                                mpreg.rpc()
                                        .submit(
                                                RpcRequest.of(
                                                                Command.of("late", "mpreg.echo", 1)
                                                                        .delay(Duration.ofDays(1)))
                                                        .requestId(n)),
                        n -> mpreg.rpc().skip(n, "late"),
                        this::hasEnded));
        return all;
    }

    private CacheClient cache() {
        return mpreg.cache(QUEUE);
    }

    private Flow waiting(String id) {
        Flow flow = mpreg.workflows().define(QUEUE, id);
        flow.await(GO, Duration.ofDays(1));
        return flow;
    }

    private boolean hasEnded(String workflow) {
        return mpreg.rpc().status(workflow).orElseThrow().state().isFinal();
    }

    private boolean hasArrived(String name) {
        return mpreg.queues().browse(QUEUE, 100).stream()
                .anyMatch(one -> one.payload().text().contains(name));
    }

    private static void end(CompletionStage<?> stage) {
        try {
            stage.toCompletableFuture().join();
        } catch (CompletionException e) {
            throw (MpregException) e.getCause();
        }
    }

    /** Returns the names of the operations that are not immediate. */
    public static List<String> dependent() {
        return new Operations()
                .all().stream()
                        .filter(one -> one.rule != Rule.IMMEDIATE)
                        .map(Operation::name)
                        .toList();
    }

    private static String name(String id, Operation operation) {
        return id + "-" + operation.name.replace('.', '-') + "-";
    }

    /** Creates what the operations act on, outside a transaction. */
    public void setUp(String id) {
        refusals.clear();
        mpreg.queues().create(QueueSpec.named(QUEUE));
        mpreg.queues().bind(QueueBinding.of(QUEUE, QUEUE).all(true));
        mpreg.queues().purge(QUEUE);
        all().forEach(operation -> operation.setUp.accept(name(id, operation)));
    }

    /** Calls all operations. */
    public void act(String id) {
        for (Operation operation : all()) {
            try {
                operation.act.accept(name(id, operation));
            } catch (MpregException e) {
                refusals.put(operation.name, e.code().id());
            }
        }
    }

    /**
     * Returns a line for each operation: its name, its rule, and {@code done}, {@code dropped} or
     * the code of its refusal.
     */
    public String outcomes(String id) {
        return all().stream()
                .map(
                        one ->
                                one.name
                                        + " "
                                        + one.rule
                                        + " "
                                        + (one.hasActed.test(name(id, one))
                                                ? "done"
                                                : refusals.getOrDefault(one.name, "dropped")))
                .collect(Collectors.joining("\n"));
    }
}
