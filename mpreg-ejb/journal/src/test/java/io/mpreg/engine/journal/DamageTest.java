package io.mpreg.engine.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregStorageException;
import io.mpreg.engine.journal.segment.SegmentHeader;
import io.mpreg.engine.journal.spi.JournalSettings;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Damages journals and checks that each is either recovered or refused with file and offset, and
 * that a repair makes it usable.
 *
 * <p>{@code -Dmpreg.journal.rounds=n} multiplies the work by n.
 */
@ExtendWith(QuietJournalLog.class)
@Tag("slow")
class DamageTest {

    private static final int ROUNDS = Integer.getInteger("mpreg.journal.rounds", 1);

    /** Segments are always recycled, so some header always states the forced sequence. */
    private static final JournalSettings SETTINGS = JournalModel.settings(64);

    private int refused;
    private int recovered;

    @AfterEach
    void report() {
        if (ROUNDS > 1) {
            System.out.println("refused and repaired " + refused + ", recovered " + recovered);
        }
        assertThat(refused).isPositive();
    }

    @Test
    void aFlippedBitLosesNothingOrIsRefused() {
        for (int seed = 0; seed < 400 * ROUNDS; seed++) {
            Random random = new Random(seed);
            SimDisk disk = journal(seed % 25, random.nextBoolean());
            String file = any(disk, random);
            byte[] bytes = disk.bytes(file);
            // Half of the flips hit the written part.
            int bound = random.nextBoolean() ? bytes.length : Math.min(bytes.length, 9000);
            int bit = random.nextInt(bound * 8);
            bytes[bit / 8] ^= (byte) (1 << bit % 8);
            look("bit " + bit + " of " + file + ", seed " + seed, seed % 25, disk, false);
        }
    }

    @Test
    void aMissingSegmentIsRefused() {
        for (int seed = 0; seed < 120 * ROUNDS; seed++) {
            Random random = new Random(seed);
            SimDisk disk = journal(seed % 25, random.nextBoolean());
            String file = any(disk, random);
            disk.remove(file);
            look("without " + file + ", seed " + seed, seed % 25, disk, false);
        }
    }

    @Test
    void aTruncatedSegmentIsRefused() {
        for (int seed = 0; seed < 120 * ROUNDS; seed++) {
            Random random = new Random(seed);
            SimDisk disk = journal(seed % 25, random.nextBoolean());
            String file = any(disk, random);
            byte[] bytes = disk.bytes(file);
            int length = random.nextInt(bytes.length);
            disk.replace(file, Arrays.copyOf(bytes, length));
            look(file + " cut to " + length + ", seed " + seed, seed % 25, disk, false);
        }
        assertThat(recovered).isZero();
    }

    @Test
    void aTornTailIsCutOff() {
        for (int seed = 0; seed < 250 * ROUNDS; seed++) {
            Random random = new Random(seed);
            SimDisk disk = journal(seed % 25, random.nextBoolean());
            String file = any(disk, random);
            byte[] bytes = disk.bytes(file);
            int from = 4096 + random.nextInt(bytes.length - 4096);
            byte[] garbage = new byte[bytes.length - from];
            if (random.nextBoolean()) {
                random.nextBytes(garbage);
            }
            System.arraycopy(garbage, 0, bytes, from, garbage.length);
            look(file + " torn from " + from + ", seed " + seed, seed % 25, disk, true);
        }
    }

    /** Opens a damaged journal, and repairs it if it is refused. */
    private void look(String what, int seed, SimDisk disk, boolean tail) {
        try {
            SimDisk before = disk.copy();
            JournalModel model = model(seed);
            if (tail) {
                model.comeBack();
            }
            try {
                model.open(disk);
                checkRecovered(model, tail);
                recovered++;
            } catch (MpregStorageException e) {
                assertThat(e.code()).isEqualTo(ErrorCode.STORAGE_CORRUPT);
                assertThat(e.details()).containsKeys("file", "offset");
                assertThat(e.getMessage()).contains("repair");
                refused++;
                assertUnchanged(before, disk);
                repair(seed, disk);
            }
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError(what, e);
        }
    }

    /** Checks that all confirmed records exist, except those in a destroyed tail. */
    private static void checkRecovered(JournalModel model, boolean tail) {
        Set<Set<Long>> states = JournalModel.states(model.events());
        Set<Long> shown = model.shown();
        if (tail) {
            assertThat(states).as("what was there at some time").contains(shown);
        } else {
            model.check(false);
        }
    }

    private static void assertUnchanged(SimDisk before, SimDisk after) {
        assertThat(after.files()).isEqualTo(before.files());
        for (String file : before.files()) {
            assertThat(after.bytes(file)).isEqualTo(before.bytes(file));
        }
    }

    private static void repair(int seed, SimDisk disk) {
        SimDisk broken = disk.afterKill();
        SimDisk before = broken.copy();
        assertThat(run(broken, "verify")).isEqualTo(JournalCommand.DAMAGED);
        assertThat(run(broken, "print")).isEqualTo(JournalCommand.DAMAGED);
        assertThat(run(broken, "repair")).isEqualTo(JournalCommand.DAMAGED);
        assertUnchanged(before, broken);
        assertThat(run(broken, "repair", "--yes")).isEqualTo(JournalCommand.OK);
        assertThat(run(broken, "verify")).isEqualTo(JournalCommand.OK);
        JournalModel model = model(seed);
        model.comeBack();
        model.open(broken);
        model.forgetTheRest();
        model.readAll();
        model.work(broken, 40);
        model.close();
        model.open(broken.afterKill());
        model.check(false);
    }

    private static int run(SimDisk disk, String command, String... options) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(text, true);
        return new JournalCommand(disk, out).run(out, command, List.of(options));
    }

    private static String any(SimDisk disk, Random random) {
        List<String> files = disk.files().stream().filter(SegmentHeader::isSegment).toList();
        return files.get(random.nextInt(files.size()));
    }

    /** A journal in which everything is confirmed, closed or killed. */
    private static SimDisk journal(int seed, boolean close) {
        JournalModel model = new JournalModel(new Random(seed), SETTINGS);
        SimDisk disk = new SimDisk();
        fill(model, disk);
        if (close) {
            model.close();
        }
        return disk.afterKill();
    }

    /** Returns the model of the journal for a seed. */
    private static JournalModel model(int seed) {
        JournalModel model = new JournalModel(new Random(seed), SETTINGS);
        fill(model, new SimDisk());
        return model;
    }

    private static void fill(JournalModel model, SimDisk disk) {
        model.allDurable();
        model.open(disk);
        model.work(disk, 250);
        while (model.journal().drive()) {
            // until all is confirmed
        }
        model.journal().keep();
    }
}
