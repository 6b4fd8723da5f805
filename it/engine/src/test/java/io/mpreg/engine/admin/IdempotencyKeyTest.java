package io.mpreg.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Payload;
import io.mpreg.api.topic.SubscriptionSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each request is repeated at the other node. */
class IdempotencyKeyTest extends WorkerSteps {

    private static final String MODE = "mpreg.transport.idempotency-key";

    private void twoNodes(String mode) {
        keys.put(MODE, mode);
        startWith("");
    }

    private RestObject keyed(int status, String key, String line) {
        at = at.equals("a") ? "b" : "a";
        conditions = Map.of("Idempotency-Key", key);
        RestObject answer = send(status, line);
        conditions = Map.of();
        return answer;
    }

    @Test
    void aSendIsStoredOnceForEachKeyAndUser() {
        twoNodes("dedupe");
        String line = "POST /queues/q/messages {'payload':1}";
        RestObject first = keyed(200, "k", line);
        ack(200, receiveOne());

        assertThat(keyed(200, " \"k\" ", line))
                .containsEntry("duplicate", true)
                .containsEntry("messageId", first.get("messageId"));
        assertThat(count("ready")).isZero();
        keyed(200, "other", line);
        caller = CLIENT;
        keyed(200, "k", line);
        assertThat(count("ready")).isEqualTo(2);
    }

    @Test
    void aPublicationReachesEachReceiverOnce() {
        twoNodes("dedupe");
        send(200, "POST /queues/q/bind {'patterns':['orders.*']}");
        List<String> topics = new ArrayList<>();
        nodes.client("a")
                .topics()
                .subscribe(
                        SubscriptionSpec.of("orders.*"),
                        Payload.class,
                        one -> topics.add(one.topic()));
        pass(500);

        for (String topic : List.of("placed", "placed", "placed", "paid")) {
            keyed(200, "order-17", "POST /topics/orders." + topic + "/messages {'payload':1}");
            pass(200);
        }

        assertThat(topics).containsExactly("orders.placed", "orders.paid");
        assertThat(count("ready")).isEqualTo(2);
    }

    @Test
    void aWorkflowStartsOnceAndASignalEndsOneWait() {
        twoNodes("dedupe");
        String step =
                "{'name':'%s','function':'mpreg.echo','args':[{'$signal':'paid'}],'follows':[%s]}";
        String start =
                "POST /workflows {'commands':["
                        + step.formatted("one", "")
                        + ","
                        + step.formatted("two", "'one'")
                        + "]}";
        String id = keyed(200, "k", start).text("requestId");
        assertThat(keyed(200, "k", start)).containsEntry("requestId", id);
        keyed(409, "k", start.replace("paid", "sent"));

        String signal = "POST /workflows/" + id + "/signal {'signal':'paid','payload':1}";
        keyed(200, "s", signal);
        keyed(200, "s", signal);
        pass(1_000);
        send(409, "GET /workflows/" + id + "/result");
        keyed(200, "t", signal);
        pass(1_000);

        assertThat(only("/workflows")).containsEntry("state", "SUCCEEDED");
        keyed(200, "t", signal);
    }

    @Test
    void anIdInTheBodyTakesItsPlace() {
        twoNodes("dedupe");
        keyed(200, "k", "POST /queues/q/messages {'payload':1,'dedupeId':'d'}");
        keyed(200, "other", "POST /queues/q/messages {'payload':1,'dedupeId':'d'}");

        assertThat(count("ready")).isEqualTo(1);
        assertThat(
                        keyed(
                                200,
                                "k",
                                "POST /workflows {'requestId':'w','commands':[{'name':'a','function':'mpreg.node'}]}"))
                .containsEntry("requestId", "w");
    }

    @Test
    void aKeyThatCannotActIsRefused() {
        twoNodes("strict");
        assertThat(keyed(400, "\"\"", "POST /queues/q/messages {'payload':1}").text("detail"))
                .contains("Idempotency-Key", "empty");
        assertThat(
                        keyed(
                                        400,
                                        "k",
                                        "POST /topics/t/messages {'payload':1,'guarantee':'broadcast'}")
                                .text("detail"))
                .contains("Idempotency-Key", "BROADCAST");
        assertThat(count("ready")).isZero();
    }

    @ParameterizedTest
    @CsvSource({"dedupe, 1", "ignore, 2"})
    void aServiceMayPassItsOwnKeyOnToAllItsRequests(String mode, int stored) {
        twoNodes(mode);
        List<Integer> heard = new ArrayList<>();
        nodes.client("a")
                .topics()
                .<Integer>subscribe(
                        SubscriptionSpec.of("t"), Integer.class, one -> heard.add(one.body()));
        pass(500);

        keyed(200, "k", "POST /queues/q/messages {'payload':1}");
        RestObject second = keyed(200, "k", "POST /queues/q/messages {'payload':2}");
        keyed(200, "k", "POST /topics/t/messages {'payload':3,'guarantee':'FIRE_AND_FORGET'}");
        pass(200);

        assertThat(second).containsEntry("duplicate", stored == 1);
        assertThat(count("ready")).isEqualTo(stored);
        assertThat(heard).containsExactly(3);
    }

    @Test
    void aStrictNodeRefusesAUsedKeyWithAnotherPayload() {
        twoNodes("strict");
        String line = "POST /queues/q/messages {'payload':%s}";
        keyed(200, "k", line.formatted("{'a':1,'b':2}"));

        for (int waiting = 1; waiting >= 0; waiting--) {
            assertThat(keyed(200, "k", line.formatted("{'b':2, 'a':1.0}")))
                    .containsEntry("duplicate", true);
            assertThat(keyed(422, "k", line.formatted("{'a':2,'b':2}")).text("detail"))
                    .contains("Idempotency-Key", "another payload");
            assertThat(count("ready")).isEqualTo(waiting);
            receive("").forEach(message -> ack(200, message));
        }
    }

    @Test
    void aStrictNodeTakesAnyPayloadForARepetitionIfItCannotCompare() {
        twoNodes("strict");
        String id = "'messageId':'01ARZ3NDEKTSV4RRFFQ69G5FAV'";
        keyed(200, "k", "POST /queues/q/messages {'payload':1," + id + "}");

        assertThat(keyed(200, "k", "POST /queues/q/messages {'payload':2}"))
                .containsEntry("duplicate", true);
    }
}
