package io.mpreg.sample.desk;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LedgerTest {
    private final Ledger ledger = new Ledger();

    @Test
    void onlyANewEpochForgetsTheEarthquakesAndNoneForgetsTheAlerts() {
        receive(3, "a");
        receive(3, "b");
        ledger.alertSent("b");
        assertThat(ledger.size()).isEqualTo(2);

        receive(7, "a");
        assertThat(ledger.has("b")).isFalse();

        receive(3, "c");
        receive(7, "b");
        assertThat(ledger.size()).isEqualTo(3);
        assertThat(ledger.rebuilds()).isEqualTo(1);
        assertThat(ledger.hasAlerted("b")).isTrue();
    }

    @Test
    void aRedrivenEarthquakeJoinsTheOthers() {
        receive(3, "a");
        receive(0, "b");
        assertThat(ledger.size()).isEqualTo(2);
        assertThat(ledger.rebuilds()).isZero();
    }

    private void receive(long epoch, String id) {
        ledger.turnTo(epoch);
        Quake quake = new Quake(id, "ci", 1, "here", 0, 0, 0, 0);
        ledger.enter(
                new EnrichedQuake(
                        quake,
                        new NearestAirport("LAX", "Los Angeles", 1),
                        1,
                        Severity.of(1, 1, 1)),
                id);
    }
}
