package io.mpreg.engine.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregSystem;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.topic.TopicName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class EventRingStressTest {

    private static final int WRITERS = 4;
    private static final int EVENTS = 50_000;
    private static final TopicName TOPIC = TopicName.of("a");

    @Test
    void readersNeverSeeHalfAnEventNorDisorder() throws Exception {
        EventRing ring = new EventRing(1_000, 1L << 30, Clock.system());
        List<FutureTask<Void>> writers = new ArrayList<>();
        for (int w = 0; w < WRITERS; w++) {
            int writer = w;
            FutureTask<Void> task = new FutureTask<>(() -> write(ring, writer), null);
            writers.add(task);
            new Thread(task).start();
        }
        boolean alive = true;
        while (alive) {
            alive = !writers.stream().allMatch(FutureTask::isDone);
            check(ring.select(event -> true));
        }
        for (FutureTask<Void> task : writers) {
            task.get();
        }
        check(ring.select(event -> true));
        // A writer that finds another at work in its slot takes the next number, and leaves a gap.
        assertThat(ring.total()).isGreaterThanOrEqualTo((long) WRITERS * EVENTS);

        write(ring, WRITERS);
        List<RecordedEvent> last = ring.select(event -> true);
        assertThat(last).hasSize(1_000);
        assertThat(ring.bytes()).isEqualTo(last.stream().mapToLong(RecordedEvent::bytes).sum());
    }

    @Test
    void runsAndEventsShareARing() throws Exception {
        EventRing ring = new EventRing(1_000, 1L << 30, Clock.system());
        List<FutureTask<Void>> writers = new ArrayList<>();
        for (int w = 0; w < WRITERS; w++) {
            int writer = w;
            FutureTask<Void> task = new FutureTask<>(() -> writeRuns(ring, writer), null);
            writers.add(task);
            new Thread(task).start();
        }
        boolean alive = true;
        while (alive) {
            alive = !writers.stream().allMatch(FutureTask::isDone);
            check(ring.select(event -> true));
        }
        for (FutureTask<Void> task : writers) {
            task.get();
        }
        List<RecordedEvent> last = ring.select(event -> true);
        check(last);
        assertThat(last).hasSizeBetween(1, 1_000);
        assertThat(last.get(0).sequence()).isGreaterThanOrEqualTo(ring.total() - 1_000);
    }

    @Test
    void theEventOfAWriterThatHasStalledForALapIsNotShown() {
        EventRing ring = new EventRing(1_000, 1L << 30, Clock.system());
        long stalled = ring.reserve(1);
        for (int i = 0; i < 40; i++) {
            ring.put(ring.reserve(30), new EventChunk("x", MpregSystem.RPC, Map.of(), 30), i);
        }
        ring.put(
                stalled,
                new Event("a", "a", "x", MpregSystem.RPC, null, null, 0, true, Map.of()),
                0);

        assertThat(ring.select(event -> true)).isEmpty();
    }

    private static void writeRuns(EventRing ring, int writer) {
        Random random = new Random(writer);
        int i = 0;
        while (i < EVENTS) {
            int count = 1 + random.nextInt(30);
            EventChunk run = new EventChunk("x", MpregSystem.RPC, Map.of(), count);
            ring.put(ring.reserve(count), run, i);
            int filled = random.nextInt(count + 1);
            for (int j = 0; j < filled; j++) {
                String id = writer + ":" + i;
                run.add(id, id, TOPIC, i, i);
                i++;
            }
            String id = writer + ":" + i;
            ring.add(new Event(id, id, "x", MpregSystem.RPC, null, null, i, true, Map.of()));
            i++;
        }
    }

    private static void write(EventRing ring, int writer) {
        for (int i = 0; i < EVENTS; i++) {
            String id = writer + ":" + i;
            ring.add(
                    new Event(id, id, "x", MpregSystem.RPC, null, null, i, true, Map.of("id", id)));
        }
    }

    private static void check(List<RecordedEvent> events) {
        Map<String, Long> before = new HashMap<>();
        long sequence = -1;
        for (RecordedEvent noted : events) {
            Event event = noted.event();
            String id = event.trackingId().toString();
            assertThat(event.details().getOrDefault("id", id)).isEqualTo(id);
            assertThat(id).endsWith(":" + event.latencyNanos());
            assertThat(noted.sequence()).isGreaterThan(sequence);
            sequence = noted.sequence();
            Long earlier = before.put(id.substring(0, 1), event.latencyNanos());
            assertThat(earlier == null ? -1 : earlier).isLessThan(event.latencyNanos());
        }
    }
}
