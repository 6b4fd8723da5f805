package io.mpreg.engine.queue.state;

import io.mpreg.engine.queue.spi.client.CopyView;
import java.util.List;
import java.util.Optional;

/**
 * The facts of one moment that decide whether a queue delivers.
 *
 * @param callingRoll true while the queue waits for the consumers of its former owner
 * @param interrupted the copies whose move to another queue has no known outcome
 * @param parked the BROADCAST and QUORUM messages that wait for further consumers
 * @param delayed the delayed copies, with the one that is due first
 * @param held the copies that transactions hold, with the oldest
 * @param inFlight the deliveries, with the oldest
 */
public record FlowReading(
        boolean paused,
        boolean callingRoll,
        Some interrupted,
        Some parked,
        Some delayed,
        Some held,
        Some inFlight,
        int dead,
        List<Group> groups) {

    /** A number of copies, with the one that tells most about them. */
    public record Some(long count, Optional<CopyView> first) {}

    /**
     * A consumer group.
     *
     * @param name empty for the default group
     * @param ready its ready copies, and the messages that it has yet to load from its stream
     * @param hasWork true if any of its active consumers could take a copy or load some
     * @param keyHolders the copies that hold the ordering keys for which the first ones wait
     * @param inFlight its deliveries, with the oldest
     */
    public record Group(
            String name,
            Some ready,
            boolean hasWork,
            boolean windowFull,
            List<CopyView> keyHolders,
            Some inFlight,
            List<Taker> consumers) {}

    /**
     * A consumer.
     *
     * @param active false if it stands by for a single active consumer
     * @param hasOwnWork true if a copy is deliverable that no other consumer can take
     */
    public record Taker(String id, boolean active, boolean hasOwnWork, Wait waitsFor) {}

    /**
     * The things that a consumer waits for. The first that any consumer has counts for its group.
     */
    public enum Wait {
        /** The rate or {@code maxInFlight} holds it back. */
        TURN,
        /** It is at work, or takes the next copy at once. */
        NOTHING,
        /** Its executor has refused a task, or the leader has no lease. */
        THREAD,
        /** It has as many deliveries as its prefetch allows. */
        CREDIT,
        /** It pulls, and asks for nothing now. */
        TAKE,
        /** It cannot decode the copies that are left for it. */
        READABLE,
        /** Its selector has skipped every copy. */
        MATCH
    }
}
