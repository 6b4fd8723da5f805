package io.mpreg.engine.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregStorageException;
import io.mpreg.engine.journal.disk.FolderDisk;
import io.mpreg.engine.journal.segment.SegmentHeader;
import io.mpreg.engine.journal.spi.AppendListener;
import io.mpreg.engine.journal.spi.JournalRecord;
import io.mpreg.engine.journal.spi.JournalState;
import io.mpreg.engine.journal.spi.Relocation;
import io.mpreg.engine.journal.spi.SyncLevel;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.VirtualTime;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * The journal and its folder on the real disk: files that disappear, threads that are interrupted,
 * permissions.
 */
@ExtendWith(QuietJournalLog.class)
class JournalFolderTest {

    private static final Duration LATER = Duration.ofSeconds(1);

    private final VirtualTime time = new VirtualTime();
    private final Platform platform = new Platform(time, time, Runnable::run, Thread::new);
    private final List<String> outcomes = new ArrayList<>();
    private final List<Integer> shown = new ArrayList<>();
    @TempDir private Path temporary;

    @AfterEach
    void clearInterrupt() {
        Thread.interrupted();
    }

    @Test
    void nothingIsConfirmedAfterTheFolderWasDeleted() throws IOException {
        Journal journal = open();
        append(journal, 1);
        assertThat(outcomes).containsExactly("1 durable");

        delete(folder());
        time.advance(LATER);
        append(journal, 2);

        assertThat(outcomes).containsExactly("1 durable", "2 failed MPREG-3001");
        assertGone(journal);
        assertThatThrownBy(() -> append(journal, 3))
                .hasFieldOrPropertyWithValue("code", ErrorCode.STORAGE);
    }

    @Test
    void anIdleJournalNoticesThatItsFolderWasDeleted() throws IOException {
        Journal journal = open();
        append(journal, 1);

        delete(folder());
        Files.createDirectories(folder());
        time.advance(LATER);
        journal.keep();

        assertGone(journal);
        assertThat(folder()).isEmptyDirectory();
    }

    @Test
    void aSegmentThatWasReplacedIsGoneToo() throws IOException {
        Journal journal = open();
        append(journal, 1);
        Path segment = folder().resolve(SegmentHeader.name(1));
        Path copy = Files.copy(segment, folder().resolve("copy"));
        append(journal, 2);
        Files.delete(segment);
        Files.move(copy, segment);
        time.advance(LATER);

        append(journal, 3);

        assertThat(outcomes).containsExactly("1 durable", "2 durable", "3 failed MPREG-3001");
        assertGone(journal);
    }

    @Test
    void interruptsDoNoHarm() {
        Thread.currentThread().interrupt();
        Journal journal = open();
        int last = 400;
        for (int i = 0; i <= last; i++) {
            long position = append(journal, i);
            if (i % 10 > 0) {
                journal.tryRelease(new long[] {position}, SyncLevel.DISK, AppendListener.IGNORED);
            }
            journal.keep();
            assertThat(Thread.currentThread().isInterrupted()).isTrue();
        }
        assertThat(outcomes).hasSize(last + 1).noneMatch(each -> each.contains("failed"));
        assertThat(journal.status().recycled()).isPositive();
        assertThat(journal.status().moved()).isPositive();
        assertThat(journal.status().state()).isEqualTo(JournalState.OK);
        journal.close();

        open().close();

        assertThat(shown).hasSize(last / 10 + 1).doesNotHaveDuplicates();
    }

    @Test
    void theThreadsHaveEndedWhenAnInterruptedThreadHasClosedTheJournal() {
        List<Thread> threads = new CopyOnWriteArrayList<>();
        Platform noted =
                new Platform(
                        time,
                        time,
                        Runnable::run,
                        task -> {
                            Thread thread = new Thread(task);
                            threads.add(thread);
                            return thread;
                        });
        for (int i = 0; i < 20; i++) {
            Journal journal =
                    Journal.open(folder(), JournalModel.SMALL, noted, this::show, Relocation.NONE);
            journal.append(1, new byte[4], new byte[500], SyncLevel.DISK, AppendListener.IGNORED);
            Thread.currentThread().interrupt();
            journal.close();
            assertThat(Thread.interrupted()).isTrue();
            assertThat(threads).noneMatch(Thread::isAlive);
        }
    }

    @Test
    void filesAndFoldersAreForTheServersUserOnly() throws IOException {
        Journal journal = open();
        for (int i = 0; i < 40; i++) {
            append(journal, i);
            journal.keep();
        }
        journal.close();
        assertThat(permissions(folder())).isEqualTo("rwx------");
        assertThat(permissions(folder().getParent())).isEqualTo("rwx------");
        for (Path file : files(folder())) {
            assertThat(permissions(file)).as(file.toString()).isEqualTo("rw-------");
        }
    }

    @Test
    void recyclingRestrictsOldPermissions() throws IOException {
        open().close();
        Files.setPosixFilePermissions(folder(), PosixFilePermissions.fromString("rwxr-xr-x"));
        for (Path file : files(folder())) {
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        }
        Journal journal = open();
        for (int i = 0; i < 100; i++) {
            long position = append(journal, i);
            journal.tryRelease(new long[] {position}, SyncLevel.DISK, AppendListener.IGNORED);
            journal.drive();
            journal.keep();
        }
        assertThat(journal.status().recycled()).isPositive();
        journal.close();

        assertThat(permissions(folder())).isEqualTo("rwxr-xr-x");
        for (Path file : files(folder())) {
            if (SegmentHeader.isSegment(file.getFileName().toString())) {
                assertThat(permissions(file)).as(file.toString()).isEqualTo("rw-------");
            }
        }
    }

    private void assertGone(Journal journal) {
        assertThat(journal.status().state()).isEqualTo(JournalState.FAILED);
        assertThat(journal.status().reason())
                .contains(folder().toString())
                .contains("deleted or replaced")
                .contains("start the node again");
    }

    private Path folder() {
        return temporary.resolve("data").resolve("queues");
    }

    private Journal open() {
        try {
            return Journal.open(
                    FolderDisk.create(folder()),
                    JournalModel.SMALL,
                    platform,
                    this::show,
                    Relocation.NONE);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private void show(JournalRecord entry) {
        shown.add(entry.header().getInt(0));
    }

    private long append(Journal journal, int id) {
        AppendListener done =
                new AppendListener() {
                    @Override
                    public void onDurable(long position) {
                        outcomes.add(id + " durable");
                    }

                    @Override
                    public void onFailure(MpregStorageException failure) {
                        outcomes.add(id + " failed " + failure.code().id());
                    }
                };
        byte[] header = ByteBuffer.allocate(4).putInt(id).array();
        long position = journal.tryAppend(1, header, new byte[700], SyncLevel.DISK, done);
        journal.drive();
        return position;
    }

    private static void delete(Path folder) throws IOException {
        for (Path file : files(folder)) {
            Files.delete(file);
        }
        Files.delete(folder);
    }

    private static List<Path> files(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.toList();
        }
    }

    private static String permissions(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }
}
