package io.mpreg.engine.journal.maintenance;

import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.MpregStorageException;
import io.mpreg.engine.journal.disk.DamageException;
import io.mpreg.engine.journal.disk.Disk;
import io.mpreg.engine.journal.disk.JournalErrors;
import io.mpreg.engine.journal.log.AppendLog;
import io.mpreg.engine.journal.log.JournalWriter;
import io.mpreg.engine.journal.log.NewRecord;
import io.mpreg.engine.journal.log.ReserveUse;
import io.mpreg.engine.journal.segment.Segment;
import io.mpreg.engine.journal.segment.SegmentChain;
import io.mpreg.engine.journal.segment.SegmentFiles;
import io.mpreg.engine.journal.spi.AppendListener;
import io.mpreg.engine.journal.spi.JournalSettings;
import io.mpreg.engine.journal.spi.Relocation;
import io.mpreg.engine.journal.spi.SyncLevel;
import io.mpreg.engine.time.Clock;
import java.io.IOException;
import java.lang.System.Logger;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Prepares spare segments, drops dead ones, and compacts the oldest when the share of live bytes is
 * low.
 *
 * <p>Segments are dropped oldest first. A release lies in its target's segment or a later one, so
 * it never disappears before its target.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
public final class Keeper {

    private static final Logger LOG = System.getLogger(Keeper.class.getName());
    private static final double FULL_SHARE = 0.8;

    /** With fewer segments there is nothing to gain by moving records. */
    private static final int MIN_SEGMENTS = 3;

    /**
     * A segment whose live share is at most one in this number is cheap to empty, and it keeps all
     * later segments from being dropped.
     */
    private static final int LIGHT_PART = 8;

    /** The interval between deletions of spares; some file systems free the space with a delay. */
    private static final long GIVE_UP_NANOS = 5_000_000_000L;

    private static final long MEASURE_NANOS = 1_000_000_000L;

    private final Disk disk;
    private final JournalSettings settings;
    private final AppendLog log;
    private final JournalWriter writer;
    private final SegmentFiles files;
    private final Compaction compaction;
    private final FolderWatch watch;
    private final Clock clock;
    private long gaveUp;
    private long measured;

    /** True while the disk has no room for a segment, so other stores on it may be full. */
    private boolean crowded;

    private volatile long recycled;

    public Keeper(
            Disk disk,
            JournalSettings settings,
            AppendLog log,
            JournalWriter writer,
            SegmentFiles files,
            Clock clock,
            Relocation relocation) {
        this.disk = disk;
        this.settings = settings;
        this.log = log;
        this.writer = writer;
        this.files = files;
        this.compaction = new Compaction(log, writer, relocation);
        this.watch = new FolderWatch(disk, log, clock);
        this.clock = clock;
        this.measured = clock.nanos();
        this.gaveUp = clock.nanos() - GIVE_UP_NANOS;
    }

    public long recycled() {
        return recycled;
    }

    public long moved() {
        return compaction.moved();
    }

    /** Returns whether there is work; the check is cheap. */
    public boolean hasWork() {
        return !log.failed()
                && log.with(
                        chain ->
                                (chain.spares() <= JournalSettings.RESERVE && !log.isFull())
                                        || droppable(chain) != null
                                        || compacts(chain));
    }

    /** Does all pending maintenance and returns whether it made progress. */
    public boolean pass() {
        boolean any = false;
        try {
            boolean again = !log.failed();
            if (again) {
                watch.check();
                measure();
            }
            while (again) {
                again = drop();
                again |= shedSpare();
                again |= supply();
                again |= compact();
                again |= log.isFull() && leaveHead();
                any |= again;
            }
        } catch (IOException e) {
            MpregStorageException failure =
                    log.fail(JournalErrors.failed(disk, "maintaining segments", e));
            LOG.log(Logger.Level.ERROR, failure.toString(), e);
        } catch (DamageException e) {
            MpregStorageException failure = log.fail(JournalErrors.corrupt(e));
            LOG.log(Logger.Level.ERROR, failure.toString(), e);
        } catch (RuntimeException | Error e) {
            // A listener that missed a move would ask for a position that no longer exists.
            MpregStorageException failure =
                    log.fail(JournalErrors.failed(disk, "moving records", new IOException(e)));
            LOG.log(Logger.Level.ERROR, failure.toString(), e);
        }
        return any;
    }

    private void measure() {
        long now = clock.nanos();
        if (now - measured >= MEASURE_NANOS) {
            measured = now;
            crowded = files.isCrowded();
        }
    }

    /** Deletes a spare that the journal does not need, if the disk is crowded. */
    private boolean shedSpare() throws IOException {
        synchronized (files) {
            Segment surplus =
                    crowded && files.finishDeletion()
                            ? log.with(
                                    chain ->
                                            chain.spares() > JournalSettings.RESERVE + 1
                                                    ? chain.removeSpare()
                                                    : null)
                            : null;
            if (surplus != null) {
                files.delete(surplus);
            }
            return surplus != null;
        }
    }

    /** Prepares segments up to one more than the reserve; false if none was made. */
    boolean supply() throws IOException {
        synchronized (files) {
            return !log.isBlocked() && prepare();
        }
    }

    /**
     * Deletes a spare when the file system lacks space even for overwriting, so that the reserve
     * serves releases there too.
     *
     * <p>Called by the writing thread, which need not be the keeper's.
     */
    public void giveUpSpare() {
        files.copiesOnWrite();
        synchronized (files) {
            long now = clock.nanos();
            if (now - gaveUp < GIVE_UP_NANOS) {
                return;
            }
            gaveUp = now;
            try {
                Segment last = files.finishDeletion() ? log.with(SegmentChain::removeSpare) : null;
                if (last != null) {
                    files.delete(last);
                }
            } catch (IOException e) {
                // The pending batches keep waiting for space.
                LOG.log(Logger.Level.WARNING, "cannot delete a prepared segment", e);
            }
        }
    }

    private boolean prepare() throws IOException {
        boolean any = false;
        while (log.with(SegmentChain::spares) <= JournalSettings.RESERVE) {
            watch.checkHead();
            MpregStorageException why = files.shortage(log.with(SegmentChain::bytes));
            Segment made =
                    why == null
                            ? files.create(
                                    log.with(SegmentChain::nextNumber),
                                    log.with(chain -> chain.oldest().number()),
                                    writer.lastForced())
                            : null;
            if (made == null) {
                full(why == null ? files.lastShortage() : why);
                return any;
            }
            log.with(chain -> supplied(chain, made));
            log.supplied();
            any = true;
        }
        full(null);
        return any;
    }

    private void full(@Nullable MpregStorageException why) {
        boolean before = log.isFull();
        log.full(why);
        if (why != null && !before) {
            LOG.log(Logger.Level.WARNING, why.toString());
        } else if (why == null && before) {
            LOG.log(Logger.Level.INFO, "the journal in {0} has space again", disk.name());
        }
    }

    private static boolean supplied(SegmentChain chain, Segment segment) {
        chain.addSpare(segment);
        return true;
    }

    /** Drops the dead segments at the old end; returns false if none could go. */
    private boolean drop() throws IOException {
        if (!files.finishDeletion()) {
            return false;
        }
        List<Segment> dead = new ArrayList<>();
        for (Segment segment : log.with(this::deadSegments)) {
            if (!segment.retire()) {
                break;
            }
            dead.add(segment);
        }
        if (dead.isEmpty()) {
            return false;
        }
        long oldest = dead.get(dead.size() - 1).number() + 1;
        if (!trim(oldest)) {
            dead.forEach(Segment::restore);
            return false;
        }
        watch.checkHead();
        for (Segment segment : dead) {
            synchronized (files) {
                if (files.finishDeletion()) {
                    takeOut(segment, oldest);
                } else {
                    segment.restore();
                }
            }
            log.supplied();
        }
        return true;
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // There is only one writer.
    private void takeOut(Segment dead, long oldest) throws IOException {
        int most = log.isBlocked() ? JournalSettings.RESERVE : settings.spareSegments();
        boolean reuse = files.fits(dead) && log.with(SegmentChain::spares) < most;
        long number = log.with(SegmentChain::nextNumber);
        log.with(SegmentChain::drop);
        Segment again = reuse ? files.recycle(dead, number, oldest, writer.lastForced()) : null;
        if (again != null) {
            log.with(chain -> supplied(chain, again));
            recycled++;
        } else if (!reuse) {
            files.delete(dead);
        }
    }

    /* A full journal needs its space more than a reader needs released records. */
    private boolean isRetained(SegmentChain chain) {
        return chain.isRetained() && !log.isFull();
    }

    private List<Segment> deadSegments(SegmentChain chain) {
        List<Segment> dead = new ArrayList<>();
        for (Segment segment : chain.all()) {
            if (segment == chain.head()
                    || isRetained(chain)
                    || segment.number() >= writer.segment()
                    || segment.liveRecords() > 0) {
                break;
            }
            dead.add(segment);
        }
        return dead;
    }

    private @Nullable Segment droppable(SegmentChain chain) {
        Segment oldest = chain.oldest();
        return oldest != chain.head()
                        && !isRetained(chain)
                        && oldest.number() < writer.segment()
                        && oldest.liveRecords() == 0
                ? oldest
                : null;
    }

    /** Writes which segment is the oldest from now on; false if that is not possible now. */
    private boolean trim(long oldest) {
        return written(
                waiter ->
                        log.add(
                                new NewRecord.Trim(oldest),
                                ReserveUse.RELEASE,
                                SyncLevel.DISK,
                                waiter,
                                false));
    }

    /** Waits until a record is on stable storage; false if that is not possible now. */
    private boolean written(Consumer<AppendListener> adding) {
        AppendWaiter waiter = new AppendWaiter();
        while (true) {
            try {
                adding.accept(waiter);
                return waiter.await(writer);
            } catch (MpregLimitException e) {
                if (!writer.round(true)) {
                    return false;
                }
            } catch (MpregException e) {
                return false;
            }
        }
    }

    /**
     * Starts a new head if the only segment is mostly dead. Without space for a fourth file,
     * nothing else could be freed.
     */
    private boolean leaveHead() {
        return !log.isBlocked()
                && log.leaveHead()
                && written(waiter -> log.release(new long[0], SyncLevel.DISK, waiter, false));
    }

    private boolean compact() throws IOException, DamageException {
        Segment oldest = log.with(chain -> compacts(chain) ? chain.oldest() : null);
        return oldest != null && compaction.run(disk, oldest);
    }

    private boolean compacts(SegmentChain chain) {
        Segment oldest = chain.oldest();
        boolean full = log.isFull() || crowded;
        boolean light = oldest.liveBytes() <= oldest.room() / LIGHT_PART;
        int from = light ? settings.compactFrom() / 2 : settings.compactFrom();
        if (settings.liveShare() == 0
                || isRetained(chain)
                || log.isBlocked()
                || oldest == chain.head()
                || oldest.number() >= writer.segment()
                || (!full && chain.segments() < Math.max(MIN_SEGMENTS, from))) {
            return false;
        }
        if (full && chain.segments() < MIN_SEGMENTS) {
            return oldest.liveBytes() < oldest.room() / 2
                    && compaction.worthwhile(chain.segments(), log.releases());
        }
        double most = full ? Math.max(FULL_SHARE, settings.liveShare()) : settings.liveShare();
        long used = chain.completeBytes();
        long live = chain.liveBytes() - chain.head().liveBytes();
        return (light || live < most * used)
                && used - live > oldest.room() * 3 / 2
                && compaction.worthwhile(chain.segments(), log.releases());
    }
}
