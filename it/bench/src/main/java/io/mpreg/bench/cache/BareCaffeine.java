package io.mpreg.bench.cache;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.mpreg.api.Payload;
import io.mpreg.bench.peer.PeerFacts;
import java.util.Map;

/** Plain Caffeine. */
final class BareCaffeine implements CacheSubject {

    private final Cache<String, Payload> cache;

    BareCaffeine(int capacity) {
        cache = Caffeine.newBuilder().maximumSize(capacity).build();
    }

    @Override
    public Map<String, Object> describe(Map<String, Object> settings) {
        return PeerFacts.library(PeerFacts.versionOf(Caffeine.class)).with(settings);
    }

    @Override
    public long run(Access access, int from, int to) {
        long found = 0;
        for (int i = from; i < to; i++) {
            int pick = access.picks()[i];
            String key = access.keys()[pick];
            if (i % Access.WRITE_EVERY == 0) {
                cache.put(key, access.values()[pick]);
            } else {
                Payload value = cache.getIfPresent(key);
                if (value != null && value.size() > 0) {
                    found++;
                }
            }
        }
        return found;
    }
}
