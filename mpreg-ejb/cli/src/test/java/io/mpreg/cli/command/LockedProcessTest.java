package io.mpreg.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.lock.FencedLock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(OS.WINDOWS)
@Timeout(60)
class LockedProcessTest {
    @TempDir Path folder;

    private final CompletableFuture<Void> loss = new CompletableFuture<>();
    private final CompletableFuture<List<String>> filesAtRelease = new CompletableFuture<>();
    private final LockedProcess process = new LockedProcess(new Grant(), Duration.ofSeconds(1));

    private final class Grant implements FencedLock {
        @Override
        public String name() {
            return "import";
        }

        @Override
        public long fence() {
            return 9007199254740993L;
        }

        @Override
        public boolean isHeld() {
            return !loss.isDone();
        }

        @Override
        public void onLost(Runnable action) {
            var unused = loss.thenRun(action);
        }

        @Override
        public void close() {
            filesAtRelease.complete(List.of(folder.toFile().list()));
        }
    }

    @Test
    void theCommandGetsTheFenceAndGivesItsExitCode() {
        assertThat(process.run(shell("touch $MPREG_LOCK-$MPREG_FENCE; exit 42"))).isEqualTo(42);
        assertThat(filesAtRelease).isCompletedWithValue(List.of("import-9007199254740993"));
    }

    @Test
    void aLossEndsTheCommandAndItsChildrenEvenIfTheyIgnoreTheSignal() throws Exception {
        CompletableFuture<Integer> exit =
                start("trap '' TERM; sleep 600 & echo $! > pid; mv pid child; wait");
        ProcessHandle child = ProcessHandle.of(Long.parseLong(awaitFile("child"))).orElseThrow();
        loss.complete(null);
        assertThatThrownBy(exit::get).hasMessageContainingAll("MPREG-1409", "exit code 137");
        // A killed process that nobody has reaped yet counts as alive, but has no command.
        while (child.info().command().isPresent()) {
            Thread.sleep(5);
        }
        assertThat(filesAtRelease).isDone();
    }

    @Test
    void atAShutdownTheLockIsHeldUntilTheCommandHasCleanedUp() throws Exception {
        CompletableFuture<Integer> exit =
                start("trap ': > cleaned; exit 7' TERM; : > ready; while :; do :; done");
        awaitFile("ready");
        process.shutDown();
        assertThat(filesAtRelease.getNow(List.of())).contains("cleaned");
        assertThat(exit.get()).isEqualTo(7);
    }

    @Test
    void nothingRunsUnderALostLock() {
        loss.complete(null);
        assertThatThrownBy(() -> process.run(shell("touch ran")))
                .hasMessageContaining("did not run");
        assertThat(filesAtRelease).isCompletedWithValue(List.of());
    }

    @Test
    void aCommandThatCannotStartReleasesTheLock() {
        assertThatThrownBy(() -> process.run(List.of(folder.resolve("none").toString())))
                .hasMessageContainingAll("MPREG-1400", "none");
        assertThat(filesAtRelease).isDone();
    }

    private List<String> shell(String script) {
        return List.of("sh", "-c", "cd \"$0\"; " + script, folder.toString());
    }

    private CompletableFuture<Integer> start(String script) {
        return CompletableFuture.supplyAsync(() -> process.run(shell(script)));
    }

    private String awaitFile(String name) throws IOException, InterruptedException {
        while (!Files.exists(folder.resolve(name))) {
            Thread.sleep(5);
        }
        return Files.readString(folder.resolve(name)).strip();
    }
}
