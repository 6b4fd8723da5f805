package io.mpreg.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.session.Session;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.RawJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A node answers the JSON protocol as it was recorded. The files {@code node-*.txt} hold both the
 * requests and the answers; the README beside them explains their lines.
 */
@Tag("slow")
class RecordedProtocolTest {

    private static final Pattern VARIABLE = Pattern.compile("\\$\\{(\\w+)}");

    private final Map<String, Session> sessions = new HashMap<>();

    /** The last text that the node has sent in a field of each name. */
    private final Map<String, String> seen = new HashMap<>();

    private final List<Received> received = new ArrayList<>();
    private final List<String> preparations = new ArrayList<>();
    private Recording recording;
    private RecordedNodes nodes;
    private String current;
    private int requests;

    private record Received(String session, RawJson text, Map<?, ?> fields) {}

    static List<String> files() throws IOException {
        try (Stream<Path> all = Files.list(Recording.FOLDER)) {
            return all.map(file -> file.getFileName().toString())
                    .filter(name -> name.startsWith("node-"))
                    .sorted()
                    .toList();
        }
    }

    @AfterEach
    void stop() {
        if (nodes != null) {
            nodes.close();
        }
    }

    @ParameterizedTest
    @MethodSource("files")
    void theNodeAnswersAsRecorded(String file) throws IOException {
        recording = new Recording(file);
        for (String line : Files.readAllLines(Recording.FOLDER.resolve(file))) {
            if (!line.startsWith("<") && !line.startsWith(" ")) {
                recording.add(line);
                if (!line.isEmpty() && !line.startsWith("#")) {
                    run(line.split(" ", 2)[0], line.substring(line.indexOf(' ') + 1));
                    recordReceived(line.startsWith("> ") && recording.sorts(line.split(" ", 3)[1]));
                }
            }
        }
        recording.compare();
    }

    @Test
    void everyOperationIsRecorded() throws IOException {
        recording = new Recording("");
        start(RecordedNodes.alone(List.of()));
        Set<Object> missing = new HashSet<>(Set.of("hello", "ping", "credit"));
        missing.addAll(((Map<?, ?>) ask("security.rules {}").fields().get("operations")).keySet());
        assertThat(missing).hasSizeGreaterThan(90);
        for (String file : files()) {
            List<String> lines = Files.readAllLines(Recording.FOLDER.resolve(file));
            for (int i = 0; i < lines.size(); i++) {
                if (lines.get(i).startsWith("> ") && isAnswered(lines.subList(i, lines.size()))) {
                    missing.remove(lines.get(i).split(" ", 3)[1]);
                }
            }
        }
        assertThat(missing).as("operations without a recorded success").isEmpty();
    }

    private static boolean isAnswered(List<String> fromRequest) {
        return fromRequest.stream()
                .skip(1)
                .takeWhile(line -> line.startsWith("<"))
                .anyMatch(line -> line.contains("\"op\":\"ok\""));
    }

    private void run(String command, String rest) {
        List<String> words = List.of(rest.split(" "));
        switch (command) {
            case ">" -> ask(rest);
            case "+" -> preparations.add(rest);
            case "?" -> vary(rest);
            case "raw" -> send(rest.getBytes(UTF_8));
            case "mask" -> recording.mask(words);
            case "sort" -> recording.sort(words);
            case "wait" -> nodes.time().advance(Duration.ofMillis(Long.parseLong(rest)));
            case "as" -> use(words.get(0), Set.copyOf(words.subList(1, words.size())));
            case "alone" ->
                    start(
                            RecordedNodes.alone(
                                    rest.contains("=") ? List.of(rest.split("; ")) : List.of()));
            case "clustered" -> start(RecordedNodes.clustered());
            case "federated" -> start(RecordedNodes.federated());
            case "start" -> nodes.cluster().orElseThrow().start(rest);
            case "kill" -> nodes.cluster().orElseThrow().kill(rest);
            case "leave" -> nodes.node().prepareToLeave();
            default -> throw new AssertionError("unknown command " + command);
        }
    }

    private void start(RecordedNodes next) {
        stop();
        nodes = next;
        recording.unmask();
        sessions.clear();
        received.clear();
        use("-", Set.of());
    }

    private void use(String user, Set<String> roles) {
        current = user;
        sessions.computeIfAbsent(
                user,
                same ->
                        nodes.connect(
                                user.equals("-") ? "" : user,
                                roles,
                                frame -> receive(user, new RawJson(frame))));
    }

    private void receive(String session, RawJson frame) {
        if (frame.utf8()[0] == '[') {
            Json.items(frame).forEach(item -> receive(session, item));
        } else {
            Map<?, ?> fields = (Map<?, ?>) Json.parse(frame.utf8());
            remember(fields);
            received.add(new Received(session, frame, fields));
        }
    }

    private void remember(Map<?, ?> fields) {
        fields.forEach(
                (name, value) -> {
                    if (value instanceof String text) {
                        seen.put((String) name, text);
                    }
                });
    }

    /* Replies may overtake pushes, so they are recorded first. */
    private void recordReceived(boolean sorted) {
        for (boolean replies : List.of(true, false)) {
            for (Received one : received) {
                if (one.fields().containsKey("id") == replies) {
                    String to = one.session().equals(current) ? "" : one.session();
                    String text = recording.text(one.text(), sorted);
                    recording.add(
                            "<" + to + " " + text.replaceFirst("\"id\":\"r\\d+\"", "\"id\":…"));
                }
            }
        }
        received.clear();
    }

    /* Sends "op {fields}", and returns the reply if it has come. */
    private Received ask(String request) {
        String[] parts = request.split(" ", 2);
        String id = "r" + ++requests;
        seen.put("n", Integer.toString(requests));
        String fields =
                VARIABLE.matcher(parts[1].substring(1))
                        .replaceAll(
                                name -> Objects.requireNonNull(seen.get(name.group(1)), request));
        String start = "{\"op\":\"" + parts[0] + "\",\"id\":\"" + id + "\"";
        send((start + (fields.equals("}") ? "" : ",") + fields).getBytes(UTF_8));
        return received.stream()
                .filter(one -> id.equals(one.fields().get("id")))
                .findFirst()
                .orElse(null);
    }

    private void send(byte[] frame) {
        sessions.get(current).frame(frame);
        nodes.settle();
    }

    /* Records one line for each field and outcome, with the values that have this outcome. */
    private void vary(String request) {
        String op = request.split(" ", 2)[0];
        Map<?, ?> fields = (Map<?, ?>) Json.parse(request.split(" ", 2)[1].getBytes(UTF_8));
        Map<List<String>, List<String>> values = new LinkedHashMap<>();
        for (FieldFault fault : FieldFault.of(fields)) {
            preparations.forEach(this::ask);
            Received reply = ask(op + " " + new String(Json.write(fault.request()), UTF_8));
            values.computeIfAbsent(
                            List.of(fault.path(), outcome(op, reply)), key -> new ArrayList<>())
                    .add(fault.value());
            received.clear();
        }
        values.forEach(
                (key, all) ->
                        recording.add(
                                "  %s %s => %s"
                                        .formatted(
                                                key.get(0), String.join(" | ", all), key.get(1))));
        preparations.clear();
    }

    private String outcome(String op, Received reply) {
        if (reply == null || reply.fields().get("op").equals("ok")) {
            return reply == null ? "waits" : "ok";
        }
        Map<String, RawJson> error = Json.fields(reply.text());
        Map<?, ?> details = (Map<?, ?>) reply.fields().get("details");
        String message = (String) reply.fields().get("message");
        boolean isRegular =
                details.keySet().equals(Set.of("field", "reason", "op"))
                        && op.equals(details.get("op"))
                        && message.equals(details.get("field") + ": " + details.get("reason"));
        String start = reply.fields().get("code") + " " + message;
        return isRegular ? start : start + " " + recording.text(error.get("details"), true);
    }
}
