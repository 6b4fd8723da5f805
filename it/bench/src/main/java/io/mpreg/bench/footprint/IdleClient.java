package io.mpreg.bench.footprint;

import io.mpreg.wire.bin.BinaryWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A connected client that asks for something once and then stays silent. */
final class IdleClient implements AutoCloseable, WebSocket.Listener {

    private static final int LIMIT_S = 30;

    private final WebSocket socket;
    private final boolean binary;
    private final StringBuilder text = new StringBuilder();
    private CompletableFuture<String> reply = new CompletableFuture<>();

    IdleClient(HttpClient http, String url, boolean binary) {
        this.binary = binary;
        socket =
                http.newWebSocketBuilder()
                        .subprotocols(binary ? "mpreg.v1.bin" : "mpreg.v1.json")
                        .buildAsync(URI.create(url), this)
                        .join();
        ask("{\"op\":\"hello\",\"id\":\"h\"}");
    }

    /** Sends one request and waits for its reply. */
    void ask(String frame) {
        CompletableFuture<String> answer = new CompletableFuture<>();
        synchronized (text) {
            reply = answer;
        }
        if (binary) {
            byte[] bytes =
                    new BinaryWriter().json(frame.getBytes(StandardCharsets.UTF_8)).toBytes();
            socket.sendBinary(ByteBuffer.wrap(bytes), true).join();
        } else {
            socket.sendText(frame, true).join();
        }
        String answered = answer.orTimeout(LIMIT_S, TimeUnit.SECONDS).join();
        if (!answered.contains("\"ok\"")) {
            throw new IllegalStateException("the node refused " + frame + " with " + answered);
        }
    }

    @Override
    public @Nullable CompletionStage<?> onText(WebSocket from, CharSequence data, boolean last) {
        synchronized (text) {
            text.append(data);
            if (last) {
                reply.complete(text.toString());
                text.setLength(0);
            }
        }
        from.request(1);
        return null;
    }

    /* The replies are JSON behind a short header, which the check for success can ignore. */
    @Override
    public @Nullable CompletionStage<?> onBinary(WebSocket from, ByteBuffer data, boolean last) {
        return onText(from, StandardCharsets.ISO_8859_1.decode(data), last);
    }

    @Override
    public void close() {
        socket.sendClose(WebSocket.NORMAL_CLOSURE, "").join();
    }
}
