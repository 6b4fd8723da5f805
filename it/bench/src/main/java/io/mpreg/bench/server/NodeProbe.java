package io.mpreg.bench.server;

import io.mpreg.wire.json.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A connection that asks a node about its cluster in the JSON protocol, one request at a time. */
public final class NodeProbe implements AutoCloseable {
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final int LIMIT_SECONDS = 30;

    private final Map<String, CompletableFuture<Map<?, ?>>> open = new ConcurrentHashMap<>();
    private final WebSocket socket;
    private int requests;

    public NodeProbe(NodeSpec spec) {
        WebSocket.Builder builder =
                HTTP.newWebSocketBuilder()
                        .subprotocols("mpreg.v1.json")
                        .connectTimeout(Duration.ofSeconds(LIMIT_SECONDS));
        if (spec.isSecured()) {
            builder.header("Authorization", TestUsers.authorization());
        }
        socket = builder.buildAsync(URI.create(spec.webSocket()), new Replies()).join();
    }

    /** Sends a request and returns its reply; throws for an error. */
    public Map<?, ?> ask(String operation, Map<String, ?> fields) {
        String id = Integer.toString(++requests);
        Map<String, Object> request = new HashMap<>(fields);
        request.putAll(Map.of("op", operation, "id", id));
        CompletableFuture<Map<?, ?>> pending = new CompletableFuture<>();
        open.put(id, pending);
        socket.sendText(new String(Json.write(request), StandardCharsets.UTF_8), true).join();
        Map<?, ?> reply = pending.orTimeout(LIMIT_SECONDS, TimeUnit.SECONDS).join();
        if (!"ok".equals(reply.get("op"))) {
            throw new IllegalStateException(operation + " failed: " + reply);
        }
        return reply;
    }

    /** Returns the ids of the members in the node's view. */
    public Set<String> members() {
        return list("cluster.members", "members", member -> String.valueOf(member.get("node")));
    }

    /** Returns the node's catalog, each entry as node, kind and name. */
    public Set<String> catalog() {
        return list(
                "cluster.catalog",
                "entries",
                entry -> entry.get("node") + " " + entry.get("kind") + " " + entry.get("name"));
    }

    private Set<String> list(String operation, String field, Function<Map<?, ?>, String> text) {
        List<?> items = (List<?>) Objects.requireNonNull(ask(operation, Map.of()).get(field));
        return items.stream()
                .map(item -> text.apply((Map<?, ?>) item))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Waits until each of the nodes has all of them in its view. */
    public static void awaitCluster(List<NodeSpec> specs) throws IOException, InterruptedException {
        List<String> all = specs.stream().map(NodeSpec::node).toList();
        long end = System.nanoTime() + Duration.ofMinutes(1).toNanos();
        for (NodeSpec spec : specs) {
            try (NodeProbe probe = new NodeProbe(spec)) {
                while (!probe.members().containsAll(all)) {
                    if (System.nanoTime() - end > 0) {
                        throw new IOException(
                                spec.node()
                                        + " has found only "
                                        + probe.members()
                                        + ", see "
                                        + spec.folder());
                    }
                    TimeUnit.MILLISECONDS.sleep(100);
                }
            }
        }
    }

    @Override
    public void close() {
        socket.sendClose(WebSocket.NORMAL_CLOSURE, "").exceptionally(gone -> socket).join();
    }

    /** The reader of replies. */
    private final class Replies implements WebSocket.Listener {
        private final StringBuilder text = new StringBuilder();

        @Override
        public @Nullable CompletionStage<?> onText(
                WebSocket from, CharSequence part, boolean last) {
            text.append(part);
            if (last) {
                Object frame = Json.parse(text.toString().getBytes(StandardCharsets.UTF_8));
                text.setLength(0);
                for (Object message :
                        frame instanceof List<?> many ? many : Collections.singletonList(frame)) {
                    if (message instanceof Map<?, ?> reply) {
                        Optional.ofNullable(open.remove(String.valueOf(reply.get("id"))))
                                .ifPresent(pending -> pending.complete(reply));
                    }
                }
            }
            from.request(1);
            return null;
        }
    }
}
