package io.mpreg.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.transaction.Acknowledgement;
import io.mpreg.client.Recording;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.node.SimulatedFederation;
import io.mpreg.engine.queue.spi.HoldId;
import io.mpreg.engine.queue.spi.client.QueueHolds;
import io.mpreg.engine.system.NodeIdentity;
import io.mpreg.engine.system.NodeSettings;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * Replays the files in {@code src/test/resources/rest}, and compares each response with the
 * recorded one, byte by byte.
 *
 * <p>A line with {@code >} is a request, lines with {@code <} are its response, and any other line
 * prepares the nodes, see {@link #prepare}. {@code $name} stands for the last value of that header
 * or field. To add a route, add its request and take the response from {@code target/rest}. A
 * recorded response may gain fields, and must not change otherwise.
 */
class RecordedRestTest extends RestFixture {
    static final List<String> FILES =
            Arrays.stream(new File("src/test/resources/rest").list())
                    .map(file -> file.replace(".txt", ""))
                    .sorted()
                    .toList();

    /** The optional fields that no recording has. */
    private static final Set<String> UNRECORDED =
            Set.of(
                    "Registry.obstacle",
                    "Recovery.refusal",
                    "DeadLetter.topic",
                    "DeadLetter.orderingKey",
                    "Message.movingTo",
                    "Outcome.usage",
                    "Outcome.error.refusal",
                    "Sent.provisional",
                    "Restore.error",
                    "BackupReport.missing",
                    "BackupReport.workflows",
                    "Subscription.group",
                    "Event.target");

    private static final Pattern SUCCESS =
            Pattern.compile("> (\\w+) ([^ ?\n]+).*\n< (20\\d) .*json\n(?:< \\w+: .*\n)*< (.*)");
    private static final Pattern ULID = Pattern.compile("(?<![0-9A-Z])0[0-9A-HJKMNP-TV-Z]{25}");
    private static final Pattern VARIABLE = Pattern.compile("(?<!\")\\$\\w+|\\$lease|\\$receipt");
    private static final Pattern REMEMBERED =
            Pattern.compile("\"(cursor|restore|session|task|lease|receipt)\":\"([^\"]+)\"");
    private static final String TEXT = "\"(?:[^\"\\\\]|\\\\.)*+\"";
    private static final String VALUE = "(?:" + TEXT + "|-?[0-9][0-9.E-]*)";
    private static final Pattern FIELD =
            Pattern.compile(TEXT + ":(?:" + TEXT + "|\\[(?:" + TEXT + "|,)*]|[^,}]+)");
    private static final Pattern FLAT_OBJECT = Pattern.compile("\\{(?:" + TEXT + "|[^{}\"])*+}");

    /** The objects that come from hash tables, whose order differs from one JVM to the next. */
    private static final Pattern UNORDERED =
            Pattern.compile(
                    "(?:\"(?:details|headers|registry|edges|routes|groups|nodes|takeover)\":\\[?|^(?=.*\"emptied\"))"
                            + FLAT_OBJECT
                            + "(?:,"
                            + FLAT_OBJECT
                            + ")*");

    /** The values that depend on the random delays of the simulated network. */
    private static final String TIMED =
            "\\w+At|at|time|since|timestamp|\\w+PerSecond|perSecond|latencyNs"
                    + "|(oldest|uptime|duration|start|latency|clockOffset|estimatedLatency|\\w*[pP]\\d\\d)Ms";

    private final List<String> ids = new ArrayList<>();
    private final Map<String, String> variables = new HashMap<>();
    private List<String> masked = List.of();
    private boolean timed;
    private SimulatedFederation clusters;

    @ParameterizedTest
    @FieldSource("FILES")
    @Tag("slow")
    void everyResponseIsAsRecorded(String name) throws IOException {
        keys.put("mpreg.node.memory", "64MiB");
        List<String> recorded = lines(name);
        List<String> actual = new ArrayList<>();
        for (String line : recorded) {
            if (!line.startsWith("<")) {
                actual.add(line);
            }
            if (line.startsWith("> ")) {
                actual.addAll(exchange(filled(line.substring(2))));
            } else if (line.matches("[a-z].*")) {
                prepare(filled(line));
            }
        }
        actual.replaceAll(Recording::withoutVersion);
        Files.write(Files.createDirectories(Path.of("target/rest")).resolve(name + ".txt"), actual);
        for (int i = 0; i < Math.min(actual.size(), recorded.size()); i++) {
            assertThat(actual.get(i)).as("%s.txt:%d", name, i + 1).isEqualTo(recorded.get(i));
        }
        assertThat(actual).hasSameSizeAs(recorded);
    }

    @Test
    void everyRouteHasARecordedSuccess() throws IOException {
        start();
        Set<String> missing = new HashSet<>();
        for (Object path : RestObject.of(API.document()).row("paths").values()) {
            RestObject.of(path)
                    .values()
                    .forEach(one -> missing.add(RestObject.of(one).text("operationId")));
        }
        successes().forEach(success -> missing.remove(success.match.id()));
        // Its body is no JSON. The recorded restore reads it.
        missing.remove("createBackup");
        assertThat(missing).isEmpty();
    }

    /* The fixture refuses the opposite: a field of a response that its schema lacks. */
    @Test
    void everyFieldOfAResponseSchemaOccursInARecording() throws IOException {
        start();
        Set<String> described = new HashSet<>();
        Set<String> seen = new HashSet<>(UNRECORDED);
        for (Success success : successes()) {
            Fields response = success.match.operation().object("responses").object(success.status);
            Fields schema = response.object("content").object(Payload.JSON).object("schema");
            collect(success.match.id(), schema, success.body, described, seen);
        }
        described.removeIf(field -> seen.contains(field) || field.endsWith("Page.cursor"));
        assertThat(described).isEmpty();
    }

    private static void collect(
            String place, Fields schema, Object value, Set<String> described, Set<String> seen) {
        String name = schema.text("$ref", place).replace("#/components/schemas/", "");
        if (value instanceof List<?> items) {
            items.forEach(item -> collect(name, schema.object("items"), item, described, seen));
        } else if (value instanceof Map<?, ?> object) {
            Fields resolved = API.resolve(schema);
            Map<String, Fields> properties = resolved.object("properties").each(Fields::of);
            properties.keySet().forEach(field -> described.add(name + "." + field));
            object.forEach(
                    (field, inner) -> {
                        seen.add(name + "." + field);
                        Fields of =
                                properties.getOrDefault(
                                        field, resolved.object("additionalProperties"));
                        collect(name + "." + field, of, inner, described, seen);
                    });
        }
    }

    private record Success(OpenApi.Match match, String status, Object body) {}

    private static List<Success> successes() throws IOException {
        List<Success> all = new ArrayList<>();
        for (String name : FILES) {
            Matcher exchange =
                    SUCCESS.matcher(
                            String.join("\n", lines(name)).replace("$Location", "/tasks/t"));
            while (exchange.find()) {
                String json =
                        exchange.group(4).replace("(the document)", "{}").replace("\":*", "\":0");
                all.add(
                        new Success(
                                API.match(exchange.group(1), exchange.group(2)),
                                exchange.group(3),
                                Json.parse(json.getBytes(StandardCharsets.UTF_8))));
            }
        }
        return all;
    }

    @AfterEach
    void stopClusters() {
        if (clusters != null) {
            clusters.close();
        }
    }

    private static List<String> lines(String name) throws IOException {
        try (InputStream file =
                RecordedRestTest.class.getResourceAsStream("/rest/" + name + ".txt")) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        }
    }

    private String filled(String line) {
        return replace(VARIABLE, line, name -> variables.get(name.substring(1)));
    }

    private void prepare(String line) {
        String[] words = line.split(" ", 3);
        String[] names = Arrays.stream(line.split(" ", -1)).skip(1).toArray(String[]::new);
        switch (words[0]) {
            case "set" -> keys.put(words[1], words[2]);
            case "start" -> {
                start(names);
                pass(9_500);
            }
            case "federate" -> federate(words[1], words[2]);
            case "join" -> nodes.start(names);
            case "pause" -> nodes.network().pause(words[1]);
            case "kill" -> {
                doors.get(words[1]).close();
                nodes.kill(words[1]);
            }
            case "wait" -> pass(Long.parseLong(words[1]));
            case "at" -> at = words[1];
            case "as" -> caller = user(words[1].replace("-", ""), words[2]);
            case "header" -> conditions = Map.of(words[1], words[2]);
            case "connect" ->
                    connect(words[1], words[2].substring(1, words[2].length() - 1).split("} \\{"));
            case "dead-letters" -> kill(words[1], words[2].split(" ", -1));
            case "hold" -> hold(names[0], names[1], Ulid.parse(names[2]));
            case "network-times" -> timed = true;
            case "mask" -> masked = List.of(names);
            default -> throw new IllegalArgumentException(line);
        }
    }

    /** Holds a new message for a transaction of which its coordinator knows nothing. */
    private void hold(String queue, String coordinator, Ulid transaction) {
        QueueClient client = nodes.client(at).queues();
        client.send(queue, 1);
        List<Acknowledgement> got = new ArrayList<>();
        Consumer consumer =
                client.consume(queue, Integer.class, one -> got.add(Acknowledgement.of(one)));
        pass(200);
        QueueHolds holds = nodes.node(at).queues().holds();
        nodes.await(
                holds.hold(
                        Caller.local("test"),
                        new HoldId(transaction, coordinator),
                        holds.locate(got).get(0)));
        consumer.close();
    }

    private void federate(String own, String other) {
        start();
        clusters = new SimulatedFederation(1);
        clusters.start(own, SimulatedFederation.linked(other));
        clusters.start(other, SimulatedFederation.linked(own));
        clusters.advance(5_000);
        doors.put(
                own,
                new Administration(
                        clusters.node(own),
                        NodeSettings.defaults(new NodeIdentity(own, own), data),
                        nodes.network().group(own).platform(),
                        List.of()));
    }

    /* Each request takes the same time, so that one more step within it moves no later time. */
    @Override
    protected RestObject send(String line) {
        RestObject answer = super.send(line);
        pass(200 - nodes.network().time().millis() % 200);
        return answer;
    }

    private List<String> exchange(String request) {
        send(request);
        conditions = Map.of();
        if (clusters != null) {
            clusters.advance(1_000);
        }
        String body = last.body().text();
        variables.putAll(last.headers());
        REMEMBERED
                .matcher(body)
                .results()
                .filter(one -> !one.group(2).equals("junk"))
                .forEach(one -> variables.put(one.group(1), one.group(2)));
        List<String> response = new ArrayList<>();
        response.add(last.status() + " " + last.body().contentType());
        new TreeMap<>(last.headers()).forEach((name, value) -> response.add(name + ": " + value));
        if (Stream.of(API.document().fields(), MessagingDocument.of(API))
                .anyMatch(document -> Arrays.equals(last.body().bytes(), Json.write(document)))) {
            response.add("(the document)");
        } else if (!body.isEmpty()) {
            response.add(body);
        }
        return response.stream().map(line -> "< " + mask(line)).toList();
    }

    /* Random ids are numbered, which still shows where two are the same. */
    private String mask(String line) {
        List<String> fields = new ArrayList<>(masked);
        fields.add("diskFreeBytes|memoryBytes" + (timed ? "|" + TIMED : ""));
        String text =
                ULID.matcher(
                                replace(
                                        UNORDERED,
                                        line,
                                        all -> replace(FLAT_OBJECT, all, RecordedRestTest::sorted)))
                        .replaceAll(
                                id ->
                                        id.group().startsWith("01MA7S850V")
                                                ? id.group()
                                                : number(id.group()))
                        .replaceAll("\\b3-\\d+-[0-9a-z]{5,}", "GROUP")
                        .replaceAll("~[0-9a-f]+\"", "~*\"")
                        .replaceAll("(\"(?:" + String.join("|", fields) + ")\":)" + VALUE, "$1*");
        // The second half of an entity tag is a digest of the body, with its times.
        return timed ? text.replaceAll("^(ETag: .*\\.).*\"", "$1*\"") : text;
    }

    private static String sorted(String object) {
        return FIELD.matcher(object)
                .results()
                .map(MatchResult::group)
                .sorted()
                .collect(Collectors.joining(",", "{", "}"));
    }

    private static String replace(Pattern pattern, String text, UnaryOperator<String> change) {
        return pattern.matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(change.apply(found.group())));
    }

    private String number(String id) {
        if (!ids.contains(id)) {
            ids.add(id);
        }
        return "ID" + (ids.indexOf(id) + 1);
    }
}
