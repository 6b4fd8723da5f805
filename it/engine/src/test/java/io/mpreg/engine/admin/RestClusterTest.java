package io.mpreg.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class RestClusterTest extends RestFixture {
    @BeforeEach
    void threeNodes() {
        start("a", "b", "c");
    }

    @Test
    void everyOperationOfTheDocumentHasAHandler() {
        get("/openapi.json")
                .row("paths")
                .forEach(
                        (path, methods) ->
                                RestObject.of(methods)
                                        .keySet()
                                        .forEach(
                                                method -> {
                                                    RestObject answer =
                                                            send(
                                                                    method.toUpperCase(Locale.ROOT)
                                                                            + " "
                                                                            + path.replaceAll(
                                                                                    "\\{\\w+}",
                                                                                    "b"));
                                                    assertThat(last.status())
                                                            .as("%s %s: %s", method, path, answer)
                                                            .isIn(200, 201, 400, 404, 409);
                                                }));
    }

    @Test
    void aListCoversAllMembersAndNamesASilentOne() {
        for (String node : List.of("c", "b", "a")) {
            at = node;
            send(200, "POST /queues/on-" + node + "/messages {'payload':1}");
        }
        assertThat(column("/queues?limit=2", "queue")).containsExactly("on-a", "on-b", "on-c");
        assertThat(get("/overview").row("totals")).containsEntry("ready", 3L);
        // Like a member of the previous version, it has no handler for inquiries.
        nodes.start("d");
        assertThat(get("/queues")).containsEntry("unanswered", List.of("d"));
        assertThat(column("/nodes", "state")).containsExactly("ALIVE", "ALIVE", "ALIVE", "SILENT");
        assertThat(get("/health").list("reasons").toString()).contains("d: it does not answer");
        send(503, "GET /calls/x");
    }

    @Test
    void aGraphOfAnotherMemberIsShownWhileItRunsAndAfterwards() {
        connect(
                "b",
                "'op':'rpc.register','function':'slow'",
                "'op':'rpc.call','requestId':'r','commands':[{'name':'x','function':'mpreg.echo','args':[1]},{'name':'y','function':'slow','args':[{'$ref':'x'}]},{'name':'z','function':'mpreg.echo','args':[{'$ref':'y'}]}]");
        assertThat(only("/calls"))
                .containsEntry("node", "b")
                .containsEntry("may", List.of("cancel"));
        assertThat(get("/calls/r").rows("commands"))
                .extracting(row -> row.text("state") + row.list("dependsOn"))
                .containsExactly("SUCCEEDED[]", "RUNNING[x]", "WAITING[y]");
        assertThat(only("/functions?filter=slow"))
                .containsEntry("running", 1L)
                .containsEntry("nodes", List.of("b"));
        caller = CLIENT;
        send(404, "GET /calls/r");
        send(403, "DELETE /calls/r");
        caller = OPERATOR;
        send(200, "DELETE /calls/r");
        assertThat(column("/calls", "id")).isEmpty();
        assertThat(only("/calls?finished=true")).containsEntry("state", "CANCELLED");
    }

    @Test
    void aSessionOfAnotherMemberIsSuspendedAndEnded() {
        List<String> frames = connect("b");
        String id = only("/sessions").text("session");
        send(200, "POST /breakers/" + id + "/open");
        assertThat(only("/breakers")).containsEntry("state", "OPEN");
        send(200, "POST /breakers/" + id + "/reset");
        assertThat(only("/breakers")).containsEntry("state", "CLOSED");
        send(200, "DELETE /sessions/" + id + "?reason=upgrade");
        assertThat(frames).last().asString().contains("upgrade");
    }

    @Test
    void allSessionsOfAUserAreEndedOnEveryMember() {
        connect("a");
        List<String> frames = connect("b");
        send(400, "DELETE /sessions");
        send(400, "DELETE /sessions?user=");
        assertThat(send(200, "DELETE /sessions?user=bob")).containsEntry("ended", 0L);
        assertThat(send(200, "DELETE /sessions?user=Ann&reason=left")).containsEntry("ended", 2L);
        assertThat(frames).last().asString().contains("left");
    }

    @Test
    void endingAUserRevokesTheTicketsOfEveryMember() {
        List<String> revoked = new ArrayList<>();
        for (String id : List.of("a", "b", "c")) {
            nodes.node(id).sessions().onUserEnded(user -> revoked.add(user + " at " + id));
        }
        send(200, "DELETE /sessions?user=ann");
        assertThat(revoked).containsExactlyInAnyOrder("ann at a", "ann at b", "ann at c");
    }

    @Test
    void aPublicationIsFollowedToAnotherMember() {
        connect("b", "'op':'subscribe','subscription':'s','patterns':['orders.#']");
        String id = send(200, "POST /topics/orders.eu/messages {'payload':1}").text("messageId");
        pass(100);
        assertThat(only("/subscriptions"))
                .containsEntry("node", "b")
                .containsEntry("patterns", List.of("orders.#"));
        assertThat(get("/topics/orders.eu/receivers").rows("receivers")).hasSize(1);
        assertThat(column("/timeline?limit=1&id=" + id, "type"))
                .containsSubsequence("message.published", "message.delivered");
        assertThat(
                        column(
                                "/events?topic=orders.*&system=pubsub&failed=false&since=5m&limit=1",
                                "node"))
                .contains("a", "b");
        assertThat(column("/events?until=1000000000000", "node")).isEmpty();
    }

    @Test
    void anUndecidedTransactionOfAnotherMemberIsCommitted() {
        String id = "01MA7S850VFQV75EVNG7A9ZKW5";
        connect(
                "b",
                "'op':'transaction.prepare','transaction':'"
                        + id
                        + "','operations':[{'operation':'"
                        + id
                        + "','kind':'SEND','target':'q','payload':1}]");
        send(200, "DELETE /sessions/" + only("/sessions").text("session"));
        pass(100);
        assertThat(only("/transactions")).containsEntry("node", "b");
        caller = VIEWER;
        send(403, "POST /transactions/" + id + "/commit");
        caller = OPERATOR;
        send(200, "POST /transactions/" + id + "/commit");
        pass(100);
        assertThat(only("/queues?filter=q")).containsEntry("ready", 1L);
    }

    @Test
    void anEntryShowsItsInputsAndThenItsLastInvalidation() {
        connect(
                "b",
                "'op':'cache.put','region':'r','key':'k','value':7,'tags':['t'],'dependsOn':['x']");
        RestObject entry = get("/regions/r/entries/k?payload=true");
        assertThat(entry).containsEntry("node", "b").containsEntry("dependsOn", List.of("x"));
        assertThat(entry.row("payload")).containsEntry("text", "7");
        assertThat(only("/regions")).containsEntry("entries", 1L);
        at = "b";
        send(200, "POST /regions/r/invalidate {'tag':'t'}");
        at = "c";
        RestObject gone = get("/regions/r/entries/k");
        assertThat(gone).containsEntry("found", false);
        assertThat(gone.row("lastInvalidation").text("cause")).contains("tag t", "olga");
    }

    @Test
    void aReplicatedQueueIsListedOnceAndEvenWithoutItsLeader() {
        send(201, "PUT /queues/q {'replicas':3}");
        pass(1_000);
        assertThat(only("/replicas")).containsEntry("queues", List.of("q"));
        assertThat(only("/queues").text("node")).isNotEmpty();
        for (String node : List.of("b", "c")) {
            doors.get(node).close();
            nodes.kill(node);
        }
        pass(20_000);
        assertThat(get("/queues")).containsEntry("leaderless", List.of("q"));
    }

    @Test
    void aQueueIsAdministeredThroughAnyMember() {
        at = "b";
        kill("q", "x", "y");
        at = "c";
        send(201, "PUT /queues/parked");
        at = "a";
        assertThat(send(200, "PUT /queues/q {'maxDepth':9}")).containsEntry("node", "b");
        assertThat(column("/queues/q/dead-letters", "cause")).containsExactly("x", "y");
        caller = VIEWER;
        send(403, "POST /queues/q/dead-letters/discard");
        caller = OPERATOR;
        RestObject task = send(200, "POST /queues/q/dead-letters/move {'target':'parked'}");
        assertThat(get("/tasks/" + task.text("task"))).containsEntry("done", 2L);
        assertThat(column("/queues/parked/messages", "messageId")).hasSize(2);
        conditions = Map.of("If-Match", "stale");
        send(412, "DELETE /queues/q");
    }

    @Test
    void aConsumerOnAThirdMemberIsNamedAndDisconnected() {
        at = "b";
        send(200, "POST /queues/q/messages {'payload':1}");
        at = "a";
        pass(100);
        List<String> frames =
                connect(
                        "c",
                        "'op':'hello','client':'billing'",
                        "'op':'queue.consume','queue':'q','consumer':'c'");
        assertThat(only("/queues/q/consumers"))
                .containsAllEntriesOf(
                        Map.of("node", "c", "application", "billing", "address", "127.0.0.1:4711"));
        send(200, "DELETE /queues/q/consumers/c");
        pass(1_000);
        assertThat(frames).last().asString().contains("DISCONNECTED");
        assertThat(get("/queues/q")).containsEntry("consumers", 0L).containsEntry("ready", 1L);
    }

    @Test
    void deadLettersOfAReplicatedQueueAreRedrivenAndDiscarded() {
        send(201, "PUT /queues/q {'replicas':3}");
        kill("q", "x", "y");
        assertThat(send(200, "POST /queues/q/dead-letters/redrive {'filter':{'cause':'x'}}"))
                .containsEntry("state", "DONE");
        assertThat(send(200, "POST /queues/q/dead-letters/discard")).containsEntry("state", "DONE");
        assertThat(get("/queues/q")).containsEntry("ready", 1L).containsEntry("dead", 0L);
        assertThat(send(200, "POST /replicas/place {'queue':'q','nodes':['a','b','c']}"))
                .containsKey("group");
    }
}
