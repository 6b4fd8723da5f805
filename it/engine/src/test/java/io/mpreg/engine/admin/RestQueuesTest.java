package io.mpreg.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Payload;
import io.mpreg.api.queue.ConsumerSpec;
import java.nio.charset.Charset;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class RestQueuesTest extends RestFixture {
    @BeforeEach
    void oneNode() {
        start("a");
    }

    @Test
    void aChangeWithAStaleETagIsRefused() {
        send(201, "PUT /queues/eu%2Fm+%C3%BC {'maxDepth':5}");
        conditions = Map.of("If-Match", last.headers().get("ETag"));
        RestObject changed = send(200, "PATCH /queues/eu%2Fm+%C3%BC {'maxRetries':9}");
        assertThat(changed).containsEntry("queue", "eu/m+ü");
        assertThat(changed.row("settings"))
                .containsEntry("maxDepth", 5L)
                .containsEntry("maxRetries", 9L);
        send(412, "PUT /queues/eu%2Fm+%C3%BC {'maxRetries':1}");
        send(412, "DELETE /queues/eu%2Fm+%C3%BC");
        send(412, "PUT /queues/other");
        conditions = Map.of("If-None-Match", "*");
        send(412, "PUT /queues/eu%2Fm+%C3%BC");
        conditions = Map.of("If-Match", changed.text("etag"));
        send(200, "DELETE /queues/eu%2Fm+%C3%BC");
        assertThat(column("/queues", "queue")).isEmpty();
    }

    @Test
    void aDiffNamesOnlyTheGivenSettingsAndChangesNothing() {
        String etag = send(201, "PUT /queues/q").text("etag");

        assertThat(diff("{}")).isEmpty();
        assertThat(diff("{'maxRetries':3}"))
                .singleElement()
                .satisfies(
                        change ->
                                assertThat(change)
                                        .containsEntry("destroys", false)
                                        .containsEntry(
                                                "settings", List.of("maxRetries: default → 3")));
        assertThat(diff("{'retainMs':1000}"))
                .singleElement()
                .satisfies(
                        change -> {
                            assertThat(change.text("loss")).contains("a stream for good");
                            assertThat(change.get("settings").toString())
                                    .doesNotContain("maxRetries");
                        });
        send(409, "POST /queues/q/diff {'type':'PRIORITY'}");
        send(400, "POST /queues/q/diff {'replicas':99}");
        send(404, "POST /queues/other/diff {}");

        assertThat(get("/queues/q").text("etag")).isEqualTo(etag);
    }

    private List<RestObject> diff(String settings) {
        return send(200, "POST /queues/q/diff " + settings).rows("changes");
    }

    @Test
    void theETagChangesWithTheBodyWhileIfMatchComparesTheSettings() {
        send(201, "PUT /queues/q");
        get("/queues/q");
        String running = last.headers().get("ETag");
        conditions = Map.of("If-None-Match", "\"other\", W/" + running);
        send(304, "GET /queues/q");
        assertThat(last.headers()).containsEntry("ETag", running);
        send(200, "POST /queues/q/pause");
        get("/queues/q");
        assertThat(last.headers().get("ETag")).isNotEqualTo(running);
        conditions = Map.of("If-Match", running);
        send(200, "PATCH /queues/q {'maxRetries':9}");
    }

    @Test
    void aBindingIsMadeShownAndRemoved() {
        send(201, "PUT /queues/q");
        send(422, "POST /queues/q/bind {'patterns':['a.#'],'selector':'n >'}");
        send(200, "POST /queues/q/bind {'patterns':['a.#'],'selector':'n > 1','all':true}");
        assertThat(get("/queues/q").row("selectors")).containsOnly(Map.entry("a.#", "n > 1"));
        assertThat(send(200, "POST /queues/q/unbind {'patterns':['a.#','b']}"))
                .containsEntry("removed", 1L);
        assertThat(get("/queues/q")).doesNotContainKey("selectors");
    }

    @Test
    void allowNamesHead() {
        send(405, "POST /queues/q");
        assertThat(last.headers()).containsEntry("Allow", "GET, HEAD, PUT, PATCH, DELETE");
    }

    @Test
    void aNameThatNoPathCanHoldIsGivenInTheQuery() {
        for (String queue : List.of("-", "messages", "-?queue=.", "-?queue=x%2F..%2F..")) {
            send(201, "PUT /queues/" + queue);
        }
        send(200, "POST /queues/-/messages {'payload':1}");
        send(200, "POST /queues/-/messages?queue=. {'payload':1}");
        send(400, "DELETE /queues/-/messages?queue=");
        send(400, "DELETE /queues/messages?queue=.");
        assertThat(send(200, "DELETE /queues/-/messages?queue=.")).containsEntry("purged", 1L);
        assertThat(column("/queues", "queue")).containsExactly("-", ".", "messages", "x/../..");
        assertThat(column("/queues", "ready")).containsExactly(1L, 0L, 0L, 0L);
        nodes.client("a").cache("..").put("a\tb", 1);
        assertThat(get("/regions/-/entries/-?region=..&key=a%09b")).containsEntry("found", true);
    }

    @Test
    void aNameInAnotherEncodingIsRefused() {
        assertThat(send(400, "GET /regions/r/entries/M%FCller").text("detail")).contains("UTF-8");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aBodyIsTakenAsAnEditorSavedIt(String encoding) {
        charset = Charset.forName(encoding);
        send(200, "POST /queues/q/messages \uFEFF{'payload':[ 'ü', 1e2 ]}\r\n");
        assertThat(only("/queues/q/messages?payload").row("payload"))
                .containsEntry("text", "[ \"ü\", 1e2 ]");
        assertThat(send(400, "POST /queues/q/dead-letters/discard \uFEFF").text("detail"))
                .containsOnlyOnce("not JSON");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{'headers':{}}", "{'headers':{},'cause':null}", "{'topic':''}", "' '"})
    void aFilterThatNarrowsNothingDiscardsNothing(String filter) {
        kill("q", "x", "y");
        send(400, "POST /queues/q/dead-letters/discard {'filter':" + filter + "}");
        assertThat(get("/queues/q")).containsEntry("dead", 2L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "{'key':null}", "{'pattern':''}", "{'tag':''}", "{'key':''}"})
    void anEmptySelectorInvalidatesNothing(String selector) {
        nodes.client("a").cache("r").put("k", 1);
        send("POST /regions/r/invalidate " + selector);
        assertThat(get("/regions/r/entries/k")).containsEntry("found", true);
    }

    @Test
    void aLongCauseNeverHasToTravelInAUrl() {
        String cause = "ж".repeat(8_000);
        kill("q", cause + "1", cause + "2");
        for (String sort : List.of("-messages", "cause")) {
            String path = "/queues/q/dead-letters/causes?limit=1&sort=" + sort;
            assertThat(get(path).text("cursor")).hasSizeBetween(1, 2_000);
            assertThat(column(path, "cause")).containsExactlyInAnyOrder(cause + "1", cause + "2");
        }
        RestObject first = get("/queues/q/dead-letters/causes").rows("items").get(0);
        assertThat(column("/queues/q/dead-letters?causeId=" + first.text("causeId"), "cause"))
                .containsExactly(first.text("cause"));
    }

    @Test
    void theServerFiltersSortsAndPages() {
        for (String queue : List.of("mail", "orders.eu", "orders.us", "orders.us", "tax")) {
            send(200, "POST /queues/" + queue + "/messages {'payload':1}");
        }
        assertThat(column("/queues?limit=1&sort=-ready", "queue"))
                .containsExactly("orders.us", "mail", "orders.eu", "tax");
        assertThat(column("/queues?limit=1&filter=ORD*.u&sort=name", "queue"))
                .containsExactly("orders.us");
        RestObject first = get("/queues?limit=2");
        assertThat(first).containsEntry("total", 4L);
        send(200, "DELETE /queues/mail");
        assertThat(get("/queues?cursor=" + first.text("cursor")).rows("items"))
                .extracting(row -> row.text("queue"))
                .containsExactly("orders.us", "tax");
    }

    @Test
    void waitingMessagesAreChosenByASelectorAndByBeingDue() {
        send(200, "POST /queues/q/messages {'payload':1,'topic':'a','headers':{'c':'red'}}");
        send(200, "POST /queues/q/messages {'payload':1,'topic':'b'}");
        send(
                200,
                "POST /queues/q/messages {'payload':1,'topic':'c','headers':{'c':'red'},'delayMs':60000}");
        assertThat(column("/queues/q/messages?selector=c%3D%27red%27", "topic"))
                .containsExactly("a", "c");
        assertThat(column("/queues/q/messages?delayed=false", "topic")).containsExactly("a", "b");
        assertThat(send(422, "GET /queues/q/messages?selector=c%3D"))
                .containsEntry("code", "MPREG-1422");
    }

    @Test
    void aPayloadIsShownOnlyOnRequestAndIsCutBetweenCharacters() {
        String id =
                send(200, "POST /queues/q/messages {'payload':'" + "ü".repeat(40_000) + "'}")
                        .text("messageId");
        send(200, "POST /queues/q/messages {'payload':{'$bytes':'/w=='},'topic':'scan.new'}");
        assertThat(column("/queues/q/messages?limit=1", "payload")).containsExactly(null, null);
        assertThat(only("/queues/q/messages?payload=true&messageId=" + id).row("payload"))
                .containsEntry("truncated", true)
                .containsEntry("text", "\"" + "ü".repeat(32_767));
        assertThat(only("/queues/q/messages?payload&filter=scan.new").row("payload"))
                .containsEntry("base64", "/w==");
        assertThat(send(200, "DELETE /queues/q/messages")).containsEntry("purged", 2L);
    }

    @Test
    void deadLettersAreHandledByCause() {
        kill("q", "no VAT", "no VAT", "no VAT rate", "timeout");
        send(201, "PUT /queues/parked");
        assertThat(column("/queues?dead=true", "dead")).containsExactly(4L);
        assertThat(column("/queues/q/dead-letters/causes", "messages")).containsExactly(2L, 1L, 1L);
        assertThat(column("/queues/q/dead-letters?limit=1&cause=no+VAT", "cause"))
                .containsExactly("no VAT", "no VAT");
        assertThat(send(200, "POST /queues/q/dead-letters/discard {'filter':'VAT','dryRun':true}"))
                .containsEntry("total", 3L);
        assertThat(send(200, "POST /queues/q/dead-letters/discard {'filter':{'messageIds':[]}}"))
                .containsEntry("done", 0L);
        assertThat(send(200, "POST /queues/q/dead-letters/redrive {'filter':{'cause':'no VAT'}}"))
                .containsEntry("done", 2L)
                .containsEntry("state", "DONE");
        send(200, "POST /queues/q/dead-letters/move {'filter':'rate','target':'parked'}");
        assertThat(send(200, "POST /queues/q/dead-letters/discard")).containsEntry("done", 1L);
        assertThat(column("/queues", "ready")).containsExactly(1L, 2L);
        assertThat(column("/queues/q/dead-letters", "cause")).isEmpty();
    }

    @Test
    void aSlowRedriveShowsItsProgressAndCanBeStopped() {
        kill("q", "x", "x", "x", "x");
        assertThat(send(202, "POST /queues/q/dead-letters/redrive {'perSecond':0.5}"))
                .containsEntry("done", 1L)
                .containsEntry("total", 4L);
        String task = last.headers().get("Location");
        pass(2_000);
        assertThat(get(task)).containsEntry("done", 2L);
        caller = VIEWER;
        send(403, "DELETE " + task);
        caller = CLIENT;
        send(404, "GET " + task);
        caller = OPERATOR;
        send(200, "DELETE " + task);
        pass(6_000);
        assertThat(only("/tasks")).containsEntry("state", "CANCELLED");
        assertThat(get("/queues/q")).containsEntry("dead", 2L).containsEntry("ready", 2L);
    }

    @Test
    void aFullTargetFailsTheMoveAndLosesNothing() {
        kill("q", "x", "x", "x");
        send(201, "PUT /queues/small {'maxDepth':1}");
        RestObject task = send(200, "POST /queues/q/dead-letters/move {'target':'small'}");
        assertThat(task).containsEntry("state", "FAILED").containsEntry("done", 1L);
        assertThat(task.row("error")).containsEntry("code", "MPREG-1429");
        send(429, "POST /queues/q/dead-letters/move {'target':'small'}");
        assertThat(get("/queues/q")).containsEntry("dead", 2L);
    }

    @Test
    void onlyTheLastTasksAreKept() {
        send(201, "PUT /queues/q");
        for (int i = 0; i < 52; i++) {
            send(200, "POST /queues/q/dead-letters/discard");
        }
        assertThat(get("/tasks?limit=1")).containsEntry("total", 50L);
    }

    @Test
    void aDisconnectedConsumerIsToldAndItsDeliveriesReturn() {
        send(200, "POST /queues/q/messages {'payload':1}");
        send(200, "POST /queues/q/pause");
        List<String> frames =
                connect(
                        "a",
                        "'op':'hello','client':'billing'",
                        "'op':'queue.consume','queue':'q','consumer':'c','prefetch':4");
        assertThat(only("/queues"))
                .containsEntry("ready", 1L)
                .containsEntry("applications", List.of("billing"));
        send(200, "POST /queues/q/resume");
        pass(10);
        assertThat(only("/queues/q/consumers"))
                .containsAllEntriesOf(
                        Map.of(
                                "application",
                                "billing",
                                "address",
                                "127.0.0.1:4711",
                                "user",
                                "ann",
                                "unacknowledged",
                                1L,
                                "prefetch",
                                4L));
        caller = CLIENT;
        assertThat(only("/queues/q/consumers")).containsEntry("address", "");
        send(403, "DELETE /queues/q/consumers/c");
        caller = OPERATOR;
        send(200, "DELETE /queues/q/consumers/c");
        pass(10);
        assertThat(frames).last().asString().contains("consumer.ended", "DISCONNECTED");
        assertThat(get("/queues/q")).containsEntry("ready", 1L).containsEntry("consumers", 0L);
    }

    @Test
    void consumersWithTheSameIdAreToldApart() {
        send(201, "PUT /queues/q");
        connect("a", "'op':'queue.consume','queue':'q','consumer':'c'");
        connect("a", "'op':'queue.consume','queue':'q','consumer':'c'");
        List<Object> both = column("/queues/q/consumers", "consumer");
        assertThat(both).hasSize(2);
        both.forEach(key -> send(200, "DELETE /queues/q/consumers/" + key));
    }

    @Test
    void badInputIsRefusedByNameAndChangesNothing() {
        kill("q", "x");
"""
limit GET /queues?limit=0
limit GET /queues?limit=many
limit GET /queues?limit=1&limit=2
sort GET /queues?sort=size
dead GET /queues?dead=perhaps
cursor GET /queues?cursor=%25
path GET /queues/50%
queue GET /queues/a%20b
id GET /timeline
since GET /events?since=yesterday
filter DELETE /queues/q/messages?filter=x
filtre POST /queues/q/dead-letters/discard {'filtre':'y'}
filter.cuase POST /queues/q/dead-letters/discard {'filter':{'cuase':'y'}}
filter.cause POST /queues/q/dead-letters/discard {'filter':{'cause':1}}
filter.messageIds POST /queues/q/dead-letters/discard {'filter':{'messageIds':['y']}}
perSecond POST /queues/q/dead-letters/discard {'perSecond':0}
body POST /queues/q/dead-letters/discard {
body POST /queues/q/dead-letters/discard []
target POST /queues/q/dead-letters/move
maxDepth PATCH /queues/q {'maxDepth':-1}
"""
                .lines()
                .map(line -> line.split(" ", 2))
                .forEach(
                        row ->
                                assertThat(send(400, row[1]).row("details"))
                                        .containsEntry("field", row[0]));
        send(404, "GET /nothing");
        send(405, "GET /queues/q/pause");
        assertThat(last.headers()).containsEntry("Allow", "POST");
        assertThat(get("/queues/q/")).containsEntry("dead", 1L);
    }

    @Test
    void theNodeKeepsFifteenMinutesOfCurves() {
        send(200, "POST /queues/q/messages {'payload':1}");
        assertThat(get("/overview").row("rates").number("sent")).isPositive();
        pass(Duration.ofMinutes(16).toMillis());
        assertThat(get("/overview").row("curves").row("series").list("ready"))
                .hasSize(180)
                .allMatch(point -> ((Number) point).intValue() == 1);
        assertThat(only("/queues?curves=true").list("curve")).hasSize(60);
        assertThat(get("/overview").row("rates").number("sent")).isZero();
        assertThat(only("/alerts?filter=queue_age")).containsEntry("subject", "q");
        assertThat(scrape())
                .anyMatch(line -> line.matches("mpreg_alerts.severity=.warning.. [1-9]"));
    }

    @Test
    void aThrottledQueueRaisesNoAlertWhileItsConsumerWaitsForTheRate() {
        send(201, "PUT /queues/q {'ratePerSecond':0.001,'maxInFlight':2}");
        assertThat(get("/queues/q").row("settings").number("ratePerSecond")).isEqualTo(0.001);
        for (int i = 0; i < 3; i++) {
            send(200, "POST /queues/q/messages {'payload':1}");
        }
        var consumer =
                nodes.client("a")
                        .queues()
                        .consume(ConsumerSpec.of("q").autoAck(true), Payload.class, any -> {});
        pass(Duration.ofMinutes(6).toMillis());
        assertThat(get("/queues/q")).containsEntry("throttled", true);
        assertThat(get("/alerts").list("items")).isEmpty();
        assertThat(scrape())
                .anyMatch(
                        line ->
                                line.matches(
                                        "mpreg_queue_throttled_seconds_total.queue=.q.. 3[56].*"));

        consumer.close();
        pass(Duration.ofMinutes(1).toMillis());
        assertThat(only("/alerts?filter=queue_age")).containsEntry("subject", "q");
        send(200, "PATCH /queues/q {'ratePerSecond':0,'maxInFlight':0}");
        assertThat(get("/queues/q")).doesNotContainKey("throttled");
    }
}
