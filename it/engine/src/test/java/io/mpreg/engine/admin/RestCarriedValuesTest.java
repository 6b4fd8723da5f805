package io.mpreg.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.engine.cluster.spi.ReleaseLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Carried values for HTTP workers and operators, and in a backup. */
class RestCarriedValuesTest extends BackupFixture {

    private static String headers(String tenant, String order) {
        return "'headers':{'mpreg.carried.tenant':'%s','mpreg.carried.order':'%s'}"
                .formatted(tenant, order);
    }

    private void submit(String id, String tenant) {
        send(
                200,
                "POST /workflows {'requestId':'%s','kind':'order','undoOnPurpose':true,'keepResults':true,%s,'commands':[{'name':'ship','function':'ship'}]}"
                        .formatted(id, headers(tenant, id)));
        pass(100);
    }

    private List<Object> workflows(String query) {
        return column("/workflows?limit=1&" + query, "requestId");
    }

    private void kill(String tenant, String order) {
        send(
                200,
                "POST /queues/q/messages {'payload':'%s',%s}"
                        .formatted(order, headers(tenant, order)));
        RestObject message = send(200, "POST /queues/q/receive {}").rows("messages").getFirst();
        assertThat(message.get("headers").toString()).contains("mpreg.carried.tenant=" + tenant);
        send(
                200,
                "POST /queues/q/reject {'receipt':'%s','action':'DEAD_LETTER'}"
                        .formatted(message.text("receipt")));
    }

    @Test
    void workflowsAreListedShownAndDecidedByValueAtAnyNode() {
        begin("a", "b");
        submit("1", "acme");
        at = "b";
        submit("2", "a&b=c, ü");
        submit("3", "acme");

        assertThat(workflows("with=tenant%3Dacme")).containsExactly("3", "1");
        assertThat(workflows("with=+Tenant+=+acme+&with=mpreg.carried.order=1"))
                .containsExactly("1");
        assertThat(workflows("with=tenant=a%26b%3Dc,%20%C3%BC")).containsExactly("2");
        assertThat(workflows("with=tenant=ACME")).isEmpty();
        assertThat(get("/workflows/1").get("carried"))
                .isEqualTo(Map.of("tenant", "acme", "order", "1"));

        RestObject tally =
                send(
                        200,
                        "POST /workflow-decisions {'kind':'order','decision':'SKIP','step':'ship','carried':{'tenant':'acme'}}");
        pass(500);
        assertThat(tally.get("done")).isEqualTo(2L);
        assertThat(workflows("state=SUCCEEDED")).containsExactly("3", "1");
    }

    @Test
    void deadLettersAreListedAndFoundByValueAtAnyNode() {
        begin("a", "b");
        send("PUT /queues/q {}");
        kill("acme", "1");
        kill("globex", "2");
        kill("acme", "3");
        at = "b";

        for (String list :
                List.of(
                        "/queues/q/dead-letters?",
                        "/queues/q/messages?state=dead&",
                        "/messages?")) {
            assertThat(column(list + "limit=1&with=tenant=acme", "headers"))
                    .map(headers -> ((Map<?, ?>) headers).get("mpreg.carried.order"))
                    .map(String::valueOf)
                    .containsExactly("1", "3");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
    with=acme                       | a name, = and a value
    with=tenant=                    | carried.tenant: the value is empty
    with=tenant=a%0Ab               | line break
    with=ten+ant=a                  | lower-case letters
    with=tenant=a&with=tenant=b     | twice
    """)
    void aBadFilterIsRefused(String query, String cause) {
        begin("a");
        send("PUT /queues/q {}");

        for (String list : List.of("/workflows", "/queues/q/dead-letters", "/messages")) {
            assertThat(send(400, "GET " + list + "?" + query).text("detail")).contains(cause);
        }
    }

    @Test
    void aFilterIsRefusedWhileANodeWouldIgnoreIt() {
        start();
        nodes.network().installRelease(ReleaseLevel.V0_5, "b");
        nodes.start("a", "b");
        administer("a");
        send("PUT /queues/q {}");
        submit("1", "acme");

        for (String list : List.of("/workflows", "/queues/q/dead-letters", "/messages")) {
            assertThat(send("GET " + list + "?with=tenant=acme").text("detail"))
                    .contains("a search by carried values");
        }
        assertThat(get("/workflows/1").text("requestId")).isEqualTo("1");
    }

    @Test
    void aBackupKeepsThoseOfOpenEndedAndArchivedWorkflows() {
        keys.put("mpreg.rpc.durable-results", "1");
        begin("a");
        for (String id : List.of("archived", "ended")) {
            submit(id, "acme");
            send(200, "POST /workflows/" + id + "/cancel");
            pass(500);
        }
        submit("open", "acme");
        send(200, "GET /backup");

        wipe("x");
        List<Map<String, String>> steps = new ArrayList<>();
        assertThat(restore("{}").text("phase")).isEqualTo("DONE");

        assertThat(workflows("with=tenant=acme")).containsExactly("open", "ended");
        assertThat(get("/workflows/archived").get("carried"))
                .isEqualTo(Map.of("tenant", "acme", "order", "archived"));
        nodes.client("x")
                .rpc()
                .register(FunctionSpec.named("ship"), call -> steps.add(call.headers().carried()));
        pass(5_000);
        assertThat(steps).containsExactly(Map.of("tenant", "acme", "order", "open"));
        send(200, "POST /functions/ship/call {" + headers("globex", "direct") + "}");
        assertThat(steps.getLast()).containsEntry("tenant", "globex");
    }
}
