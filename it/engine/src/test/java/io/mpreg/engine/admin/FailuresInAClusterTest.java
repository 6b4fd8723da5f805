package io.mpreg.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.node.LoggedProblems;
import io.mpreg.engine.queue.spi.ConsumerSharing;
import io.mpreg.engine.queue.spi.client.SubscriptionQueues;
import io.mpreg.engine.time.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Failing messages across nodes, restarts and backups, and as an operator sees them. */
@Tag("slow")
class FailuresInAClusterTest extends BackupFixture {

    private final List<Integer> attempts = new ArrayList<>();

    private void failAt(String node) {
        nodes.node(node)
                .client(
                        "shop",
                        Codecs.inEdition(
                                new ApplicationCodec.Unbound(Codecs.plain()), Edition.of("0.5")))
                .queues()
                .<Payload>consume(
                        ConsumerSpec.of("q"),
                        Payload.class,
                        delivery -> {
                            attempts.add(delivery.attempt());
                            throw new IllegalStateException("no VAT number");
                        });
    }

    private void tryNow() {
        assertThat(send(200, "POST /queues/q/messages/retry")).containsEntry("retried", 1L);
        pass(200);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void triesAndPausesOutliveTheOwnerAndTheStackIsBackedUp(int replicas) {
        begin("a", "b", "c");
        send(201, "PUT /queues/q {'replicas':" + replicas + "}");
        String owner = get("/queues/q/why").text("node");
        at = owner.equals("b") ? "c" : "b";
        failAt(at);
        String id = send(200, "POST /queues/q/messages {'payload':1}").text("messageId");
        send(200, "POST /queues/q/messages {'payload':2,'delayMs':3600000}");
        pass(200);
        IntStream.range(1, 10).forEach(any -> tryNow());

        nodes.leave(owner);
        pass(10_000);
        assertThat(attempts).hasSize(10);
        IntStream.range(10, 20).forEach(any -> tryNow());

        assertThat(attempts).hasSize(20).endsWith(20);
        for (String node : nodes.running()) {
            assertThat(queues(node).deadLetterException("q", Ulid.parse(id)).orElseThrow().stack())
                    .contains("failAt");
        }
        send(200, "GET /backup");
        wipe("x");
        restore("{}");
        RestObject letter = only("/queues/q/dead-letters?messageId=" + id);
        assertThat(letter)
                .containsEntry("exception", "java.lang.IllegalStateException")
                .containsEntry("cause", "no VAT number");
        assertThat(letter.text("stack")).contains("failAt");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aStackFromAnotherNodeMovesWithItsQueue(int replicas) {
        begin("a", "b", "c");
        send(201, "PUT /queues/q {'maxRetries':0,'replicas':" + replicas + "}");
        String owner = get("/queues/q/why").text("node");
        at = owner.equals("b") ? "c" : "b";
        failAt(at);
        Ulid id = queues(at).send("q", 1).messageId();
        pass(200);
        nodes.leave(owner);
        pass(5_000);
        assertThat(queues(at).deadLetterException("q", id).orElseThrow().stack())
                .contains("failAt");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anAlertNamesTheMessageAndOnAnOpenNodeItsErrorAndKey(boolean secured) {
        keys.put("mpreg.transport.secured", String.valueOf(secured));
        start("a");
        send(201, "PUT /queues/q {}");
        failAt("a");
        String id =
                send(200, "POST /queues/q/messages {'payload':1,'orderingKey':'acme'}")
                        .text("messageId");
        pass(280_000);
        assertThat(column("/alerts", "alert")).doesNotContain("message_failing");
        pass(40_000);

        String text = only("/alerts?filter=message_failing").text("message");
        assertThat(text).contains(id, "mpreg queue retry q");
        assertThat(List.of(text.contains("no VAT number"), text.contains("acme")))
                .containsOnly(!secured);
    }

    @Test
    void theLogCountsTheDeadLettersOfAMinute() {
        start("a");
        LoggedProblems log = new LoggedProblems(new VirtualTime(), "io.mpreg.engine.queue.live");
        try {
            kill("q", "first", "second", "third");
            pass(130_000);
        } finally {
            log.close();
        }
        assertThat(log.warnings)
                .satisfiesExactly(
                        line ->
                                assertThat(line)
                                        .contains(
                                                "is a dead letter",
                                                "first",
                                                "IllegalStateException",
                                                "mpreg queue redrive q"),
                        line -> assertThat(line).contains("the last of 2", "third"));
    }

    @ParameterizedTest
    @CsvSource({"a,false", "b,false", "a,true", "b,true"})
    void nothingPassesTheWaitingMessageOfAName(String node, boolean postpones) {
        begin("a", "b");
        TopicClient topics = nodes.client("a").topics();
        topics.subscribe(
                        SubscriptionSpec.of("t").durable("audit").persistent(true),
                        Integer.class,
                        any -> {})
                .close();
        IntStream.range(0, 100)
                .forEach(
                        i ->
                                topics.publish(
                                        Publication.on("t")
                                                .payload(i)
                                                .guarantee(Guarantee.AT_LEAST_ONCE)));
        String queue =
                queues("a").list().stream()
                        .filter(name -> name.contains("audit"))
                        .findAny()
                        .orElseThrow();
        List<Integer> done = new ArrayList<>();
        ClientContext context =
                new ClientContext(
                        Caller.NODE,
                        Codecs.plain(),
                        nodes.node(node).gate(),
                        nodes.platform(node).workers());
        nodes.node(node)
                .queues()
                .subscriptions(context)
                .attach(
                        queue,
                        "s",
                        ConsumerSharing.SOLE,
                        SubscriptionQueues.Retries.LONG,
                        delivery -> {
                            int number = Integer.parseInt(delivery.payload().text());
                            if (delivery.isSettled()) {
                                return;
                            }
                            if (number == 1 && attempts.size() < 2) {
                                attempts.add(delivery.attempt());
                                delivery.nack(
                                        postpones
                                                ? Refusal.postpone(Duration.ofSeconds(1), "no")
                                                : Refusal.requeue("no"));
                            } else {
                                done.add(number);
                                delivery.ack();
                            }
                        })
                .request(1_000);

        pass(500);
        assertThat(done).containsExactly(0);
        assertThat(get("/queues/" + queue + "/why").text("text"))
                .startsWith("The whole queue is held");
        pass(5_000);
        assertThat(done).hasSize(100).isSorted();
        assertThat(attempts).containsExactly(1, postpones ? 1 : 2);
    }

    @Test
    void anOperatorSetsAsideTheMessageThatHoldsAName() {
        begin("a", "b");
        TopicClient topics =
                nodes.node("b")
                        .client(
                                "shop",
                                Codecs.inEdition(
                                        new ApplicationCodec.Unbound(Codecs.plain()),
                                        Edition.of("0.5")))
                        .topics();
        topics.<Integer>subscribe(
                SubscriptionSpec.of("t").durable("audit").persistent(true),
                Integer.class,
                message -> {
                    attempts.add(message.body());
                    if (attempts.size() == 1) {
                        throw new IllegalStateException("no VAT number");
                    }
                });
        Publication order = Publication.on("t").guarantee(Guarantee.AT_LEAST_ONCE);
        Ulid bad = topics.publish(order.payload(1)).messageId();
        Ulid next = topics.publish(order.payload(2)).messageId();
        pass(100);
        String queue = "/queues/mpreg.durable.app-shop.audit";

        assertThat(
                        send(
                                200,
                                "POST "
                                        + queue
                                        + "/messages/reject {'messageIds':['"
                                        + next
                                        + "','"
                                        + bad
                                        + "']}"))
                .containsEntry("rejected", List.of(bad.toString()));
        pass(5_000);
        assertThat(attempts).containsExactly(1, 2);
        assertThat(only(queue + "/dead-letters?messageId=" + bad).text("stack"))
                .contains("anOperatorSetsAside");

        send(200, "POST " + queue + "/dead-letters/redrive {}");
        pass(1_000);
        assertThat(attempts).containsExactly(1, 2, 1);
    }

    @Test
    void theGroupThatFillsAQueueIsNamedAndAnotherStillRedrives() {
        begin("a", "b");
        send(201, "PUT /queues/q {'maxDepth':5}");
        QueueClient queues = queues("b");
        queues.<Integer>consume(
                ConsumerSpec.of("q").group("billing"),
                Integer.class,
                one -> {
                    attempts.add(one.body());
                    if (attempts.size() == 1) {
                        one.nack(Refusal.deadLetter("no"));
                    } else {
                        one.ack();
                    }
                });
        queues.<Integer>consume(
                ConsumerSpec.of("q").group("audit"),
                Integer.class,
                one -> one.nack(Refusal.postpone(Duration.ofHours(1), "down")));
        fill("q", 0, 5);
        pass(30_000);

        String cause = "group 'audit' has yet to process 5";
        assertThatThrownBy(() -> queues.send("q", 5)).hasMessageContaining(cause);
        assertThat(only("/alerts?filter=group_backlog").text("message")).contains(cause);
        send(200, "POST /queues/q/dead-letters/redrive {}");
        pass(1_000);
        assertThat(attempts).containsExactly(0, 1, 2, 3, 4, 0);
    }

    private int triesInHalfAMinute() {
        attempts.clear();
        queues(at).send("q", 1);
        pass(30_000);
        return attempts.size();
    }

    @ParameterizedTest
    @CsvSource({"1,true", "1,false", "3,true", "3,false"})
    void threeRetriesThatWereSetOutliveTheOwnerAndARestore(int replicas, boolean atCreation) {
        begin("a", "b", "c");
        send(
                201,
                "PUT /queues/q {"
                        + (atCreation ? "'maxRetries':3," : "")
                        + "'replicas':"
                        + replicas
                        + "}");
        send(200, "PATCH /queues/q " + (atCreation ? "{'maxDepth':9}" : "{'maxRetries':3}"));
        String owner = get("/queues/q/why").text("node");
        at = owner.equals("b") ? "c" : "b";
        failAt(at);
        assertThat(triesInHalfAMinute()).isEqualTo(4);

        nodes.leave(owner);
        pass(5_000);
        assertThat(triesInHalfAMinute()).isEqualTo(4);

        send(200, "GET /backup");
        wipe("x");
        restore("{}");
        failAt(at);
        assertThat(triesInHalfAMinute()).isEqualTo(4);
    }
}
