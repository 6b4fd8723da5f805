package io.mpreg.engine.session.cache;

import io.mpreg.api.cache.CacheClient;
import io.mpreg.engine.cache.spi.ClusteredRegion;
import io.mpreg.engine.session.core.PendingReply;
import io.mpreg.engine.session.core.SessionCore;
import io.mpreg.wire.Fields;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The region and the correlation id of a request, with the state of its session. */
record RegionRequest(
        SessionCore session,
        SessionReservations reservations,
        ChangeReplies replies,
        CacheClient cache,
        String correlation) {
    static RegionRequest of(
            SessionCore session,
            SessionReservations reservations,
            ChangeReplies replies,
            Fields fields) {
        String correlation =
                fields.correlationId().orElseGet(() -> session.host().ulids().next().toString());
        return new RegionRequest(
                session,
                reservations,
                replies,
                session.client().cache(fields.text("region"), Optional.of(correlation)),
                correlation);
    }

    /** Replies to a change of entries. */
    void changed(PendingReply answer, @Nullable Object... fields) {
        if (cache instanceof ClusteredRegion region && region.isShared()) {
            replies.send(cache, answer, fields);
        } else {
            answer.ok(fields);
        }
    }
}
