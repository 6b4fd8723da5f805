package io.mpreg.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Payload;
import io.mpreg.api.topic.SubscriptionSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each request is repeated at the other node. */
class IdempotencyKeyTest extends WorkerSteps {

    @BeforeEach
    void twoNodes() {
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
}
