package io.mpreg.it.contract;

import static io.mpreg.it.contract.RestClient.API;
import static io.mpreg.it.contract.RestClient.json;
import static io.mpreg.it.contract.RestClient.send;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.mpreg.wire.Fields;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * REST and the metrics on an open node. The engine's tests compare nested fields and types with the
 * schemas.
 */
public interface RestContract {
    @Test
    default void servesExactlyTheOperationsOfItsOpenApiDocument() throws Exception {
        Fields document = json(send("GET", API + "/openapi.json", ""));
        assertThat(document.object("paths").fields()).hasSizeGreaterThan(40);
        for (Map.Entry<String, Fields> path :
                document.object("paths").each(Fields::of).entrySet()) {
            send("PUT", API + "/queues/described", "");
            for (String method : List.of("GET", "PUT", "PATCH", "POST", "DELETE")) {
                HttpResponse<String> response =
                        send(method, API + path.getKey().replaceAll("\\{\\w+}", "described"), "");
                compare(
                        document,
                        path.getValue().object(method.toLowerCase(Locale.ROOT)).object("responses"),
                        response);
            }
        }
    }

    private static void compare(Fields document, Fields responses, HttpResponse<String> response) {
        String label = response + " " + response.body();
        assertThat(response.statusCode())
                .as(label)
                .isIn(responses.has("default") ? List.of(200, 400, 404, 409) : List.of(405));
        Fields described =
                response.statusCode() == 200
                        ? responses.object("200")
                        : document.object("components").object("responses").object("Problem");
        String type = response.headers().firstValue("Content-Type").orElseThrow();
        assertThat(described.object("content").has(type)).as(label).isTrue();
        if (!type.endsWith("json")) {
            return;
        }
        Fields schema = described.object("content").object(type).object("schema");
        if (schema.has("$ref")) {
            schema =
                    document.object("components")
                            .object("schemas")
                            .object(schema.text("$ref").replaceFirst(".*/", ""));
        }
        if (!schema.has("additionalProperties")) {
            assertThat(json(response).texts().keySet())
                    .as(label)
                    .containsAll(schema.texts("required"))
                    .isSubsetOf(schema.object("properties").texts().keySet());
        }
    }

    @Test
    default void takesEncodedNamesAndConditions() throws Exception {
        String queue = API + "/queues/eu%2F50%25+%C3%BC";
        HttpResponse<String> created = send("PUT", queue, "{'maxDepth':5}");
        assertThat(created.statusCode()).as(created.body()).isEqualTo(201);
        assertThat(json(created).text("queue")).isEqualTo("eu/50%+ü");
        String etag = created.headers().firstValue("ETag").orElseThrow();
        assertThat(send("PATCH", queue, "{'maxDepth':6}", "If-Match", etag).statusCode())
                .isEqualTo(200);
        assertThat(send("DELETE", queue, "", "If-Match", etag).statusCode()).isEqualTo(412);
        assertThat(send("HEAD", queue, "").statusCode()).isEqualTo(200);
        assertThat(send("GET", queue, "", "If-None-Match", "*").statusCode()).isEqualTo(304);
        assertThat(send("DELETE", queue, "").statusCode()).isEqualTo(200);
    }

    @Test
    default void refusesPagesOfOtherSites() throws Exception {
        String topic = API + "/topics/rest/messages";
        assertThat(
                        send("POST", topic, "{'payload':1}", "Origin", "https://other.example")
                                .statusCode())
                .isEqualTo(403);
        assertThat(
                        send("POST", topic, "{'payload':1}", "Sec-Fetch-Site", "cross-site")
                                .statusCode())
                .isEqualTo(403);
        assertThat(send("POST", topic, "{'payload':1}", "Origin", Node.http()).statusCode())
                .isEqualTo(200);
    }

    @Test
    @Tag("external")
    default void promtoolAcceptsTheScrape() throws Exception {
        send("POST", API + "/queues/scraped/messages", "{'payload':1}");
        String scrape = Node.get("/mpreg/metrics");
        send("DELETE", API + "/queues/scraped", "");
        assertThat(scrape)
                .contains(
                        "mpreg_queue_messages{queue=\"scraped\",state=\"ready\"} 1",
                        "mpreg_journal_force_seconds_count");
        Process check =
                new ProcessBuilder(Programs.find("promtool"), "check", "metrics")
                        .redirectErrorStream(true)
                        .start();
        try (var input = check.outputWriter(StandardCharsets.UTF_8)) {
            // promtool objects to the word "counter" in this name, which is released and must stay.
            input.write(scrape.replace("mpreg_counter_additions_total", "mpreg_additions_total"));
        }
        assertThat(check.getInputStream()).hasContent("");
        assertThat(check.waitFor()).isZero();
    }

    @Test
    default void microProfileMetricsHasTheSameNames() throws Exception {
        assumeTrue(
                send("GET", "/metrics", "").statusCode() == 200,
                "the server has no MicroProfile Metrics");
        send("POST", API + "/queues/exported/messages", "{'payload':1}");
        await().atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(
                        () ->
                                assertThat(Node.get("/metrics"))
                                        .containsPattern(
                                                "mpreg_queue_sent_total\\{.*queue=\"exported\".*} 1")
                                        .contains(
                                                "mpreg_queue_oldest_seconds{",
                                                "mpreg_connection_bytes_total{",
                                                "mpreg_topic_published_total{",
                                                "mpreg_journal_force_seconds_bucket{",
                                                "mpreg_journal_force_seconds_count{"));
        send("DELETE", API + "/queues/exported", "");
    }

    @Test
    default void refusesAForeignHostNameExceptForTheScrape() throws Exception {
        assertThat(statusLine(API + "/queues", "other.example")).contains("403");
        assertThat(statusLine(API + "/queues", "localhost")).contains("200");
        assertThat(statusLine("/mpreg/metrics", "other.example")).contains("200");
    }

    @Test
    default void answersALoadBalancerUnderAnyHostName() throws Exception {
        assertThat(statusLine("/mpreg/serving", "other.example")).contains("200");
    }

    @Test
    default void tellsItsOwnPagesFromOthersOverHttp2() throws Exception {
        for (String own : List.of(URI.create(Node.https()).getAuthority(), "localhost")) {
            Map<String, String> page = Map.of("origin", "https://" + own);
            assertThat(Http2.get(own, "/mpreg/console/main.js", page)).contains("import ");
            assertThat(Http2.get(own, API + "/queues", page)).contains("\"items\"");
            assertThat(Http2.get(own, "/mpreg/access", page)).isEqualTo("{}");
            assertThat(Http2.get(own, API + "/queues", Map.of("origin", "https://other.example")))
                    .contains("may not use this path");
        }
    }

    @Test
    default void refusesAForeignHostNameOverHttp2() throws Exception {
        assertThat(Http2.get("other.example", API + "/queues", Map.of()))
                .contains("answers only to localhost; list https://other.example ");
    }

    @Test
    default void takesTheLargestPayloadAndNamesTheLimitBeyond() throws Exception {
        int limit = 16 << 20;
        String topic = API + "/topics/rest.large/messages";
        String quoted = "x".repeat(limit - 2);
        assertThat(send("POST", topic, "{'payload':'" + quoted + "'}").statusCode()).isEqualTo(200);
        HttpResponse<String> refused = send("POST", topic, "{'payload':'x" + quoted + "'}");
        assertThat(refused.statusCode()).isEqualTo(413);
        assertThat(refused.body()).contains(String.valueOf(limit));
    }

    /* The JDK's client does not let its caller set the header Host. */
    private static String statusLine(String path, String host) throws IOException {
        URI node = URI.create(Node.http());
        try (Socket socket = new Socket(node.getHost(), node.getPort())) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream()
                    .write(
                            ("GET "
                                            + path
                                            + " HTTP/1.1\r\nHost: "
                                            + host
                                            + ":"
                                            + node.getPort()
                                            + "\r\nConnection: close\r\n\r\n")
                                    .getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .findFirst()
                    .orElseThrow();
        }
    }
}
