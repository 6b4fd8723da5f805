package io.mpreg.test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mpreg.api.MpregClient;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.schedule.ScheduleSpec;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.queue.MemoryStore;
import io.mpreg.engine.system.NodeStores;
import io.mpreg.engine.time.Timers;
import io.mpreg.engine.time.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The pace of upkeep on virtual time. */
class IdleTimersTest {
    private static final long SECOND = 1_000_000_000;

    private final VirtualTime time = new VirtualTime();
    private final IdleTimers timers = new IdleTimers(time);
    private final List<Long> rounds = new ArrayList<>();

    private void upkeepEachSecond(Timers of) {
        of.upkeep(
                Duration.ofSeconds(1),
                () -> {
                    rounds.add(time.nanos());
                    upkeepEachSecond(of);
                });
    }

    @Test
    void idleDaysHaveFewRoundsAndNoneIsLateByMoreThanAHundredth() {
        upkeepEachSecond(timers);
        time.advance(Duration.ofDays(3));

        assertTrue(rounds.size() < 1_000, rounds.size() + " rounds");
        for (int i = 1; i < rounds.size(); i++) {
            long before = rounds.get(i - 1);
            assertEquals(Math.max(SECOND, before / 100), rounds.get(i) - before);
        }
    }

    @Test
    void anotherTimerBringsTheUsualPaceBack() {
        upkeepEachSecond(timers);
        timers.schedule(Duration.ofDays(1), rounds::clear);
        time.advance(Duration.ofDays(1).plusSeconds(2));

        assertEquals(List.of(86_400 * SECOND, 86_401 * SECOND, 86_402 * SECOND), rounds);
    }

    @Test
    void anHourlyScheduleCostsFewRoundsAndIsNeverLate() {
        try (VirtualPlatform platform = new VirtualPlatform();
                LocalNode node =
                        LocalNode.start(
                                new GivenKeys(Map.of()).node(),
                                platform.platform(),
                                new NodeStores(new MemoryStore()))) {
            MpregClient mpreg = node.client("test", Codecs.plain(), Runnable::run);
            mpreg.schedules().put(ScheduleSpec.of("hourly").cron("0 * * * *").queue("ticks"));
            upkeepEachSecond(platform.platform().timers());
            platform.advance(Duration.ofDays(2));
            assertEquals(
                    48,
                    mpreg.queues().browse("ticks", 100).stream()
                            .filter(tick -> tick.timestamp().toEpochMilli() % 3_600_000 == 0)
                            .count());
            assertTrue(rounds.size() < 5_000, rounds.size() + " rounds");
        }
    }

    @Test
    void aNodeHasNoOtherTimerThatKeepsItBusy() {
        try (VirtualPlatform platform = new VirtualPlatform();
                LocalNode node =
                        LocalNode.start(
                                new GivenKeys(Map.of()).node(),
                                platform.platform(),
                                new NodeStores(new MemoryStore()))) {
            upkeepEachSecond(platform.platform().timers());
            platform.advance(Duration.ofDays(3));

            assertTrue(node.isReady());
            assertTrue(rounds.size() < 2_000, rounds.size() + " rounds");
        }
    }
}
