package io.mpreg.bench.server;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.bench.server.Readiness.StartLog;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StartLogTest {

    @Test
    void reportsTheWholeRefusalOfThisStartOnly(@TempDir Path folder) throws Exception {
        Path file =
                Files.writeString(folder.resolve("log"), "MPREG does not start: earlier\nnext\n");
        StartLog log = new StartLog("n1", file, Files.size(file), 0);
        Files.writeString(file, "MPREG does not start: 2:\n  - a\n", StandardOpenOption.APPEND);
        log.check();

        Files.writeString(file, "  - b\nnext\n", StandardOpenOption.APPEND);
        assertThatThrownBy(log::check)
                .hasMessage("n1: MPREG does not start: 2:\n  - a\n  - b\nsee " + file);
    }
}
