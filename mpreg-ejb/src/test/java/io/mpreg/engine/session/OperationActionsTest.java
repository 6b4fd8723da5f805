package io.mpreg.engine.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class OperationActionsTest {
    @Test
    void everyOperationHasAnAction() {
        Set<String> listed = new HashSet<>(OperationTable.ALL.actions().keySet());
        listed.addAll(Set.of("hello", "ping", "credit"));
        assertThat(OperationTable.ALL.names()).containsExactlyInAnyOrderElementsOf(listed);
    }

    @Test
    void theReferenceListsEachOperationWithItsAction() throws IOException {
        List<String> lines =
                Files.readAllLines(Path.of("..", "docs", "reference", "permissions.md"));
        OperationTable.ALL
                .actions()
                .forEach(
                        (op, action) ->
                                assertThat(
                                                lines.stream()
                                                        .filter(
                                                                line ->
                                                                        line.startsWith(
                                                                                "| `"
                                                                                        + action
                                                                                                .word()
                                                                                        + "`")))
                                        .as(op)
                                        .anyMatch(line -> line.contains("`" + op + "`")));
    }
}
