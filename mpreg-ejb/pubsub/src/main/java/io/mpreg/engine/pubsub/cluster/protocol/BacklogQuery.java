package io.mpreg.engine.pubsub.cluster.protocol;

import io.mpreg.engine.pubsub.spi.PatternSet;
import io.mpreg.engine.route.MessageFilter;

/**
 * A request for one page of a node's backlog or latest values, newest first. The answer is a run.
 *
 * @param extent for the backlog, the greatest age in milliseconds; for latest values, their number
 * @param below the sequence number at which the previous page ended
 * @param end the sequence number of the first message after the first request
 * @param replay the id of the seam that the node is to send now; 0 for none
 */
public record BacklogQuery(
        PatternSet patterns, MessageFilter filter, long extent, long below, long end, long replay) {
    /** Returns the request for the following page. */
    public BacklogQuery next(long before, long asOf) {
        return new BacklogQuery(patterns, filter, extent, before, asOf, 0);
    }

    /** Creates the request for the first page. */
    public static BacklogQuery first(
            PatternSet patterns, MessageFilter filter, long extent, long replay) {
        return new BacklogQuery(patterns, filter, extent, Long.MAX_VALUE, Long.MAX_VALUE, replay);
    }
}
