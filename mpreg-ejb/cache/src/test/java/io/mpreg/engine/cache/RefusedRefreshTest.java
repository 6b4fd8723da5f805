package io.mpreg.engine.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.CacheReservation;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.api.cache.RegionSpec;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A refresh with an invalid dependency stayed claimed, so the entry was never refreshed again. */
class RefusedRefreshTest {

    private static final PutOptions INVALID = PutOptions.NONE.dependsOn("");

    private final CacheFixture cache = new CacheFixture();
    private final CacheClient region = cache.client("r");

    private void putOldEntry() {
        region.configure(RegionSpec.defaults().refreshAfter(Duration.ofSeconds(1)));
        region.put("k", 1);
        cache.time.advance(Duration.ofSeconds(2));
    }

    @Test
    void aRefusedReservationAllowsAnotherRefresh() {
        putOldEntry();
        assertThatThrownBy(() -> region.getOrReserve("k", INVALID))
                .isInstanceOf(MpregRequestException.class);

        assertThat(region.getOrReserve("k", PutOptions.NONE).reservation()).isPresent();
    }

    @Test
    void aRefusedValueAllowsAnotherRefresh() {
        putOldEntry();
        try (CacheReservation reservation =
                region.getOrReserve("k", PutOptions.NONE).reservation().orElseThrow()) {
            assertThatThrownBy(() -> reservation.keep(2, INVALID))
                    .isInstanceOf(MpregRequestException.class);
        }

        assertThat(region.getOrReserve("k", PutOptions.NONE).reservation()).isPresent();
    }
}
