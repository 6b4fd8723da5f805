package io.mpreg.it.probe.stream;

import static io.mpreg.api.stream.StreamPosition.FIRST;
import static io.mpreg.api.stream.StreamPosition.NEXT;
import static io.mpreg.api.stream.StreamPosition.offset;
import static io.mpreg.it.probe.stream.Expect.equal;
import static io.mpreg.it.probe.stream.Expect.eventually;
import static io.mpreg.it.probe.stream.Expect.refused;
import static io.mpreg.it.probe.stream.Expect.refusedField;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.QueueType;
import io.mpreg.api.stream.StreamInfo;
import io.mpreg.api.stream.StreamMessage;
import io.mpreg.api.stream.StreamPage;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.api.stream.StreamStart;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** The rules of streams, identical for every attachment. Each gets a queue of its own. */
public final class StreamRules {

    /** The rules by name. */
    public static final Map<String, Rule> ALL =
            Map.of(
                    "positions", StreamRules::aNewGroupBeginsAtItsPosition,
                    "time", StreamRules::aTimeNamesTheFirstMessageAtOrAfterIt,
                    "seek", StreamRules::aSeekMovesAGroupWhileItConsumes,
                    "pages", StreamRules::pagesFollowEachOtherAndTakeAPattern,
                    "lag", StreamRules::aGroupKeepsItsPlaceUntilItIsDeleted,
                    "dead-letters", StreamRules::aDeadLetterIsRedrivenToItsGroupOnly,
                    "retention", StreamRules::aGroupThatTheRetentionOvertakesIsTold,
                    "conversion", StreamRules::aQueueBecomesAStreamAndKeepsItsMessages,
                    "refusals", StreamRules::whatAStreamCannotDoIsRefusedByField,
                    "ordinary", StreamRules::anOrdinaryQueueHasNoOffsets);

    private static final Duration DAY = Duration.ofDays(1);

    private final QueueClient queues;
    private final String queue;

    /** A rule, which throws an {@link AssertionError} if it is broken. */
    public interface Rule {
        void check(StreamRules on) throws InterruptedException;
    }

    /** Prepares a rule's run on a queue that does not exist yet. */
    public StreamRules(QueueClient queues, String queue) {
        this.queues = queues;
        this.queue = queue;
    }

    private void aNewGroupBeginsAtItsPosition() throws InterruptedException {
        queues.create(stream().build());
        send(0, 1, 2);
        try (GroupMember unplaced = new GroupMember(queues, ConsumerSpec.of(queue));
                GroupMember first = member("first", FIRST);
                GroupMember next = member("next", NEXT);
                GroupMember middle = member("middle", offset(1));
                GroupMember before = member("before", offset(-5));
                GroupMember beyond = member("beyond", offset(99))) {
            equal("the start without a position", unplaced.start(), new StreamStart(3, false));
            equal("the start at FIRST", first.start(), new StreamStart(0, false));
            equal("the start at NEXT", next.start(), new StreamStart(3, false));
            equal("the start at an offset", middle.start(), new StreamStart(1, false));
            equal("the start before the first", before.start(), new StreamStart(0, true));
            equal("the start beyond the end", beyond.start(), new StreamStart(3, true));
            send(3);
            unplaced.acknowledge(3);
            first.acknowledge(0, 1, 2, 3);
            next.acknowledge(3);
            middle.acknowledge(1, 2, 3);
            before.acknowledge(0, 1, 2, 3);
            beyond.acknowledge(3);
        }
    }

    private void aTimeNamesTheFirstMessageAtOrAfterIt() throws InterruptedException {
        queues.create(stream().build());
        send(0);
        Instant earlier = timestamp(0);
        eventually("a later millisecond", () -> Instant.now().isAfter(earlier.plusMillis(5)), true);
        send(1, 2);
        try (GroupMember exact = member("exact", StreamPosition.time(timestamp(1)));
                GroupMember between =
                        member("between", StreamPosition.time(earlier.plusMillis(1)));
                GroupMember past = member("past", StreamPosition.time(earlier.minus(DAY)));
                GroupMember future = member("future", StreamPosition.time(earlier.plus(DAY)))) {
            equal("the start at a message's time", exact.start(), new StreamStart(1, false));
            equal("the start between two", between.start(), new StreamStart(1, false));
            equal("the start before the first", past.start(), new StreamStart(0, true));
            equal("the start after the last", future.start(), new StreamStart(3, true));
            exact.acknowledge(1, 2);
        }
    }

    private void aSeekMovesAGroupWhileItConsumes() throws InterruptedException {
        queues.create(stream().build());
        send(0, 1, 2, 3, 4);
        try (GroupMember member = member("g", FIRST)) {
            member.acknowledge(0, 1);
            Delivery<String> held = member.next(2);

            equal("a seek back", queues.seek(queue, "g", offset(1)), new StreamStart(1, false));
            held.ack().toCompletableFuture().join();
            member.acknowledge(1);
            Delivery<String> again = member.next(2);
            equal("a new epoch", again.epoch() > 0 && again.epoch() != held.epoch(), true);
            equal("the attempt after a seek", again.attempt(), 1);

            equal("a seek ahead", queues.seek(queue, "g", offset(4)), new StreamStart(4, false));
            again.ack().toCompletableFuture().join();
            member.acknowledge(4);
            awaitGroup(new StreamInfo.Group("g", 5, 0, 0));
        }
        queues.seek(queue, "new", offset(3));
        try (GroupMember member = member("new", FIRST)) {
            member.acknowledge(3);
        }
    }

    private void pagesFollowEachOtherAndTakeAPattern() {
        queues.create(stream().build());
        send(0, 1, 2, 3, 4);

        equal("the first page", summary(queues.read(queue, FIRST, 2)), "[0, 1] then 2");
        equal("the last page", summary(queues.read(queue, offset(2), 9)), "[2, 3, 4] then 5");
        equal("the end", summary(queues.read(queue, offset(5), 9)), "[] then 5");
        equal("beyond it", summary(queues.read(queue, offset(6), 9)), "[] then 5, adjusted");
        equal("a pattern", summary(queues.read(queue, FIRST, 9, "*.odd")), "[1, 3] then 5");
        StreamMessage message = queues.read(queue, offset(3), 1).messages().get(0);
        equal("the payload", message.payload().text(), '"' + body(3) + '"');
        equal("the topic", message.topic(), Optional.of("number.odd"));
        equal("the groups after reading", info().groups(), List.of());
    }

    private void aGroupKeepsItsPlaceUntilItIsDeleted() throws InterruptedException {
        queues.create(stream().build());
        send(0, 1, 2, 3, 4);
        Delivery<String> held;
        try (GroupMember member = member("g", FIRST)) {
            member.acknowledge(0, 1);
            held = member.next(2);
            awaitGroup(new StreamInfo.Group("g", 2, 3, 0));
            equal("the depth", queues.info(queue).orElseThrow().stats().depth(), 3L);
            refused(
                    "deleting a busy group",
                    ErrorCode.CONFLICT,
                    () -> queues.deleteGroup(queue, "g"));
        }
        held.ack().toCompletableFuture().join();
        try (GroupMember returning = member("g", FIRST)) {
            equal("the start of an existing group", returning.start(), new StreamStart(3, false));
            returning.acknowledge(3, 4);
        }
        equal("deleting the group", queues.deleteGroup(queue, "g"), true);
        equal("deleting it again", queues.deleteGroup(queue, "g"), false);
        try (GroupMember anew = member("g", FIRST)) {
            anew.acknowledge(0);
        }
    }

    private void aDeadLetterIsRedrivenToItsGroupOnly() throws InterruptedException {
        queues.create(stream().maxRetries(1).backoff(Duration.ofMillis(1)).build());
        send(0);
        try (GroupMember failing = member("failing", FIRST);
                GroupMember other = member("other", FIRST)) {
            other.acknowledge(0);
            for (int attempt = 1; attempt <= 2; attempt++) {
                Delivery<String> delivery = failing.next(0);
                equal("the attempt", delivery.attempt(), attempt);
                delivery.nack("it fails").toCompletableFuture().join();
            }
            eventually("the dead letters", () -> queues.deadLetters(queue, 9).size(), 1);
            awaitGroup(new StreamInfo.Group("failing", 1, 0, 0));

            equal("the redriven", queues.redrive(queue, List.of(), Optional.empty()), 1);
            acknowledgeWithoutOffset(failing, body(0));
            send(1);
            other.acknowledge(1);
            failing.acknowledge(1);
        }
    }

    private void aGroupThatTheRetentionOvertakesIsTold() throws InterruptedException {
        queues.create(QueueSpec.builder(queue).retainBytes(100_000).build());
        member("slow", FIRST).close();
        String large = "x".repeat(50_000);
        for (int i = 0; i < 40; i++) {
            queues.send(queue, large);
        }
        eventually("a trimmed stream", () -> info().firstOffset() > 0, true);
        equal("a page before the first", queues.read(queue, offset(0), 1).adjusted(), true);
        try (GroupMember slow = member("slow", FIRST)) {
            Delivery<String> first = slow.next();
            equal("some were missed", first.missed() > 0, true);
            equal("the offset after the missed", first.offset(), OptionalLong.of(first.missed()));
            equal("their total", group("slow").missed() >= first.missed(), true);
        }
    }

    private void aQueueBecomesAStreamAndKeepsItsMessages() throws InterruptedException {
        queues.create(QueueSpec.named(queue));
        queues.send(queue, "waiting");
        equal("a stream", queues.configure(stream().build()).isStream(), true);
        try (GroupMember member = new GroupMember(queues, ConsumerSpec.of(queue))) {
            send(0);
            acknowledgeWithoutOffset(member, "waiting");
            member.acknowledge(0);
        }
        equal("the retained", summary(queues.read(queue, FIRST, 9)), "[0] then 1");
    }

    private void whatAStreamCannotDoIsRefusedByField() {
        refusedField("type", () -> queues.create(stream().type(QueueType.PRIORITY).build()));
        refusedField("maxDepth", () -> queues.create(stream().maxDepth(5).build()));
        refusedField(
                "durability", () -> queues.create(stream().durability(Durability.MEMORY).build()));
        refusedField("retainBytes", () -> queues.create(stream().retainBytes(0).build()));
        equal("the queue after refusals", queues.info(queue), Optional.empty());
        queues.create(stream().build());
        for (Guarantee guarantee : List.of(Guarantee.BROADCAST, Guarantee.QUORUM)) {
            refusedField(
                    "guarantee", () -> queues.send(queue, QueueMessage.of(1).guarantee(guarantee)));
        }
        refusedField("limit", () -> queues.read(queue, FIRST, 0));
        refusedField("pattern", () -> queues.read(queue, FIRST, 1, "a.**"));
        send(0);
    }

    private void anOrdinaryQueueHasNoOffsets() throws InterruptedException {
        queues.create(QueueSpec.named(queue));
        equal("the receipt", queues.send(queue, "plain").offset(), OptionalLong.empty());
        equal("the figures", queues.info(queue).orElseThrow().stream(), Optional.empty());
        refusedField("from", () -> member("g", FIRST).close());
        refused("a seek", ErrorCode.BAD_REQUEST, () -> queues.seek(queue, "", FIRST));
        refused("a page", ErrorCode.BAD_REQUEST, () -> queues.read(queue, FIRST, 1));
        refused("deleting a group", ErrorCode.BAD_REQUEST, () -> queues.deleteGroup(queue, ""));
        try (GroupMember member = new GroupMember(queues, ConsumerSpec.of(queue).from(NEXT))) {
            acknowledgeWithoutOffset(member, "plain");
        }
    }

    static String body(long offset) {
        return "message " + offset;
    }

    private QueueSpec.Builder stream() {
        return QueueSpec.builder(queue).retainTime(DAY);
    }

    /** Sends messages, whose receipts must have these offsets. */
    private void send(long... offsets) {
        for (long offset : offsets) {
            QueueMessage message =
                    QueueMessage.of(body(offset))
                            .topic(offset % 2 == 0 ? "number.even" : "number.odd");
            equal("a receipt", queues.send(queue, message).offset(), OptionalLong.of(offset));
        }
    }

    private GroupMember member(String group, StreamPosition from) {
        return new GroupMember(queues, ConsumerSpec.of(queue).group(group).from(from));
    }

    private static void acknowledgeWithoutOffset(GroupMember member, String body)
            throws InterruptedException {
        Delivery<String> delivery = member.next();
        equal("the body", delivery.body(), body);
        equal("the offset of '" + body + "'", delivery.offset(), OptionalLong.empty());
        delivery.ack().toCompletableFuture().join();
    }

    private Instant timestamp(long offset) {
        return queues.read(queue, offset(offset), 1).messages().get(0).timestamp();
    }

    private StreamInfo info() {
        return queues.info(queue).orElseThrow().stream().orElseThrow();
    }

    private StreamInfo.Group group(String name) {
        return info().groups().stream()
                .filter(group -> group.group().equals(name))
                .findAny()
                .orElseThrow();
    }

    private void awaitGroup(StreamInfo.Group expected) throws InterruptedException {
        eventually("the group", () -> group(expected.group()), expected);
    }

    private static String summary(StreamPage page) {
        return page.messages().stream().map(StreamMessage::offset).toList()
                + " then "
                + page.next()
                + (page.adjusted() ? ", adjusted" : "");
    }
}
