package io.mpreg.engine.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.session.spi.OperationActions;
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
        Set<String> listed = new HashSet<>(OperationActions.all().keySet());
        listed.addAll(Set.of("hello", "ping", "credit"));
        assertThat(OperationTable.all().names()).containsExactlyInAnyOrderElementsOf(listed);
    }

    @Test
    void theReferenceListsEachOperationWithItsAction() throws IOException {
        List<String> lines =
                Files.readAllLines(Path.of("..", "docs", "reference", "permissions.md"));
        OperationActions.all()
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
