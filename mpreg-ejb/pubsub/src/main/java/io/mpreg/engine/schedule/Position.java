package io.mpreg.engine.schedule;

import io.mpreg.engine.consensus.spi.UnknownFormat;
import io.mpreg.engine.registry.spi.Definition;
import io.mpreg.engine.registry.spi.DefinitionKind;
import io.mpreg.engine.time.MessageSeries;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.time.Duration;
import java.util.Optional;

/**
 * The progress of a schedule, which only the registry's leader writes. Times are milliseconds since
 * 1970.
 *
 * @param serial that of its schedule
 * @param epoch the number of times that it was set back; each begins a new {@link MessageSeries}
 * @param since that of its schedule when the position last followed it
 * @param through the time up to which all due times are sent, skipped or missed
 * @param last the latest due time that was sent; 0 for none
 * @param failure the reason why the schedule cannot send; empty if it can
 */
record Position(long serial, long epoch, long since, long through, long last, String failure) {

    static final DefinitionKind KIND =
            new DefinitionKind(
                    "schedule-position",
                    (present, arriving) -> of(present).atLeast(of(arriving)).toBytes());

    /** The difference between times that is not yet taken for a wrong clock. */
    static final long SLACK = Duration.ofMinutes(5).toMillis();

    private static final int VERSION = 1;
    private static final int MAX_FAILURE_LENGTH = 300;

    static Position of(Definition definition) {
        return of(definition.value());
    }

    static Position of(byte[] bytes) {
        BinaryReader in = BinaryReader.record(bytes);
        int version = in.octet();
        if (version != VERSION) {
            throw UnknownFormat.of("schedule position", version);
        }
        return new Position(
                in.number(), in.number(), in.number(), in.number(), in.number(), in.text());
    }

    byte[] toBytes() {
        return BinaryWriter.record(
                out ->
                        out.octet(VERSION)
                                .number(serial)
                                .number(epoch)
                                .number(since)
                                .number(through)
                                .number(last)
                                .text(failure));
    }

    /** Returns the position of a schedule, given the one that was found under its name. */
    static Position of(StoredSchedule schedule, Optional<Position> found, long now) {
        long since = schedule.since();
        long start = since > now + SLACK ? now : since;
        Position old = found.filter(one -> one.serial == schedule.serial()).orElse(null);
        if (old == null) {
            return new Position(schedule.serial(), 0, since, start, 0, "");
        } else if (old.since == since) {
            return old;
        } else if (old.isAhead(now)) {
            return new Position(old.serial, old.epoch + 1, since, now, 0, "");
        }
        return new Position(
                old.serial, old.epoch, since, Math.max(old.through, start), old.last, "");
    }

    /** Returns the number of the series that its messages belong to. */
    long series() {
        return serial + epoch;
    }

    /** Returns whether a clock has shown a much later time before. */
    boolean isAhead(long now) {
        return through > now + SLACK;
    }

    /** Returns the further one of two positions; this one if they belong to different schedules. */
    Position atLeast(Position other) {
        boolean behind = other.epoch == epoch ? other.through > through : other.epoch > epoch;
        return other.serial == serial && behind ? other : this;
    }

    /** Returns the position after the due times up to a time were passed over. */
    Position passed(long time) {
        return new Position(serial, epoch, since, Math.max(through, time), last, failure);
    }

    Position sent(long due) {
        return new Position(
                serial, epoch, since, Math.max(through, due), Math.max(last, due), failure);
    }

    Position withFailure(String reason) {
        int length = Math.min(MAX_FAILURE_LENGTH, reason.codePointCount(0, reason.length()));
        return new Position(
                serial,
                epoch,
                since,
                through,
                last,
                reason.substring(0, reason.offsetByCodePoints(0, length)));
    }
}
