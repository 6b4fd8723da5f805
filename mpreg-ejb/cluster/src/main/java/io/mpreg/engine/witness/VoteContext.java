package io.mpreg.engine.witness;

import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.VoteParticipant;
import io.mpreg.engine.cluster.spi.VoteTable;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * The services of a node for its vote.
 *
 * @param name the cluster's name, with which the ids of its rows begin
 * @param clock gives monotonic milliseconds
 * @param disk runs the writes of the file
 */
record VoteContext(
        Cluster cluster,
        String name,
        LongSupplier clock,
        VoteTable table,
        TurnFile file,
        Executor disk,
        Map<String, VoteParticipant> participants) {
    long now() {
        return clock.getAsLong();
    }

    Stream<VoteParticipant> seated(long seat) {
        return participants.values().stream().filter(one -> one.seat() == seat);
    }

    String seatRow(long seat) {
        return name + "/seat/" + Long.toHexString(seat);
    }

    String ageRow(long seat) {
        return name + "/age/" + Long.toHexString(seat);
    }

    String proofRow(int place) {
        return name + "/proof/" + place;
    }
}
