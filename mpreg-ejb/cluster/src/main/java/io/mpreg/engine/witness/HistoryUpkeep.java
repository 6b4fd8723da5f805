package io.mpreg.engine.witness;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.VoteTable;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Keeps the {@link SeatHistory} level with the members' and on the disk, with or without a seat. It
 * writes each revocation again every second, because the database may have been restored.
 *
 * <p><b>Threads.</b> Used by the vote's loop. Any thread may call {@link #revoke}.
 */
final class HistoryUpkeep {
    private final VoteContext context;
    private final VotePeers peers;
    private final Errand forcing;
    private final Errand revoking;

    HistoryUpkeep(VoteContext context, VotePeers peers, Executor loop) {
        this.context = context;
        this.peers = peers;
        forcing = new Errand(context.clock(), loop);
        revoking = new Errand(context.clock(), loop);
    }

    void step() {
        TurnFile file = context.file();
        for (Member member : context.cluster().members()) {
            file.note(own -> own.merged(peers.of(member).greeting().history()));
        }
        SeatHistory history = file.wanted().history();
        if (!history.equals(file.forced().history())
                && !forcing.isOpen()
                && forcing.isDue(SeatRows.POLL_MS)) {
            forcing.send(
                    () -> CompletableFuture.supplyAsync(file::force, context.disk()), done -> {});
        }
        List<Long> revoked = history.revoked();
        if (!revoked.isEmpty() && revoking.isDue(SeatRows.POLL_MS)) {
            revoking.send(
                    () -> Futures.forAll(revoked, this::raise).thenApply(done -> true), done -> {});
        }
    }

    /** Revokes a seat in the database, and then on the disk. */
    CompletableFuture<?> revoke(long seat) {
        return raise(seat)
                .exceptionally(
                        failure -> {
                            throw MpregException.of(
                                    ErrorCode.UNAVAILABLE,
                                    "a recovery needs the witness's database, because the other node could otherwise serve alone beside this one. Try again when it answers. If it is gone for good, start this node without mpreg.cluster.witness. The cause: "
                                            + Futures.unwrap(failure).getMessage());
                        })
                .thenRunAsync(
                        () -> {
                            context.file().note(history -> history.revoking(seat));
                            context.file().force();
                        },
                        context.disk());
    }

    private CompletableFuture<VoteTable.Row> raise(long seat) {
        return context.table().raise(context.seatRow(seat), VoteState.rowOf(VoteState.REVOKED), 0);
    }
}
