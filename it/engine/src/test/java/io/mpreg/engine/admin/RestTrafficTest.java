package io.mpreg.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.rpc.FunctionSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class RestTrafficTest extends RestFixture {
    private static final String PUBLISH = "'op':'publish','topic':'ticks','payload':1";

    private MpregClient shop(String node) {
        return nodes.node(node).client("shop.war", Codecs.plain());
    }

    /** Returns a rate as a count, given the count behind the row's incoming messages. */
    private static long count(RestObject row, String what, int incoming) {
        return Math.round(
                incoming * row.number(what + "PerSecond") / row.number("messagesInPerSecond"));
    }

    @Test
    void anApplicationInTheServerIsCountedByKind() {
        start("a");
        MpregClient shop = shop("a");
        shop.topics().subscribe("ticks", Integer.class, message -> {});
        send("PUT /queues/mail");
        shop.queues().consume("mail", Integer.class, delivery -> {});
        shop.topics().publish("ticks", 1);
        shop.topics().publish("ticks", 2);
        for (int i = 0; i < 3; i++) {
            var unused = shop.queues().sendAsync("mail", QueueMessage.of(i));
        }
        var unused = shop.rpc().callAsync("absent");
        shop.cache("prices").put("k", 1);
        for (int i = 0; i < 3; i++) {
            shop.cache("prices").get("k");
        }
        assertThatThrownBy(() -> shop.topics().publish("mpreg.x", 1))
                .isInstanceOf(MpregException.class);
        pass(500);

        RestObject row = only("/traffic/clients?filter=shop");
        assertThat(row.text("transport")).isEqualTo("server");
        assertThat(
                        List.of(
                                "publications",
                                "sends",
                                "calls",
                                "cacheRequests",
                                "refusals",
                                "messagesOut"))
                .map(what -> count(row, what, 11))
                .containsExactly(2L, 3L, 1L, 4L, 2L, 5L);
        assertThat(row.number("bytesInPerSecond")).isPositive();
        assertThat(row.number("bytesOutPerSecond")).isPositive();

        pass(11_000);
        assertThat(only("/traffic/clients?filter=shop").number("messagesInPerSecond")).isZero();
        assertThat(shop.node().node()).isEqualTo("a");
    }

    @Test
    void aClientThatConnectsForEachMessageStaysUnderItsUserAndHost() {
        start("a");
        for (int i = 0; i < 4; i++) {
            connect("a", PUBLISH, "'op':'publish','topic':'mpreg.x'");
            nodes.node("a").sessions().closeRemote("done");
        }

        RestObject row = only("/traffic/clients?filter=ann");
        assertThat(row)
                .containsAllEntriesOf(
                        Map.of("transport", "ws", "address", "127.0.0.1", "session", ""));
        assertThat(List.of("publications", "refusals", "connects", "messagesOut"))
                .map(what -> count(row, what, 8))
                .containsExactly(4L, 4L, 4L, 8L);
        pass(11_000);
        assertThat(get("/traffic/clients?filter=ann").rows("items")).isEmpty();
    }

    @Test
    void restRequestsCountAtTheirNodeAloneAndAlsoIfTheyAreMalformed() {
        start("a", "b");
        caller = CLIENT;
        send(200, "POST /topics/ticks/messages {'payload':1}");
        send(404, "GET /nothing");
        get("/queues");

        caller = OPERATOR;
        at = "b";
        RestObject row = only("/traffic/clients?filter=carl");
        assertThat(row)
                .containsAllEntriesOf(
                        Map.of("transport", "http", "address", "127.0.0.1", "node", "a"));
        assertThat(List.of("publications", "refusals"))
                .map(what -> count(row, what, 3))
                .containsExactly(1L, 1L);
    }

    @Test
    void usersAreSummedAndAPublicationCountsOnceInACluster() {
        start("a", "b", "c");
        pass(9_500);
        for (String node : List.of("a", "b", "c")) {
            shop(node).topics().subscribe("ticks", Integer.class, message -> {});
        }
        pass(500);
        connect("a", PUBLISH);
        connect("b", PUBLISH, PUBLISH);
        at = "c";

        RestObject ann = only("/traffic/users?filter=ann");
        assertThat(ann.number("connections")).isEqualTo(2);
        // All three nodes divide by some 5.8 s.
        assertThat(ann.number("publicationsPerSecond")).isBetween(3 / 7.0, 3 / 5.0);
        assertThat(only("/traffic/applications?filter=shop").number("messagesOutPerSecond"))
                .isBetween(9 / 7.0, 9 / 5.0);
        RestObject topic = only("/traffic/topics");
        assertThat(topic.number("publicationsPerSecond")).isBetween(3 / 7.0, 3 / 5.0);
        assertThat(topic.row("publisher").text("user")).isEqualTo("ann");

        nodes.network().pause("b");
        assertThat(get("/traffic/users").list("unanswered").toString()).isEqualTo("[b]");
    }

    @Test
    void aBusyTopicStandsOutOfManyRareOnes() {
        start("a");
        MpregClient shop = shop("a");
        for (int i = 0; i < 10_000; i++) {
            shop.topics().publish(i % 20 == 0 ? "busy" : "rare." + i, 1);
        }
        RestObject page = get("/traffic/topics?limit=1");
        assertThat(page.rows("items").get(0).text("topic")).isEqualTo("busy");
        assertThat(page.number("errorPerSecond")).isPositive();
    }

    @Test
    void aCallerSeesOnlyTheTopicsAndClientsThatItMay() {
        keys.put("mpreg.security.rule.payroll", "deny all on payroll.# to user:vera");
        keys.put("mpreg.security.rule.sessions", "deny monitor on session.list to user:vera");
        start("a");
        shop("a").topics().publish("payroll.run", 1);
        shop("a").topics().publish("ticks", 1);
        assertThat(column("/traffic/topics", "topic")).hasSize(2);

        caller = VIEWER;
        assertThat(only("/traffic/topics"))
                .containsEntry("topic", "ticks")
                .doesNotContainKey("publisher");
        send(403, "GET /traffic/users");
        caller = CLIENT;
        for (String list : List.of("clients", "applications", "users", "topics")) {
            send(403, "GET /traffic/" + list);
        }
    }

    @Test
    void eventsNameEachPublisherToThoseWhoSeeOtherUsers() {
        start("a");
        MpregClient shop = shop("a");
        MpregClient mail = nodes.node("a").client("mail.war", Codecs.plain());
        for (int i = 0; i < 6; i++) {
            (i == 4 ? mail : shop).topics().publish("ticks", i);
        }
        connect("a", "'op':'hello','client':'desk'", PUBLISH.replace("ticks", "news"));

        assertThat(get("/events?topic=ticks").rows("items"))
                .map(event -> event.row("details").text("client"))
                .containsExactlyInAnyOrder(
                        "shop.war", "shop.war", "shop.war", "shop.war", "shop.war", "mail.war");
        String timeline = "/timeline?id=" + only("/events?topic=news").text("trackingId");
        assertThat(only(timeline).row("details"))
                .isEqualTo(Map.of("client", "desk", "user", "ann", "address", "127.0.0.1:4711"));

        caller = CLIENT;
        assertThat(only(timeline).row("details")).isEmpty();
        assertThat(only("/events?topic=news").row("details")).isEmpty();
    }

    @Test
    void everyFailureOfAnApplicationIsOneRequestAndOneRefusal() {
        start("a", "b");
        pass(9_500);
        send(201, "PUT /queues/mail {'maxDepth':1}");
        send(200, "POST /queues/mail/messages {'payload':1}");
        List<CompletionStage<?>> failed = new ArrayList<>();
        for (String node : List.of("a", "b")) {
            failed.add(shop(node).queues().sendAsync("mail", QueueMessage.of(1)));
        }
        MpregClient shop = shop("a");
        failed.add(shop.rpc().callAsync("absent"));
        assertThatThrownBy(() -> shop.cache("prices").get("")).isInstanceOf(MpregException.class);
        assertThatThrownBy(() -> shop.cache("prices").put("", 1))
                .isInstanceOf(MpregException.class);
        pass(500);

        assertThat(failed)
                .allMatch(stage -> stage.toCompletableFuture().isCompletedExceptionally());
        RestObject row = only("/traffic/applications?filter=shop");
        assertThat(List.of("sends", "calls", "cacheRequests", "refusals"))
                .map(what -> count(row, what, 5))
                .containsExactly(2L, 1L, 2L, 5L);
    }

    @Test
    void theBytesOfAnApplicationIncludeItsCallsLoadsAndReads() {
        start("a");
        String text = "x".repeat(9_998);
        Payload value = Payload.json('"' + text + '"');
        MpregClient shop = shop("a");
        shop.rpc().register(FunctionSpec.named("echo"), call -> value);
        var unused = shop.rpc().callAsync("echo", value);
        shop.cache("prices").getOrLoad("k", Payload.class, key -> value, PutOptions.NONE);
        shop.cache("prices").get("k");
        shop.cache("prices").get("k", String.class);
        pass(500);

        RestObject row = only("/traffic/clients?filter=shop");
        assertThat(count(row, "bytesIn", 4)).as("argument, result, load").isEqualTo(30_000);
        assertThat(count(row, "bytesOut", 4)).as("argument, result, two reads").isEqualTo(40_000);
    }
}
