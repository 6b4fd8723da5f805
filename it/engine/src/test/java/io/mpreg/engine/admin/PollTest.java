package io.mpreg.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Payload;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The long poll of a worker. */
class PollTest extends WorkerSteps {

    @ParameterizedTest
    @ValueSource(strings = {"a", "b"})
    void aPollEndsWithItsFirstMessagesOrItsTime(String node) {
        startWith("");
        at = node;
        TestConnection brief = startRequest(RECEIVE + "{'waitMs':1000}");
        TestConnection patient = startRequest(RECEIVE + "{'waitMs':20000,'max':10}");
        pass(900);
        assertThat(brief.isWaiting()).isTrue();
        assertThat(receive("")).isEmpty();
        pass(200);
        assertThat(brief.messages()).isEmpty();
        assertThat(patient.isWaiting()).isTrue();

        put("'payload':1");
        pass(50);

        assertThat(payloads(patient.messages())).containsExactly(1L);
    }

    @Test
    void aPollWithoutAWaitGetsWhatWaitsInOrderAndOneMessageOfAKey() {
        startWith("");
        for (String key : List.of("x", "x", "y", "z", "w")) {
            put("'payload':'" + key + count("ready") + "','orderingKey':'" + key + "'");
        }

        List<RestObject> first = receive("'max':3");
        assertThat(payloads(first)).containsExactly("x0", "y2", "z3");
        assertThat(payloads(receive("'max':3"))).containsExactly("w4");
        ack(200, first.get(0));
        assertThat(payloads(receive("'max':3"))).containsExactly("x1");
    }

    @Test
    void eachGroupGetsEveryMessageAndASelectorChooses() {
        startWith("");
        receive("'group':'one'");
        receive("'group':'two'");
        put("'payload':1,'headers':{'region':'us'}");
        put("'payload':2,'headers':{'region':'eu'}");

        assertThat(payloads(receive("'group':'one','max':9"))).containsExactly(1L, 2L);
        assertThat(
                        payloads(
                                receive(
                                        "'group':'two','max':9,'selector':'region = \\u0027eu\\u0027'")))
                .containsExactly(2L);
    }

    @Test
    void aNewGroupOfAStreamBeginsWhereItAsks() {
        startWith("{'retainMs':3600000}");
        put("'payload':1");

        assertThat(receive("'group':'late'")).isEmpty();
        assertThat(receive("'group':'all','from':'FIRST'"))
                .singleElement()
                .satisfies(one -> assertThat(one).containsEntry("offset", 0L));
    }

    @ParameterizedTest
    @CsvSource({"'',5,0", "',''longRetries'':false',4,1"})
    void aMessageThatNobodyAcknowledgesLosesItsAttempts(String option, int attempts, int dead) {
        startWith("{'ackTimeoutMs':1000}");
        put("'payload':1");

        for (int attempt = 1; attempt <= attempts; attempt++) {
            assertThat(receive("'waitMs':20000" + option).get(0).number("attempt"))
                    .isEqualTo(attempt);
        }
        pass(1_500);

        assertThat(count("dead")).isEqualTo(dead);
    }

    @Test
    void aConsumerStaysForItsDeliveriesAndThenGoes() {
        startWith("{'ackTimeoutMs':90000}");
        put("'payload':1");
        receiveOne();

        pass(85_000);
        assertThat(count("consumers")).isEqualTo(1);
        pass(15_000);
        assertThat(count("consumers")).isZero();
        assertThat(gauge("rest.receipts")).isZero();
        assertThat(receiveOne().number("attempt")).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aWorkerThatHasLeftCostsNoAttempt(boolean reported) {
        startWith("{'maxRetries':0}");
        List<TestConnection> gone =
                Stream.generate(() -> startRequest(RECEIVE + "{'waitMs':20000}")).limit(5).toList();
        pass(500);
        gone.forEach(reported ? TestConnection::abandon : TestConnection::close);

        put("'payload':1");
        pass(500);

        assertThat(gone).noneMatch(TestConnection::isWaiting);
        assertThat(count("ready")).isEqualTo(1);
        assertThat(receiveOne()).containsEntry("attempt", 1L).containsEntry("redelivered", false);
    }

    @Test
    void fiveThousandPollsAreOneConsumerAndEachGetsItsOwnMessage() {
        keys.put("mpreg.node.memory", "200MiB");
        startWith("");
        List<TestConnection> polls =
                Stream.generate(() -> startRequest(RECEIVE + "{'waitMs':20000}"))
                        .limit(5_000)
                        .toList();
        pass(100);
        assertThat(gauge("rest.polls")).isEqualTo(5_000);
        assertThat(count("consumers")).isEqualTo(1);

        for (int n = 0; n < 500; n++) {
            nodes.client("a").queues().send("q", n);
        }
        pass(21_000);

        assertThat(polls.stream().flatMap(poll -> payloads(poll.messages()).stream()))
                .hasSize(500)
                .doesNotHaveDuplicates();
        assertThat(gauge("rest.polls")).isZero();
    }

    @Test
    void oneUserCannotTakeAllRoomForPolls() {
        keys.put("mpreg.node.memory", "16MiB");
        startWith("");
        caller = CLIENT;
        List<TestConnection> polls =
                Stream.generate(() -> startRequest(RECEIVE + "{'waitMs':20000}"))
                        .limit(1_000)
                        .toList();

        assertThat(polls.get(999).status()).isEqualTo(429);
        assertThat(gauge("rest.pollsRefused"))
                .isEqualTo(polls.stream().filter(poll -> !poll.isWaiting()).count());
        caller = user("dora", "mpreg-client");
        assertThat(receive("")).isEmpty();
    }

    @Test
    void unacknowledgedMessagesAreBoundedAndNoneIsLost() {
        keys.put("mpreg.node.memory", "16MiB");
        startWith("{'ackTimeoutMs':600000}");
        for (int n = 0; n < 600; n++) {
            nodes.client("a").queues().send("q", "x".repeat(10_000));
        }
        List<RestObject> held = new ArrayList<>();
        for (RestObject answer = send(RECEIVE + "{'max':50}");
                last.status() == 200;
                answer = send(RECEIVE + "{'max':50}")) {
            assertThat(answer.rows("messages")).isNotEmpty();
            held.addAll(answer.rows("messages"));
        }
        assertThat(last.status()).isEqualTo(429);

        held.forEach(message -> ack(200, message));
        assertThat(count("ready")).isEqualTo(600 - held.size()).isPositive();
        assertThat(receive("'max':50")).hasSize(50);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b"})
    void anAnswerEndsAtItsSize(String node) {
        startWith("");
        at = node;
        for (int n = 0; n < 6; n++) {
            nodes.client("a").queues().send("q", n + "x".repeat(1_500_000));
        }

        List<RestObject> first = receive("'max':100");
        List<RestObject> second = receive("'max':100");

        assertThat(first).hasSize(3);
        assertThat(second)
                .extracting(one -> one.text("payload").charAt(0) + " " + one.get("attempt"))
                .containsExactly("3 1", "4 1", "5 1");
    }

    @Test
    void bytesArriveAsBase64AndBrokenJsonSpoilsNoOtherMessage() {
        startWith("");
        put("'payload':{'$bytes':'AP8=','contentType':'image/png'}");
        nodes.client("a").queues().send("q", Payload.json("{broken"));
        put("'payload':null");

        assertThat(payloads(receive("'max':3")))
                .containsExactly(
                        Map.of("$bytes", "AP8=", "contentType", "image/png"),
                        Map.of("$bytes", "e2Jyb2tlbg==", "contentType", "application/octet-stream"),
                        null);
        send(400, "POST /queues/q/messages {'payload':{'$bytes':'no base64'}}");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    'max':0            | 400 | 1 to 1024
                    'max':1000000      | 400 | max
                    'max':'ten'        | 400 | max
                    'waitMs':-1        | 400 | waitMs
                    'waitMs':20001     | 400 | waitMs
                    'wait':5           | 400 | wait
                    'ackTimeoutMs':0   | 400 | ackTimeoutMs
                    'from':'FIRST'     | 400 | from
                    'selector':'a = '  | 422 | selector
                    """)
    void aWrongOptionIsRefusedByName(String option, int status, String name) {
        startWith("");
        put("'payload':1");

        assertThat(send(status, RECEIVE + "{" + option + "}").text("detail")).contains(name);

        assertThat(count("ready")).isEqualTo(1);
        assertThat(gauge("rest.polls")).isZero();
    }

    @Test
    void aQueueThatIsMissingDeletedOrSingleActiveSaysSo() {
        startWith("");
        send(404, "POST /queues/none/receive");
        send(201, "PUT /queues/single {'singleActive':true}");
        assertThat(send(409, "POST /queues/single/receive").text("detail"))
                .contains("singleActive");

        TestConnection poll = startRequest(RECEIVE + "{'waitMs':20000}");
        send(200, "DELETE /queues/q");
        pass(500);
        assertThat(poll.status()).isEqualTo(404);

        send(201, "PUT /queues/q");
        put("'payload':1");
        assertThat(receiveOne()).containsEntry("payload", 1L);
    }

    @Test
    void aQueueWithoutItsNodeIsNeverCalledEmpty() {
        startWith("");
        assertThat(receive("")).isEmpty();
        nodes.kill("a");
        pass(30_000);

        List<TestConnection> polls =
                List.of(
                        startRequest(RECEIVE + "{'waitMs':1000}"),
                        startRequest(RECEIVE + "{'waitMs':3000}"));
        pass(30_000);

        assertThat(polls).extracting(TestConnection::status).containsOnly(503);
    }

    @Test
    void aDrainingNodeSendsPollsAwayAndWaitsForItsReceipts() {
        startWith("");
        put("'payload':1");
        put("'payload':2");
        List<RestObject> taken = receive("'max':2");
        TestConnection poll = startRequest(RECEIVE + "{'waitMs':20000}");

        CompletableFuture<Void> drained = nodes.node("b").sessions().drain();
        pass(500);
        assertThat(poll.status()).isEqualTo(503);
        send(503, RECEIVE + "{}");
        at = "a";
        ack(200, taken.get(0));
        nodes.await(drained);

        assertThat(receiveOne()).containsEntry("payload", 2L).containsEntry("attempt", 1L);
        nodes.node("b").sessions().resume();
        at = "b";
        assertThat(receive("")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "PUT /users/carl/block",
                "PUT /rules/r {'text':'deny consume on q to user:carl'}"
            })
    void aLostRightEndsPollsAndReturnsTheirMessages(String change) {
        keys.put("mpreg.transport.secured", "true");
        startWith("");
        put("'payload':1");
        caller = CLIENT;
        RestObject message = receiveOne();
        TestConnection poll = startRequest(RECEIVE + "{'waitMs':20000}");

        caller = user("ada", "mpreg-admin");
        send(change);
        pass(500);

        assertThat(poll.status()).isEqualTo(403);
        assertThat(receiveOne()).containsEntry("attempt", 1L);
        caller = CLIENT;
        ack(403, message);
    }
}
