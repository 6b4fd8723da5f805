package io.mpreg.engine.registry.member;

import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.registry.state.Lineage;
import java.util.Optional;

/**
 * A member's part in the registry, as its catalog shows it.
 *
 * @param lineage the registry of its copy
 * @param index the last index of its copy or log while it has no leader, else 0
 * @param importing true while it has definitions that the registry lacks
 * @param mayFound true if it has found enough of the nodes that it expects
 * @param objects true if no registry may be founded until it has found all of them
 */
record MemberReport(
        Optional<Lineage> lineage,
        long index,
        boolean importing,
        boolean mayFound,
        boolean objects) {
    static final BodyCodec<MemberReport> CODEC = BodyCodec.of(MemberReport.class);
}
