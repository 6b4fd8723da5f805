package io.mpreg.engine.cache.operation;

import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.Value;
import io.mpreg.api.cache.CacheLoader;
import io.mpreg.api.cache.CacheLookup;
import io.mpreg.api.cache.CacheReservation;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.engine.cache.region.Region;
import io.mpreg.engine.cache.store.RegionEntry;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.wire.cache.EntryOrigin;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One caller's loads and reservations, which follow a read that has found no entry or an old one.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class RegionLoads {
    private final CacheContext core;
    private final ClientContext context;
    private final RegionHandle handle;
    private final RegionRights rights;
    private final ChangeCause cause;
    private final DecodedValues decoded;

    RegionLoads(
            CacheContext core,
            ClientContext context,
            RegionHandle handle,
            RegionRights rights,
            ChangeCause cause,
            DecodedValues decoded) {
        this.decoded = decoded;
        this.core = core;
        this.context = context;
        this.handle = handle;
        this.rights = rights;
        this.cause = cause;
    }

    /** Returns the key under which a reader of that origin finds or stores its value. */
    String keyFor(String key, String origin) {
        Region region = EntryOrigin.hasCall(origin) ? handle.known() : null;
        return region == null ? key : core.loader().keyOfCall(region, key, origin);
    }

    /** Loads a value that is missing. */
    <T> @Nullable T load(String key, Class<T> type, CacheLoader<T> loader, PutOptions options) {
        try {
            return core.loader().load(request(key, type, loader, options));
        } finally {
            core.cascade().processEvictions();
        }
    }

    /** Loads an entry again in the background, if that is due. */
    <T> void refresh(
            String key,
            Class<T> type,
            CacheLoader<T> loader,
            PutOptions options,
            RegionEntry entry) {
        if (beginRefresh(entry)) {
            core.loader().refresh(request(key, type, loader, options), entry);
        }
    }

    private boolean beginRefresh(RegionEntry entry) {
        return Region.of(entry).needsRefresh(entry) && rights.writes() && entry.beginRefresh();
    }

    /** Returns the entry that was read, with a reservation if it is missing or old. */
    CacheLookup lookup(String key, PutOptions options, @Nullable RegionEntry entry) {
        if (entry != null) {
            boolean old = beginRefresh(entry);
            return new CacheLookup(
                    Optional.of(value(entry.value())),
                    old ? Optional.of(reserve(key, options, entry)) : Optional.empty());
        }
        CacheReservation reservation = reserve(key, options, null);
        // The key may have been written between the miss and the reservation.
        RegionEntry present = handle.obtain().peek(key, EntryOrigin.in(options.tags()));
        if (present != null) {
            reservation.close();
        }
        return new CacheLookup(
                Optional.ofNullable(present).map(found -> value(found.value())),
                present == null ? Optional.of(reservation) : Optional.empty());
    }

    private CacheReservation reserve(String key, PutOptions options, @Nullable RegionEntry old) {
        try {
            return new ClientReservation(
                    core.loader()
                            .reserveDetached(handle.obtain(), key, options, cause.orCurrent(), old),
                    core.cascade(),
                    context);
        } catch (MpregException refused) {
            if (old != null) {
                old.endRefresh();
            }
            throw refused;
        }
    }

    private <T> EntryLoader.Request<T> request(
            String key, Class<T> type, CacheLoader<T> loader, PutOptions options) {
        return new EntryLoader.Request<>(
                handle.obtain(),
                key,
                type,
                loader,
                EntryOrigin.markLoad(options, type),
                context,
                cause.orCurrent());
    }

    private Value value(Payload payload) {
        return new Value(payload, decoded);
    }
}
