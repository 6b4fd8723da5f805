package io.mpreg.engine.journal.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregException;
import io.mpreg.engine.journal.QuietJournalLog;
import io.mpreg.engine.journal.SimDisk;
import java.util.Random;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A log keeps its promises through random operations, crashes and failures of the disk. */
@ExtendWith(QuietJournalLog.class)
class StreamLogCrashTest {

    private static final int ROUNDS = Integer.getInteger("mpreg.journal.rounds", 1);
    private static final int STEPS = 40;

    @Test
    void aLogAgreesWithItsModelThroughKillsAndPowerLosses() {
        for (long seed = 0; seed < 6L * ROUNDS; seed++) {
            Random random = new Random(seed);
            StreamLogModel model = new StreamLogModel(seed);
            SimDisk disk = new SimDisk();
            try {
                for (int life = 0; life < 8; life++) {
                    model.start(disk);
                    for (int step = random.nextInt(2 * STEPS); step > 0; step--) {
                        model.step();
                    }
                    model.verifyAll();
                    disk = random.nextBoolean() ? disk.afterKill() : disk.afterPowerLoss(random);
                }
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed, e);
            }
        }
    }

    @Test
    void aCrashAtAnyOperationLosesNothingForced() {
        atEveryOperation(SimDisk::crashAt);
    }

    @Test
    void aFailureOfAnyOperationLosesNothingForced() {
        atEveryOperation(SimDisk::failAt);
    }

    @Test
    void aCrashDuringADeletionLeavesTheWholeLogOrNone() {
        for (int operation = 0; operation < 16; operation++) {
            SimDisk disk = new SimDisk();
            StreamLogs logs = StreamLogs.open(disk);
            StreamLog log = logs.open(TestRecords.KEY);
            log.limits(0, TestRecords.SMALL_FILES);
            TestRecords.append(log, 150);
            log.force();
            disk.crashAt(disk.operations() + operation);
            boolean deleted = survives(() -> logs.delete(TestRecords.KEY));

            SimDisk after = disk.afterPowerLoss(new Random(operation));
            StreamLogs again = StreamLogs.open(after);
            if (deleted || again.list().isEmpty()) {
                assertThat(after.files()).isEmpty();
            } else {
                assertThat(TestRecords.readable(again.open(TestRecords.KEY))).hasSize(150);
            }
        }
    }

    private static void atEveryOperation(BiConsumer<SimDisk, Long> fault) {
        for (long seed = 1; seed <= 2L * ROUNDS; seed++) {
            SimDisk healthy = new SimDisk();
            work(new StreamLogModel(seed), healthy);
            for (long operation = 0; operation < healthy.operations(); operation++) {
                SimDisk disk = new SimDisk();
                fault.accept(disk, operation);
                try {
                    recover(seed, disk, new Random(seed * 1_000 + operation));
                } catch (AssertionError | RuntimeException e) {
                    throw new AssertionError("seed " + seed + ", " + disk.trace(), e);
                }
            }
        }
    }

    /* A start after a kill sees unforced pages, and must not promise them without a force. */
    private static void recover(long seed, SimDisk disk, Random random) {
        StreamLogModel model = new StreamLogModel(seed);
        survives(() -> work(model, disk));
        SimDisk second = random.nextBoolean() ? disk.afterKill() : disk.afterPowerLoss(random);
        second.crashAt(random.nextInt(24));
        survives(() -> model.start(second));
        SimDisk third = second.afterPowerLoss(random);
        model.start(third);
        model.log().force();
        model.start(third.afterPowerLoss(random));
    }

    private static void work(StreamLogModel model, SimDisk disk) {
        model.start(disk);
        for (int step = 0; step < STEPS; step++) {
            model.step();
        }
    }

    private static boolean survives(Runnable work) {
        try {
            work.run();
            return true;
        } catch (MpregException e) {
            return false;
        }
    }
}
