package io.mpreg.engine.queue.spi;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Ulid;
import io.mpreg.wire.transaction.DeliveryStamp;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UnsettledSendsTest {
    private final UnsettledSends<Boolean> sends = new UnsettledSends<>(any -> {});
    private long ids;

    private DedupeKey.Stamped add(DeliveryStamp stamp) {
        DedupeKey.Stamped key = new DedupeKey.Stamped(stamp, new Ulid(-1, ++ids));
        sends.add(key, true);
        return key;
    }

    private static DeliveryStamp stamp(long source, long number) {
        return new DeliveryStamp(source, number, 0, 0, 0);
    }

    @Test
    void aSendStaysUntilItsOwnSourceSettlesItsDelivery() {
        Ulid settled = add(stamp(1, 10)).send();
        Ulid open = add(stamp(1, 11)).send();
        Ulid later = add(stamp(1, 13)).send();
        Ulid other = add(stamp(2, 10)).send();
        add(new DeliveryStamp(1, 14, 12, 11, 11));

        assertThat(sends.find(settled)).isNull();
        assertThat(List.of(open, later, other)).allMatch(id -> sends.find(id) != null);
    }

    @Test
    void aSourceThatIsForgottenStaysFenced() {
        for (int source = 0; source < 3 * UnsettledSends.MAX_SOURCES; source++) {
            add(stamp(source, 100 + source));
        }
        assertThat(sends.size()).isEqualTo(UnsettledSends.MAX_SOURCES);
        assertThat(sends.knows(5)).isFalse();
        long higher = sends.supersedes(stamp(5, 105)).orElseThrow();
        assertThat(sends.supersedes(stamp(5, higher + 1))).isEmpty();
    }

    @Test
    void aSourceThatSettlesNothingDisplacesOnlyItsOwnSends() {
        Ulid quiet = add(stamp(1, 1)).send();
        Ulid first = add(stamp(2, 1)).send();
        for (int i = 0; i < 2 * UnsettledSends.MAX_SENDS; i++) {
            add(stamp(2, 2 + i / 100));
        }
        assertThat(sends.size()).isLessThanOrEqualTo(UnsettledSends.MAX_SENDS);
        assertThat(sends.takeDisplaced()).isGreaterThan(UnsettledSends.MAX_SENDS);
        assertThat(sends.takeDisplaced()).isZero();
        assertThat(sends.find(first)).isNull();
        assertThat(sends.find(quiet)).isTrue();
    }

    @Test
    void refusedSendsLeaveOnlyTheirFence() {
        for (int number = 1; number <= 50; number++) {
            sends.withdraw(add(stamp(1, number)), true);
        }
        UnsettledSends<Boolean> copy = new UnsettledSends<>(any -> {});
        List<StoredMark> marks = sends.marks(0, any -> true);
        marks.forEach(mark -> copy.add((DedupeKey.Stamped) mark.key(), true));

        assertThat(marks).hasSize(1);
        assertThat(copy.find(new Ulid(-1, ids))).isNull();
        assertThat(copy.supersedes(stamp(1, 49))).hasValue(50);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void marksInAnyOrderLoseNoUnsettledSendAndNoFence(long seed) {
        Random random = new Random(seed);
        List<DedupeKey.Stamped> all = new ArrayList<>();
        for (int number = 20; number < 400; number++) {
            long open = number / 50 * 50L;
            all.add(add(new DeliveryStamp(random.nextInt(3), number, number - 10, open, open + 5)));
        }
        Collections.shuffle(all, random);
        UnsettledSends<Boolean> replayed = new UnsettledSends<>(any -> {});
        all.forEach(key -> replayed.add(key, true));

        assertThat(sends.size()).isBetween(10, 60);
        for (DedupeKey.Stamped key : all) {
            assertThat(sends.find(key.send()) == null || replayed.find(key.send()) != null)
                    .isTrue();
            assertThat(replayed.supersedes(key.stamp())).isEqualTo(sends.supersedes(key.stamp()));
        }
    }
}
