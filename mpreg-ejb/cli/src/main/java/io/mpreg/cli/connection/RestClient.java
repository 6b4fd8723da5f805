package io.mpreg.cli.connection;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Payload;
import io.mpreg.cli.terminal.CommandFailure;
import io.mpreg.cli.terminal.Row;
import io.mpreg.client.RemoteOptions;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.JsonException;
import io.mpreg.wire.json.RawPaths;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Requests to a node's REST interface. They fail with a {@link CommandFailure}. */
public final class RestClient {
    private static final int PAGE = 1000;

    /** The names that no proxy or server reads as another path. */
    private static final Pattern PLAIN = Pattern.compile("(?!\\.+$)[\\p{L}\\p{M}\\p{N}_.@:+=-]+");

    private final RemoteOptions options;
    private final String root;
    private final HttpClient http;

    RestClient(RemoteOptions options) {
        this.options = options;
        root = NodeAddress.parse(options.urls().get(0).toString()).dialled();
        HttpClient.Builder builder =
                HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .connectTimeout(options.patience());
        options.tls().ifPresent(builder::sslContext);
        http = builder.build();
    }

    /**
     * Joins collections and names, in turn, to a path. A name that could lead to another resource
     * goes into the query.
     */
    public static String path(String... segments) {
        if (List.of(segments).contains("")) {
            throw CommandFailure.wrongUse("a name must not be empty");
        }
        StringJoiner path = new StringJoiner("/");
        StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
        for (int i = 0; i < segments.length; i++) {
            if (PLAIN.matcher(segments[i]).matches()) {
                path.add(encoded(segments[i]));
            } else {
                path.add("-");
                query.add(parameterOf(segments[i - 1]) + "=" + encoded(segments[i]));
            }
        }
        return path.toString() + query;
    }

    private static String parameterOf(String collection) {
        return collection.equals("entries")
                ? "key"
                : collection.substring(0, collection.length() - 1);
    }

    /** Appends parameters to a path, which may have some already. */
    public static String withQuery(String path, Row query) {
        StringJoiner parameters =
                new StringJoiner("&", path.contains("?") ? "&" : "?", "").setEmptyValue("");
        query.fields()
                .forEach(
                        (name, value) ->
                                (value instanceof List<?> items ? items : List.of(value))
                                        .forEach(
                                                one ->
                                                        parameters.add(
                                                                name
                                                                        + "="
                                                                        + encoded(
                                                                                one.toString()))));
        return path + parameters;
    }

    /** Returns whether the requests are encrypted. */
    public boolean usesTls() {
        return root.startsWith("https:");
    }

    public Row get(String path) {
        return get(path, Row.of());
    }

    public Row get(String path, Row query) {
        return send("GET", withQuery(path, query), Row.of());
    }

    /** Gets a reply whose values at these places stay text, so that they keep their digits. */
    public Row get(String path, RawPaths raw) {
        return send("GET", path, Row.of(), raw);
    }

    /** Reads pages up to a number of items, and returns them as one page. */
    public Row list(String path, Row query, int limit) {
        List<Map<?, ?>> items = new ArrayList<>();
        Set<String> unanswered = new TreeSet<>();
        Row next = query;
        Row page;
        do {
            page = get(path, next.with("limit", Math.min(PAGE, limit - items.size())));
            page.rows("items").forEach(item -> items.add(item.fields()));
            unanswered.addAll(page.texts("unanswered"));
            next = query.with("cursor", page.text("cursor"));
        } while (items.size() < limit && !page.text("cursor").isEmpty());
        Row all = page.with("items", items);
        return unanswered.isEmpty() ? all : all.with("unanswered", List.copyOf(unanswered));
    }

    /** Sends a request; the headers are names and values in turn. */
    public Row send(String method, String path, Row body, String... headers) {
        return send(method, path, body, RawPaths.of(), headers);
    }

    private Row send(String method, String path, Row body, RawPaths raw, String... headers) {
        HttpRequest.Builder request = request(path).timeout(options.timeout());
        if (headers.length > 0) {
            request.headers(headers);
        }
        if (body.fields().isEmpty()) {
            request.method(method, HttpRequest.BodyPublishers.noBody());
        } else {
            request.header("Content-Type", Payload.JSON)
                    .method(method, HttpRequest.BodyPublishers.ofString(body.json()));
        }
        return reply(exchange(request, HttpResponse.BodyHandlers.ofByteArray()), raw);
    }

    /** Opens the body of a download, which may take any time. The caller closes it. */
    public InputStream download(String path) throws IOException {
        HttpResponse<InputStream> response =
                exchange(request(path), HttpResponse.BodyHandlers.ofInputStream());
        if (response.statusCode() == 200) {
            return response.body();
        }
        try (InputStream problem = response.body()) {
            throw failure(
                    response.statusCode(), parsed(problem.readNBytes(1 << 20), RawPaths.of()));
        }
    }

    /** Posts a part of a file. The answer may take any time. */
    public Row upload(String path, byte[] bytes) {
        return reply(
                exchange(
                        request(path)
                                .header("Content-Type", "application/octet-stream")
                                .POST(HttpRequest.BodyPublishers.ofByteArray(bytes)),
                        HttpResponse.BodyHandlers.ofByteArray()),
                RawPaths.of());
    }

    private HttpRequest.Builder request(String path) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(root + "/api/v1/" + path));
        options.credentials()
                .ifPresent(credentials -> request.header("Authorization", credentials.header()));
        return request;
    }

    private <T> HttpResponse<T> exchange(
            HttpRequest.Builder request, HttpResponse.BodyHandler<T> body) {
        try {
            return http.send(request.build(), body);
        } catch (IOException e) {
            if (e instanceof HttpTimeoutException && !(e instanceof HttpConnectTimeoutException)) {
                throw CommandFailure.unanswered(
                        root
                                + " has not answered within "
                                + options.timeout().toMillis()
                                + " ms"
                                + (request.build().method().equals("GET")
                                        ? ""
                                        : "; the request goes on there, and may take effect")
                                + ". --timeout waits longer");
            }
            throw CommandFailure.unreachable(
                    root
                            + " does not answer: "
                            + Objects.requireNonNullElse(e.getMessage(), "no connection"));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw CommandFailure.of(e);
        }
    }

    private Row reply(HttpResponse<byte[]> response, RawPaths raw) {
        Row reply = parsed(response.body(), raw);
        int status = response.statusCode();
        if (status / 100 == 2 && !reply.fields().isEmpty()) {
            return reply;
        }
        throw failure(status, reply);
    }

    private CommandFailure failure(int status, Row reply) {
        if (reply.text("code").startsWith("MPREG-")) {
            return CommandFailure.of(
                            reply.text("code"),
                            reply.text(reply.fields().containsKey("detail") ? "detail" : "message"))
                    .with(reply.row("details"));
        }
        String message = root + " answers with HTTP " + status + " and no reply of a node";
        return switch (status) {
            case 401 -> CommandFailure.of(ErrorCode.NOT_AUTHENTICATED.id(), message);
            case 403 -> CommandFailure.of(ErrorCode.FORBIDDEN.id(), message);
            default -> CommandFailure.unreachable(message);
        };
    }

    private static Row parsed(byte[] body, RawPaths raw) {
        try {
            return Json.message(body, raw) instanceof Map<?, ?> fields ? new Row(fields) : Row.of();
        } catch (JsonException e) {
            return Row.of();
        }
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
