package io.mpreg.api.cache;

import java.util.List;
import java.util.Optional;

/**
 * A page of a region's keys.
 *
 * @param cursor the cursor for the next page; empty on the last page
 * @since 0.1
 */
public record ScanPage(List<String> keys, Optional<String> cursor) {
    public ScanPage {
        keys = List.copyOf(keys);
    }
}
