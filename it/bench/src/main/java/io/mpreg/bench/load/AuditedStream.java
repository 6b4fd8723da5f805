package io.mpreg.bench.load;

import io.mpreg.bench.rig.RigNode;
import io.mpreg.history.DeliveryAudit;
import io.mpreg.history.StreamAudit;
import io.mpreg.history.StreamAudit.Entry;
import io.mpreg.wire.Fields;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/** A stream of a rig, whose receipts, deliveries and pages are recorded. Thread-safe. */
final class AuditedStream {
    /** Longer than any run, because the audit expects every offset. */
    private static final Duration RETENTION = Duration.ofDays(7);

    private static final int PAGE = 500;

    private final String name;
    private final DeliveryAudit audit;
    private final List<Receiver> groups;
    private final StreamAudit offsets;
    private final Map<RigNode, Follower> followers = new ConcurrentHashMap<>();

    /** The reader that follows the end of the stream through one node, a page at a time. */
    private static final class Follower {
        final AtomicBoolean reading = new AtomicBoolean();
        volatile long next;
        volatile int newestNumber = -1;
    }

    private AuditedStream(String name, int replicas, DeliveryAudit audit) {
        this.name = name;
        this.audit = audit;
        groups =
                Stream.of("billing", "archive")
                        .map(group -> Receiver.group(name, group, replicas))
                        .toList();
        offsets = new StreamAudit(name, Receiver.labels(groups));
    }

    static AuditedStream create(RigNode node, String name, int replicas, DeliveryAudit audit) {
        node.ask(
                "queue.create",
                Map.of(
                        "queue",
                        name,
                        "retainMs",
                        RETENTION.toMillis(),
                        "replicas",
                        replicas,
                        "maxRetries",
                        1_000));
        return new AuditedStream(name, replicas, audit);
    }

    List<Receiver> groups() {
        return groups;
    }

    StreamAudit offsets() {
        return offsets;
    }

    /** Attaches a consumer to each group, without waiting. */
    void consume(AuditedClient client) {
        for (Receiver group : groups) {
            client.attachFromFirst(
                    group, delivery -> offsets.delivered(group.label(), entry(delivery)));
        }
    }

    /** Sends a message if the client has room, without waiting. */
    void send(AuditedClient client, String key) {
        if (client.hasRoom(name)) {
            var unused =
                    client.append(
                            groups,
                            key,
                            (receipt, number) ->
                                    offsets.confirmed(client.node().id(), entry(receipt, number)));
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
        return groups.stream().allMatch(group -> audit.newestReceived(group.label()) >= number)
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
        FlowArrivals.await(FlowArrivals.AFTER_FAULTS, offsets::missing);
        offsets.rested();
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
                next);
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
