package io.mpreg.engine.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.mpreg.engine.session.core.BreakerRule;
import io.mpreg.engine.session.core.OperationRow;
import io.mpreg.engine.session.core.Threading;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/**
 * The reference says what the rows and forms of the operations declare. Each failure has the text
 * to paste. {@code EveryFieldIsReadTest} covers the fields that are read by hand.
 */
class ProtocolReferenceTest {

    private static final Path WIRE = Path.of("../../docs/reference/wire.md");
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");

    /** Fields that the reference explains once for many operations. */
    private static final Set<String> COMMON = Set.of("correlationId", "headers", "provisional");

    private final List<OperationRow> rows =
            OperationTable.ALL.names().stream().sorted().map(OperationTable.ALL::find).toList();

    @Test
    void onlyOperationsOnTheOwnSessionNeedNoAction() {
        assertThat(names(row -> row.action().isEmpty())).containsExactly("credit", "hello", "ping");
    }

    @Test
    void eachOperationIsListedWithTheFieldsOfItsForms() throws IOException {
        Map<String, DocumentedOperation> documented = new HashMap<>();
        DocumentedOperation.all().forEach(operation -> documented.put(operation.name(), operation));
        assertThat(OperationTable.ALL.names()).containsAll(documented.keySet());
        assertAll(rows.stream().map(row -> () -> isListed(row, documented.get(row.name()))));
    }

    private static void isListed(OperationRow row, DocumentedOperation documented)
            throws IOException {
        List<String> request = row.forms().map(op -> op.request().names()).orElse(List.of());
        List<String> reply = row.forms().map(op -> op.reply().names()).orElse(List.of());
        String line =
                "| `%s` `{%s}` | `{%s}` | |"
                        .formatted(
                                row.name(), String.join(", ", request), String.join(", ", reply));
        if (row.forms().isEmpty()) {
            assertTrue(
                    documented != null
                            || Files.readString(WIRE).contains("`" + row.name() + "` `{"),
                    "add to wire.md, with its fields:\n" + line);
        } else if (documented == null) {
            fail("add to wire.md, with ? behind optional fields:\n" + line);
        } else {
            List<String> differing = differing(request, documented.requestNames());
            differing.addAll(differing(reply, documented.replyNames()));
            if (!differing.isEmpty()) {
                fail("wire.md and the forms differ in " + differing + "; the forms have:\n" + line);
            }
        }
    }

    private static List<String> differing(List<String> declared, List<String> documented) {
        return Stream.concat(declared.stream(), documented.stream())
                .filter(name -> declared.contains(name) != documented.contains(name))
                .filter(name -> !COMMON.contains(name))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    @Test
    void eachBreakerListsTheOperationsThatPassIt() {
        assertAll(
                lists("every breaker", row -> row.breaker() == BreakerRule.ALWAYS),
                lists(
                        "a breaker that no operator opened",
                        row -> row.breaker() == BreakerRule.UNLESS_FORCED));
    }

    @Test
    @SuppressWarnings("ReferenceEquality") // the constants themselves are meant
    void theOperationsThatDoNotBlockAreListed() {
        assertAll(
                lists("never", row -> row.threading() == Threading.READER),
                lists(
                        "never, and it does not wait for an earlier request",
                        row -> row.threading().overtakes()),
                lists(
                        "only for some regions in a cluster, or with a durable name",
                        row ->
                                row.threading() != Threading.READER
                                        && !row.threading().overtakes()
                                        && row.threading() != Threading.WORKER));
    }

    /* Checks the last cell of the first table line that begins with a cell. */
    private Executable lists(String firstCell, Predicate<OperationRow> belongs) {
        return () -> {
            String start = "| " + firstCell + " |";
            String line =
                    Files.readAllLines(WIRE).stream()
                            .filter(one -> one.startsWith(start))
                            .findFirst()
                            .orElse(start + " |");
            int cell = line.lastIndexOf('|', line.length() - 2) + 1;
            List<String> listed =
                    CODE.matcher(line.substring(cell))
                            .results()
                            .map(code -> code.group(1))
                            .sorted()
                            .toList();
            List<String> declared = names(belongs);
            if (!listed.equals(declared)) {
                fail(
                        "%s needs the line:%n%s `%s` |"
                                .formatted(
                                        WIRE.getFileName(),
                                        line.substring(0, cell),
                                        String.join("`, `", declared)));
            }
        };
    }

    private List<String> names(Predicate<OperationRow> wanted) {
        return rows.stream().filter(wanted).map(OperationRow::name).toList();
    }
}
