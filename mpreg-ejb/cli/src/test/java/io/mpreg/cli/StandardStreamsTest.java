package io.mpreg.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A {@code -}, an empty path, and a container's name. */
class StandardStreamsTest extends ScriptedNode {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "jms configure - --server liberty",
                "jms configure a.war --server liberty --out -",
                "queue ls --token-file -",
                "queue ls --ca-file=",
                "install -"
            })
    void aPathThatCannotBeAStreamIsRefused(String line) {
        Result result = run(line.split(" "));
        assertThat(result.exit()).isEqualTo(2);
        assertThat(result.err()).contains("give a path");
    }

    @ParameterizedTest
    @ValueSource(strings = {"call f -", "call f --kwarg a=-", "queue send q --file -"})
    void theStandardInputIsRead(String line) {
        assertThat(run(line.split(" ")).err()).contains("is empty; nothing was sent");
    }

    @Test
    void anUnderscoreIsNamedWhereJavaRefusesIt() {
        assertThat(run("--on", "https://shop_mpreg_1.invalid:9443", "queue", "ls").err())
                .contains("underscore");
    }
}
