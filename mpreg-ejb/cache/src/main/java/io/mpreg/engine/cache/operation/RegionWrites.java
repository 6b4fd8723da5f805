package io.mpreg.engine.cache.operation;

import io.mpreg.api.Payload;
import io.mpreg.api.cache.AtomicOperation;
import io.mpreg.api.cache.AtomicResult;
import io.mpreg.api.cache.ChangeResult;
import io.mpreg.api.cache.EntryChange;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.api.cache.PutReceipt;
import io.mpreg.api.cache.StructureResult;
import io.mpreg.api.cache.StructureType;
import io.mpreg.engine.cache.region.Region;
import io.mpreg.engine.cache.region.RegionWriter;
import io.mpreg.engine.cache.spi.CacheNames;
import io.mpreg.engine.cache.spi.Invalidation;
import io.mpreg.engine.cache.spi.KeyRef;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.wire.cache.EntryOrigin;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One caller's puts, atomic updates and invalidations of a region.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class RegionWrites {
    private final CacheContext core;
    private final ClientContext context;
    private final RegionHandle handle;
    private final RegionRights rights;
    private final ChangeCause cause;
    private final String name;
    private final AtomicUpdates updates;

    RegionWrites(
            CacheContext core,
            ClientContext context,
            RegionHandle handle,
            RegionRights rights,
            ChangeCause cause) {
        this.core = core;
        this.context = context;
        this.handle = handle;
        this.rights = rights;
        this.cause = cause;
        this.name = handle.name();
        this.updates = new AtomicUpdates(core, context, cause);
    }

    PutReceipt put(String key, @Nullable Object value, PutOptions options) {
        core.ensureOpen();
        CacheNames.key(key);
        CacheNames.options(options);
        return store(key, context.encodeCounted(value), EntryOrigin.markPut(options, value));
    }

    private PutReceipt store(String key, Payload payload, PutOptions options) {
        if (options.ifAbsent() && atomicsBlock()) {
            updates.awaitJoin(handle.known());
            return updates.putIfAbsent(handle.obtain(), key, payload, options);
        }
        Region region = handle.obtain();
        RegionWriter.Written written =
                region.writer()
                        .put(key, payload, region.writer().attributes(options), options.ifAbsent());
        if (written.stored()) {
            core.events().written(written.entry(), cause.orCurrent());
            core.events().changes().wrote(written.entry(), cause);
        }
        core.cascade().processEvictions();
        return new PutReceipt(written.stored(), written.entry().version());
    }

    int putAll(Map<String, ?> values, PutOptions options) {
        rights.write();
        core.ensureOpen();
        CacheNames.options(options);
        // Validated first, so that one bad entry stores none.
        Map<String, Payload> encoded = new LinkedHashMap<>();
        values.forEach(
                (key, value) -> encoded.put(CacheNames.key(key), context.encodeCounted(value)));
        PutOptions marked = EntryOrigin.markPuts(options, values.values());
        int stored = 0;
        for (Map.Entry<String, Payload> entry : encoded.entrySet()) {
            stored += store(entry.getKey(), entry.getValue(), marked).stored() ? 1 : 0;
        }
        return stored;
    }

    boolean remove(String key) {
        rights.invalidate();
        core.ensureOpen();
        return core.cascade().remove(new KeyRef(name, CacheNames.key(key)), cause.orCurrent());
    }

    /** Carries out an invalidation and returns the number of entries dropped. */
    int invalidate(Invalidation invalidation) {
        rights.invalidate();
        core.ensureOpen();
        return core.cascade().invalidate(name, invalidation, cause.orCurrent());
    }

    int invalidateDependency(String key) {
        if (!context.permissions().isUnrestricted()) {
            CacheNames.inputs(name, key).stream()
                    .filter(input -> core.regions().find(input.region()) != null)
                    .forEach(
                            input ->
                                    context.permissions()
                                            .authorize(Action.CACHE_WRITE, input.region()));
        }
        return invalidate(Invalidation.dependency(key));
    }

    AtomicResult atomic(
            String key,
            AtomicOperation operation,
            @Nullable Object expected,
            @Nullable Object value,
            PutOptions created) {
        rights.read();
        core.ensureOpen();
        CacheNames.key(key);
        CacheNames.options(created);
        updates.awaitJoin(handle.known());
        return updates.atomic(handle.obtain(), key, operation, expected, value, created);
    }

    StructureResult structure(
            String key,
            StructureType type,
            String operation,
            Map<String, ?> arguments,
            PutOptions created) {
        core.ensureOpen();
        CacheNames.key(key);
        CacheNames.options(created);
        rights.structure(operation);
        if (!RegionRights.onlyReads(operation)) {
            updates.awaitJoin(handle.known());
        }
        return updates.structure(
                handle::obtain, handle.find(key), key, type, operation, arguments, created);
    }

    /** Starts a change, and returns the wait for its result. */
    Supplier<ChangeResult> begin(String key, EntryChange change) {
        rights.read();
        rights.write();
        core.ensureOpen();
        CacheNames.key(key);
        AtomicUpdates.check(change);
        updates.awaitJoin(handle.known());
        return updates.begin(handle.obtain(), key, change);
    }

    boolean touch(String key, Duration timeToLive) {
        rights.write();
        AtomicUpdates.checkLifetime("timeToLive", timeToLive);
        Region region = handle.find(key);
        boolean found = region != null && region.writer().touch(key, timeToLive);
        core.cascade().processEvictions();
        return found;
    }

    boolean atomicsBlock() {
        return updates.blocks(handle.known());
    }
}
