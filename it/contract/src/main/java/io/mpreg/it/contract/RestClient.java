package io.mpreg.it.contract;

import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** HTTP requests as curl sends them. */
public final class RestClient {
    /** The path of the REST API. */
    public static final String API = "/mpreg/api/v1";

    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private RestClient() {}

    /** Sends a request; single quotes in the body stand for double ones. */
    public static HttpResponse<String> send(
            String method, String path, String body, String... headers)
            throws IOException, InterruptedException {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(Node.http() + path))
                        .timeout(Duration.ofSeconds(60))
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        .method(
                                method,
                                HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
        return HTTP.send(
                (headers.length == 0 ? request : request.headers(headers)).build(),
                HttpResponse.BodyHandlers.ofString());
    }

    /** Parses the body of a response. */
    public static Fields json(HttpResponse<String> response) {
        return Fields.of(Json.parse(response.body().getBytes(StandardCharsets.UTF_8)));
    }
}
