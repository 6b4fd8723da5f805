package io.mpreg.it.contract;

import static java.util.Objects.requireNonNull;

import io.mpreg.wire.json.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;

/** The addresses of the server under test, and HTTP requests to it. */
public final class Node {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    // Open Liberty can hang when the request for a static page upgrades to HTTP/2.
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private Node() {}

    public static String http() {
        return "http://127.0.0.1:" + Integer.getInteger("mpreg.test.port");
    }

    public static String webSocket() {
        return "ws://127.0.0.1:" + Integer.getInteger("mpreg.test.port") + "/mpreg/ws";
    }

    public static String https() {
        return "https://127.0.0.1:" + Integer.getInteger("mpreg.test.https-port");
    }

    public static String secureWebSocket() {
        return "wss://127.0.0.1:" + Integer.getInteger("mpreg.test.https-port") + "/mpreg/ws";
    }

    /** Returns the address of the TCP transport in the deployments that have it. */
    public static String tcpAddress() {
        return "127.0.0.1:" + (Integer.getInteger("mpreg.test.port") + 7);
    }

    /** Returns the body of a response, which must have status 200. */
    public static String get(String path) throws IOException, InterruptedException {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create(http() + path)).timeout(LIMIT).build();
        HttpResponse<String> response = HTTP.send(request, HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() != 200) {
            throw new IOException(
                    "GET " + path + ": HTTP " + response.statusCode() + "\n" + response.body());
        }
        return response.body();
    }

    /** Returns a response parsed as a JSON object. */
    @SuppressWarnings("unchecked")
    static Map<String, Object> json(String path) throws IOException, InterruptedException {
        return (Map<String, Object>)
                requireNonNull(
                        Json.parse(get(path).getBytes(java.nio.charset.StandardCharsets.UTF_8)));
    }
}
