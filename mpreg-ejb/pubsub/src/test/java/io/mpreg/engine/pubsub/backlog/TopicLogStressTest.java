package io.mpreg.engine.pubsub.backlog;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.Payload;
import io.mpreg.api.Priority;
import io.mpreg.api.Ulid;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.Provenance;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.topic.TopicName;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class TopicLogStressTest {

    private static final long SEED = 4_711;
    private static final int MESSAGES = 200_000;

    @Test
    void holdsWhatAQueueWouldHold() {
        Random random = new Random(SEED);
        TopicLog log = new TopicLog();
        Deque<BacklogEntry> model = new ArrayDeque<>();
        for (int i = 0; i < 20_000; i++) {
            if (random.nextInt(5) < (i / 2_000 % 2 == 0 ? 3 : 2)) {
                BacklogEntry kept = kept(i);
                log.add(kept);
                model.addLast(kept);
            } else if (!model.isEmpty()) {
                assertThat(log.removeOldest()).isEqualTo(model.removeFirst().bytes);
            }
            assertThat(log.size()).as("seed " + SEED).isEqualTo(model.size());
            assertThat(log.newest()).as("seed " + SEED).isSameAs(model.peekLast());
            if (i % 100 == 0) {
                List<BacklogEntry> all = new ArrayList<>();
                log.copyTo(all);
                assertThat(all).as("seed " + SEED).containsExactlyElementsOf(model);
            }
        }
    }

    /** A message that was present during the whole read appears once. */
    @Test
    void aReaderSeesEachMessageOnce() {
        TopicLog log = new TopicLog();
        AtomicLong added = new AtomicLong();
        AtomicLong removed = new AtomicLong();
        CompletableFuture<Void> writer =
                CompletableFuture.runAsync(
                        () -> {
                            for (int i = 0; i < MESSAGES; i++) {
                                log.add(kept(i));
                                added.set(i + 1);
                                if (log.size() > 1 + i / 2_000) {
                                    removed.incrementAndGet();
                                    log.removeOldest();
                                }
                            }
                        });
        while (!writer.isDone()) {
            long before = added.get();
            List<BacklogEntry> seen = new ArrayList<>();
            log.copyTo(seen);
            long gone = removed.get();
            List<Long> orders =
                    seen.stream()
                            .map(kept -> kept.order)
                            .filter(order -> order >= gone && order < before)
                            .sorted()
                            .toList();
            for (int i = 0; i < orders.size(); i++) {
                assertThat(orders.get(i)).isEqualTo(gone + i);
            }
            assertThat((long) orders.size()).isEqualTo(Math.max(0, before - gone));
            List<Long> past =
                    seen.stream().map(kept -> kept.order).filter(order -> order < before).toList();
            for (int i = 0; i < past.size(); i++) {
                assertThat(past.get(i)).as("without a gap").isEqualTo(before - past.size() + i);
            }
            assertThat(seen).doesNotHaveDuplicates();
        }
        writer.join();
    }

    /** A concurrent removal hides only the oldest messages from a reader. */
    @Test
    void aReaderThatIsOvertakenSeesNoGap() {
        for (int pause = 1; pause < 50; pause++) {
            TopicLog log = new TopicLog();
            for (int i = 0; i < 50; i++) {
                log.add(kept(i));
            }
            int stop = pause;
            int[] next = {50};
            List<BacklogEntry> seen =
                    new ArrayList<>() {
                        private static final long serialVersionUID = 1L;

                        @Override
                        public boolean add(BacklogEntry kept) {
                            for (int i = 0; size() == stop && i < 37; i++) {
                                log.add(kept(next[0]++));
                                log.removeOldest();
                            }
                            return super.add(kept);
                        }
                    };
            log.copyTo(seen);
            List<Long> past =
                    seen.stream().map(kept -> kept.order).filter(order -> order < 50).toList();
            assertThat(past).as("overtaken after " + pause).isNotEmpty();
            for (int i = 0; i < past.size(); i++) {
                assertThat(past.get(i)).as("after " + pause).isEqualTo(50L - past.size() + i);
            }
        }
    }

    private static BacklogEntry kept(int number) {
        return new BacklogEntry(
                new UnifiedMessage(
                        new Ulid(0, number),
                        TopicName.of("a"),
                        MessageKind.PUBSUB,
                        Guarantee.FIRE_AND_FORGET,
                        Priority.NORMAL,
                        Payload.NULL,
                        Headers.NONE,
                        Provenance.local(MpregSystem.PUBSUB, "c"),
                        number,
                        UnifiedMessage.NO_DEADLINE),
                number);
    }
}
