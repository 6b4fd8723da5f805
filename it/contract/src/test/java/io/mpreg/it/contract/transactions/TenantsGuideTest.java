package io.mpreg.it.contract.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The code in the guide to tenants is that which {@link CarriedValuesIT} runs on the servers. */
class TenantsGuideTest {

    @Test
    void eachLineOfTheGuideIsInTheApplication() throws IOException {
        StringBuilder sources = new StringBuilder();
        try (Stream<Path> files = Files.walk(Path.of("src/main/java/io/mpreg/it/probe/carried"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                sources.append(Files.readString(file).replaceAll("@Nullable|\\s", ""));
            }
        }
        List<String> lines =
                Pattern.compile("(?s)```java(.*?)```")
                        .matcher(Files.readString(Path.of("../../docs/how-to/tenants.md")))
                        .results()
                        .map(block -> block.group(1))
                        // The test kit runs that one.
                        .filter(block -> !block.contains("@MpregCached"))
                        .flatMap(String::lines)
                        .map(line -> line.replaceAll("(//|\\*;).*|\\s", ""))
                        .toList();

        assertThat(lines).isNotEmpty().allMatch(line -> sources.indexOf(line) >= 0);
    }
}
