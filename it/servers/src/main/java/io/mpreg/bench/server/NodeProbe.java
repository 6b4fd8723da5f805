package io.mpreg.bench.server;

import io.mpreg.bench.Await;
import io.mpreg.wire.Fields;
import io.mpreg.wire.bin.BinaryWriter;
import io.mpreg.wire.bin.BlockCodec;
import io.mpreg.wire.json.Json;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One connection to one node, with the objects of the JSON protocol. Unlike the Java client it
 * never repeats a request, reconnects or moves to another node. Thread-safe.
 */
public final class NodeProbe implements AutoCloseable {
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final Duration CONNECT_LIMIT = Duration.ofSeconds(30);
    private static final int REPLY_SECONDS = 60;
    private static final int CLOSE_SECONDS = 2;

    private final String node;
    private final boolean binary;
    private final Map<String, CompletableFuture<Fields>> open = new ConcurrentHashMap<>();
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private final WebSocket socket;
    private volatile Consumer<Fields> pushes = push -> {};

    /** The last write. A WebSocket of the JDK takes one at a time. */
    private CompletableFuture<WebSocket> written;

    private int requests;

    /** Connects; throws a {@link CompletionException} if the node does not accept. */
    public NodeProbe(NodeSpec spec) {
        this(spec, false);
    }

    /** Connects in the binary protocol, for consumers of streams; see {@link BinaryMessages}. */
    public static NodeProbe takingBlocks(NodeSpec spec) {
        NodeProbe probe = new NodeProbe(spec, true);
        var unused = probe.request("hello", Map.of("features", BinaryMessages.FEATURES));
        return probe;
    }

    private NodeProbe(NodeSpec spec, boolean binary) {
        this.binary = binary;
        node = spec.node();
        WebSocket.Builder builder =
                HTTP.newWebSocketBuilder()
                        .subprotocols(binary ? "mpreg.v1.bin" : "mpreg.v1.json")
                        .connectTimeout(CONNECT_LIMIT);
        if (spec.isSecured()) {
            builder.header("Authorization", TestUsers.authorization());
        }
        written = builder.buildAsync(URI.create(spec.webSocket()), new Frames());
        socket = written.join();
    }

    /** Sets the listener of pushes, which runs on the connection's thread and must not block. */
    public void onPush(Consumer<Fields> listener) {
        pushes = listener;
    }

    public boolean isOpen() {
        return !ended.isDone();
    }

    /** Sends a request. The result fails with {@link RequestRefused} for an error reply. */
    public CompletableFuture<Fields> request(String operation, Map<String, ?> fields) {
        return request(
                operation,
                number -> {
                    Map<String, Object> request = new HashMap<>(fields);
                    request.putAll(Map.of("op", operation, "id", id(number)));
                    byte[] object = Json.write(request);
                    return binary ? new BinaryWriter().json(object).toBytes() : object;
                });
    }

    /** Acknowledges deliveries of blocks. */
    public CompletableFuture<Fields> acknowledge(BlockCodec.Range range) {
        return request(
                "queue.ack",
                number -> {
                    BinaryWriter out = new BinaryWriter();
                    BlockCodec.ackRange(out, number, range);
                    return out.toBytes();
                });
    }

    private static String id(int number) {
        return Integer.toString(number, Character.MAX_RADIX);
    }

    private CompletableFuture<Fields> request(String operation, IntFunction<byte[]> frameOfNumber) {
        CompletableFuture<Fields> pending = new CompletableFuture<>();
        String id = write(frameOfNumber, pending);
        if (!isOpen()) {
            end();
        }
        return pending.orTimeout(REPLY_SECONDS, TimeUnit.SECONDS)
                .whenComplete((reply, failure) -> open.remove(id))
                .thenApply(
                        reply -> {
                            if (!reply.text("op").equals("ok")) {
                                throw new RequestRefused(node, operation, reply);
                            }
                            return reply;
                        });
    }

    private synchronized String write(
            IntFunction<byte[]> frameOfNumber, CompletableFuture<Fields> pending) {
        String id = id(++requests);
        byte[] frame = frameOfNumber.apply(requests);
        open.put(id, pending);
        written =
                written.thenCompose(
                        idle ->
                                binary
                                        ? idle.sendBinary(ByteBuffer.wrap(frame), true)
                                        : idle.sendText(
                                                new String(frame, StandardCharsets.UTF_8), true));
        // The callers of failed requests must not run under this lock.
        var unused =
                written.exceptionallyAsync(
                        failure -> {
                            end();
                            return socket;
                        });
        return id;
    }

    /**
     * Sends a request and returns its reply.
     *
     * @throws RequestRefused for an error reply
     * @throws IllegalStateException if no reply comes
     */
    public Fields ask(String operation, Map<String, ?> fields) {
        try {
            return request(operation, fields).join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof RequestRefused refused) {
                throw refused;
            }
            throw new IllegalStateException(
                    node + " did not answer " + operation + ": " + e.getCause(), e);
        }
    }

    /** Returns the ids of the members in the node's view. */
    public Set<String> members() {
        return list("cluster.members", "members", member -> member.text("node"));
    }

    /** Returns the node's catalog, each entry as node, kind and name. */
    public Set<String> catalog() {
        return list(
                "cluster.catalog",
                "entries",
                entry -> entry.text("node") + " " + entry.text("kind") + " " + entry.text("name"));
    }

    private Set<String> list(String operation, String field, Function<Fields, String> text) {
        return ask(operation, Map.of()).objects(field).stream()
                .map(text)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the reply to {@code cluster.registry}. */
    public Fields registry() {
        return ask("cluster.registry", Map.of());
    }

    /** Returns why the node is not yet a current member of a cluster with these nodes. */
    public Optional<String> obstacle(Set<String> nodes) {
        Set<String> alive =
                ask("cluster.members", Map.of()).objects("members").stream()
                        .filter(member -> member.text("state").equals("ALIVE"))
                        .map(member -> member.text("node"))
                        .collect(Collectors.toSet());
        if (!alive.containsAll(nodes)) {
            return Optional.of(node + " has found only " + alive);
        }
        Fields registry = registry();
        return registry.flag("current")
                ? Optional.empty()
                : Optional.of(node + " is not current: " + registry.fields());
    }

    /** Returns why one node of this node's pair could not take over now. */
    public Optional<String> pairObstacle() {
        Fields registry = registry();
        return registry.objects("takeover").stream()
                                .filter(
                                        one ->
                                                one.flag("possible")
                                                        && one.text("condition").equals("READY"))
                                .count()
                        == 2
                ? Optional.empty()
                : Optional.of(node + " has no whole pair: " + registry.fields());
    }

    /** Returns whether the node serves without its partner, by the vote of the witness. */
    public boolean hasTakenOver() {
        return registry().objects("takeover").stream()
                .anyMatch(
                        one ->
                                one.text("node").equals(node)
                                        && one.text("condition", "").equals("CASTING"));
    }

    /** Waits until each of the nodes has all of them in its view, and is current. */
    public static void awaitCluster(List<NodeSpec> specs) throws IOException, InterruptedException {
        Set<String> all = specs.stream().map(NodeSpec::node).collect(Collectors.toSet());
        for (NodeSpec spec : specs) {
            try (NodeProbe probe = new NodeProbe(spec)) {
                Await.cleared(() -> probe.obstacle(all));
            } catch (IllegalStateException e) {
                throw new IOException(e.getMessage() + ", see " + spec.folder(), e);
            }
        }
    }

    private void end() {
        ended.complete(true);
        for (CompletableFuture<Fields> pending : open.values()) {
            pending.completeExceptionally(new IOException("the connection has ended"));
        }
    }

    private synchronized void writeClose() {
        written = written.thenCompose(idle -> idle.sendClose(WebSocket.NORMAL_CLOSURE, ""));
    }

    @Override
    public void close() {
        if (isOpen()) {
            writeClose();
            ended.completeOnTimeout(true, CLOSE_SECONDS, TimeUnit.SECONDS).join();
        }
        abort();
    }

    /** Ends the connection without a word, like a client that dies. */
    public void abort() {
        socket.abort();
        end();
    }

    /** The reader of replies and pushes. */
    private final class Frames implements WebSocket.Listener {
        private final StringBuilder text = new StringBuilder();
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

        @Override
        public @Nullable CompletionStage<?> onText(
                WebSocket from, CharSequence part, boolean last) {
            text.append(part);
            if (last) {
                Object frame = Json.parse(text.toString().getBytes(StandardCharsets.UTF_8));
                text.setLength(0);
                for (Object message :
                        frame instanceof List<?> many ? many : Collections.singletonList(frame)) {
                    if (message instanceof Map<?, ?> fields) {
                        take(new Fields(fields));
                    }
                }
            }
            from.request(1);
            return null;
        }

        @Override
        public @Nullable CompletionStage<?> onBinary(
                WebSocket from, ByteBuffer part, boolean last) {
            byte[] more = new byte[part.remaining()];
            part.get(more);
            bytes.writeBytes(more);
            if (last) {
                BinaryMessages.of(bytes.toByteArray()).forEach(this::take);
                bytes.reset();
            }
            from.request(1);
            return null;
        }

        private void take(Fields message) {
            if (message.has("id")) {
                Optional.ofNullable(open.get(message.text("id")))
                        .ifPresent(pending -> pending.complete(message));
            } else {
                pushes.accept(message);
            }
        }

        @Override
        public @Nullable CompletionStage<?> onClose(WebSocket from, int code, String reason) {
            end();
            return null;
        }

        @Override
        public void onError(WebSocket from, Throwable error) {
            end();
        }
    }
}
