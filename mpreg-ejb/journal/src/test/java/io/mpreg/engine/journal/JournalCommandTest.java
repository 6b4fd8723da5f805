package io.mpreg.engine.journal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.engine.journal.segment.SegmentHeader;
import io.mpreg.engine.journal.spi.AppendListener;
import io.mpreg.engine.journal.spi.JournalState;
import io.mpreg.engine.journal.spi.Relocation;
import io.mpreg.engine.journal.spi.ReplayListener;
import io.mpreg.engine.journal.spi.SyncLevel;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.VirtualTime;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The commands on a folder of the real disk. */
@ExtendWith(QuietJournalLog.class)
class JournalCommandTest {

    private static final String FIRST = SegmentHeader.name(1);

    @TempDir private Path folder;
    private String output = "";

    @Test
    void verifiesPrintsAndLeavesAWholeJournalAlone() {
        write(open());
        assertThat(run("verify")).isZero();
        assertThat(output).contains(FIRST).contains("live 2").contains("as it was written");
        assertThat(run("print")).isZero();
        assertThat(output)
                .contains("#1 record of type 5")
                .contains("released or moved")
                .contains("release of " + FIRST + " 4128")
                .contains("mark: on stable storage");
        assertThat(run("print", "--limit", "1")).isZero();
        assertThat(output.lines()).hasSize(1);
        assertThat(run("repair", "--yes")).isZero();
        assertThat(output).contains("nothing to repair");
    }

    @Test
    void describesConfirmsAndRepairs() throws IOException {
        write(open());
        flip(FIRST, 4128 + 40);

        assertThat(run("verify")).isEqualTo(1);
        assertThat(output).contains(FIRST + " at 4128");
        assertThat(run("repair")).isEqualTo(1);
        assertThat(output).contains("64 bytes from 4128 on are skipped").contains("--yes");
        assertThat(folder.resolve(FIRST + ".damaged")).doesNotExist();
        assertThat(run("repair", "--yes")).isZero();
        assertThat(output).contains("Repaired");
        assertThat(folder.resolve(FIRST + ".damaged")).exists();
        assertThat(run("verify")).isZero();
        assertThat(run("print")).isZero();
        assertThat(output).contains("gap of 64 bytes");

        List<Integer> types = new ArrayList<>();
        open(entry -> types.add(entry.type())).close();
        assertThat(types).containsExactly(6, 7);
    }

    @Test
    void bringsBackAMissingSegmentWithoutItsRecords() throws IOException {
        write(open());
        Files.delete(folder.resolve(FIRST));
        assertThat(run("verify")).isEqualTo(1);
        assertThat(output).contains(FIRST).contains("missing");
        assertThat(run("repair", "--yes")).isZero();
        assertThat(run("verify")).isZero();
        open().close();
    }

    @Test
    void saysWhatItCannotDo() throws IOException {
        assertThat(run("verify")).isEqualTo(3);
        assertThat(output).contains("no journal");
        try (Journal journal = open()) {
            assertThat(journal.status().state()).isEqualTo(JournalState.OK);
            assertThat(run("verify")).isEqualTo(3);
            assertThat(output).contains("uses the journal");
        }
        assertThat(run("verify", "--fast")).isEqualTo(2);
        assertThat(run("print", "--limit", "x")).isEqualTo(2);
        assertThat(run("delete")).isEqualTo(2);
        assertThat(output).contains("Usage");
        PrintStream out = new PrintStream(new ByteArrayOutputStream(), true);
        assertThat(JournalCommand.run(out, out)).isEqualTo(2);
        assertThat(JournalCommand.run(out, out, "verify", folder + "/none")).isEqualTo(3);
        assertThat(folder.resolve("none")).doesNotExist();
    }

    @Test
    void needsNothingButTheJarOfTheEngine() throws Exception {
        write(open());
        flip(FIRST, 4128 + 40);
        URL engine = JournalCommand.class.getProtectionDomain().getCodeSource().getLocation();
        try (URLClassLoader alone =
                new URLClassLoader(new URL[] {engine}, ClassLoader.getPlatformClassLoader())) {
            Method run =
                    alone.loadClass(JournalCommand.class.getName())
                            .getDeclaredMethod(
                                    "run", PrintStream.class, PrintStream.class, String[].class);
            run.setAccessible(true);
            assertThat(run(run, "verify")).isEqualTo(1);
            assertThat(run(run, "print")).isEqualTo(1);
            assertThat(run(run, "repair")).isEqualTo(1);
            assertThat(run(run, "repair", "--yes")).isZero();
            assertThat(run(run, "verify")).isZero();
            assertThat(run(run, "help")).isEqualTo(2);
            assertThat(output).contains("java -cp mpreg-ejb.jar io.mpreg");
            try (Journal journal = open()) {
                assertThat(journal.status().state()).isEqualTo(JournalState.OK);
                assertThat(run(run, "verify")).isEqualTo(3);
            }
        }
    }

    @Test
    void theRefusalOfADamagedJournalNamesACommandForTheShell() throws IOException {
        folder = Files.createDirectory(folder.resolve("it's here"));
        write(open());
        flip(FIRST, 4128 + 40);
        assertThatThrownBy(this::open)
                .hasMessageEndingWith(
                        ": unzip -o mpreg.ear mpreg-ejb.jar -d /tmp && java -cp /tmp/mpreg-ejb.jar"
                                + " io.mpreg.engine.journal.JournalCommand repair '"
                                + folder.toString().replace("'", "'\\''")
                                + "'");
    }

    private int run(Method run, String command, String... options) throws Exception {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(text, true, UTF_8);
        List<String> words = new ArrayList<>(List.of(command, folder.toString()));
        words.addAll(List.of(options));
        Object code = run.invoke(null, out, out, words.toArray(String[]::new));
        output = text.toString(UTF_8);
        return (int) code;
    }

    private int run(String command, String... options) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(text, true, UTF_8);
        List<String> words = new ArrayList<>(List.of(command, folder.toString()));
        words.addAll(List.of(options));
        int code = JournalCommand.run(out, out, words.toArray(String[]::new));
        output = text.toString(UTF_8);
        return code;
    }

    private void flip(String file, long at) throws IOException {
        try (FileChannel channel =
                FileChannel.open(
                        folder.resolve(file), StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            ByteBuffer one = ByteBuffer.allocate(1);
            channel.read(one, at);
            one.put(0, (byte) (one.get(0) ^ 1));
            channel.write(one.flip(), at);
        }
    }

    private static void write(Journal journal) {
        try (journal) {
            long dead = 0;
            for (int type = 5; type < 8; type++) {
                long position =
                        journal.append(
                                type,
                                new byte[4],
                                new byte[8],
                                SyncLevel.DISK,
                                AppendListener.IGNORED);
                dead = type == 5 ? position : dead;
                journal.drive();
            }
            journal.release(new long[] {dead}, SyncLevel.DISK, AppendListener.IGNORED);
        }
    }

    private Journal open() {
        return open(entry -> {});
    }

    private Journal open(ReplayListener replay) {
        VirtualTime time = new VirtualTime();
        Platform platform = new Platform(time, time, Runnable::run, Thread::new);
        return Journal.open(folder, JournalModel.SMALL, platform, replay, Relocation.NONE);
    }
}
