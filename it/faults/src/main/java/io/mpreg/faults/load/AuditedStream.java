package io.mpreg.faults.load;

import io.mpreg.faults.rig.RigNode;
import io.mpreg.history.StreamAudit;
import io.mpreg.history.StreamAudit.Entry;
import io.mpreg.wire.Fields;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.ObjIntConsumer;

/**
 * A stream of a rig, whose receipts, deliveries and pages are recorded. A <i>trimmed</i> one
 * retains only some seconds of the load; its first group is sought backwards, and its second is
 * overtaken. Thread-safe.
 */
final class AuditedStream {
    /** Longer than any run, because the audit expects every offset. */
    private static final Duration RETENTION = Duration.ofDays(7);

    private static final int PAGE = 500;

    /** The size of a trimmed stream: four files of about 30 padded messages. */
    private static final int TRIMMED_BYTES = 256 << 10;

    private static final Map<String, ?> PADDING =
            Map.of("headers", Map.of("padding", "x".repeat(2 << 10)));

    /** Fewer messages than three files have, which a trimmed stream always keeps. */
    private static final int KEEPS = 75;

    private final String name;
    private final boolean trimmed;
    private final List<Receiver> groups;
    private final StreamAudit offsets;
    private final Map<Receiver, Integer> newestNumbers = new ConcurrentHashMap<>();
    private final Map<RigNode, Follower> followers = new ConcurrentHashMap<>();

    /** The reader that follows the end of the stream through one node, a page at a time. */
    private static final class Follower {
        final AtomicBoolean reading = new AtomicBoolean();
        volatile long next;
        volatile int newestNumber = -1;
    }

    /** Creates a stream at a node. */
    AuditedStream(RigNode node, String name, int replicas, boolean trimmed) {
        this.name = name;
        this.trimmed = trimmed;
        Receiver.Kind kind = trimmed ? Receiver.Kind.SOUGHT_GROUP : Receiver.Kind.GROUP;
        groups =
                List.of(
                        new Receiver(kind, name, "billing", replicas > 1),
                        Receiver.group(name, "archive", replicas));
        offsets = new StreamAudit(name, Receiver.labels(groups), trimmed ? KEEPS : Long.MAX_VALUE);
        node.ask(
                "queue.create",
                Map.of(
                        "queue",
                        name,
                        trimmed ? "retainBytes" : "retainMs",
                        trimmed ? TRIMMED_BYTES : RETENTION.toMillis(),
                        "replicas",
                        replicas,
                        "maxRetries",
                        1_000));
    }

    List<Receiver> groups() {
        return groups;
    }

    StreamAudit offsets() {
        return offsets;
    }

    /** Attaches a consumer to each group but the overtaken one, without waiting. */
    void consume(AuditedClient client) {
        attach(client, groups.get(0));
        if (!trimmed) {
            consumeSecond(client);
        }
    }

    /** Attaches a consumer to the second group, without waiting. */
    void consumeSecond(AuditedClient client) {
        attach(client, groups.get(1));
    }

    private void attach(AuditedClient client, Receiver group) {
        client.attachFromFirst(
                group,
                delivery -> {
                    offsets.delivered(
                            group.label(),
                            entry(delivery),
                            delivery.whole("epoch"),
                            delivery.whole("missed"));
                    if (delivery.has("number")) {
                        offsets.cameInBlock();
                    }
                    newestNumbers.merge(group, delivery.integer("payload"), Math::max);
                });
    }

    /** Sends a message if the client has room, without waiting. */
    void send(AuditedClient client, String key) {
        if (client.hasRoom(name)) {
            ObjIntConsumer<Fields> confirmed =
                    (receipt, number) ->
                            offsets.confirmed(client.node().id(), entry(receipt, number));
            var unused =
                    trimmed
                            ? client.appendDroppable(groups.get(0), PADDING, confirmed)
                            : client.append(groups, key, confirmed);
        }
    }

    /** Asks the client's node for its follower's next page, unless one is on its way. */
    void readOn(AuditedClient client) {
        Follower follower = followers.computeIfAbsent(client.node(), node -> new Follower());
        if (follower.reading.compareAndSet(false, true)) {
            var unused =
                    client.read(request(follower.next))
                            .thenAccept(page -> follow("pages at " + client.node(), follower, page))
                            .whenComplete((done, failure) -> follower.reading.set(false));
        }
    }

    private void follow(String reader, Follower follower, Fields page) {
        follower.next = record(reader, follower.next, page);
        for (Fields message : page.objects("messages")) {
            follower.newestNumber = Math.max(follower.newestNumber, message.integer("payload"));
        }
    }

    /** Returns whether all groups, and the pages of all nodes, have come to a message's number. */
    boolean flowsSince(int number, List<RigNode> nodes) {
        return groups.stream().allMatch(group -> newestNumbers.getOrDefault(group, -1) >= number)
                && nodes.stream()
                        .map(followers::get)
                        .allMatch(follower -> follower != null && follower.newestNumber >= number);
    }

    /** Reads the whole stream again at a node, and waits until the groups have all of it. */
    void rest(RigNode node) throws InterruptedException {
        String reader = "a whole reading at " + node;
        long known = offsets.end();
        long from;
        long next = 0;
        do {
            from = next;
            next = record(reader, from, node.ask("queue.read", request(from)));
        } while (next > from);
        offsets.readToEnd(reader, known, next);
        FlowArrivals.await(
                FlowArrivals.AFTER_FAULTS,
                () -> {
                    recordRange(node);
                    return offsets.missing();
                });
        offsets.rested();
    }

    private void recordRange(RigNode node) {
        Fields info = node.ask("queue.info", Map.of("queue", name));
        offsets.retained(
                "the info at " + node, info.whole("firstOffset"), info.whole("nextOffset"));
    }

    /** Moves the first group back, about every other time to an offset that is gone. */
    void seekBack(RigNode node, Random random) {
        Receiver group = groups.get(0);
        int distance = 1 + random.nextInt(3 * KEEPS);
        recordRange(node);
        OptionalLong reached = offsets.beginSeek(group.label());
        if (reached.isPresent()) {
            long wanted = Math.max(0, reached.getAsLong() - distance);
            Map<String, ?> request =
                    Map.of("queue", name, "group", group.part(), "from", Map.of("offset", wanted));
            long offset = node.ask("queue.seek", request).whole("offset");
            recordRange(node);
            offsets.sought(group.label(), wanted, offset);
        }
    }

    private Map<String, ?> request(long from) {
        return Map.of("queue", name, "from", Map.of("offset", from), "limit", PAGE);
    }

    /** Records a page, and returns the offset that follows it. */
    private long record(String reader, long from, Fields page) {
        long next = page.whole("next");
        offsets.paged(
                reader,
                from,
                page.objects("messages").stream().map(AuditedStream::entry).toList(),
                next,
                page.flag("adjusted"));
        return next;
    }

    private static Entry entry(Fields message) {
        return entry(message, message.integer("payload"));
    }

    /* A missing offset reads as 0, which the audit finds as soon as a second message has it. */
    private static Entry entry(Fields fields, int number) {
        return new Entry(
                fields.whole("offset"),
                "message " + number + " (" + fields.text("messageId") + ")");
    }
}
