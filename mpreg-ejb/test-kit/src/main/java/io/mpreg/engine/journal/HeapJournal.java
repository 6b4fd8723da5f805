package io.mpreg.engine.journal;

import io.mpreg.engine.consensus.JournalDisk;
import io.mpreg.engine.journal.spi.JournalSettings;
import io.mpreg.engine.journal.spi.Relocation;
import io.mpreg.engine.journal.spi.ReplayListener;
import io.mpreg.engine.journal.stream.StreamLogs;
import io.mpreg.engine.queue.store.JournalStore;
import io.mpreg.engine.system.NodeServices;
import io.mpreg.engine.system.NodeStores;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.Scheduler;
import java.util.Optional;

/** The place of a real journal on the heap. The node's workers stand in for its threads. */
public final class HeapJournal implements JournalDisk.Location {
    private final HeapFolder data;
    private final String name;
    private final String streams;
    private final Platform platform;

    private HeapJournal(HeapFolder data, String name, Platform platform) {
        this.data = data;
        this.name = name;
        this.streams = name + "-streams";
        this.platform = platform;
    }

    /** Returns the stores of a node whose data folder is on the heap. */
    public static NodeStores stores(HeapFolder data, JournalSettings settings, Platform platform) {
        HeapJournal queues = new HeapJournal(data, "queues", platform);
        return new NodeStores(
                new JournalStore(
                        (replay, relocation) -> queues.openJournal(settings, replay, relocation),
                        new JournalStore.LogFolder(queues::hasStreams, queues::openStreams),
                        platform),
                Optional.of(new JournalDisk(new HeapJournal(data, "replicas", platform), settings)),
                Optional.of(
                        new JournalDisk(
                                new HeapJournal(data, "registry", platform),
                                NodeServices.REGISTRY_JOURNAL)));
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public StoreFolder folder() {
        return new StoreFolder(data, name);
    }

    @Override
    public boolean hasJournal() {
        return data.folders().contains(name);
    }

    @Override
    public Journal openJournal(
            JournalSettings settings, ReplayListener replay, Relocation relocation) {
        data.createFolder(name);
        Journal journal = Journal.open(data.folder(name), settings, platform, replay, relocation);
        journal.workOn(new Scheduler(platform.workers(), platform, () -> false));
        return journal;
    }

    @Override
    public boolean hasStreams() {
        return data.folders().contains(streams);
    }

    @Override
    public StreamLogs openStreams() {
        data.createFolder(streams);
        return StreamLogs.open(data.folder(streams));
    }
}
