package io.mpreg.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.fail;

import io.mpreg.engine.cluster.spi.ReleaseLevel;
import io.mpreg.engine.system.NodeIdentity;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.RawJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The lines that a test produces, to be compared with a file in {@link #FOLDER}. */
public final class Recording {

    static final Path FOLDER = Path.of("src", "test", "resources", "protocol");

    /** The ULIDs that a node makes. Those that the tests choose begin with 01ARZ. */
    private static final Pattern ULID = Pattern.compile("\\b(?!01ARZ)[0-7][0-9A-HJKMNP-TV-Z]{25}");

    private static final Pattern LONG_TEXT = Pattern.compile("x{50,}");

    private final String file;
    private final List<String> lines = new ArrayList<>();
    private final Set<String> masked = new HashSet<>();
    private final Set<String> unordered = new HashSet<>(Set.of("details", "headers", "error"));

    Recording(String file) {
        this.file = file;
    }

    /** Hides the values of fields that depend on chance or on the machine. */
    void mask(List<String> names) {
        masked.addAll(names);
    }

    void unmask() {
        masked.clear();
    }

    boolean masks(String name) {
        return masked.contains(name);
    }

    /** Sorts the content of fields whose order differs from one JVM to the next. */
    void sort(List<String> names) {
        unordered.addAll(names);
    }

    boolean sorts(String name) {
        return unordered.contains(name);
    }

    /** Replaces the version of the jar under test, and its release level, by those recorded. */
    public static String withoutVersion(String line) {
        String version = new NodeIdentity("any", "any").info().version();
        return line.replace("\"version\":\"" + version + "\"", "\"version\":\"development\"")
                .replace("\"level\":\"" + ReleaseLevel.CURRENT + "\"", "\"level\":\"0.5\"");
    }

    void add(String line) {
        String known = ULID.matcher(withoutVersion(line).replace("\n", "\\n")).replaceAll("<ulid>");
        lines.add(LONG_TEXT.matcher(known).replaceAll(xs -> "<" + xs.group().length() + " x>"));
    }

    /** Returns the text of a JSON value, exact but for masked and unordered fields. */
    String text(RawJson value, boolean sorted) {
        if (value.utf8()[0] == '{') {
            Map<String, RawJson> fields = Json.fields(value);
            return (sorted ? new TreeMap<>(fields) : fields)
                    .entrySet().stream()
                            .map(field -> field(field.getKey(), field.getValue(), sorted))
                            .collect(Collectors.joining(",", "{", "}"));
        }
        if (value.utf8()[0] == '[') {
            return Json.items(value).stream()
                    .map(item -> text(item, sorted))
                    .collect(Collectors.joining(",", "[", "]"));
        }
        return new String(value.utf8(), UTF_8);
    }

    private String field(String name, RawJson value, boolean sorted) {
        String start = new String(Json.write(name), UTF_8) + ":";
        if (masks(name)) {
            return start
                    + switch (value.utf8()[0]) {
                        case '"' -> "<text>";
                        case '{' -> "<object>";
                        case '[' -> "<list>";
                        case 'n', 't', 'f' -> new String(value.utf8(), UTF_8);
                        default -> "<number>";
                    };
        }
        if (unordered.contains(name) && value.utf8()[0] == '[') {
            Stream<String> items = Json.items(value).stream().map(item -> text(item, true));
            return start + items.sorted().collect(Collectors.joining(",", "[", "]"));
        }
        return start + text(value, sorted || unordered.contains(name));
    }

    /** Fails at the first line that the file does not have, and leaves all lines in a file. */
    void compare() throws IOException {
        Path recorded = FOLDER.resolve(file);
        List<String> expected = Files.exists(recorded) ? Files.readAllLines(recorded) : List.of();
        Path actual = Files.createDirectories(Path.of("target", "protocol")).resolve(file);
        Files.write(actual, lines);
        for (int i = 0; i < Math.max(expected.size(), lines.size()); i++) {
            String before = i < expected.size() ? expected.get(i) : "(the end)";
            String now = i < lines.size() ? lines.get(i) : "(the end)";
            if (!before.equals(now)) {
                fail(
                        "line %d differs%nrecorded: %s%nnow:      %s%nsee: diff %s %s"
                                .formatted(i + 1, before, now, recorded, actual));
            }
        }
    }
}
