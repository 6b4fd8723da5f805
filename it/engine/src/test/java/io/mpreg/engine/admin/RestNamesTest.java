package io.mpreg.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Payload;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Refusal;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Gate;
import io.mpreg.engine.gate.GateSettings;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The queue of a persistent name, as operators and other users meet it. */
@Tag("slow")
class RestNamesTest extends RestFixture {
    private static final String QUEUE = "mpreg.durable.user-ann.billing";
    private static final String PATH = "/queues/" + QUEUE;
    private static final String SUBSCRIBE =
            "'op':'subscribe','subscription':'s','patterns':['orders.#'],'durable':'billing','persistent':true,'acks':true";
    private static final String LEAVE = "'op':'unsubscribe','subscription':'s'";

    private void publish(int count) {
        for (int i = 0; i < count; i++) {
            send(
                    200,
                    "POST /topics/orders.eu/messages {'payload':"
                            + i
                            + ",'guarantee':'AT_LEAST_ONCE'}");
        }
        pass(100);
    }

    private static int messages(List<String> frames) {
        return String.join("", frames).split("\"op\":\"message\"", -1).length - 1;
    }

    @Test
    void everyNodeShowsPurgesAndDeletesAName() {
        start("a", "b", "c");
        connect("b", SUBSCRIBE, LEAVE);
        for (String node : List.of("a", "b", "c")) {
            at = node;
            publish(2);
            assertThat(only("/queues")).containsEntry("queue", QUEUE).containsEntry("ready", 2L);
            assertThat(get(PATH))
                    .containsEntry("bindings", List.of("orders.#"))
                    .containsEntry("may", List.of("browse", "administer"));
            assertThat(column(PATH + "/messages", "topic"))
                    .containsExactly("orders.eu", "orders.eu");
            assertThat(only("/subscriptions"))
                    .containsEntry("attached", false)
                    .containsEntry("pending", 2L);
            assertThat(send(200, "DELETE " + PATH + "/messages")).containsEntry("purged", 2L);
        }
        at = only("/queues").text("node");
        assertThat(scrape())
                .anyMatch(line -> line.startsWith("mpreg_queue_") && line.contains(QUEUE));
        at = "c";
        send(200, "DELETE " + PATH);
        pass(100);
        assertThat(column("/queues", "queue")).isEmpty();
        assertThat(column("/subscriptions", "subscription")).isEmpty();
    }

    @Test
    void aSubscriberOnAnotherNodeIsListedOncePausedAndToldOfItsEnd() {
        start("a", "b", "c");
        connect("b", SUBSCRIBE, LEAVE);
        List<String> first = connect("c", SUBSCRIBE);
        assertThat(only("/subscriptions")).containsEntry("node", "c").containsEntry("user", "ann");
        send(200, "POST " + PATH + "/pause");
        publish(2);
        assertThat(messages(first)).isZero();
        send(200, "POST " + PATH + "/resume");
        pass(100);
        assertThat(messages(first)).isEqualTo(2);

        send(200, "DELETE " + PATH + "/consumers/" + only(PATH + "/consumers").text("consumer"));
        pass(100);
        assertThat(first)
                .last()
                .asString()
                .contains("subscription.ended", "MPREG-1409", "operator");

        List<String> second = connect("c", SUBSCRIBE);
        assertThat(messages(second)).isEqualTo(2);
        send(200, "DELETE " + PATH);
        pass(100);
        assertThat(second).last().asString().contains("subscription.ended", "MPREG-1404", QUEUE);
    }

    @Test
    void aSubscriptionWaitsForTheNewHomeOfItsName() {
        start("a", "b", "c");
        connect("c", SUBSCRIBE, LEAVE);
        assertThat(only("/queues")).containsEntry("node", "c");
        nodes.kill("c");
        doors.remove("c").close();
        List<String> frames = connect("b", SUBSCRIBE);
        pass(30_000);
        publish(1);
        assertThat(frames.get(0)).contains("\"replayed\":0");
        assertThat(messages(frames)).isOne();
    }

    @Test
    void deadLettersReturnToTheName() {
        start("a", "b");
        connect("b", SUBSCRIBE, LEAVE);
        publish(1);
        var killer =
                nodes.node("b")
                        .queues()
                        .client(
                                new ClientContext(
                                        Caller.NODE,
                                        Codecs.plain(),
                                        new Gate(GateSettings.defaults()),
                                        Runnable::run))
                        .<Payload>consume(
                                ConsumerSpec.of(QUEUE),
                                Payload.class,
                                one -> one.nack(Refusal.deadLetter("damaged")));
        pass(100);
        killer.close();
        assertThat(column(PATH + "/dead-letters", "topic")).containsExactly("orders.eu");
        List<String> frames = connect("a", SUBSCRIBE);
        send("POST " + PATH + "/dead-letters/redrive");
        pass(500);
        assertThat(get(PATH)).containsEntry("dead", 0L);
        assertThat(messages(frames)).isOne();
    }

    @Test
    void onlyItsSubscriberFillsAndDefinesAName() {
        start("a", "b");
        connect("b", SUBSCRIBE, LEAVE);
        kill("q", "x");
        for (String line :
                List.of(
                        "PUT " + PATH,
                        "PUT /queues/mpreg.durable.user-ann.other",
                        "PATCH " + PATH + " {'maxDepth':5}",
                        "POST " + PATH + "/messages {'payload':1}",
                        "POST /queues/q/dead-letters/move {'target':'" + QUEUE + "'}")) {
            assertThat(send(403, line).text("detail"))
                    .as(line)
                    .contains("mpreg.durable.user-ann.", "persistent name", "subscribe");
        }
        String queue = "'queue':'" + QUEUE + "'";
        for (String request :
                List.of(
                        "'op':'queue.consume'," + queue,
                        "'op':'queue.send','payload':1," + queue,
                        "'op':'queue.configure','retainMs':1000," + queue,
                        "'op':'queue.bind','patterns':['x']," + queue,
                        "'op':'queue.unbind','patterns':['orders.#']," + queue,
                        "'op':'queue.dlq.redrive','queue':'q','to':'" + QUEUE + "'")) {
            assertThat(connect("a", request))
                    .as(request)
                    .singleElement()
                    .asString()
                    .contains("MPREG-1403", "persistent name");
        }
        assertThat(get(PATH)).containsEntry("ready", 0L);
    }

    @Test
    void aNameShowsItsTopicsOnlyToThoseWhoMaySubscribeToAll() {
        keys.put("mpreg.transport.secured", "true");
        keys.put("mpreg.security.rule.orders", "deny subscribe on orders.# to user:vera");
        start("a", "b");
        connect("b", SUBSCRIBE, LEAVE);
        publish(1);
        for (Caller other : List.of(CLIENT, VIEWER, user("ann", "mpreg-client"))) {
            caller = other;
            assertThat(get(PATH).toString()).as(other.principal()).doesNotContain("orders");
            assertThat(get(PATH)).containsEntry("may", List.of());
            for (String line :
                    List.of(
                            "GET " + PATH + "/messages",
                            "GET " + PATH + "/dead-letters",
                            "POST " + PATH + "/pause",
                            "POST " + PATH + "/dead-letters/discard",
                            "DELETE " + PATH + "/consumers/s",
                            "DELETE " + PATH + "/messages",
                            "DELETE " + PATH)) {
                send(403, line);
            }
        }
        caller = user("victor", "mpreg-viewer");
        assertThat(column(PATH + "/messages", "topic")).containsExactly("orders.eu");
    }

    @Test
    void aRuleHidesNamesFromClientsWhoStillSubscribe() {
        keys.put("mpreg.transport.secured", "true");
        keys.put("mpreg.security.rule.names", "deny all on mpreg.durable.# to role:client");
        start("a");
        List<String> frames = connect("a", SUBSCRIBE);
        caller = CLIENT;
        publish(1);
        assertThat(messages(frames)).isOne();
        assertThat(column("/queues", "queue")).isEmpty();
        assertThat(scrape().toString()).doesNotContain("billing");
    }

    @Test
    void aNameWithASubscriberRaisesTheAlertOfOldMessagesFromHalfItsCapacity() {
        keys.put("mpreg.pubsub.durable-messages", "10");
        keys.put("mpreg.monitor.alert.queue-age", "1s, 1h");
        start("a");
        connect("a", SUBSCRIBE + ",'credit':0");
        publish(4);
        pass(60_000);
        assertThat(nodes.client("a").monitor().alerts().toString()).doesNotContain(QUEUE);
        publish(1);
        pass(60_000);
        assertThat(nodes.client("a").monitor().alerts().toString()).contains(QUEUE);
    }
}
