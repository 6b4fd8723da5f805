package io.mpreg.faults.load;

import io.mpreg.bench.server.NodeProbe;
import io.mpreg.faults.rig.RigNode;
import io.mpreg.history.DeliveryAudit;
import io.mpreg.wire.Fields;
import io.mpreg.wire.bin.BlockCodec;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ObjIntConsumer;

/**
 * A client of one node, which records its sends, deliveries and acknowledgements in an audit. The
 * result of a send tells whether the node has confirmed it. Thread-safe.
 */
public final class AuditedClient implements AutoCloseable {
    private static final int WINDOW = 32;
    private static final Executor LATER =
            CompletableFuture.delayedExecutor(250, TimeUnit.MILLISECONDS);
    private static final AtomicInteger CLIENTS = new AtomicInteger();

    private final int serial = CLIENTS.incrementAndGet();
    private final String name = "client" + serial;
    private final RigNode node;
    private final DeliveryAudit audit;
    private final NodeProbe sending;

    /** A connection of its own, because an attachment that waits holds back the later requests. */
    private final NodeProbe receiving;

    /** The connection for the groups of streams. That of two in three clients takes blocks. */
    private final NodeProbe streaming;

    /**
     * The receivers by the ids of their consumers and subscriptions, or the names of their
     * functions.
     */
    private final Map<String, Receiver> attached = new ConcurrentHashMap<>();

    /** The observers of the deliveries to the groups of streams. */
    private final Map<Receiver, Consumer<Fields>> streamGroups = new ConcurrentHashMap<>();

    /** For each durable name, the highest number that it had delivered before this client. */
    private final Map<Receiver, Integer> readBefore = new ConcurrentHashMap<>();

    /** The numbers of unanswered sends by queue or topic. */
    private final Map<String, Integer> open = new ConcurrentHashMap<>();

    private volatile String lastFailure = "none";

    public AuditedClient(RigNode node, DeliveryAudit audit) {
        this.node = node;
        this.audit = audit;
        sending = new NodeProbe(node.spec());
        try {
            receiving = new NodeProbe(node.spec());
        } catch (CompletionException e) {
            sending.close();
            throw e;
        }
        try {
            streaming = serial % 3 == 0 ? receiving : NodeProbe.takingBlocks(node.spec());
        } catch (CompletionException e) {
            sending.close();
            receiving.close();
            throw e;
        }
        receiving.onPush(this::take);
        streaming.onPush(this::take);
    }

    RigNode node() {
        return node;
    }

    boolean isOpen() {
        return sending.isOpen() && receiving.isOpen() && streaming.isOpen();
    }

    /** Returns whether so few sends to a queue or topic are unanswered that another may follow. */
    boolean hasRoom(String destination) {
        return open.getOrDefault(destination, 0) < WINDOW;
    }

    boolean isIdle() {
        return open.values().stream().allMatch(count -> count == 0);
    }

    /** Returns the error of the last request that has failed. */
    public String lastFailure() {
        return lastFailure;
    }

    /** Sends a message to the groups of one queue. */
    public CompletableFuture<Boolean> send(List<Receiver> groups) {
        return send(audit.sending(Receiver.labels(groups)), groups.get(0), Map.of());
    }

    /** Sends a message that must keep its place among those of its ordering key. */
    public CompletableFuture<Boolean> sendInOrder(Receiver group, String key, Map<String, ?> more) {
        Map<String, Object> fields = new HashMap<>(more);
        fields.put("orderingKey", key);
        return send(audit.sending(List.of(group.label()), name, key), group, fields);
    }

    /**
     * Sends a message with an ordering key to the groups of a stream.
     *
     * @param confirmed takes the receipt and the message's number
     */
    CompletableFuture<Boolean> append(
            List<Receiver> groups, String key, ObjIntConsumer<Fields> confirmed) {
        int number = audit.sending(Receiver.labels(groups), name, key);
        return send(number, groups.get(0), Map.of("orderingKey", key), confirmed);
    }

    /** Sends a message to a stream that may drop it, so that it is due to no group. */
    CompletableFuture<Boolean> appendDroppable(
            Receiver group, Map<String, ?> more, ObjIntConsumer<Fields> confirmed) {
        return send(audit.sending(List.of()), group, more, confirmed);
    }

    /** Asks for a page of a stream. */
    CompletableFuture<Fields> read(Map<String, ?> request) {
        return receiving
                .request("queue.read", request)
                .whenComplete(
                        (page, failure) -> {
                            if (failure != null) {
                                lastFailure = String.valueOf(failure.getMessage());
                            }
                        });
    }

    /** Sends a message of the audit EXACTLY_ONCE, with its number as the dedupe id. */
    public CompletableFuture<Boolean> sendOnce(int number, Receiver group) {
        return send(number, group, Map.of("guarantee", "EXACTLY_ONCE", "dedupeId", "id" + number));
    }

    /** Sends a BROADCAST to the queue of an addressee; it is due to the attached addressees. */
    public CompletableFuture<Boolean> broadcast(Receiver any, List<Receiver> attached) {
        return send(
                audit.sending(Receiver.labels(attached)), any, Map.of("guarantee", "BROADCAST"));
    }

    private CompletableFuture<Boolean> send(int number, Receiver to, Map<String, ?> more) {
        return send(number, to, more, (receipt, same) -> {});
    }

    private CompletableFuture<Boolean> send(
            int number, Receiver to, Map<String, ?> more, ObjIntConsumer<Fields> confirmed) {
        Map<String, Object> fields = new HashMap<>(more);
        fields.putAll(Map.of("queue", to.name(), "payload", number));
        BooleanSupplier isolated = node.isolatedFromNow();
        return record(
                number,
                to.name(),
                sending.request("queue.send", fields)
                        .thenApply(
                                receipt -> {
                                    confirmed.accept(receipt, number);
                                    return receipt;
                                }),
                receipt ->
                        to.replicated() && isolated.getAsBoolean()
                                ? Optional.of("for " + to.name() + " while it was cut off")
                                : Optional.empty());
    }

    /** Publishes a message AT_LEAST_ONCE. Its receipt has to name the receivers. */
    public CompletableFuture<Boolean> publish(String topic, List<Receiver> receivers) {
        return publish(audit.sending(Receiver.labels(receivers)), topic, receivers, true);
    }

    /** Publishes a message AT_LEAST_ONCE for a queue of another cluster, which no receipt names. */
    public CompletableFuture<Boolean> publishAcross(String topic, Receiver queue) {
        return publish(audit.sending(List.of(queue.label())), topic, List.of(), true);
    }

    /**
     * Publishes a message that must keep its place among those of this node.
     *
     * @param guaranteed false for FIRE_AND_FORGET, which is due all the same
     */
    public CompletableFuture<Boolean> publishInOrder(
            String topic, List<Receiver> receivers, boolean guaranteed) {
        int number = audit.sending(Receiver.labels(receivers), name, node.id());
        return publish(number, topic, receivers, guaranteed);
    }

    private CompletableFuture<Boolean> publish(
            int number, String topic, List<Receiver> receivers, boolean guaranteed) {
        String guarantee = guaranteed ? "AT_LEAST_ONCE" : "FIRE_AND_FORGET";
        return record(
                number,
                topic,
                sending.request(
                        "publish",
                        Map.of("topic", topic, "payload", number, "guarantee", guarantee)),
                receipt ->
                        receivers.stream()
                                .filter(receiver -> guaranteed && !names(receipt, receiver))
                                .map(receiver -> "without " + receiver.label())
                                .findFirst());
    }

    private static boolean names(Fields receipt, Receiver receiver) {
        // No receipt names a function.
        return receiver.kind() == Receiver.Kind.FUNCTION
                || receipt.texts(receiver.kind() == Receiver.Kind.DURABLE ? "durables" : "queues")
                        .contains(receiver.name());
    }

    private CompletableFuture<Boolean> record(
            int number,
            String destination,
            CompletableFuture<Fields> reply,
            Function<Fields, Optional<String>> objection) {
        open.merge(destination, 1, Integer::sum);
        return reply.handle(
                (receipt, failure) -> {
                    if (failure == null) {
                        objection
                                .apply(receipt)
                                .ifPresentOrElse(
                                        why ->
                                                audit.confirmedFalsely(
                                                        number, "by " + node + " " + why),
                                        () -> audit.confirmed(number));
                    } else {
                        lastFailure = String.valueOf(failure.getMessage());
                    }
                    open.merge(destination, -1, Integer::sum);
                    return failure == null;
                });
    }

    /**
     * Attaches a consumer that acknowledges everything, or subscribes under a durable name; throws
     * if the node refuses.
     */
    public void attach(Receiver receiver) {
        connectionOf(receiver).ask(attachOperation(receiver), prepare(receiver));
    }

    /** Attaches a receiver as soon as the node agrees, while this client lasts. */
    public void attachWhenPossible(Receiver receiver) {
        var unused =
                connectionOf(receiver)
                        .request(attachOperation(receiver), prepare(receiver))
                        .whenComplete(
                                (reply, failure) -> {
                                    if (failure != null && isOpen()) {
                                        lastFailure = String.valueOf(failure.getMessage());
                                        LATER.execute(() -> attachWhenPossible(receiver));
                                    }
                                });
    }

    /**
     * Attaches a consumer to a group of a stream as soon as the node agrees. A new group begins at
     * the first offset.
     */
    void attachFromFirst(Receiver group, Consumer<Fields> deliveries) {
        streamGroups.put(group, deliveries);
        attachWhenPossible(group);
    }

    /** Detaches a group or a durable name, which goes on collecting messages. */
    public void detach(Receiver receiver) {
        if (receiver.kind() == Receiver.Kind.DURABLE) {
            receiving.ask("unsubscribe", Map.of("subscription", id(receiver)));
        } else {
            connectionOf(receiver).ask("queue.cancel", Map.of("consumer", id(receiver)));
        }
    }

    /** Makes a group or a durable name exist, without a consumer. */
    public void declare(Receiver receiver) {
        attach(receiver);
        detach(receiver);
    }

    private NodeProbe connectionOf(Receiver receiver) {
        return streamGroups.containsKey(receiver) ? streaming : receiving;
    }

    private static String attachOperation(Receiver receiver) {
        return switch (receiver.kind()) {
            case DURABLE -> "subscribe";
            case FUNCTION -> "rpc.register";
            default -> "queue.consume";
        };
    }

    private String id(Receiver receiver) {
        return receiver.kind() == Receiver.Kind.ADDRESSEE
                ? receiver.part()
                : String.join("-", name, receiver.name(), receiver.part());
    }

    /** Expects the pushes for a receiver, and returns the fields of the request for them. */
    private Map<String, Object> prepare(Receiver receiver) {
        if (receiver.kind() == Receiver.Kind.FUNCTION) {
            attached.put(receiver.name(), receiver);
            return receiver.registration();
        }
        String id = id(receiver);
        attached.put(id, receiver);
        if (receiver.kind() == Receiver.Kind.DURABLE) {
            readBefore.put(receiver, audit.newestReceived(receiver.label()));
            Map<String, Object> fields = new HashMap<>(receiver.subscription());
            fields.put("subscription", id);
            return fields;
        }
        Map<String, Object> fields =
                new HashMap<>(Map.of("consumer", id, "queue", receiver.name()));
        if (receiver.kind() != Receiver.Kind.ADDRESSEE && !receiver.part().isEmpty()) {
            fields.put("group", receiver.part());
        }
        if (streamGroups.containsKey(receiver)) {
            fields.put("from", "FIRST");
        }
        return fields;
    }

    private void take(Fields push) {
        Receiver receiver =
                attached.get(
                        push.text(
                                "consumer", push.text("subscription", push.text("function", ""))));
        if (receiver == null) {
            return;
        }
        switch (push.text("op")) {
            case "delivery" -> acknowledge(receiver, delivered(receiver, push), push);
            case "block" -> takeBlock(receiver, push);
            case "rpc.invoke" -> FunctionFlow.succeed(receiving, receiver, push, audit);
            case "message" -> {
                int number = delivered(receiver, push);
                // After a crash a durable name may repeat what an earlier subscriber has read.
                if (number > readBefore.getOrDefault(receiver, -1)) {
                    audit.acknowledged(receiver.label(), number);
                }
            }
            default -> lastFailure = push.fields().toString();
        }
    }

    private int delivered(Receiver receiver, Fields push) {
        int number = push.integer("payload");
        streamGroups.getOrDefault(receiver, unobserved -> {}).accept(push);
        audit.delivered(receiver.label(push), number, push.text("messageId"));
        return number;
    }

    /** Acknowledges a block as one range, whose places without a delivery must settle nothing. */
    private void takeBlock(Receiver receiver, Fields block) {
        List<Fields> deliveries = block.objects("deliveries");
        deliveries.forEach(delivery -> delivered(receiver, delivery));
        long first = deliveries.getFirst().whole("number");
        int count = (int) (deliveries.getLast().whole("number") - first + 1);
        var unused =
                streaming
                        .acknowledge(new BlockCodec.Range(block.text("idPrefix"), first, count))
                        .thenAccept(
                                reply -> {
                                    List<String> failed = reply.texts("failed");
                                    for (Fields one : deliveries) {
                                        if (!failed.contains("" + (one.whole("number") - first))) {
                                            audit.acknowledged(
                                                    receiver.label(one), one.integer("payload"));
                                        }
                                    }
                                });
    }

    private void acknowledge(Receiver receiver, int number, Fields delivery) {
        String label = receiver.label(delivery);
        var unused =
                connectionOf(receiver)
                        .request("queue.ack", Map.of("delivery", delivery.text("delivery")))
                        .thenAccept(
                                reply -> {
                                    if (reply.integer("acknowledged") > 0) {
                                        audit.acknowledged(label, number);
                                    }
                                });
    }

    @Override
    public void close() {
        sending.close();
        receiving.close();
        streaming.close();
    }
}
