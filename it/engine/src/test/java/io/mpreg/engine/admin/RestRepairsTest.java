package io.mpreg.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * The routes of single messages on a secured cluster, through a node that does not have the queue.
 */
class RestRepairsTest extends RestFixture {
    private static final String MESSAGES = "POST /queues/q/messages";
    private static final String MOVE = MESSAGES + "/move {'target':'to'}";

    private String edit = "";
    private String id = "";

    @BeforeEach
    void securedCluster() {
        keys.put("mpreg.transport.secured", "true");
        keys.put("mpreg.security.rule.all", "deny all on q to user:stranger");
        keys.put("mpreg.security.rule.browse", "deny browse on q to user:blind");
        keys.put("mpreg.security.rule.send", "deny send on # to user:mute");
        start("a", "b");
        send(201, "PUT /queues/q");
        send(201, "PUT /queues/to");
        id = send(200, MESSAGES + " {'payload':'salary'}").text("messageId");
        edit = MESSAGES + "/edit {'messageId':'" + id + "','payload':1}";
        at = "b";
    }

    @Test
    void onlyACallerWhoMayPurgeChangesAMessage() {
        String ids = " {'messageIds':['" + id + "']}";
        for (var one : List.of(VIEWER, CLIENT, user("stranger", "mpreg-operator"))) {
            caller = one;
            List.of(MESSAGES + "/remove" + ids, MESSAGES + "/release" + ids, edit, MOVE)
                    .forEach(line -> send(403, line));
        }
        send(403, "GET /queues/q/why");
    }

    @Test
    void anEditAndAMoveAlsoNeedBrowseAndSend() {
        for (String name : List.of("blind", "mute")) {
            caller = user(name, "mpreg-operator");
            send(403, edit);
            send(403, MOVE);
        }
        caller = OPERATOR;
        send(200, edit);
        send(200, MOVE);
    }

    @Test
    void aCallerWhoMayNotBrowseLearnsOfNoMessage() {
        assertThat(get("/queues/q/why").toString()).contains(id);
        assertThat(column("/messages?filter=salary", "messageId")).containsExactly(id);
        caller = user("blind", "mpreg-operator");
        assertThat(get("/queues/q/why").toString()).contains("NO_CONSUMER").doesNotContain(id);
        assertThat(column("/messages?filter=salary", "messageId")).isEmpty();
        List.of("ready", "delayed", "unacked", "dead")
                .forEach(state -> send(403, "GET /queues/q/messages?state=" + state));
    }

    @Test
    void patternsAndTheSearchOfDeadLettersContentsHaveToBeAskedFor() {
        kill("d", "order-1", "order-2");
        assertThat(column("/queues/d/dead-letters/causes", "cause"))
                .containsExactlyInAnyOrder("order-1", "order-2");
        assertThat(column("/queues/d/dead-letters?filter=olga", "cause")).isEmpty();

        RestObject both = only("/queues/d/dead-letters/causes?patterns=true");
        assertThat(both.text("cause")).isEqualTo("order-#");
        String search = "/queues/d/messages?state=dead&filter=olga&causeId=";
        assertThat(column(search + both.text("causeId"), "cause")).hasSize(2);
        assertThat(column(search + "other", "cause")).isEmpty();
        send(400, "GET /queues/d/messages?causeId=other");
    }
}
