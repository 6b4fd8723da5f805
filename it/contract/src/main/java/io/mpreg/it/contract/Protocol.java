package io.mpreg.it.contract;

import static java.util.Objects.requireNonNull;

import io.mpreg.wire.json.Json;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** A minimal client of the JSON protocol. */
public final class Protocol implements AutoCloseable, WebSocket.Listener {

    private static final long TIMEOUT_S = 30;

    private final Map<String, CompletableFuture<Map<String, Object>>> open =
            new ConcurrentHashMap<>();
    private final BlockingQueue<Map<String, Object>> pushes = new LinkedBlockingQueue<>(10_000);
    private final CompletableFuture<Integer> closed = new CompletableFuture<>();
    private volatile String closeReason = "";
    private final AtomicInteger ids = new AtomicInteger();
    private final StringBuilder text = new StringBuilder();

    @SuppressWarnings("NullAway.Init") // connect sets it; the handshake needs this listener first
    private WebSocket socket;

    private Protocol() {}

    public static Protocol connect() {
        return connect("mpreg.v1.json");
    }

    public static Protocol connect(String subprotocol) {
        return connect(subprotocol, "", Map.of());
    }

    /**
     * Connects with a subprotocol.
     *
     * @param query the query string, including its question mark
     * @param headers further headers of the handshake
     */
    public static Protocol connect(String subprotocol, String query, Map<String, String> headers) {
        return connect(
                query,
                builder -> {
                    headers.forEach(builder::header);
                    return builder.subprotocols(subprotocol);
                });
    }

    /** Connects over TLS with the given context. */
    public static Protocol connect(SSLContext tls, String query, Map<String, String> headers) {
        return connect(
                HttpClient.newBuilder().sslContext(tls).build(),
                Node.secureWebSocket() + query,
                builder -> {
                    headers.forEach(builder::header);
                    return builder.subprotocols("mpreg.v1.json");
                });
    }

    /** Connects with a customised handshake. */
    public static Protocol connect(String query, UnaryOperator<WebSocket.Builder> handshake) {
        return connect(HttpClient.newHttpClient(), Node.webSocket() + query, handshake);
    }

    private static Protocol connect(
            HttpClient http, String url, UnaryOperator<WebSocket.Builder> handshake) {
        Protocol protocol = new Protocol();
        protocol.socket =
                handshake
                        .apply(http.newWebSocketBuilder())
                        .buildAsync(URI.create(url), protocol)
                        .join();
        return protocol;
    }

    /** Returns the subprotocol that the server has chosen; empty for none. */
    String subprotocol() {
        return socket.getSubprotocol();
    }

    /** Sends a request that must succeed and returns its reply. */
    public Map<String, Object> ok(String op, Map<String, ?> fields) throws Exception {
        Map<String, Object> reply = request(op, fields);
        if (!"ok".equals(reply.get("op"))) {
            throw new AssertionError(op + " was answered with " + reply);
        }
        return reply;
    }

    /** Sends a request and returns its reply. */
    public Map<String, Object> request(String op, Map<String, ?> fields) throws Exception {
        String id = "r" + ids.incrementAndGet();
        CompletableFuture<Map<String, Object>> reply = new CompletableFuture<>();
        open.put(id, reply);
        // The id goes first, so that the node can reply even if the frame is too long.
        Map<String, Object> frame = new LinkedHashMap<>(Map.of("op", op, "id", id));
        frame.putAll(fields);
        send(new String(Json.write(frame), StandardCharsets.UTF_8));
        return reply.get(TIMEOUT_S, TimeUnit.SECONDS);
    }

    /** Sends a raw frame. */
    void send(String frame) {
        socket.sendText(frame, true).join();
    }

    /** Waits for the next frame that is not a reply to a known request. */
    public Map<String, Object> push() throws InterruptedException {
        Map<String, Object> push = pushes.poll(TIMEOUT_S, TimeUnit.SECONDS);
        if (push == null) {
            throw new AssertionError("nothing came within " + TIMEOUT_S + " s");
        }
        return push;
    }

    /** Waits for the server's close code. */
    public int closeCode() throws Exception {
        return closed.get(TIMEOUT_S, TimeUnit.SECONDS);
    }

    /** Returns the server's close reason, once the code has arrived. */
    public String closeReason() {
        return closeReason;
    }

    @Override
    public @Nullable CompletionStage<?> onText(WebSocket from, CharSequence data, boolean last) {
        text.append(data);
        if (last) {
            Object frame =
                    requireNonNull(Json.parse(text.toString().getBytes(StandardCharsets.UTF_8)));
            text.setLength(0);
            if (frame instanceof List<?> batch) {
                batch.forEach(this::take);
            } else {
                take(frame);
            }
        }
        from.request(1);
        return null;
    }

    @SuppressWarnings("unchecked")
    private void take(Object frame) {
        Map<String, Object> object = (Map<String, Object>) frame;
        CompletableFuture<Map<String, Object>> reply =
                object.get("id") == null ? null : open.remove(object.get("id").toString());
        if (reply != null) {
            reply.complete(object);
        } else {
            pushes.add(object);
        }
    }

    @Override
    public @Nullable CompletionStage<?> onClose(WebSocket from, int code, String reason) {
        closeReason = reason;
        closed.complete(code);
        return null;
    }

    @Override
    public void onError(WebSocket from, Throwable error) {
        closed.completeExceptionally(error);
    }

    @Override
    public void close() {
        // This fails harmlessly if the server has closed first.
        socket.sendClose(WebSocket.NORMAL_CLOSURE, "").exceptionally(closedBefore -> socket).join();
    }
}
