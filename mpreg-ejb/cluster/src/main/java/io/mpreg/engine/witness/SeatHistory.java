package io.mpreg.engine.witness;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The latest takeovers and revocations behind a node's data. Members merge their histories as they
 * copy each other's logs, so a history outlasts its seats and nodes.
 *
 * @param events the latest first
 */
record SeatHistory(List<Event> events) {
    static final SeatHistory NONE = new SeatHistory(List.of());
    private static final int TAKEOVERS = 32;
    private static final int REVOCATIONS = 4;
    private static final Comparator<Event> LATEST_FIRST =
            Comparator.comparingLong(Event::number)
                    .thenComparingLong(Event::seat)
                    .thenComparingLong(Event::turn)
                    .thenComparingLong(Event::holder)
                    .reversed();

    /** An odd turn with its holder's store, or {@link VoteState#REVOKED} without one. */
    record Event(long number, long seat, long turn, long holder) {
        boolean revokes() {
            return turn == VoteState.REVOKED;
        }

        boolean hasTurnOf(Event other) {
            return seat == other.seat && turn == other.turn;
        }

        boolean isIn(List<Event> all) {
            return all.stream().anyMatch(one -> hasTurnOf(one) && holder == one.holder);
        }
    }

    SeatHistory with(long seat, long turn, long holder) {
        Event event =
                new Event(events.isEmpty() ? 0 : events.get(0).number + 1, seat, turn, holder);
        return event.isIn(events) ? this : mergedWith(List.of(event));
    }

    SeatHistory revoking(long seat) {
        return with(seat, VoteState.REVOKED, 0);
    }

    SeatHistory merged(SeatHistory other) {
        return equals(other) || contradicts(other) ? this : mergedWith(other.events);
    }

    private SeatHistory mergedWith(List<Event> more) {
        List<Event> kept = new ArrayList<>();
        for (Event event :
                Stream.concat(events.stream(), more.stream()).sorted(LATEST_FIRST).toList()) {
            long alike = kept.stream().filter(one -> one.revokes() == event.revokes()).count();
            if (alike < (event.revokes() ? REVOCATIONS : TAKEOVERS) && !event.isIn(kept)) {
                kept.add(event);
            }
        }
        return new SeatHistory(List.copyOf(kept));
    }

    List<Long> revoked() {
        return events.stream().filter(Event::revokes).map(Event::seat).toList();
    }

    /** Returns whether each side has had a holder of one turn, of which the other knows nothing. */
    boolean contradicts(SeatHistory other) {
        return unknownTo(other).anyMatch(one -> other.unknownTo(this).anyMatch(one::hasTurnOf));
    }

    /* A recovery begins new logs, into which the other side's are imported. */
    private Stream<Event> unknownTo(SeatHistory other) {
        return events.stream()
                .filter(one -> !one.isIn(other.events) && !revoked().contains(one.seat));
    }
}
