package io.mpreg.api.cache;

import io.mpreg.api.MpregException;
import java.util.Map;

/**
 * The progress or result of a warm-up.
 *
 * @param keys the total number of keys
 * @param loaded the number of keys loaded
 * @param present the number of keys that had an entry or that another caller loaded
 * @param failures the error for each key that failed
 * @since 0.1
 */
public record WarmUp(int keys, int loaded, int present, Map<String, MpregException> failures) {
    public WarmUp {
        failures = Map.copyOf(failures);
    }

    /** Returns the number of finished keys, including failures. */
    public int done() {
        return loaded + present + failures.size();
    }
}
