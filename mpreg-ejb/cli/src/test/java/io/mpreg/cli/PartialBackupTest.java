package io.mpreg.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import io.mpreg.engine.backup.BackupBlock;
import io.mpreg.engine.backup.BackupWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The backup of a cluster that lacks a node. */
class PartialBackupTest extends ScriptedNode {

    @Test
    void theRestIsSavedBesideAnEarlierBackup() throws IOException {
        node.createContext("/mpreg/api/v1/backup", PartialBackupTest::answer);
        Path earlier = Files.writeString(home.resolve("daily"), "whole");

        Result result = run("backup", earlier.toString(), "--yes");

        assertThat(result.exit()).isEqualTo(4);
        assertThat(result.out()).contains("Not in the backup: queue 'mail'");
        assertThat(earlier).hasContent("whole");
        assertThat(run("restore", earlier + ".partial", "--verify").exit()).isZero();
    }

    private static void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            if (exchange.getRequestURI().getQuery() == null) {
                exchange.sendResponseHeaders(503, 0);
                exchange.getResponseBody()
                        .write("{\"code\":\"MPREG-1503\",\"detail\":\"away\"}".getBytes(UTF_8));
                return;
            }
            exchange.sendResponseHeaders(200, 0);
            BackupWriter out = new BackupWriter(exchange.getResponseBody());
            out.write(BackupBlock.json(BackupBlock.Kind.START, Map.of()));
            out.write(
                    BackupBlock.json(
                            BackupBlock.Kind.END,
                            Map.of(
                                    "missing",
                                    List.of("mail"),
                                    "leftOut",
                                    List.of("queue 'mail'"))));
        }
    }
}
