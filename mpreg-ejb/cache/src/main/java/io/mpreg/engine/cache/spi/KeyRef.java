package io.mpreg.engine.cache.spi;

import io.mpreg.api.cache.GuardedRegions;
import io.mpreg.wire.Sha256;
import java.nio.charset.StandardCharsets;

/**
 * A key together with its region; as text {@code region:key}. The text of a guarded key has its
 * digest instead, so it still identifies the key, and may go into errors and logs.
 */
public record KeyRef(String region, String key) {

    @Override
    public String toString() {
        return GuardedRegions.isGuarded(region)
                ? region + ":sha256=" + Sha256.hex(key.getBytes(StandardCharsets.UTF_8))
                : region + ':' + key;
    }
}
