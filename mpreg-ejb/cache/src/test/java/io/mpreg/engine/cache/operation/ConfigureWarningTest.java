package io.mpreg.engine.cache.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.engine.cache.CacheFixture;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.junit.jupiter.api.Test;

/** Settings that an existing region ignores are logged. */
class ConfigureWarningTest {
    @Test
    void aDeclarationReportsAChosenDefaultAndAppliesAfterARemoval() {
        CacheClient cache = new CacheFixture().client("r");
        cache.configure(RegionSpec.defaults().mode(RegionSpec.Mode.LOCAL));
        List<String> lines = new ArrayList<>();
        Logger log = Logger.getLogger(RegionAdministration.class.getName());
        log.setFilter(line -> lines.add(new SimpleFormatter().formatMessage(line)));
        try {
            cache.declare(
                    RegionSpec.defaults()
                            .mode(RegionSpec.Mode.INVALIDATION)
                            .timeToLive(Duration.ofSeconds(9)));
        } finally {
            log.setFilter(null);
        }
        assertThat(lines)
                .singleElement()
                .asString()
                .contains("has=LOCAL", "asked=INVALIDATION", "timeToLive");

        cache.removeRegion();
        cache.put("k", 1);

        assertThat(cache.entry("k").orElseThrow().metadata().timeLeft())
                .contains(Duration.ofSeconds(9));
    }

    @Test
    void onlyOtherSettingsAreLogged() {
        CacheClient cache = new CacheFixture().client("r");
        cache.put("k", 1);
        List<String> lines = new ArrayList<>();
        Logger log = Logger.getLogger(RegionAdministration.class.getName());
        log.setFilter(line -> lines.add(new SimpleFormatter().formatMessage(line)));
        try {
            assertThat(cache.configure(RegionSpec.defaults())).isFalse();
            assertThat(cache.configure(RegionSpec.defaults().maxEntries(5))).isFalse();
        } finally {
            log.setFilter(null);
        }
        assertThat(lines)
                .singleElement()
                .asString()
                .contains("'r'", "maxEntries", "has=10000", "asked=5");
    }
}
