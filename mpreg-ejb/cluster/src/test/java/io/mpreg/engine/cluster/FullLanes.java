package io.mpreg.engine.cluster;

import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.SendResult;

/** A way to fill the lanes to a member that is paused. */
public final class FullLanes {

    private FullLanes() {}

    /** Fills a lane with frames that the receiver skips: their type is that of a request. */
    public static void fill(Cluster from, String node, Lane lane) {
        SendResult result;
        do {
            result =
                    from.send(
                            from.member(node).orElseThrow(),
                            lane,
                            FrameType.CLOCK_TIME,
                            new byte[50_000]);
        } while (result == SendResult.QUEUED);
    }
}
