package io.mpreg.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.config.NodeConfiguration;
import io.mpreg.engine.admin.spi.RestRequest;
import io.mpreg.engine.admin.spi.RestResponse;
import io.mpreg.engine.admin.spi.StreamedBody;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.node.ConfigKeys;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.node.SimulatedNodes;
import io.mpreg.engine.session.Session;
import io.mpreg.engine.transport.spi.Channel;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** Simulated nodes with their REST API. Every response is compared with the OpenAPI document. */
public abstract class RestFixture {
    static final OpenApi API = new OpenApi();
    static final Caller OPERATOR = user("olga", "mpreg-operator");
    protected static final Caller VIEWER = user("vera", "mpreg-viewer");
    static final Caller CLIENT = user("carl", "mpreg-client");

    @TempDir Path data;
    protected SimulatedNodes nodes;
    protected final Map<String, Administration> doors = new HashMap<>();
    protected final Map<String, String> keys = new HashMap<>();

    // The circumstances of the next requests, and the last response.
    protected String at = "a";
    protected Caller caller = OPERATOR;
    Map<String, String> conditions = Map.of();
    Charset charset = StandardCharsets.UTF_8;
    RestResponse last;

    /** The last download, which a request sends if its body is {@code @}. */
    byte[] file = new byte[0];

    /** Runs after each write of a download. */
    Runnable duringDownload = () -> {};

    static Caller user(String name, String role) {
        return new Caller("http 127.0.0.1:1", name, Set.of(role), Caller.Origin.REMOTE);
    }

    protected void start(String... ids) {
        nodes =
                new SimulatedNodes(1, data, given -> configuration(given.identity().node()).node())
                        .inMemory();
        for (String id : ids) {
            nodes.start(nodes.network().group(id));
            administer(id);
        }
        pass(500);
    }

    /** Gives the present run of a node its REST API. */
    void administer(String id) {
        LocalNode node = nodes.node(id);
        NodeConfiguration configuration = configuration(id);
        node.exchange().countPatterns(configuration.operator().topics());
        Optional.ofNullable(doors.remove(id)).ifPresent(Administration::close);
        doors.put(
                id,
                new Administration(
                        node,
                        configuration.node(),
                        nodes.platform(id),
                        configuration.operator().effective(key -> "test")));
    }

    private NodeConfiguration configuration(String id) {
        keys.put("mpreg.node.id", id);
        keys.put("mpreg.node.data-dir", data.resolve(id).toString());
        return ConfigKeys.read(keys);
    }

    @AfterEach
    protected void stop() {
        doors.values().forEach(Administration::close);
        nodes.close();
    }

    protected void pass(long millis) {
        nodes.advance(Duration.ofMillis(millis));
    }

    /** Begins a request, and does not wait for its response. */
    TestConnection startRequest(String line) {
        String[] parts = line.split(" ", 3);
        String[] target = parts[1].split("\\?", 2);
        byte[] body =
                parts.length > 2 && parts[2].equals("@")
                        ? file
                        : (parts.length > 2 ? parts[2].replace('\'', '"') : "").getBytes(charset);
        return new TestConnection(
                doors.get(at)
                        .answer(
                                caller,
                                new RestRequest(
                                        parts[0],
                                        target[0],
                                        target.length > 1 ? target[1] : "",
                                        conditions,
                                        new ByteArrayInputStream(body))));
    }

    /** Sends a line such as {@code PUT /queues/mail {'maxDepth':5}}. */
    protected RestObject send(String line) {
        String[] parts = line.split(" ", 3);
        String[] target = parts[1].split("\\?", 2);
        TestConnection connection = startRequest(line);
        last =
                connection.isWaiting()
                        ? nodes.await(connection.response)
                        : connection.response.join();
        if (last.stream().isPresent()) {
            return download(last.stream().get());
        }
        if (last.status() == 304) {
            assertThat(last.body().bytes()).isEmpty();
            return new RestObject();
        }
        Object answer = Json.message(last.body().bytes());
        check(
                line,
                answer,
                last.status() >= 400
                        ? Fields.of(Map.of("$ref", "#/components/schemas/Problem"))
                        : API.schema(
                                API.match(parts[0], target[0])
                                        .operation()
                                        .object("responses")
                                        .object("" + last.status())));
        return RestObject.of(answer);
    }

    private RestObject download(StreamedBody body) {
        ByteArrayOutputStream out =
                new ByteArrayOutputStream() {
                    @Override
                    public void write(byte[] bytes) {
                        writeBytes(bytes);
                        duringDownload.run();
                    }
                };
        RestObject outcome = new RestObject();
        try {
            body.writeTo(out);
        } catch (IOException e) {
            outcome.put("brokeOff", e.getMessage());
        }
        file = out.toByteArray();
        return outcome;
    }

    protected RestObject send(int status, String line) {
        RestObject answer = send(line);
        assertThat(last.status()).as("%s: %s", line, answer).isEqualTo(status);
        return answer;
    }

    protected RestObject get(String path) {
        return send(200, "GET " + path);
    }

    protected RestObject only(String path) {
        List<RestObject> items = get(path).rows("items");
        assertThat(items).hasSize(1);
        return items.get(0);
    }

    /** Returns one field of the items of all pages. */
    protected List<Object> column(String path, String field) {
        List<Object> values = new ArrayList<>();
        String cursor = "";
        do {
            RestObject page =
                    get(
                            path
                                    + (path.contains("?") ? "&" : "?")
                                    + "cursor="
                                    + URLEncoder.encode(cursor, StandardCharsets.UTF_8));
            page.rows("items").forEach(item -> values.add(item.get(field)));
            cursor = page.text("cursor");
        } while (!cursor.isEmpty());
        return values;
    }

    List<String> scrape() {
        return doors.get(at).scrape(caller).body().text().lines().toList();
    }

    /** Opens a connection, sends requests on it, and returns the frames that it gets. */
    List<String> connect(String node, String... requests) {
        List<String> frames = new ArrayList<>();
        Channel channel =
                new Channel() {
                    @Override
                    public void send(byte[] frame, Sent sent) {
                        frames.add(new String(frame, StandardCharsets.UTF_8));
                        sent.sent();
                    }

                    @Override
                    public void close(int code, String reason) {
                        frames.add(reason);
                    }
                };
        Session session =
                nodes.node(node)
                        .sessions()
                        .open(
                                new Caller(
                                        "ws 127.0.0.1:4711", "ann", Set.of(), Caller.Origin.REMOTE),
                                channel);
        for (String request : requests) {
            session.frame(
                    ("{'id':'1'," + request + "}")
                            .replace('\'', '"')
                            .getBytes(StandardCharsets.UTF_8));
            pass(100);
        }
        return frames;
    }

    /** Makes a dead letter for each cause. */
    protected void kill(String queue, String... causes) {
        send("PUT /queues/" + queue + " {'maxRetries':0}");
        var consumer =
                nodes.client(at)
                        .queues()
                        .<String>consume(
                                ConsumerSpec.of(queue),
                                String.class,
                                delivery -> {
                                    throw new IllegalStateException(delivery.body());
                                });
        for (String cause : causes) {
            send(200, "POST /queues/" + queue + "/messages {'payload':'" + cause + "'}");
        }
        pass(100);
        consumer.close();
    }

    private static void check(String place, Object value, Fields described) {
        RestObject schema = RestObject.of(API.resolve(described));
        Class<?> type =
                switch (schema.text("type")) {
                    case "object" -> Map.class;
                    case "array" -> List.class;
                    case "string" -> String.class;
                    case "integer" -> Long.class;
                    case "number" -> Number.class;
                    case "boolean" -> Boolean.class;
                    default -> Object.class;
                };
        if (type != Object.class) {
            assertThat(value).as(place).isInstanceOf(type);
        }
        if (schema.containsKey("enum")) {
            assertThat(value).as(place).isIn(schema.list("enum"));
        }
        if (type == List.class) {
            ((List<?>) value)
                    .forEach(item -> check(place + "[]", item, Fields.of(schema.get("items"))));
        }
        if (type == Map.class) {
            RestObject object = RestObject.of(value);
            schema.list("required")
                    .forEach(name -> assertThat(object).as(place).containsKey((String) name));
            object.forEach(
                    (name, field) -> {
                        Object property =
                                schema.row("properties")
                                        .getOrDefault(name, schema.get("additionalProperties"));
                        assertThat(property).as("the schema of %s.%s", place, name).isNotNull();
                        check(place + "." + name, field, Fields.of(property));
                    });
        }
    }
}
