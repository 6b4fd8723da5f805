package io.mpreg.engine.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.cluster.SimulatedMembers.Incarnation;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.Member;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Links and catalog under random faults. The invariants are checked at every frame and step. */
@Tag("slow")
class MembershipSimulationTest {
    private static final FrameType NUMBERED = FrameType.TOPIC_BACKLOG;

    @Test
    void framesKeepTheirOrderLossesAreReportedAndCatalogsConverge() {
        assertThat(
                        SeedRun.all("membership", (seed, report) -> new Run(seed, report).run())
                                .get("frames"))
                .isPositive();
    }

    private static final class Run {
        private final SplittableRandom random;
        private final SeedRun report;
        private final SimulatedMembers members;
        private final SimulatedNetwork network;
        private final int size;
        private final Set<String> paused = new TreeSet<>();
        private final Map<List<Member>, Long> sent = new HashMap<>();

        /** The last number from one member to another; negated once a loss was reported. */
        private final Map<List<Member>, Long> received = new HashMap<>();

        Run(long seed, SeedRun report) {
            this.report = report;
            random = new SplittableRandom(seed);
            size = 3 + random.nextInt(random.nextInt(20) == 0 ? 18 : 5);
            members = new SimulatedMembers(seed, size);
            network = members.network;
            members.running.values().forEach(this::observe);
        }

        void run() {
            network.loss(random.nextInt(3) * 0.1);
            for (int step = 0; step < 150; step++) {
                String node = anyNode();
                if (random.nextInt(8) == 0) {
                    report.count(fault(node), 1);
                } else if (members.running.containsKey(node) && !paused.contains(node)) {
                    work(members.running.get(node));
                }
                members.advance(random.nextBoolean() ? random.nextInt(8) : random.nextInt(800));
                for (Incarnation process : members.running.values()) {
                    assertThat(process.cluster.members().containsAll(process.watched.keySet()))
                            .as("entries leave with their owner")
                            .isTrue();
                }
            }
            heal();
            report.max("slowest agreement after healing, ms", members.converge());
            for (Incarnation process : members.running.values()) {
                assertThat(process.metric("failedFrames")).isZero();
                report.count("repairs", process.metric("catalogRepairs"));
                network.kill(process.self().node());
                process.cluster.close();
                assertThat(process.memory.used()).isZero();
            }
        }

        private String anyNode() {
            return "n" + random.nextInt(size);
        }

        private void heal() {
            network.intercept((from, to, message) -> message);
            network.heal();
            paused.forEach(network::resume);
            paused.clear();
        }

        private String fault(String node) {
            switch (members.running.containsKey(node) ? random.nextInt(9) : 0) {
                case 0 -> {
                    paused.remove(node);
                    observe(
                            members.start(
                                    network.group(node)
                                            .clockOffset(
                                                    Duration.ofMillis(
                                                            random.nextInt(-2_000, 2_000)))));
                    return "restarts";
                }
                case 1 -> {
                    network.kill(node);
                    members.running.remove(node);
                    return "kills";
                }
                case 2 -> {
                    network.isolate(node);
                    return "cuts";
                }
                case 3 -> {
                    network.cutOneWay(node, anyNode());
                    return "one-way cuts";
                }
                case 4 -> {
                    network.pause(node);
                    paused.add(node);
                    return "pauses";
                }
                case 5 -> {
                    network.intercept(
                            (from, to, message) -> random.nextInt(5) == 0 ? null : message);
                    return "periods of lost batches";
                }
                default -> {
                    heal();
                    return "heals";
                }
            }
        }

        private void work(Incarnation process) {
            String key = "k" + random.nextInt(6);
            if (random.nextInt(3) == 0) {
                process.remove(key);
            } else {
                process.put(key, "v" + random.nextInt(3));
            }
            for (Member to : process.cluster.members()) {
                long number = sent.merge(List.of(process.self(), to), 1L, Long::sum);
                int length = random.nextInt(100) == 0 ? 130_000 : 20;
                process.cluster.sendBestEffort(
                        to,
                        Lane.MESSAGES,
                        NUMBERED,
                        ByteBuffer.allocate(length)
                                .putLong(number)
                                .putLong(process.cluster.clock().next())
                                .putInt(length)
                                .array());
            }
        }

        /* A failed assertion is an Error, so it passes the cluster's guards and ends the run. */
        private void observe(Incarnation process) {
            process.cluster.onLost(
                    from ->
                            received.computeIfPresent(
                                    List.of(from, process.self()),
                                    (pair, last) -> -Math.abs(last)));
            process.cluster.onFrame(
                    NUMBERED,
                    (from, bytes, at, length) -> {
                        ByteBuffer in = ByteBuffer.wrap(bytes, at, length);
                        long number = in.getLong();
                        Long last = received.put(List.of(from, process.self()), number);
                        if (last != null && last > 0) {
                            assertThat(number)
                                    .as("no gap without a reported loss")
                                    .isEqualTo(last + 1);
                        } else if (last != null) {
                            assertThat(number).as("no frame twice").isGreaterThan(-last);
                        }
                        assertThat(process.cluster.clock().next()).isGreaterThan(in.getLong());
                        assertThat(in.getInt()).isEqualTo(length);
                        report.count("frames", 1);
                    });
        }
    }
}
