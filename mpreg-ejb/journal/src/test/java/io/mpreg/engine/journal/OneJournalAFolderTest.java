package io.mpreg.engine.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.engine.journal.spi.JournalSettings;
import io.mpreg.engine.journal.spi.JournalState;
import io.mpreg.engine.journal.spi.Relocation;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.VirtualTime;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A refused second opening took the file lock of the first away: POSIX drops the locks of a process
 * when any descriptor of the file is closed.
 */
class OneJournalAFolderTest {

    @TempDir private Path temporary;
    private Path folder;

    @BeforeEach
    void make() throws IOException {
        folder = Files.createDirectory(temporary.resolve("queues"));
    }

    @Test
    void aRefusedOpeningLeavesTheLockToItsOwner() throws Exception {
        try (Journal journal = open(folder)) {
            assertRefused(folder);
            assertRefused(folder);
            assertThat(otherProcess()).isEqualTo(JournalCommand.UNREADABLE);
            assertThat(journal.status().state()).isEqualTo(JournalState.OK);
        }
        assertThat(otherProcess()).isEqualTo(JournalCommand.OK);
        open(folder).close();
    }

    @Test
    void allPathsToAFolderAreTheSameFolder() throws Exception {
        Path link = Files.createSymbolicLink(temporary.resolve("link"), folder);
        Path relative = Path.of("").toAbsolutePath().relativize(folder);
        try (Journal journal = open(link)) {
            assertRefused(folder);
            assertRefused(relative);
            assertThat(otherProcess()).isEqualTo(JournalCommand.UNREADABLE);
            assertThat(journal.status().state()).isEqualTo(JournalState.OK);
        }
        open(relative).close();
    }

    @Test
    void anApplicationWithAClassLoaderOfItsOwnIsRefusedAlike() throws Exception {
        List<URL> urls = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            urls.add(Path.of(entry).toUri().toURL());
        }
        try (Journal journal = open(folder);
                URLClassLoader other =
                        new URLClassLoader(
                                urls.toArray(new URL[0]), ClassLoader.getPlatformClassLoader())) {
            Class<?> command = other.loadClass(JournalCommand.class.getName());
            assertThat(command).isNotEqualTo(JournalCommand.class);
            Method run =
                    command.getDeclaredMethod(
                            "run", PrintStream.class, PrintStream.class, String[].class);
            run.setAccessible(true);
            Object code =
                    run.invoke(
                            null,
                            System.out,
                            new PrintStream(PrintStream.nullOutputStream()),
                            new String[] {"verify", folder.toString()});

            assertThat(code).isEqualTo(JournalCommand.UNREADABLE);
            assertThat(otherProcess()).isEqualTo(JournalCommand.UNREADABLE);
            assertThat(journal.status().state()).isEqualTo(JournalState.OK);
        }
    }

    @Test
    void theLockOfAnEarlierBuildInThisProcessStaysToo() throws Exception {
        open(folder).close();
        try (FileChannel channel =
                FileChannel.open(folder.resolve("journal.lock"), StandardOpenOption.WRITE)) {
            assertThat(channel.tryLock()).isNotNull();
            assertRefused(folder);
            assertRefused(folder);
            assertThat(otherProcess()).isEqualTo(JournalCommand.UNREADABLE);
        }
        open(folder).close();
        assertThat(otherProcess()).isEqualTo(JournalCommand.OK);
    }

    private void assertRefused(Path path) {
        assertThatThrownBy(() -> open(path))
                .hasFieldOrPropertyWithValue("code", ErrorCode.STORAGE_LOCKED);
    }

    /* The exit code of a command on the folder. */
    private int otherProcess() throws IOException, InterruptedException {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        JournalCommand.class.getName(),
                        "verify",
                        folder.toString())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start()
                .waitFor();
    }

    private static Journal open(Path path) {
        VirtualTime time = new VirtualTime();
        return Journal.open(
                path,
                JournalSettings.defaults().sizes(1 << 16, 0),
                new Platform(time, time, Runnable::run, Thread::new),
                entry -> {},
                Relocation.NONE);
    }
}
