package io.mpreg.wire.cache;

import io.mpreg.wire.text.LogText;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The log of entries that a reader cannot decode and so takes for misses. Each region is logged
 * once.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class UnreadableEntries {

    private final System.Logger log;
    private final Set<String> logged = ConcurrentHashMap.newKeySet();

    public UnreadableEntries(System.Logger log) {
        this.log = log;
    }

    public void report(String region, String key, RuntimeException failure) {
        if (logged.add(region)) {
            log.log(
                    System.Logger.Level.WARNING,
                    "the entry of key ''{0}'' in region ''{1}'' cannot be read, so it counts as a miss; further ones are not logged: {2}",
                    LogText.of(key),
                    region,
                    LogText.of(failure).toString());
        }
    }
}
