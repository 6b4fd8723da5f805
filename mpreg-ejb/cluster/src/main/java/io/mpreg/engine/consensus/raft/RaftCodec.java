package io.mpreg.engine.consensus.raft;

import io.microraft.MembershipChangeMode;
import io.microraft.RaftEndpoint;
import io.microraft.model.RaftModelFactory;
import io.microraft.model.groupop.UpdateRaftGroupMembersOp;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.message.AppendEntriesFailureResponse;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import io.microraft.model.message.InstallSnapshotRequest;
import io.microraft.model.message.InstallSnapshotResponse;
import io.microraft.model.message.PreVoteRequest;
import io.microraft.model.message.PreVoteResponse;
import io.microraft.model.message.RaftMessage;
import io.microraft.model.message.TriggerLeaderElectionRequest;
import io.microraft.model.message.VoteRequest;
import io.microraft.model.message.VoteResponse;
import io.mpreg.engine.consensus.log.EntryHandle;
import io.mpreg.engine.consensus.log.ReplicaLog;
import io.mpreg.engine.consensus.microraft.LibraryNode;
import io.mpreg.engine.consensus.spi.EntryContent;
import io.mpreg.engine.consensus.spi.Placement;
import io.mpreg.engine.consensus.spi.ReplicaId;
import io.mpreg.engine.consensus.spi.UnknownFormat;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** The encoding of MicroRaft's messages, entries and member lists. */
final class RaftCodec {
    static final RaftModelFactory MODELS = LibraryNode.MODELS;

    /** The size after which a request takes no further entry. */
    private static final int REQUEST_BYTES = 1 << 20;

    private static final int APPEND = 1;
    private static final int APPENDED = 2;
    private static final int MISMATCH = 3;
    private static final int SNAPSHOT = 4;
    private static final int SNAPSHOT_WANTED = 5;
    private static final int PRE_VOTE = 6;
    private static final int PRE_VOTED = 7;
    private static final int VOTE = 8;
    private static final int VOTED = 9;
    private static final int TAKE_OVER = 10;

    private RaftCodec() {}

    /** Begins a request with the sender, term and log position of another. */
    static AppendEntriesRequest.AppendEntriesRequestBuilder startingLike(
            AppendEntriesRequest request) {
        return MODELS.createAppendEntriesRequestBuilder()
                .setGroupId(request.getGroupId())
                .setSender(request.getSender())
                .setTerm(request.getTerm())
                .setPreviousLogTerm(request.getPreviousLogTerm())
                .setPreviousLogIndex(request.getPreviousLogIndex());
    }

    /** Writes a message, and returns the index of the last entry that fitted, or 0. */
    static long write(BinaryWriter out, RaftMessage message, ReplicaLog log) {
        long last = 0;
        out.number(message.getTerm());
        switch (message) {
            case AppendEntriesRequest m -> {
                out.octet(APPEND)
                        .number(m.getFlowControlSequenceNumber())
                        .number(m.getPreviousLogTerm())
                        .number(m.getPreviousLogIndex())
                        .number(m.getCommitIndex());
                for (LogEntry entry : m.getLogEntries()) {
                    if (out.size() > REQUEST_BYTES) {
                        break;
                    }
                    log.content(handle(entry))
                            .write(out.number(entry.getIndex()).number(entry.getTerm()));
                    last = entry.getIndex();
                }
                out.number(0);
            }
            case AppendEntriesSuccessResponse m ->
                    out.octet(APPENDED)
                            .number(m.getFlowControlSequenceNumber())
                            .number(m.getLastLogIndex());
            case AppendEntriesFailureResponse m ->
                    out.octet(MISMATCH)
                            .number(m.getFlowControlSequenceNumber())
                            .number(m.getExpectedNextIndex());
            case InstallSnapshotRequest m -> {
                out.octet(SNAPSHOT)
                        .number(m.getFlowControlSequenceNumber())
                        .number(m.getSnapshotIndex());
                out.sized(members(m.getSnapshotTerm(), m.getGroupMembersView()));
                out.sized(m.getSnapshotChunk() == null ? new byte[0] : log.snapshotBytes());
            }
            case InstallSnapshotResponse m ->
                    out.octet(SNAPSHOT_WANTED)
                            .number(m.getFlowControlSequenceNumber())
                            .number(m.getSnapshotIndex());
            case PreVoteRequest m ->
                    out.octet(PRE_VOTE).number(m.getLastLogTerm()).number(m.getLastLogIndex());
            case PreVoteResponse m -> out.octet(PRE_VOTED).flag(m.isGranted());
            case VoteRequest m ->
                    out.octet(VOTE)
                            .number(m.getLastLogTerm())
                            .number(m.getLastLogIndex())
                            .flag(m.isSticky());
            case VoteResponse m -> out.octet(VOTED).flag(m.isGranted());
            default -> {
                TriggerLeaderElectionRequest m = (TriggerLeaderElectionRequest) message;
                out.octet(TAKE_OVER).number(m.getLastLogTerm()).number(m.getLastLogIndex());
            }
        }
        return last;
    }

    static RaftMessage read(BinaryReader in, String group, RaftEndpoint from) {
        int term = (int) in.number();
        int type = in.octet();
        return switch (type) {
            case APPEND ->
                    MODELS.createAppendEntriesRequestBuilder()
                            .setGroupId(group)
                            .setSender(from)
                            .setTerm(term)
                            .setFlowControlSequenceNumber(in.number())
                            .setPreviousLogTerm((int) in.number())
                            .setPreviousLogIndex(in.number())
                            .setCommitIndex(in.number())
                            .setLogEntries(entries(in))
                            .build();
            case APPENDED ->
                    MODELS.createAppendEntriesSuccessResponseBuilder()
                            .setGroupId(group)
                            .setSender(from)
                            .setTerm(term)
                            .setFlowControlSequenceNumber(in.number())
                            .setLastLogIndex(in.number())
                            .build();
            case MISMATCH ->
                    MODELS.createAppendEntriesFailureResponseBuilder()
                            .setGroupId(group)
                            .setSender(from)
                            .setTerm(term)
                            .setFlowControlSequenceNumber(in.number())
                            .setExpectedNextIndex(in.number())
                            .build();
            case SNAPSHOT -> snapshot(in, group, from, term);
            case SNAPSHOT_WANTED ->
                    MODELS.createInstallSnapshotResponseBuilder()
                            .setGroupId(group)
                            .setSender(from)
                            .setTerm(term)
                            .setFlowControlSequenceNumber(in.number())
                            .setSnapshotIndex(in.number())
                            .build();
            case PRE_VOTE ->
                    MODELS.createPreVoteRequestBuilder()
                            .setGroupId(group)
                            .setSender(from)
                            .setTerm(term)
                            .setLastLogTerm((int) in.number())
                            .setLastLogIndex(in.number())
                            .build();
            case PRE_VOTED ->
                    MODELS.createPreVoteResponseBuilder()
                            .setGroupId(group)
                            .setSender(from)
                            .setTerm(term)
                            .setGranted(in.flag())
                            .build();
            case VOTE ->
                    MODELS.createVoteRequestBuilder()
                            .setGroupId(group)
                            .setSender(from)
                            .setTerm(term)
                            .setLastLogTerm((int) in.number())
                            .setLastLogIndex(in.number())
                            .setSticky(in.flag())
                            .build();
            case VOTED ->
                    MODELS.createVoteResponseBuilder()
                            .setGroupId(group)
                            .setSender(from)
                            .setTerm(term)
                            .setGranted(in.flag())
                            .build();
            case TAKE_OVER ->
                    MODELS.createTriggerLeaderElectionRequestBuilder()
                            .setGroupId(group)
                            .setSender(from)
                            .setTerm(term)
                            .setLastLogTerm((int) in.number())
                            .setLastLogIndex(in.number())
                            .build();
            default -> throw UnknownFormat.of("message type", type);
        };
    }

    private static RaftMessage snapshot(
            BinaryReader in, String group, RaftEndpoint from, int term) {
        long flow = in.number();
        long index = in.number();
        byte[] members = in.sized();
        byte[] bytes = in.sized();
        SnapshotChunk chunk = chunk(index, members, new SnapshotHandle(bytes, true));
        return MODELS.createInstallSnapshotRequestBuilder()
                .setGroupId(group)
                .setSender(from)
                .setTerm(term)
                .setFlowControlSequenceNumber(flow)
                .setSenderLeader(true)
                .setSnapshotIndex(index)
                .setSnapshotTerm(chunk.getTerm())
                .setGroupMembersView(chunk.getGroupMembersView())
                .setTotalSnapshotChunkCount(1)
                .setSnapshotChunk(bytes.length == 0 ? null : chunk)
                .setSnapshottedMembers(List.of(from))
                .build();
    }

    private static List<LogEntry> entries(BinaryReader in) {
        List<LogEntry> entries = new ArrayList<>();
        for (long index = in.number(); index != 0; index = in.number()) {
            int term = (int) in.number();
            EntryContent content = EntryContent.read(in);
            entries.add(entry(index, term, new EntryHandle(content), content.body()));
        }
        return entries;
    }

    static LogEntry entry(long index, int term, EntryHandle handle, byte[] body) {
        Object operation = handle;
        if (handle.kind() == EntryContent.Kind.MEMBERS) {
            BinaryReader in = BinaryReader.record(body);
            operation =
                    MODELS.createUpdateRaftGroupMembersOpBuilder()
                            .setMembers(endpoints(in))
                            .setVotingMembers(endpoints(in))
                            .setMode(MembershipChangeMode.valueOf(in.text()))
                            .setEndpoint(new RaftMember(ReplicaId.read(in)))
                            .build();
        }
        return MODELS.createLogEntryBuilder()
                .setIndex(index)
                .setTerm(term)
                .setOperation(operation)
                .build();
    }

    static EntryHandle handle(LogEntry entry) {
        if (!(entry.getOperation() instanceof UpdateRaftGroupMembersOp change)) {
            return (EntryHandle) entry.getOperation();
        }
        return handle(
                change.getMembers(),
                change.getVotingMembers(),
                change.getMode(),
                change.getEndpoint());
    }

    /** Returns the entry of a change of members. */
    static EntryHandle handle(
            Collection<RaftEndpoint> members,
            Collection<RaftEndpoint> voters,
            MembershipChangeMode mode,
            RaftEndpoint changed) {
        byte[] body =
                BinaryWriter.record(
                        out -> {
                            putEndpoints(out, members);
                            putEndpoints(out, voters);
                            RaftMember.of(changed).write(out.text(mode.name()));
                        });
        return new EntryHandle(new EntryContent(EntryContent.Kind.MEMBERS, body, List.of()));
    }

    static EntryHandle handle(Placement placement) {
        byte[] body = BinaryWriter.record(placement::write);
        return new EntryHandle(new EntryContent(EntryContent.Kind.PLACEMENT, body, List.of()));
    }

    /** Encodes the term and the members of a snapshot. */
    static byte[] members(int term, RaftGroupMembersView view) {
        return BinaryWriter.record(
                out -> {
                    putEndpoints(out.number(term).number(view.getLogIndex()), view.getMembers());
                    putEndpoints(out, view.getVotingMembers());
                });
    }

    static SnapshotChunk chunk(long index, byte[] members, SnapshotHandle handle) {
        BinaryReader in = BinaryReader.record(members);
        return MODELS.createSnapshotChunkBuilder()
                .setIndex(index)
                .setTerm((int) in.number())
                .setGroupMembersView(view(in.number(), endpoints(in), endpoints(in)))
                .setSnapshotChunkCount(1)
                .setOperation(handle)
                .build();
    }

    static RaftGroupMembersView view(
            long index, List<RaftEndpoint> members, List<RaftEndpoint> voters) {
        return MODELS.createRaftGroupMembersViewBuilder()
                .setLogIndex(index)
                .setMembers(members)
                .setVotingMembers(voters)
                .build();
    }

    private static void putEndpoints(BinaryWriter out, Collection<RaftEndpoint> all) {
        out.list(RaftMember.ids(all), ReplicaId::write);
    }

    private static List<RaftEndpoint> endpoints(BinaryReader in) {
        return RaftMember.endpoints(in.list(ReplicaId::read));
    }
}
