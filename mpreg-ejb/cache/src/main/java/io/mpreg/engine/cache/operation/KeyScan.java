package io.mpreg.engine.cache.operation;

import io.mpreg.api.cache.ScanPage;
import io.mpreg.engine.cache.region.Region;
import io.mpreg.engine.cache.spi.KeyPattern;
import io.mpreg.engine.cache.store.RegionEntry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;

/**
 * Pages through the keys of a region in sorted order; the cursor is the last key of a page. A key
 * that exists throughout the scan appears exactly once.
 */
final class KeyScan {

    private KeyScan() {}

    static ScanPage page(Region region, KeyPattern pattern, int limit, Optional<String> cursor) {
        String after = cursor.orElse("");
        PriorityQueue<String> first = new PriorityQueue<>(Comparator.reverseOrder());
        boolean more = false;
        for (RegionEntry entry : region.entries()) {
            String key = entry.key();
            if (key.compareTo(after) <= 0 || entry.orphaned()) {
                continue;
            }
            boolean full = first.size() == limit;
            if (full && key.compareTo(first.peek()) > 0) {
                more = more || pattern.matches(key);
            } else if (pattern.matches(key)) {
                first.add(key);
                if (full) {
                    first.remove();
                    more = true;
                }
            }
        }
        List<String> keys = new ArrayList<>(first);
        Collections.sort(keys);
        return new ScanPage(keys, more ? Optional.of(keys.get(keys.size() - 1)) : Optional.empty());
    }
}
