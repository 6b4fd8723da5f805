package io.mpreg.engine.consensus.raft;

import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;

/**
 * The loggers of MicroRaft, which report every round of an election. Each is named, because on Open
 * Liberty none inherits its level.
 */
final class LibraryLog {
    private static final String CLASSES =
            """
    RaftNode impl.state.RaftState impl.task.HeartbeatTask impl.task.PreVoteTask
    impl.task.LeaderElectionTask impl.task.LeaderElectionTimeoutTask
    impl.task.MembershipChangeTask impl.task.TransferLeadershipTask
    impl.handler.AppendEntriesRequestHandler impl.handler.TriggerLeaderElectionHandler
    impl.handler.AppendEntriesSuccessResponseHandler
    impl.handler.AppendEntriesFailureResponseHandler
    impl.handler.InstallSnapshotRequestHandler impl.handler.InstallSnapshotResponseHandler
    impl.handler.PreVoteRequestHandler impl.handler.PreVoteResponseHandler
    impl.handler.VoteRequestHandler impl.handler.VoteResponseHandler
    """;

    /** Held, because the logging system forgets the level of a logger that nobody refers to. */
    private static final List<Logger> LOGGERS =
            CLASSES.lines()
                    .flatMap(line -> Stream.of(line.split(" ")))
                    .map(name -> Logger.getLogger("io.microraft." + name))
                    .toList();

    private LibraryLog() {}

    /** Limits them to errors, unless an operator has asked for debugging output. */
    static void quieten() {
        LOGGERS.stream()
                .filter(log -> !log.isLoggable(Level.FINE))
                .forEach(log -> log.setLevel(Level.SEVERE));
    }
}
