package io.mpreg.engine.journal;

import io.mpreg.engine.journal.disk.JournalErrors;
import io.mpreg.engine.journal.spi.JournalSettings;
import io.mpreg.engine.journal.spi.JournalStatus;
import io.mpreg.engine.journal.spi.Relocation;
import io.mpreg.engine.journal.spi.ReplayListener;
import io.mpreg.engine.journal.stream.StreamLogs;
import io.mpreg.engine.queue.store.JournalStore;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.Scheduler;
import java.io.IOException;
import java.util.Random;

/** A journal on a simulated disk, for the tests of stores. */
public final class SimJournal {

    public static final int SEGMENT = 32 << 10;
    private static final String STREAMS = "streams";

    private final Platform platform;
    private final int segment;
    private SimDisk disk = new SimDisk();
    private Journal journal;

    public SimJournal(Platform platform) {
        this(platform, SEGMENT);
    }

    /**
     * Creates a journal with a size of segment, which must hold what is written between two turns
     * of its work.
     */
    public SimJournal(Platform platform, int segment) {
        this.segment = segment;
        this.platform = platform;
    }

    /** Returns a store whose journal works only when the test drives it. */
    public JournalStore store() {
        return new JournalStore(
                this::open,
                new JournalStore.LogFolder(() -> disk.folders().contains(STREAMS), this::streams),
                platform);
    }

    private StreamLogs streams() {
        try {
            disk.createFolder(STREAMS);
            disk.forceNames();
        } catch (IOException e) {
            throw JournalErrors.failed(disk, "creating the folder", e);
        }
        return StreamLogs.open(disk.folder(STREAMS));
    }

    /** Returns the disk, which has the logs of streams in the folder {@code streams}. */
    public SimDisk disk() {
        return disk;
    }

    /** Takes the disk of an earlier life, before the journal opens. */
    public void disk(SimDisk earlier) {
        disk = earlier;
    }

    private Journal open(ReplayListener replay, Relocation relocation) {
        JournalSettings settings = JournalTestSettings.compacting(segment, 0.6);
        journal = Journal.open(disk, settings, platform, replay, relocation);
        return journal;
    }

    /** Opens a further journal in a folder of the disk. */
    public Journal open(String folder, ReplayListener replay, Relocation relocation) {
        JournalSettings settings = JournalTestSettings.compacting(segment, 0.6);
        return Journal.open(disk.folder(folder), settings, platform, replay, relocation);
    }

    /** Does the work of the journal's threads. */
    public void work() {
        JournalWork.work(journal);
    }

    /** Lets the journal write as soon as it is woken, as the fastest possible writer would. */
    public void writeAtOnce() {
        journal.workOn(new Scheduler(Runnable::run, platform, () -> false));
    }

    /** Prepares the files that further appends need. */
    public void prepare() {
        journal.keep();
    }

    /** Leaves room for that many files of the journal. */
    public void files(int most) {
        disk.capacity((long) most * SEGMENT);
    }

    /** Crashes the disk after this many further operations. */
    public void crashAfter(long operations) {
        disk.crashAt(disk.operations() + operations);
    }

    public boolean crashed() {
        return disk.crashed();
    }

    /** Simulates a power loss. */
    public void losePower(Random random) {
        disk = disk.afterPowerLoss(random);
    }

    /** Simulates a killed process. */
    public void kill() {
        disk = disk.afterKill();
    }

    public long reads() {
        return disk.reads();
    }

    public JournalStatus status() {
        return journal.status();
    }
}
