package io.mpreg.engine.queue.replica;

import static io.mpreg.engine.queue.replica.DepositedSends.MAX_GENERATION;
import static io.mpreg.engine.queue.replica.DepositedSends.MIN_GENERATION;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.queue.QueueSettings;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.store.RecordFormats;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DepositedSendsTest {
    private static final long HOUR = 3_600_000;

    private final SplittableRandom random = new SplittableRandom(1);
    private DepositedSends sends = new DepositedSends();
    private long time;

    private void send(int messages, long millis) {
        for (int i = 0; i < messages; i++) {
            sends.add(
                    random.nextLong() >>> 1, StreamStates.NO_OFFSET, time + i * millis / messages);
        }
        time += millis;
    }

    private void restart() {
        sends = DepositedSends.read(BinaryReader.record(BinaryWriter.record(sends::write)));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, MIN_GENERATION - 1, MIN_GENERATION + 13, MIN_GENERATION + 14})
    void aMessageOutlastsASlowTakeoverAnAbsenceAndABurst(int before) {
        send(before, before * 1_000L);
        sends.add(0, 17, time);
        send(16_384, HOUR);
        restart();
        time += HOUR;
        send(300_000, 10_000);
        assertThat(sends.find(0)).hasValue(17);
        assertThat(sends.find(1)).isEmpty();
    }

    @Test
    void theImageOfAGroupHasThem() {
        QueueSettings settings = QueueEngineSettings.defaults().queue();
        byte[] queue =
                RecordFormats.bytes(
                        new StoredQueue(1, "q", settings, false, List.of(), List.of(), ""));
        Consumer<BinaryWriter> deposited =
                out ->
                        out.octet(CommandBatch.KEEP_REPEATS)
                                .octet(CommandBatch.REPEAT)
                                .number(1)
                                .number(0);
        ReplicatedState state = new ReplicatedState();
        apply(state, out -> out.octet(CommandBatch.DEFINE).sized(queue));
        assertThat(apply(state, deposited).isRepeat(0)).isFalse();
        for (int i = 0; i < OriginSends.WINDOW; i++) {
            apply(state, out -> out.octet(CommandBatch.PUT).number(1).number(time));
        }
        assertThat(apply(ReplicatedState.of(state.toImage()), deposited).isRepeat(0)).isTrue();
    }

    private AppliedSends apply(ReplicatedState state, Consumer<BinaryWriter> command) {
        time++;
        byte[] entry =
                BinaryWriter.record(
                        out -> {
                            command.accept(out.number(time).octet(CommandBatch.ORIGIN).text("a"));
                            out.octet(CommandBatch.END);
                        });
        return state.apply(time, entry, StreamStates.Changes.IGNORED);
    }

    @Test
    void theHeapIsBoundedAndShrinksAfterABurst() {
        sends.add(0, 17, time);
        send(4 * MAX_GENERATION - 1, 0);
        assertThat(sends.heapBytes()).isLessThanOrEqualTo(16 << 20);
        assertThat(sends.find(0)).isEmpty();
        send(3 * MIN_GENERATION, HOUR);
        assertThat(sends.heapBytes()).isLessThanOrEqualTo(1 << 20);
    }

    @Test
    void aReplicaFromASnapshotForgetsAtTheSameMessage() {
        sends.add(0, StreamStates.NO_OFFSET, time);
        send(2 * MIN_GENERATION + 20, 24 * HOUR);
        DepositedSends original = sends;
        restart();
        assertThat(sends.find(0)).hasValue(StreamStates.NO_OFFSET);
        for (int i = 1; original.find(0).isPresent(); i++) {
            original.add(i, i, time + 10L * i);
            sends.add(i, i, time + 10L * i);
            assertThat(sends.find(0)).isEqualTo(original.find(0));
        }
    }
}
