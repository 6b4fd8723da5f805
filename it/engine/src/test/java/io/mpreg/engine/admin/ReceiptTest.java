package io.mpreg.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The receipts of a worker, which it gets at node b. */
class ReceiptTest extends WorkerSteps {

    private RestObject received(String settings) {
        startWith(settings);
        put("'payload':1");
        return receiveOne();
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b"})
    void aReceiptWorksOnceAtAnyNode(String node) {
        RestObject message = received("");
        at = node;

        use(200, "extend", message, ",'ms':60000");
        pass(45_000);
        ack(200, message);
        ack(409, message);
        use(409, "reject", message, "");
        use(409, "extend", message, ",'ms':1");

        assertThat(count("acknowledged")).isEqualTo(1);
        assertThat(count("unacknowledged") + count("ready")).isZero();
    }

    @ParameterizedTest
    @CsvSource({"a,1100", "b,1100", "b,60000"})
    void anOutdatedReceiptLeavesTheNextDeliveryAlone(String node, long later) {
        startWith("{'backoffMs':0}");
        put("'payload':1");
        at = node;
        RestObject first = receive("'ackTimeoutMs':1000").get(0);
        assertThat(first).containsEntry("ackTimeoutMs", 1000L);
        pass(later);
        RestObject second = receiveOne();

        use(410, "extend", first, ",'ms':1000");
        ack(410, first);
        ack(410, first);

        assertThat(second).containsEntry("attempt", 2L).containsEntry("ackTimeoutMs", 30_000L);
        ack(200, second);
    }

    @Test
    void noAlteredReceiptSettlesAnything() {
        RestObject message = received("");
        String receipt = message.text("receipt");

        for (int i = 0; i < receipt.length(); i++) {
            String changed =
                    receipt.substring(0, i)
                            + (receipt.charAt(i) == '1' ? '2' : '1')
                            + receipt.substring(i + 1);
            for (String altered : List.of(changed, receipt.substring(0, i))) {
                send(400, "POST /queues/q/ack {'receipt':'" + altered + "'}");
            }
        }
        send(400, "POST /queues/other/ack {'receipt':'" + receipt + "'}");

        send(200, "POST /queues/q/ack {'receipt':' " + receipt + "\\r\\n'}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b"})
    void anotherUserCannotUseIt(String node) {
        RestObject message = received("");
        at = node;

        caller = user("ada", "mpreg-admin");
        ack(403, message);
        use(403, "reject", message, ",'action':'DEAD_LETTER'");
        use(403, "extend", message, ",'ms':0");

        caller = OPERATOR;
        ack(200, message);
    }

    @Test
    void aRejectionHasItsActionAndAWrongOneKeepsTheReceipt() {
        RestObject message = received("");
        at = "a";
        use(400, "reject", message, ",'action':'DEAD_LETTER','delayMs':5");
        use(400, "reject", message, ",'action':'DROP'");
        use(400, "extend", message, ",'ms':-1");

        use(200, "reject", message, ",'action':'RELEASE'");
        use(200, "reject", receiveOne(), ",'delayMs':10000");
        assertThat(receive("'waitMs':9000")).isEmpty();
        RestObject again = receiveOne();
        assertThat(again).containsEntry("attempt", 2L);
        use(200, "reject", again, ",'action':'DEAD_LETTER','reason':'no VAT number'");

        assertThat(only("/queues/q/dead-letters").text("reason")).isEqualTo("no VAT number");
    }

    @Test
    void aListFromSeveralNodesFailsOnlyForItsWrongReceipts() {
        String fromB = received("").text("receipt");
        put("'payload':2");
        at = "a";
        String fromA = receiveOne().text("receipt");

        RestObject outcome =
                send(
                        200,
                        "POST /queues/q/ack {'receipts':['junk','%s','%s','%1$s']}"
                                .formatted(fromB, fromA));

        assertThat(outcome).containsEntry("succeeded", 2L);
        assertThat(outcome.rows("failed"))
                .extracting(one -> one.get("status") + " " + one.text("receipt"))
                .containsExactly("400 junk", "409 " + fromB);
        assertThat(count("acknowledged")).isEqualTo(2);
        send(200, "POST /queues/q/ack {'receipts':[]}");
        send(400, "POST /queues/q/ack {}");
        send(400, "POST /queues/q/ack {'receipts':[" + "'x',".repeat(1_024) + "'x']}");
    }

    @Test
    void theMessageOfALostNodeReturnsAndItsReceiptIsOutdated() {
        start("a", "b", "c");
        nodes.settle();
        send(201, "PUT /queues/q");
        put("'payload':1");
        at = "b";
        RestObject message = receiveOne();

        nodes.kill("b");
        pass(20_000);
        at = "c";

        ack(410, message);
        assertThat(receiveOne()).containsEntry("attempt", 1L).containsEntry("redelivered", true);
    }

    @Test
    void aNodeThatIsCutOffCallsNoReceiptOutdated() {
        start("a", "b", "c");
        nodes.settle();
        send(201, "PUT /queues/q {'ackTimeoutMs':600000}");
        put("'payload':1");
        RestObject message = receiveOne();

        nodes.isolate("c");
        pass(30_000);
        at = "c";
        ack(503, message);

        at = "b";
        ack(200, message);
    }

    @Test
    void aLimitOfTheUserDoesNotCountReceipts() {
        keys.put("mpreg.transport.secured", "true");
        startWith("");
        put("'payload':1");
        caller = user("ada", "mpreg-admin");
        send("PUT /users/carl/limit {'perSecond':1}");
        pass(2_000);
        caller = CLIENT;
        RestObject message = receiveOne();

        send(429, RECEIVE + "{}");
        ack(200, message);
    }
}
