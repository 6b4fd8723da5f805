package io.mpreg.wire.name;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The names that builds give to archives. */
class ArchiveNameTest {
    @ParameterizedTest
    @CsvSource({
        "shop-1.0, shop",
        "shop-2-SNAPSHOT, shop",
        "shop_v2.0.Final, shop",
        "shop-1.0-RC1, shop",
        "shop-1.0-M2, shop",
        "shop-1.0-20260101.120000-3, shop",
        "shop-1.0-4-gabcdef1-dirty, shop",
        "shop-1.0-checkout-SNAPSHOT, shop",
        "shop-1.0-admin, shop-admin",
        "shop-1.1-SNAPSHOT-eu-west2, shop-eu-west2",
        "shop-1.0-gateway, shop-gateway",
        "shop-2, shop-2",
        "1.0, 1.0"
    })
    void theVersionGoesAndAClassifierStays(String archive, String application) {
        assertThat(ArchiveName.withoutVersion(archive)).isEqualTo(application);
    }

    @Test
    void versionsCompareByTheirNumbers() {
        assertThat(List.of("shop", "shop-1.9", "shop-1.10", "shop-2.0"))
                .isSortedAccordingTo(ArchiveName.BY_VERSION);
    }
}
