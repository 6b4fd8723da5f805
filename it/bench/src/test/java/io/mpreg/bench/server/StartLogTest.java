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
        Path file = Files.writeString(folder.resolve("log"), "MPREG does not start: earlier\n");
        StartLog log = new StartLog("n1", file, Files.size(file));
        Files.writeString(file, "[ERROR] MPREG does not start: a wrong", StandardOpenOption.APPEND);
        log.check();

        Files.writeString(file, " key\nmore\n", StandardOpenOption.APPEND);
        assertThatThrownBy(log::check)
                .hasMessage("n1: MPREG does not start: a wrong key; see " + file);
    }
}
