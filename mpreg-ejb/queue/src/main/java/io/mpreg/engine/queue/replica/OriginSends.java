package io.mpreg.engine.queue.replica;

import io.mpreg.engine.queue.spi.RecentSends;
import java.util.OptionalLong;

/** The messages of one node whose repeats the replicas recognise. */
record OriginSends(RecentSends recent, DepositedSends deposited) {

    static final int WINDOW = 32_768;

    OriginSends(RecentSends recent) {
        this(recent, new DepositedSends());
    }

    /** Returns the offset with which a message was added; empty if it is not there. */
    OptionalLong find(long fingerprint) {
        OptionalLong found = recent.find(fingerprint);
        return found.isPresent() ? found : deposited.find(fingerprint);
    }

    long heapBytes() {
        return recent.heapBytes() + deposited.heapBytes();
    }
}
