package io.mpreg.engine.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.access.AccessEntry.Kind;
import io.mpreg.engine.registry.spi.Definition;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AccessBookTest {
    private static Definition book(long id, long time, AccessEntry... entries) {
        return Definition.provisional(
                id, AccessBook.of(Optional.empty()).with(List.of(entries), "ada", time).toBytes());
    }

    @Test
    void aNodeThatHasRunAloneAddsItsEntriesAndLiftsNoneOfTheCluster() {
        Definition cluster =
                book(
                        1,
                        100,
                        AccessEntry.of(Kind.BLOCK, "eve", "blocked", 0),
                        AccessEntry.of(Kind.RULE, "pay", "of the cluster", 0),
                        AccessEntry.removal(Kind.RULE, "test"));
        for (long time : List.of(50L, 200L)) {
            Definition lone =
                    book(
                            2,
                            time,
                            AccessEntry.removal(Kind.BLOCK, "eve"),
                            AccessEntry.of(Kind.RULE, "pay", "of the node", 0),
                            AccessEntry.of(Kind.RULE, "test", "added", 0));
            Definition merged =
                    new Definition(
                            List.of(1L, 2L), 1, AccessBook.KIND.merger().merge(cluster, lone));

            assertThat(AccessBook.of(Optional.of(merged)).living().map(AccessEntry::text))
                    .containsExactly("blocked", "of the cluster", "added");
            assertThat(AccessBook.KIND.merger().merge(merged, lone)).isEqualTo(merged.value());
        }
    }
}
