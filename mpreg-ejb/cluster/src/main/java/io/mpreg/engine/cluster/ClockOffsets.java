package io.mpreg.engine.cluster;

import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.time.Clock;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.form.Nothing;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The offsets of the other members' wall clocks, each measured once. No decision depends on them,
 * but timestamps and logs of such a node mislead people, so a large one is reported.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class ClockOffsets {
    private static final Logger LOG = System.getLogger(ClockOffsets.class.getName());
    private static final Duration MAX_ROUND_TRIP = Duration.ofSeconds(1);
    private static final MemberQuestion<Nothing, Long> TIME =
            MemberQuestion.of(
                            FrameType.CLOCK_TIME,
                            BodyCodec.NOTHING,
                            BodyCodec.<Long>binary(
                                    (millis, out) -> out.number(millis), BinaryReader::number))
                    .in(Lane.CONTROL)
                    .within(MAX_ROUND_TRIP);
    private static final long WARN_MILLIS = 5_000;

    private final Questions questions;
    private final Clock clock;
    private final Map<Member, OptionalLong> offsets = new ConcurrentHashMap<>();

    ClockOffsets(Questions questions, Clock clock) {
        this.questions = questions;
        this.clock = clock;
        questions.answer(TIME, Runnable::run, nothing -> clock.millis());
    }

    void add(Member member) {
        offsets.put(member, OptionalLong.empty());
    }

    void drop(Member member) {
        offsets.remove(member);
    }

    long millis(Member member) {
        return offsets.getOrDefault(member, OptionalLong.empty()).orElse(0);
    }

    /** Asks the members that have not been measured yet. */
    void measure() {
        offsets.forEach(
                (member, offset) -> {
                    if (offset.isEmpty()) {
                        measure(member);
                    }
                });
    }

    private void measure(Member member) {
        long start = clock.nanos();
        var unused =
                questions
                        .ask(member, TIME, Nothing.VALUE)
                        .thenAccept(
                                millis ->
                                        measured(
                                                member,
                                                millis,
                                                Duration.ofNanos(clock.nanos() - start)));
    }

    private void measured(Member member, long itsMillis, Duration roundTrip) {
        long offset = itsMillis + roundTrip.toMillis() / 2 - clock.millis();
        if (roundTrip.compareTo(MAX_ROUND_TRIP) <= 0
                && offsets.replace(member, OptionalLong.empty(), OptionalLong.of(offset))
                && Math.abs(offset) > WARN_MILLIS) {
            LOG.log(
                    Level.WARNING,
                    "MPREG: the clock of node '"
                            + LogText.of(member.node())
                            + "' is "
                            + Math.round(Math.abs(offset) / 1000.0)
                            + " s "
                            + (offset > 0 ? "ahead of" : "behind")
                            + " this node's. The cluster works, but timestamps will mislead; synchronize the clocks");
        }
    }
}
