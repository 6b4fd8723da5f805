package io.mpreg.reference;

import static io.mpreg.reference.ReferencePage.code;
import static io.mpreg.reference.ReferencePage.codes;
import static io.mpreg.reference.ReferencePage.table;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import io.mpreg.api.ErrorCode;
import io.mpreg.api.codec.Compatibility;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.topic.ControlTopics;
import io.mpreg.engine.alert.AlertType;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.metric.Metric;
import io.mpreg.engine.session.OperationTable;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The tables in {@code docs/reference} say what the code declares. The test is in this module
 * because it sees the API, the engine and the commands.
 */
class ReferenceTest {

    @Test
    void theKeysAreAsDeclared() throws Exception {
        ReferencePage.of("configuration.md").check(new KeyTables().regions());
    }

    @Test
    void theCoreHasAbout30KeysWhichTheTablesDescribe() throws Exception {
        String page = Files.readString(ReferencePage.of("configuration.md").file());
        String core = page.split("\n## ", -1)[1];

        assertThat(core).startsWith("Core");
        assertThat(Pattern.compile("`mpreg\\.[^`]+`").matcher(core).results())
                .hasSizeBetween(20, 35)
                .allSatisfy(key -> assertThat(page).contains("\n| " + key.group() + " |"));
    }

    @Test
    void theEditionsAreAsDeclared() throws IOException {
        List<String> header = new ArrayList<>(List.of("key"));
        Compatibility.oldestFirst().forEach(release -> header.add(release.number()));
        header.add("description");
        List<List<String>> rows = new ArrayList<>();
        for (Javadoc doc : Javadoc.constants(EditionOption.class)) {
            EditionOption option = EditionOption.valueOf(doc.name());
            List<String> row = new ArrayList<>(List.of(code(option.key())));
            row.addAll(defaults(option));
            row.add(doc.text());
            rows.add(row);
        }
        ReferencePage.of("editions.md")
                .check(Map.of("options", table(rows.stream(), header.toArray(String[]::new))));
    }

    @Test
    void theBrowserClientHasTheSameEditions() throws IOException {
        String script =
                Files.readString(ReferencePage.ROOT.resolve("mpreg-web/src/main/webapp/mpreg.js"));
        String rows = script.split("const EDITION_OPTIONS = \\{\n")[1].split("};")[0];

        assertThat(script)
                .contains(
                        "const EDITIONS = "
                                + Compatibility.oldestFirst().stream()
                                        .map(release -> '"' + release.number() + '"')
                                        .toList());
        assertThat(rows.lines())
                .isNotEmpty()
                .allSatisfy(
                        row -> {
                            String name =
                                    row.strip()
                                            .split(":")[0]
                                            .replaceAll("[A-Z]", "_$0")
                                            .toUpperCase(Locale.ROOT);
                            assertThat(row).endsWith(defaults(EditionOption.valueOf(name)) + ",");
                        });
    }

    private static List<String> defaults(EditionOption option) {
        return Compatibility.oldestFirst().stream().map(option::defaultIn).toList();
    }

    @Test
    void theErrorsAreAsDeclared() throws IOException {
        List<List<String>> rows = new ArrayList<>();
        for (Javadoc doc : Javadoc.constants(ErrorCode.class)) {
            String[] parts = doc.text().split(" Remedy: ");
            assertThat(parts).as("the cause and the 'Remedy:' of " + doc.name()).hasSize(2);
            rows.add(
                    List.of(
                            code(ErrorCode.valueOf(doc.name()).id()) + " " + code(doc.name()),
                            parts[0],
                            parts[1]));
        }
        rows.sort(Comparator.comparing(row -> row.get(0)));
        ReferencePage.of("messages.md")
                .check(Map.of("errors", table(rows.stream(), "code", "usual cause", "remedy")));
    }

    @Test
    void theMetricsAreAsDeclared() throws IOException {
        List<List<String>> rows = new ArrayList<>();
        for (Javadoc doc : Javadoc.constants(Metric.class)) {
            Metric metric = Metric.valueOf(doc.name());
            rows.add(
                    List.of(
                            code(metric.prometheusName()),
                            metric.type().name().toLowerCase(Locale.ROOT),
                            codes(metric.labels().stream()),
                            (metric.help() + ". " + String.join(" ", doc.blocks())).strip()));
        }
        ReferencePage.of("metrics.md")
                .check(
                        Map.of(
                                "metrics",
                                table(rows.stream(), "metric", "type", "labels", "description")));
    }

    @Test
    void theActionsAreAsDeclared() throws IOException {
        Map<String, Action> actions = OperationTable.ALL.actions();
        List<List<String>> rows = new ArrayList<>();
        for (Javadoc doc : Javadoc.constants(Action.class)) {
            Action action = Action.valueOf(doc.name());
            Stream<String> operations =
                    actions.keySet().stream().filter(name -> actions.get(name) == action).sorted();
            rows.add(List.of(code(action.word()), doc.text(), codes(operations)));
        }
        ReferencePage.of("permissions.md")
                .check(
                        Map.of(
                                "actions",
                                table(rows.stream(), "action", "allows", "protocol operations")));
    }

    @Test
    void theEventsAreAsDeclared() throws Exception {
        Map<String, List<List<String>>> rows = new HashMap<>();
        for (Javadoc doc : Javadoc.members(ControlTopics.class)) {
            if (doc.declaration().getKind() == Tree.Kind.VARIABLE) {
                String topic =
                        ControlTopics.class
                                .getField(doc.name())
                                .get(null)
                                .toString()
                                .replaceAll("[%+]", "");
                assertThat(doc.text()).startsWith(topic + ": ");
                String subject =
                        topic.split("\\.")[1].replaceFirst("gossip|monitoring|security", "node");
                rows.computeIfAbsent(subject, key -> new ArrayList<>())
                        .add(
                                List.of(
                                        code(topic),
                                        ReferencePage.sentence(
                                                doc.text().substring(topic.length() + 2))));
            }
        }
        Map<String, String> regions = new HashMap<>();
        rows.forEach(
                (subject, topics) ->
                        regions.put(subject, table(topics.stream(), "topic", "event")));
        regions.put(
                "alerts",
                "The types are "
                        + codes(Stream.of(AlertType.values()).map(AlertType::label))
                        + ".");
        ReferencePage.of("events.md").check(regions);
    }

    @Test
    void theAnnotationsAreAsDeclared() throws Exception {
        ReferencePage page = ReferencePage.of("annotations.md");
        Map<String, List<List<String>>> rows = new HashMap<>();
        Set<String> names = new HashSet<>();
        for (Javadoc doc : Javadoc.inFilesWith("\npublic @interface")) {
            Class<?> type = Class.forName(doc.owner());
            if (!type.isMemberClass()) {
                names.add("@" + type.getSimpleName());
            }
            if (!type.isMemberClass() && doc.declaration() instanceof MethodTree) {
                Object fallback = type.getMethod(doc.name()).getDefaultValue();
                rows.computeIfAbsent("@" + type.getSimpleName(), key -> new ArrayList<>())
                        .add(List.of(code(doc.name()), memberDefault(fallback), doc.text()));
            }
        }
        // Applications do not write these.
        names.removeAll(
                Set.of(
                        "@ObservedConsumer",
                        "@ObservedSubscriber",
                        "@Retried",
                        "@Guarded",
                        "@CheckReturnValue"));
        assertThat(Files.readString(page.file())).contains(names);
        // A sentence describes an annotation with one member better than a table.
        rows.values().removeIf(members -> members.size() == 1);
        Map<String, String> regions = new HashMap<>();
        rows.forEach(
                (name, members) ->
                        regions.put(
                                name, table(members.stream(), "member", "default", "description")));
        page.check(regions);
    }

    private static String memberDefault(Object value) {
        if (value == null) {
            return "required";
        }
        return codes(
                value instanceof Object[] items
                        ? Stream.of(items)
                        : Stream.of(value).filter(one -> !one.equals("")));
    }

    @Test
    void theRoutesAreAsDeclared() throws IOException {
        ReferencePage.of("rest.md").check(Map.of("routes", PathTable.render()));
    }

    @Test
    void theCommandsAreAsDeclared() throws Exception {
        ReferencePage.of("commands.md").check(CommandTables.regions());
    }
}
