package io.mpreg.engine.consensus.raft;

import io.microraft.RaftEndpoint;
import io.microraft.model.RaftModelFactory;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.log.SnapshotEntry;
import io.microraft.model.persistence.RaftEndpointPersistentState;
import io.microraft.model.persistence.RaftTermPersistentState;
import io.microraft.persistence.RaftStore;
import io.microraft.persistence.RestoredRaftState;
import io.mpreg.engine.consensus.log.EntryHandle;
import io.mpreg.engine.consensus.log.ReplicaLog;
import io.mpreg.engine.consensus.spi.EntryContent;
import io.mpreg.engine.consensus.spi.ReplicatedMachine;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** MicroRaft's store on a {@link ReplicaLog}. Used by the replica's thread. */
final class RaftStorage implements RaftStore {
    private final ReplicaLog log;
    private final LogHistory history;
    private final ReplicatedMachine machine;
    private final RunFailure failure;
    private final LongSupplier commitIndex;
    private final LongSupplier nanos;
    private long previousSnapshot;
    private long forceNanos;

    RaftStorage(
            ReplicaLog log,
            LogHistory history,
            ReplicatedMachine machine,
            RunFailure failure,
            LongSupplier commitIndex,
            LongSupplier nanos) {
        this.nanos = nanos;
        this.log = log;
        this.history = history;
        this.machine = machine;
        this.failure = failure;
        this.commitIndex = commitIndex;
    }

    /** Returns the stored state. A new replica has term 0 and an empty log. */
    RestoredRaftState restore() {
        history.load();
        log.raiseFloor(log.snapshotIndex());
        log.flush();
        RaftModelFactory models = RaftCodec.MODELS;
        RaftEndpoint self = new RaftMember(log.identity().self());
        List<RaftEndpoint> founders = RaftMember.endpoints(log.identity().founders());
        boolean voting = founders.contains(self);
        SnapshotEntry snapshot = null;
        if (log.snapshotIndex() > 0) {
            SnapshotChunk chunk =
                    RaftCodec.chunk(
                            log.snapshotIndex(),
                            log.snapshotMembers(),
                            new SnapshotHandle(null, false));
            voting |= chunk.getGroupMembersView().getVotingMembers().contains(self);
            snapshot =
                    models.createSnapshotEntryBuilder()
                            .setIndex(chunk.getIndex())
                            .setTerm(chunk.getTerm())
                            .setGroupMembersView(chunk.getGroupMembersView())
                            .setSnapshotChunks(List.of(chunk))
                            .build();
        }
        return new RestoredRaftState(
                models.createRaftEndpointPersistentStateBuilder()
                        .setLocalEndpoint(self)
                        .setVoting(voting)
                        .build(),
                RaftCodec.view(0, founders, founders),
                models.createRaftTermPersistentStateBuilder()
                        .setTerm(log.vote().term())
                        .setVotedFor(
                                log.vote().candidate().stream()
                                        .map(RaftMember::new)
                                        .findAny()
                                        .orElse(null))
                        .build(),
                snapshot,
                log.entries().stream()
                        .map(
                                entry ->
                                        RaftCodec.entry(
                                                entry.index(),
                                                entry.term(),
                                                entry,
                                                entry.kind() == EntryContent.Kind.MEMBERS
                                                        ? log.body(entry)
                                                        : new byte[0]))
                        .toList());
    }

    /** Shows the machine an entry that may not be committed yet. */
    void preview(EntryHandle entry) {
        if (entry.kind() == EntryContent.Kind.COMMANDS) {
            machine.appended(entry.index(), log.body(entry));
        }
    }

    @Override
    public void persistAndFlushLocalEndpoint(RaftEndpointPersistentState state) {
        // The right to vote follows from the snapshot and the log.
    }

    @Override
    public void persistAndFlushInitialGroupMembers(RaftGroupMembersView members) {
        // They are part of the identity.
    }

    @Override
    public void persistAndFlushTerm(RaftTermPersistentState state) {
        failure.require(() -> saveTerm(state));
    }

    private void saveTerm(RaftTermPersistentState state) {
        log.saveVote(
                new ReplicaLog.Vote(
                        state.getTerm(),
                        Stream.ofNullable(state.getVotedFor()).map(RaftMember::of).toList(),
                        log.vote().clockOffset()));
    }

    @Override
    public void persistLogEntries(List<LogEntry> entries) {
        failure.require(() -> append(entries));
    }

    private void append(List<LogEntry> entries) {
        for (LogEntry entry : entries) {
            EntryHandle handle = RaftCodec.handle(entry);
            log.append(entry.getIndex(), entry.getTerm(), handle);
            history.appended(handle);
            preview(handle);
        }
    }

    @Override
    public void persistSnapshotChunk(SnapshotChunk chunk) {
        failure.require(() -> saveSnapshot(chunk));
    }

    private void saveSnapshot(SnapshotChunk chunk) {
        SnapshotHandle snapshot = (SnapshotHandle) chunk.getOperation();
        byte[] members = RaftCodec.members(chunk.getTerm(), chunk.getGroupMembersView());
        previousSnapshot = log.snapshotIndex();
        if (snapshot.received) {
            log.installSnapshot(
                    chunk.getIndex(),
                    snapshot.refs(log),
                    members,
                    snapshot.bytes(log),
                    commitIndex.getAsLong());
            history.load();
        } else {
            log.saveSnapshot(chunk.getIndex(), snapshot.refs(log), members, snapshot.bytes(log));
            snapshotStored();
        }
        snapshot.stored();
    }

    /** Lets the machine delete the files that only earlier snapshots have needed. */
    void snapshotStored() {
        if (machine.files().hasObsolete()) {
            log.flush();
            machine.files().deleteObsolete();
        }
    }

    @Override
    public void truncateLogEntriesFrom(long index) {
        failure.require(() -> log.truncateFrom(index));
        history.truncated();
    }

    @Override
    public void truncateLogEntriesUntil(long index) {
        // MicroRaft keeps a number of entries, whatever their size.
        failure.require(() -> log.raiseFloor(Math.max(index, previousSnapshot)));
    }

    @Override
    public void deleteSnapshotChunks(long index, int count) {
        // A snapshot has one chunk, so none is ever incomplete.
    }

    @Override
    public void flush() {
        long began = nanos.getAsLong();
        failure.require(log::flush);
        forceNanos += (nanos.getAsLong() - began - forceNanos) / 8;
    }

    /** Returns the moving average of the time that a force takes. */
    long forceNanos() {
        return forceNanos;
    }
}
