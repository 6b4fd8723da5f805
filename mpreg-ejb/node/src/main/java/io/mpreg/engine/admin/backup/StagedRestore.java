package io.mpreg.engine.admin.backup;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.admin.inquiry.AuditLog;
import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.admin.spi.RestResponse;
import io.mpreg.engine.backup.BackupBlock;
import io.mpreg.engine.backup.BackupReader;
import io.mpreg.engine.queue.backup.QueueBackups;
import io.mpreg.engine.queue.backup.QueueHead;
import io.mpreg.wire.text.LogText;
import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * An uploaded backup and its restore, which may be run again after a failure.
 *
 * <p><b>Threads.</b> Thread-safe. A run takes one worker.
 */
final class StagedRestore {
    private static final Logger LOG = System.getLogger(StagedRestore.class.getName());

    /** The states of a restore. */
    enum Phase {
        UPLOADING,
        VERIFIED,
        RESTORING,
        DONE,
        FAILED
    }

    final String id;

    private final UploadedFile file;
    private final QueueBackups queues;
    private final AtomicLong done = new AtomicLong();
    private final AtomicLong added = new AtomicLong();

    // Guarded by this.
    private Phase phase = Phase.UPLOADING;
    private @Nullable VerifiedBackup backup;
    private @Nullable RestorePlan plan;
    private @Nullable MpregException failure;
    private long usedAt;

    private volatile boolean discarded;

    StagedRestore(String id, UploadedFile file, QueueBackups queues, long now) {
        this.id = id;
        this.file = file;

        this.queues = queues;
        this.usedAt = now;
    }

    /** Adds a part of the file. After a failure the upload is of no use. */
    void receive(long offset, InputStream part) {
        file.append(offset, part).ifPresent(this::verified);
    }

    private synchronized void verified(VerifiedBackup whole) {
        backup = whole;
        phase = Phase.VERIFIED;
    }

    synchronized boolean isUploading() {
        return phase == Phase.UPLOADING;
    }

    synchronized VerifiedBackup backup() {
        if (backup == null) {
            throw MpregException.of(ErrorCode.CONFLICT, "the file has not arrived whole yet");
        }
        return backup;
    }

    /** Takes a plan, and unless the run is a dry one begins it. */
    synchronized void start(Inquiry in, RestorePlan checked, Executor workers) {
        if (phase == Phase.RESTORING || phase == Phase.DONE || discarded) {
            throw MpregException.of(ErrorCode.CONFLICT, "this restore is running or has ended");
        }
        plan = checked;
        failure = null;
        done.set(0);
        added.set(0);
        phase = in.given().flag("dryRun") ? Phase.VERIFIED : Phase.RESTORING;
        if (phase == Phase.RESTORING) {
            workers.execute(() -> run(in, checked));
        }
    }

    private void run(Inquiry in, RestorePlan steps) {
        MpregException error =
                MpregException.of(ErrorCode.INTERNAL, "the restore failed; see the node's log");
        try {
            restore(in, steps);
            error = null;
        } catch (MpregException e) {
            error = e;
        } catch (IOException | RuntimeException e) {
            LOG.log(Logger.Level.ERROR, "MPREG-1500: a restore failed", LogText.of(e));
        } finally {
            end(error);
            AuditLog.write(
                    in.caller(),
                    "endRestore",
                    Map.of("restore", id, "backup", String.valueOf(backup().report.get("backup"))),
                    error == null
                            ? "ok, " + added + " messages"
                            : error.code().id() + " " + error.getMessage());
        }
    }

    private void restore(Inquiry in, RestorePlan steps) throws IOException {
        // They come first, so that nobody who gets a restored message is given a value again.
        if (steps.all) {
            in.node().locks().restore(backup().counters, backup().fence);
            backup().rights.restrictUsers(in);
        }
        try (InputStream stream = Files.newInputStream(file.path)) {
            BackupReader reader = new BackupReader(stream);
            for (BackupBlock block = reader.next();
                    block.kind() != BackupBlock.Kind.END;
                    block = reader.next()) {
                RestorePlan.Target target =
                        block.kind() == BackupBlock.Kind.QUEUE
                                ? steps.targets.get(QueueHead.of(block.body()).definition().name())
                                : null;
                if (target != null) {
                    fill(in, reader, target, steps.merge);
                }
            }
        }
        steps.transit.run(file.path, this::write);
        steps.targets.values().forEach(target -> queues.bind(target.name(), target.saved().head()));
        // A schedule that is due would create its queue, so the queues come first.
        steps.definitions.ifPresent(file -> backup().rights.define(in, file));
        // They act at once, so the rules come first.
        if (steps.all) {
            WorkflowBlocks.restore(in, file.path, this::checkWanted);
        }
        resume(in, steps);
    }

    private void fill(Inquiry in, BackupReader reader, RestorePlan.Target target, boolean merge)
            throws IOException {
        checkWanted();
        try (QueueBackups.Session session =
                queues.begin(
                        in.caller(),
                        target.name(),
                        target.saved().head(),
                        target.series(),
                        merge)) {
            BackupBlock block;
            do {
                block = reader.next();
                write(session, block);
            } while (block.kind() != BackupBlock.Kind.QUEUE_END);
            SavedDeclarations.restore(block, in, target.name());
        }
    }

    private void write(QueueBackups.Session session, BackupBlock block) {
        checkWanted();
        added.addAndGet(session.write(block));
        done.addAndGet(block.kind() == BackupBlock.Kind.KEYS ? 0 : block.count());
    }

    private void checkWanted() {
        if (discarded) {
            throw MpregException.of(ErrorCode.CANCELLED, "the restore was cancelled");
        }
    }

    /* Once a queue delivers, a repetition could double its messages. So no failure fails the restore from here on. */
    private void resume(Inquiry in, RestorePlan steps) {
        for (RestorePlan.Target target : steps.targets.values()) {
            try {
                queues.resume(in.caller(), target.name(), target.saved().head(), target.series());
            } catch (MpregException e) {
                synchronized (this) {
                    steps.notes.add(
                            "queue '"
                                    + target.name()
                                    + "' is restored, but may still be paused; resume it: "
                                    + e.getMessage());
                }
            }
        }
    }

    private synchronized void end(@Nullable MpregException error) {
        failure = error;
        phase = error == null ? Phase.DONE : Phase.FAILED;
        if (error == null || discarded) {
            file.delete();
        }
    }

    /** Removes the file. A run ends after its present block. */
    synchronized void discard() {
        discarded = true;
        if (phase != Phase.RESTORING) {
            file.delete();
        }
    }

    synchronized boolean hasFile() {
        return phase != Phase.DONE;
    }

    /** Returns the nanoseconds for which it has neither run nor been asked for. */
    synchronized long idle(long now) {
        usedAt = phase == Phase.RESTORING ? now : usedAt;
        return now - usedAt;
    }

    synchronized Row row(long now) {
        usedAt = now;
        Row row =
                new Row()
                        .with("restore", id)
                        .with("phase", phase)
                        .with("bytes", file.received())
                        .with("backup", Optional.ofNullable(backup).map(whole -> whole.report));
        if (plan != null) {
            row.with("plan", plan.rows())
                    .with("notes", List.copyOf(plan.notes))
                    .with("total", plan.messages())
                    .with("done", done.get())
                    .with("added", added.get());
        }
        return failure == null ? row : row.with("error", RestResponse.describe(failure));
    }
}
