package io.mpreg.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.gate.Caller;
import io.mpreg.wire.Fields;
import java.util.List;

/** The steps of workers that poll queue q, which lives on node a. */
abstract class WorkerSteps extends RestFixture {
    static final String RECEIVE = "POST /queues/q/receive ";

    /** Starts two nodes with the queue, and goes on at the other node. */
    void startWith(String settings) {
        start("a", "b");
        nodes.settle();
        send(201, "PUT /queues/q " + settings);
        pass(200);
        at = "b";
    }

    /** Sends a message with the given fields. */
    void put(String fields) {
        send(200, "POST /queues/q/messages {" + fields + "}");
    }

    List<RestObject> receive(String fields) {
        return send(200, RECEIVE + "{" + fields + "}").rows("messages");
    }

    RestObject receiveOne() {
        List<RestObject> messages = receive("'waitMs':5000");
        assertThat(messages).hasSize(1);
        return messages.get(0);
    }

    /** Uses the receipt of a message, with further fields that begin with a comma. */
    RestObject use(int status, String action, RestObject message, String more) {
        return send(
                status,
                "POST /queues/q/"
                        + action
                        + " {'receipt':'"
                        + message.text("receipt")
                        + "'"
                        + more
                        + "}");
    }

    void ack(int status, RestObject message) {
        use(status, "ack", message, "");
    }

    /** Returns the number of the queue's messages in a state. */
    int count(String state) {
        Caller before = caller;
        caller = OPERATOR;
        int count = (int) get("/queues/q").number(state);
        caller = before;
        return count;
    }

    long gauge(String name) {
        return Fields.of(nodes.client(at).monitor().metrics()).whole(name);
    }

    static List<Object> payloads(List<RestObject> messages) {
        return messages.stream().map(message -> message.get("payload")).toList();
    }
}
