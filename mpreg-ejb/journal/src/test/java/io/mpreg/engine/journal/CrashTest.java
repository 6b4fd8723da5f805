package io.mpreg.engine.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregException;
import io.mpreg.engine.journal.spi.JournalStatus;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Crashes a journal at every disk operation, loses any part of the unforced writes, and checks that
 * confirmed records survive.
 *
 * <p>{@code -Dmpreg.journal.rounds=n} multiplies the work by n.
 */
@ExtendWith(QuietJournalLog.class)
@Tag("slow")
class CrashTest {

    private static final int ROUNDS = Integer.getInteger("mpreg.journal.rounds", 1);

    private long moved;
    private long recycled;
    private long torn;

    @AfterEach
    void allCasesWereExercised() {
        assertThat(moved).as("moved records").isPositive();
        assertThat(recycled).as("recycled segments").isPositive();
        assertThat(torn).as("torn tails").isPositive();
    }

    @Test
    void everyOperationMayBeTheLast() {
        for (int seed = 0; seed < 6 * ROUNDS; seed++) {
            long operations = run(seed, Long.MAX_VALUE);
            for (long crash = 0; crash < operations; crash++) {
                try {
                    run(seed, crash);
                } catch (AssertionError | RuntimeException e) {
                    throw new AssertionError("seed " + seed + ", crash at " + crash, e);
                }
            }
        }
    }

    @Test
    void aLongLifeOfCrashes() {
        for (int seed = 1000; seed < 1000 + 40 * ROUNDS; seed++) {
            try {
                live(seed, 25);
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed, e);
            }
        }
    }

    @Test
    void everyOperationMayFailAndThePowerBeLostLater() {
        for (int seed = 0; seed < 3 * ROUNDS; seed++) {
            long operations = fail(seed, Long.MAX_VALUE, false);
            for (long failure = 0; failure < operations; failure++) {
                for (boolean again : new boolean[] {false, true}) {
                    try {
                        fail(seed, failure, again);
                    } catch (AssertionError | RuntimeException e) {
                        throw new AssertionError(
                                "seed " + seed + ", failure at " + failure + ", " + again, e);
                    }
                }
            }
        }
    }

    /**
     * Works until something fails, starts again, works on, and loses power.
     *
     * @param again whether the next start fails, too
     */
    private long fail(long seed, long failure, boolean again) {
        Random random = new Random(seed);
        JournalModel model = new JournalModel(random, JournalModel.SMALL);
        SimDisk disk = new SimDisk();
        disk.failAt(failure);
        try {
            model.open(disk);
            model.work(disk, 100);
        } catch (MpregException e) {
            assertThat(e.code().id()).as(e.toString()).isEqualTo("MPREG-3001");
        }
        SimDisk next = disk.afterKill();
        if (again) {
            next.failAt(random.nextInt(8));
            try {
                model.open(next);
            } catch (MpregException e) {
                assertThat(e.code().id()).as(e.toString()).isEqualTo("MPREG-3001");
            }
            next = next.afterKill();
        }
        model.open(next);
        model.check(false);
        next.crashAt(next.operations() + 10 + random.nextInt(50));
        model.work(next, 100);
        count(model);
        SimDisk last = next.afterPowerLoss(new Random(seed * 31 + failure));
        model.open(last);
        model.check(true);
        model.readAll();
        count(model);
        return disk.operations();
    }

    @Test
    void aLongLifeOfCrashesAndFailures() {
        for (int seed = 5000; seed < 5000 + 40 * ROUNDS; seed++) {
            try {
                crashAndFail(seed, 25);
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed, e);
            }
        }
    }

    /** Crashes and fails again and again, also while recovering. */
    private void crashAndFail(long seed, int lives) {
        Random random = new Random(seed);
        JournalModel model = new JournalModel(random, JournalModel.SMALL);
        SimDisk disk = new SimDisk();
        boolean power = true;
        for (int i = 0; i < lives; i++) {
            disk.crashAt(random.nextInt(3) == 0 ? random.nextInt(20) : random.nextInt(400));
            disk.failAt(random.nextInt(2) == 0 ? random.nextInt(12) : random.nextInt(400));
            try {
                model.open(disk);
                model.check(power);
                power = false;
                model.work(disk, 300);
                count(model);
            } catch (MpregException e) {
                assertThat(e.code().id()).as(e.toString()).isEqualTo("MPREG-3001");
            }
            boolean lost = random.nextInt(3) > 0;
            power |= lost;
            disk = lost ? disk.afterPowerLoss(random) : disk.afterKill();
        }
        model.open(disk);
        model.check(power);
    }

    /** Works until the crash, checks the result, and returns the number of operations. */
    private long run(long seed, long crash) {
        Random random = new Random(seed);
        JournalModel model = new JournalModel(random, JournalModel.SMALL);
        SimDisk disk = new SimDisk();
        disk.crashAt(crash);
        try {
            model.open(disk);
            model.work(disk, 150);
            count(model);
        } catch (MpregException e) {
            rethrowUnlessCrashed(disk, e);
        }
        SimDisk after = disk.afterPowerLoss(new Random(seed * 31 + crash));
        model.open(after);
        model.check(true);
        model.readAll();
        model.work(after, 30);
        count(model);
        model.close();
        model.open(after.afterKill());
        model.check(false);
        return disk.operations();
    }

    /** Crashes again and again, also while recovering. */
    private void live(long seed, int crashes) {
        Random random = new Random(seed);
        JournalModel model = new JournalModel(random, JournalModel.SMALL);
        SimDisk disk = new SimDisk();
        boolean power = true;
        for (int i = 0; i < crashes; i++) {
            disk.crashAt(random.nextInt(3) == 0 ? random.nextInt(20) : random.nextInt(400));
            try {
                model.open(disk);
                model.check(power);
                power = false;
                model.work(disk, 300);
                count(model);
            } catch (MpregException e) {
                rethrowUnlessCrashed(disk, e);
            }
            boolean lost = random.nextInt(3) > 0;
            power |= lost;
            disk = lost ? disk.afterPowerLoss(random) : disk.afterKill();
        }
        model.open(disk);
        model.check(power);
    }

    private void count(JournalModel model) {
        JournalStatus status = model.journal().status();
        moved += status.moved();
        recycled += status.recycled();
        torn += status.recovery().tornBytes() > 0 ? 1 : 0;
    }

    private static void rethrowUnlessCrashed(SimDisk disk, MpregException e) {
        if (!disk.crashed()) {
            throw e;
        }
    }
}
