package io.mpreg.engine.journal;

import io.mpreg.engine.consensus.JournalDisk;
import io.mpreg.engine.journal.disk.DiskTree;
import io.mpreg.engine.journal.spi.JournalSettings;
import io.mpreg.engine.journal.spi.Relocation;
import io.mpreg.engine.journal.spi.ReplayListener;
import io.mpreg.engine.journal.stream.StreamLogs;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.Scheduler;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;

/** The place of a real journal of replicas, which shares a simulated disk with its stream logs. */
public record SimReplicaFolder(SimDisk disk, Platform platform) implements JournalDisk.Location {

    private static final String STREAMS = "streams";

    @Override
    public String name() {
        return "replicas";
    }

    @Override
    public StoreFolder folder() {
        return new StoreFolder(disk, name());
    }

    @Override
    public boolean hasJournal() {
        return disk.folders().contains(name());
    }

    @Override
    public Journal openJournal(
            JournalSettings settings, ReplayListener replay, Relocation relocation) {
        Journal journal = Journal.open(created(name()), settings, platform, replay, relocation);
        Scheduler threads = new Scheduler(platform.workers(), platform, () -> false);
        journal.workOn(threads);
        threads.repeat(Duration.ofSeconds(1), journal::keep);
        return journal;
    }

    @Override
    public boolean hasStreams() {
        return disk.folders().contains(STREAMS);
    }

    @Override
    public StreamLogs openStreams() {
        return StreamLogs.open(created(STREAMS));
    }

    private DiskTree created(String folder) {
        try {
            disk.createFolder(folder);
            disk.forceNames();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return disk.folder(folder);
    }
}
