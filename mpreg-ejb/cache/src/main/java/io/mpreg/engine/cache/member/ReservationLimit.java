package io.mpreg.engine.cache.member;

import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The number of reserved ballots that each node keeps. It follows from the node's memory, and the
 * members announce it, because a holder may use only a ballot that all of them still have.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class ReservationLimit {
    /** The lowest limit, which holds for a member before its announcement has arrived. */
    static final int MIN = 8_192;

    private static final int MAX = 262_144;

    /** Ten times the heap of a reservation. */
    private static final int MEMORY_FOR_EACH = 2_500;

    private static final String KIND = "cache-reservations";

    final int own;
    private final Cluster cluster;
    private final Map<Member, Long> announced = new ConcurrentHashMap<>();

    ReservationLimit(Cluster cluster, long memory) {
        this.cluster = cluster;
        this.own = (int) Math.max(MIN, Math.min(MAX, memory / MEMORY_FOR_EACH));
        announced.put(cluster.self(), (long) own);
        cluster.catalog().put(KIND, "", BinaryWriter.record(out -> out.number(own)));
        cluster.catalog()
                .watch(
                        KIND,
                        (member, key, value) ->
                                announced.compute(
                                        member,
                                        (same, old) ->
                                                value == null
                                                        ? null
                                                        : BinaryReader.record(value).number()));
    }

    /**
     * Returns whether all members keep a reservation after some later ones, with half of their room
     * to spare.
     */
    boolean keeps(long later) {
        return later < MIN / 2
                || cluster.members().stream()
                        .allMatch(member -> later < announced.getOrDefault(member, 0L) / 2);
    }
}
