package io.mpreg.engine.queue.replica;

import static io.mpreg.engine.queue.replica.ReplicaSteps.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.api.stream.StreamInfo;
import io.mpreg.api.stream.StreamMessage;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.engine.cluster.SeedRun;
import io.mpreg.history.QueueAudit;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A replicated stream under the random faults of a replicated queue, and the loss of its files. */
@Tag("slow")
class StreamReplicationSimulationTest {
    private static final int FAULTS = 6;
    private static final String PADDING = "x".repeat(400);

    @Test
    void anOffsetHoldsTheSameMessageOnEveryLaterLeader() {
        SeedRun.all(
                "replicated streams",
                6,
                (seed, report) -> {
                    try (ReplicaSteps lab =
                            new ReplicaSteps(seed, Map.of("mpreg.queue.replace-after", "12s"))) {
                        boolean trims = seed % 2 == 0;
                        StreamRun run = new StreamRun(lab, trims ? 128 << 10 : 1 << 30);
                        for (int i = 0; i < FAULTS; i++) {
                            if (lab.random.nextInt(8) == 0) {
                                run.loseStreamFiles();
                            } else {
                                run.strikeAny();
                            }
                        }
                        QueueAudit.Totals totals = run.finish();
                        for (String node : lab.group().nodes()) {
                            lab.lead(node);
                            run.readAll();
                        }
                        assertThat(run.conflicts).as("after %s", run.faults).isEmpty();
                        assertThat(List.of(trims ? 0 : totals.missing(), totals.back()))
                                .as("%s after %s", totals, run.faults)
                                .containsOnly(0L);
                        assertThat(totals.confirmed()).isPositive();
                        report.count("confirmed", totals.confirmed());
                        report.count("unconfirmed", totals.sent() - totals.confirmed());
                        report.count("redelivered", totals.redelivered());
                        report.count("trimmed", run.first);
                        report.count("terms", lab.group().term());
                    }
                });
    }

    private static final class StreamRun extends FaultRun {
        final List<String> conflicts = new ArrayList<>();
        private final TreeMap<Long, Integer> numbers = new TreeMap<>();
        private final Map<Integer, Long> offsets = new HashMap<>();
        long first;

        StreamRun(ReplicaSteps lab, long retainBytes) {
            super(lab, QueueSpec.builder(QUEUE).retainBytes(retainBytes));
            lab.queues("a").seek(QUEUE, "", StreamPosition.FIRST);
        }

        @Override
        QueueMessage message(int number) {
            return QueueMessage.of(number).header("padding", PADDING);
        }

        @Override
        void confirmed(int number, SendReceipt receipt) {
            super.confirmed(number, receipt);
            seen(receipt.offset().orElse(-1), number);
        }

        @Override
        void delivered(Delivery<Integer> delivery) {
            super.delivered(delivery);
            seen(delivery.offset().orElse(-1), delivery.body());
        }

        private void seen(long offset, int number) {
            int known = numbers.computeIfAbsent(offset, any -> number);
            long place = offsets.computeIfAbsent(number, any -> offset);
            if (offset < 0 || known != number || place != offset) {
                conflicts.add(
                        "message %d at %d: it was at %d, and there was message %d"
                                .formatted(number, offset, place, known));
            }
        }

        void loseStreamFiles() {
            lab.awaitHealth();
            String victim = lab.random.nextBoolean() ? lab.leader() : any();
            faults.add("LOSE_STREAM_FILES " + victim);
            lab.cutPower(victim);
            lab.disks().replicas.get(victim).loseStreams();
            load(lab.random.nextInt(2_000));
            repair();
            // The next fault meets the fetch.
            load(lab.random.nextInt(1_000));
        }

        void readAll() {
            QueueClient queues = lab.queues(lab.leader());
            StreamInfo info = queues.info(QUEUE).orElseThrow().stream().orElseThrow();
            assertThat(info.firstOffset()).isGreaterThanOrEqualTo(first);
            assertThat(info.nextOffset()).isGreaterThan(numbers.lastKey());
            assertThat(info.damagedFiles()).isEmpty();
            first = info.firstOffset();
            for (long offset = first; offset < info.nextOffset(); ) {
                List<StreamMessage> page =
                        queues.read(QUEUE, StreamPosition.offset(offset), 500).messages();
                assertThat(page).isNotEmpty();
                for (StreamMessage one : page) {
                    assertThat(one.offset()).isEqualTo(offset++);
                    seen(
                            one.offset(),
                            Integer.parseInt(
                                    new String(one.payload().bytes(), StandardCharsets.UTF_8)));
                }
            }
        }
    }
}
