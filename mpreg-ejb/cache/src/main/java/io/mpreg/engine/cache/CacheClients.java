package io.mpreg.engine.cache;

import io.mpreg.api.cache.CacheClient;
import io.mpreg.engine.cache.operation.RegionClient;
import io.mpreg.engine.gate.ClientContext;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The region clients of one caller. Each is created once, so a lookup by name is cheap.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class CacheClients {

    /** The limit of cached clients. Further regions get a new client on every lookup. */
    private static final int MAX_CLIENTS = 1000;

    private final CacheEngine engine;
    private final ClientContext context;
    private final ConcurrentHashMap<String, RegionClient> regions = new ConcurrentHashMap<>();

    private volatile @Nullable RegionClient last;

    CacheClients(CacheEngine engine, ClientContext context) {
        this.engine = engine;
        this.context = context;
    }

    /**
     * Returns the client of a region. The first write creates the region.
     *
     * @throws io.mpreg.api.MpregRequestException if the name is not valid
     */
    @SuppressWarnings("ReferenceEquality") // a shortcut: an equal instance takes the general path
    public CacheClient region(String name) {
        RegionClient latest = last;
        // Callers usually pass the same string constant.
        if (latest != null && latest.region() == name) {
            return latest;
        }
        RegionClient known = regions.get(name);
        if (known != null) {
            last = known;
            return known;
        }
        RegionClient fresh = engine.open(context, name, Optional.empty());
        if (regions.size() < MAX_CLIENTS) {
            regions.put(name, fresh);
        }
        return fresh;
    }

    /** Returns the client of a region for requests that share a correlation id. */
    public CacheClient region(String name, Optional<String> correlation) {
        return correlation.isEmpty() ? region(name) : engine.client(context, name, correlation);
    }
}
