package io.mpreg.it.contract.security;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.it.contract.Protocol;
import io.mpreg.it.contract.RestClient;
import io.mpreg.it.contract.RunsOn;
import io.mpreg.it.contract.SharedNode;
import io.mpreg.wire.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.net.http.WebSocketHandshakeException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tries every operation in every role on a secured node without rules, prints the table, writes it
 * to {@code target/roles.md} and compares it with {@code roles.txt}.
 */
@ExtendWith(ArquillianExtension.class)
@RunsOn(SharedNode.SECURED)
public class RoleTableIT {
    private static final List<String> ROLES =
            List.of("anonymous", "none", "client", "viewer", "operator", "admin", "public-page");

    /** A request with its expected outcome for each role. */
    private record Row(String label, List<String> expected, String fields) {
        String op() {
            return label.split(" ", 2)[0];
        }
    }

    @Test
    void coversEveryOperationOfTheNode() throws Exception {
        try (Protocol admin = Users.session(Users.basic("ann"))) {
            Map<?, ?> operations =
                    requireNonNull(
                            (Map<?, ?>) admin.ok("security.rules", Map.of()).get("operations"));
            assertThat(rows()).<Object>extracting(Row::op).containsAll(operations.keySet());
        }
    }

    @Test
    void everyRoleMayDoWhatTheManualPromises() throws Exception {
        List<Row> rows = rows();
        List<List<String>> columns = new ArrayList<>();
        for (String role : ROLES) {
            columns.add(
                    role.equals("anonymous")
                            ? Collections.nCopies(rows.size(), anonymous())
                            : observe(role, rows));
        }
        List<String> table =
                new ArrayList<>(
                        List.of(line("operation", ROLES), "|---".repeat(ROLES.size() + 1) + "|"));
        List<String> unexpected = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            int row = i;
            List<String> cells = columns.stream().map(column -> column.get(row)).toList();
            table.add(line(rows.get(i).label(), cells));
            if (!cells.equals(rows.get(i).expected())) {
                unexpected.add(rows.get(i) + " is " + cells);
            }
        }
        table.forEach(System.out::println);
        Files.write(Path.of("target", "roles.md"), table);
        assertThat(unexpected).isEmpty();
    }

    /** Returns the status of a handshake without credentials, which every operation needs. */
    @Test
    void restTheScrapeAndTheConsoleNeedTheSameLogin() throws Exception {
        String viewer = Users.bearer("vera", 600, "mpreg-viewer");
        String queue = RestClient.API + "/queues/guarded";
        for (String path : List.of(queue, "/mpreg/metrics", "/mpreg/", "/mpreg/console/any.js")) {
            HttpResponse<String> refusal = RestClient.send("GET", path, "");
            assertThat(refusal.statusCode()).as(path).isEqualTo(401);
            assertThat(refusal.headers().allValues("WWW-Authenticate")).as(path).isNotEmpty();
            assertThat(refusal.body()).as(path).contains("MPREG-1401");
        }
        assertThat(
                        RestClient.send(
                                        "POST",
                                        queue + "/messages",
                                        "{'payload':1}",
                                        "Authorization",
                                        Users.basic("ann"))
                                .body())
                .contains("messageId");
        assertThat(RestClient.send("DELETE", queue, "", "Authorization", viewer).body())
                .contains("MPREG-1403");
        assertThat(RestClient.send("GET", "/mpreg/metrics", "", "Authorization", viewer).body())
                .contains("guarded");
    }

    @Test
    void rulesAndBlocksActOnOpenConnections() throws Exception {
        String guest = Users.bearer("guest", 600);
        try (Protocol session = Users.session(guest)) {
            session.ok("subscribe", Map.of("subscription", "s", "patterns", List.of("wages.#")));
            administer("PUT", "/rules/wages", "{'text':'deny all on wages.# to user:guest'}");
            assertThat(session.push())
                    .containsEntry("op", "subscription.ended")
                    .containsEntry("code", "MPREG-1403");
            administer("PUT", "/users/guest/block", "{}");
            assertThat(session.closeCode()).isEqualTo(1008);
            assertThatThrownBy(() -> Users.session(guest))
                    .hasCauseInstanceOf(WebSocketHandshakeException.class);
            HttpResponse<String> ticket =
                    RestClient.send("POST", "/mpreg/api/ticket", "", "Authorization", guest);
            assertThat(ticket.statusCode()).isEqualTo(403);
            assertThat(ticket.body()).contains("MPREG-1403", "blocked");
            HttpResponse<String> rest =
                    RestClient.send("GET", RestClient.API + "/me", "", "Authorization", guest);
            assertThat(rest.statusCode()).isEqualTo(403);
            assertThat(rest.body()).isEqualTo(ticket.body());
        } finally {
            administer("DELETE", "/rules/wages", "");
            administer("DELETE", "/users/guest/block", "");
        }
        Users.session(guest).close();
    }

    private static void administer(String method, String path, String body) throws Exception {
        HttpResponse<String> reply =
                RestClient.send(
                        method, RestClient.API + path, body, "Authorization", Users.basic("ann"));
        assertThat(reply.statusCode()).as(reply.body()).isBetween(200, 201);
    }

    private static String anonymous() {
        try {
            Protocol.connect().close();
            return "connects";
        } catch (CompletionException e) {
            return String.valueOf(
                    requireNonNull((WebSocketHandshakeException) e.getCause())
                            .getResponse()
                            .statusCode());
        }
    }

    private static List<String> observe(String role, List<Row> rows) throws Exception {
        String[] roles = role.equals("none") ? new String[0] : new String[] {"mpreg-" + role};
        String theirs = "theirs-" + role;
        String ulid =
                new DeferredOperations(Codecs.plain(), Clock.systemUTC())
                        .nextId()
                        .toString()
                        .substring(0, 25);
        try (Protocol user = Users.session(Users.bearer(role, 600, roles));
                Protocol other = Users.session(Users.bearer(theirs, 600))) {
            other.ok("queue.create", Map.of("queue", theirs));
            other.ok("queue.create", Map.of("queue", theirs + "-stream", "retainMs", 60_000));
            other.ok("queue.consume", Map.of("queue", theirs + "-stream"));
            other.ok("cache.region", Map.of("region", theirs, "mode", "REPLICATED"));
            other.ok("rpc.register", Map.of("function", theirs));
            other.ok(
                    "rpc.submit",
                    Map.of(
                            "progress",
                            true,
                            "requestId",
                            theirs,
                            "commands",
                            List.of(Map.of("name", "c", "function", theirs))));
            other.push();
            for (int i = 0; i < 2; i++) {
                other.ok(
                        "transaction.prepare",
                        Map.of(
                                "transaction",
                                ulid + i,
                                "operations",
                                List.of(
                                        Map.of(
                                                "operation",
                                                ulid + (8 + i),
                                                "kind",
                                                "PUBLISH",
                                                "target",
                                                "a"))));
            }
            other.ok(
                    "rpc.call",
                    Map.of(
                            "requestId",
                            "done-" + theirs,
                            "delivery",
                            "AT_LEAST_ONCE",
                            "commands",
                            List.of(
                                    Map.of(
                                            "name",
                                            "c",
                                            "function",
                                            "mpreg.echo",
                                            "args",
                                            List.of(1)))));
            String session = String.valueOf(other.ok("hello", Map.of()).get("session"));
            List<String> cells = new ArrayList<>();
            for (Row row : rows) {
                String fields =
                        row.fields()
                                .replace("THEIRS", theirs)
                                .replace("OWN", "own-" + role)
                                .replace("SESSION", session)
                                .replace("ULID", ulid)
                                .replace(
                                        "XID",
                                        HexFormat.of()
                                                .formatHex(
                                                        ulid.getBytes(StandardCharsets.US_ASCII)));
                Map<String, Object> reply = user.request(row.op(), parse(fields));
                boolean hidden =
                        row.op().equals("rpc.monitor")
                                && reply.get("code") == null
                                && reply.get("progress") == null;
                cells.add(hidden ? "void" : outcome(reply));
            }
            return cells;
        } finally {
            try (Protocol admin = Users.session(Users.basic("ann"))) {
                for (int i = 0; i < 2; i++) {
                    admin.request("transaction.rollback", Map.of("transaction", ulid + i));
                }
                admin.request("rpc.cancel", Map.of("requestId", theirs));
                admin.request("queue.delete", Map.of("queue", theirs));
                admin.request("queue.delete", Map.of("queue", theirs + "-stream"));
            }
        }
    }

    private static String outcome(Map<?, ?> reply) {
        if (reply.get("refused") instanceof List<?> refused && !refused.isEmpty()) {
            return outcome((Map<?, ?>) refused.get(0));
        }
        String code = Objects.toString(reply.get("code"), "yes");
        return code.equals(ErrorCode.FORBIDDEN.id()) ? "no" : code.replace("MPREG-", "");
    }

    @SuppressWarnings("unchecked") // the fields are a JSON object
    private static Map<String, ?> parse(String fields) {
        return (Map<String, ?>) requireNonNull(Json.parse(fields.getBytes(StandardCharsets.UTF_8)));
    }

    private static String line(String first, List<String> cells) {
        return "| " + first + " | " + String.join(" | ", cells) + " |";
    }

    private static List<Row> rows() throws IOException {
        try (InputStream in = RoleTableIT.class.getResourceAsStream("/roles.txt")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> line.split(" *\\| *", 3))
                    .map(cells -> new Row(cells[0], List.of(cells[1].split(" +")), cells[2]))
                    .toList();
        }
    }
}
