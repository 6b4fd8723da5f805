package io.mpreg.engine.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregStorageException;
import io.mpreg.engine.journal.disk.NoSpace;
import io.mpreg.engine.journal.spi.AppendListener;
import io.mpreg.engine.journal.spi.JournalState;
import io.mpreg.engine.journal.spi.Relocation;
import io.mpreg.engine.journal.spi.SyncLevel;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.VirtualTime;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A full disk counts as full, not as failed, even where preallocation reserves no space:
 * copy-on-write file systems, quotas, and file servers that report only on a force.
 */
@ExtendWith(QuietJournalLog.class)
class FullDiskTest {

    private static final Duration LATER = Duration.ofSeconds(6);

    private final VirtualTime time = new VirtualTime();
    private Platform platform = new Platform(time, time, Runnable::run, Thread::new);
    private final List<String> outcomes = new ArrayList<>();
    private final List<Integer> shown = new ArrayList<>();
    private SimDisk disk = new SimDisk();
    private Journal journal = open();

    @Test
    void writesThatFindNoSpaceWaitForIt() {
        long first = append(1);
        fill();
        append(2);

        assertThat(outcomes).containsExactly("1 durable");
        assertFull();
        assertThat(journal.read(first)).isPresent();

        disk.capacity(Long.MAX_VALUE);
        time.advance(LATER);
        journal.drive();
        journal.keep();

        assertThat(outcomes).containsExactly("1 durable", "2 durable");
        assertThat(journal.status().state()).isEqualTo(JournalState.OK);
        append(3);
        losePower();
        assertThat(shown).containsExactly(1, 2, 3);
    }

    @Test
    void releasesGoOnWithTheSpaceOfThePreparedSegments() {
        long[] positions = {append(1), append(2), append(3)};
        fill();
        for (long position : positions) {
            journal.tryRelease(new long[] {position}, SyncLevel.DISK, done("release"));
            journal.drive();
            time.advance(LATER);
            journal.drive();
            journal.keep();
        }
        assertThat(outcomes)
                .endsWith("release durable", "release durable", "release durable")
                .noneMatch(each -> each.contains("failed"));
        assertThat(journal.status().state()).isEqualTo(JournalState.FULL);

        disk.capacity(Long.MAX_VALUE);
        journal.keep();
        assertThat(journal.status().state()).isEqualTo(JournalState.OK);
        losePower();
        assertThat(shown).isEmpty();
    }

    @Test
    void notesUseTheSpaceOfSpares() {
        append(1);
        fill();
        append(2);
        journal.tryNote(1, new byte[4], SyncLevel.DISK, done("note"));
        time.advance(LATER);
        journal.drive();
        assertThat(outcomes).containsExactly("1 durable", "2 durable", "note durable");
    }

    @ParameterizedTest
    @ValueSource(strings = {"No space left on device", "Disk quota exceeded"})
    void aForceThatFindsNoSpaceIsMadeGoodBeforeAnythingIsConfirmed(String reason) {
        append(1);
        disk.failAt(disk.operations() + 1, reason);
        append(2);
        assertThat(outcomes).containsExactly("1 durable");
        assertFull();

        time.advance(LATER);
        journal.drive();

        assertThat(outcomes).containsExactly("1 durable", "2 durable");
        losePower();
        assertThat(shown).containsExactly(1, 2);
    }

    @Test
    void closingFailsAppendsThatWaitForSpace() {
        fill();
        disk.capacity(0);
        append(1);
        journal.close();
        assertThat(outcomes).containsExactly("1 failed MPREG-3001");
    }

    @Test
    void aFullDiskThatCopiesOnWriteDoesNotKeepANodeFromItsStart() {
        append(1);
        journal.tryAppend(1, new byte[4], new byte[10], SyncLevel.OS, AppendListener.IGNORED);
        journal.drive();
        fill();
        disk = disk.afterKill();
        journal = open();
        assertThat(shown).containsExactly(1, 0);
        assertThat(journal.status().state()).isEqualTo(JournalState.FULL);
        journal.close();

        disk = disk.afterKill();
        disk.capacity(0);
        journal = open();
        assertThat(shown).containsExactly(1, 0);
    }

    @Test
    void withoutAnySpaceTheStartIsRefusedAsFull() {
        journal.tryAppend(1, new byte[4], new byte[10], SyncLevel.OS, AppendListener.IGNORED);
        journal.drive();
        disk = disk.afterKill();
        disk.copyOnWrite();
        disk.capacity(0);
        assertThatThrownBy(this::open)
                .hasFieldOrPropertyWithValue("code", ErrorCode.STORAGE_FULL)
                .hasMessageContaining("Free space, then start the node again");
        disk.capacity(Long.MAX_VALUE);
        journal = open();
        assertThat(shown).containsExactly(0);
    }

    @Test
    void everyOperationOfTheKeeperMayFindNoSpace() {
        // Time passes while the keeper waits for space.
        platform = new Platform(new Ticking(), time, Runnable::run, Thread::new);
        for (int operation = 0; operation < 400; operation++) {
            disk = new SimDisk();
            journal = open();
            outcomes.clear();
            disk.failAt(disk.operations() + operation, "No space left on device");
            for (int i = 0; i < 40; i++) {
                long position = append(i);
                journal.drive();
                journal.tryRelease(new long[] {position}, SyncLevel.DISK, AppendListener.IGNORED);
                journal.drive();
                journal.drive();
                journal.keep();
            }
            assertThat(outcomes).as("operation %s", operation).hasSize(40);
            assertThat(outcomes).noneMatch(each -> each.contains("failed"));
            assertThat(journal.status().state())
                    .as("operation %s: %s", operation, journal.status())
                    .isEqualTo(JournalState.OK);
            append(99);
            journal.drive();
            losePower();
            assertThat(shown).as("operation %s", operation).containsExactly(99);
        }
    }

    @Test
    void aFileThatCannotBeMadeForAnotherReasonIsNoFullDisk() {
        disk = new SimDisk();
        disk.failAt(0, "Too many open files");
        assertThatThrownBy(this::open)
                .hasFieldOrPropertyWithValue("code", ErrorCode.STORAGE)
                .hasMessageContaining("Too many open files");
        journal = open();
        assertThat(journal.status().state()).isEqualTo(JournalState.OK);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "No space left on device",
                "Disk quota exceeded",
                "Disc quota exceeded",
                "Quota exceeded",
                "There is not enough space on the disk",
                "The disk is full"
            })
    void recognizesAFullDiskByTheErrorText(String text) {
        assertThat(NoSpace.caused(new IOException(text))).isTrue();
        assertThat(NoSpace.caused(new FileSystemException("/data/x", null, text))).isTrue();
    }

    @Test
    void otherFailuresAreNoFullDiskWhateverThePathIsCalled() {
        assertThat(NoSpace.caused(new IOException("Input/output error"))).isFalse();
        assertThat(NoSpace.caused(new IOException())).isFalse();
        assertThat(NoSpace.caused(new AccessDeniedException("/no space left on device"))).isFalse();
        assertThat(NoSpace.caused(new IOException("File too large"))).isFalse();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void theTextOfTheSystemIsUnderstoodInItsLanguage() {
        assertThatThrownBy(
                        () -> {
                            try (FileOutputStream full = new FileOutputStream("/dev/full")) {
                                full.write(1);
                            }
                        })
                .isInstanceOfSatisfying(
                        IOException.class, e -> assertThat(NoSpace.caused(e)).isTrue());
    }

    private void assertFull() {
        assertThat(journal.status().state()).isEqualTo(JournalState.FULL);
        assertThat(journal.status().reason()).contains("full");
        assertThatThrownBy(() -> append(99))
                .hasFieldOrPropertyWithValue("code", ErrorCode.STORAGE_FULL);
    }

    /** Fills the rest of a copy-on-write disk. */
    private void fill() {
        disk.copyOnWrite();
        disk.capacity(journal.status().bytes());
    }

    private long append(int id) {
        byte[] header = ByteBuffer.allocate(4).putInt(id).array();
        long position =
                journal.tryAppend(
                        1, header, new byte[700], SyncLevel.DISK, done(Integer.toString(id)));
        journal.drive();
        return position;
    }

    private AppendListener done(String what) {
        return new AppendListener() {
            @Override
            public void onDurable(long position) {
                outcomes.add(what + " durable");
            }

            @Override
            public void onFailure(MpregStorageException failure) {
                outcomes.add(what + " failed " + failure.code().id());
            }
        };
    }

    private Journal open() {
        shown.clear();
        return Journal.open(
                disk,
                JournalModel.SMALL,
                platform,
                entry -> shown.add(entry.header().getInt(0)),
                Relocation.NONE);
    }

    private static final class Ticking implements Clock {
        private long nanos;

        @Override
        public long nanos() {
            nanos += LATER.toNanos();
            return nanos;
        }

        @Override
        public long millis() {
            return nanos / 1_000_000;
        }
    }

    private void losePower() {
        disk = disk.afterPowerLoss(new Random(1));
        journal = open();
    }
}
