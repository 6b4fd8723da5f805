package io.mpreg.bench.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * The code of the migration guide is that of this package, which has the libraries of all three
 * products.
 */
class MigrationGuideTest {

    @Test
    void everyListingIsCompiled() throws IOException {
        List<MatchResult> listings =
                Pattern.compile("(?s)```java\n(?:import \\S+\n+)*(.*?class (\\w+).*?)```")
                        .matcher(Files.readString(Path.of("../../docs/how-to/migrate.md")))
                        .results()
                        .toList();
        assertThat(listings).hasSize(6);
        for (MatchResult listing : listings) {
            assertThat(
                            Files.readString(
                                    Path.of(
                                            "src/test/java/io/mpreg/bench/migrate",
                                            listing.group(2) + ".java")))
                    .containsIgnoringWhitespaces(listing.group(1));
        }
    }
}
