package io.mpreg.engine.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class EntryPacerTest {
    private static final long MS = 1_000_000;

    private long now;
    private long index;

    private EntryPacer after(long roundTrip, long force) {
        EntryPacer pacer = new EntryPacer(() -> now, () -> force);
        commit(pacer, roundTrip);
        return pacer;
    }

    private void commit(EntryPacer pacer, long roundTrip) {
        pacer.proposed(++index, 1);
        now += roundTrip;
        pacer.committed(index);
    }

    @Test
    void writesGatherUntilTheCommitIfTheDiskIsMostOfTheRoundTrip() {
        assertThat(after(MS, MS / 10).delay()).isEqualTo(EntryPacer.UNTIL_COMMIT);
        assertThat(after(12 * MS, 10 * MS).delay()).isEqualTo(EntryPacer.UNTIL_COMMIT);
    }

    @Test
    void fromTheThirdEntryOnTheGapIsTwoForces() {
        EntryPacer pacer = after(40 * MS, 2 * MS);
        pacer.proposed(++index, 1);
        assertThat(pacer.delay()).isZero();
        pacer.proposed(++index, 1);
        assertThat(pacer.delay()).isEqualTo(4 * MS);
    }

    @Test
    void aDelayCountsAsDistanceOnceItHasLastedForASecond() {
        EntryPacer pacer = after(MS, 0);
        commit(pacer, 40 * MS);
        assertThat(pacer.isDistant()).isFalse();
        for (int i = 0; i < 30; i++) {
            commit(pacer, 40 * MS);
        }
        assertThat(pacer.isDistant()).isTrue();
    }

    @Test
    void entriesInFlightAreBoundedInNumberAndBytes() {
        EntryPacer pacer = after(40 * MS, 0);
        pacer.proposed(++index, 2 << 20);
        assertThat(pacer.hasRoom()).isFalse();
        pacer.committed(index);
        for (int i = 0; i < 32; i++) {
            assertThat(pacer.hasRoom()).isTrue();
            pacer.proposed(++index, 1);
        }
        assertThat(pacer.hasRoom()).isFalse();
    }

    @Test
    void busyNodesGetFewerEntries() {
        EntryPacer pacer = after(8 * MS, 0);
        commit(pacer, 20 * MS);
        pacer.proposed(++index, 1);
        assertThat(pacer.delay()).isEqualTo(24 * MS);
    }
}
