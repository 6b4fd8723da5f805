package io.mpreg.engine.cache.operation;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.cache.CacheCheck;
import io.mpreg.api.cache.CacheStats;
import io.mpreg.api.cache.PeerWarmUp;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.api.cache.ScanPage;
import io.mpreg.engine.cache.region.Region;
import io.mpreg.engine.cache.region.RegionCounters;
import io.mpreg.engine.cache.spi.CacheSettings;
import io.mpreg.engine.cache.spi.KeyPattern;
import io.mpreg.engine.cache.spi.RegionDifferences.Difference;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Permissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * One caller's operations on a region as a whole.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
record RegionAdministration(
        CacheContext core,
        ClientContext context,
        String name,
        RegionRights rights,
        ChangeCause cause) {
    private static final System.Logger LOG = System.getLogger(RegionAdministration.class.getName());

    boolean configure(RegionSpec spec, boolean declared) {
        core.ensureOpen();
        rights.passGuard();
        CacheSettings.check(spec);
        if (core.regions().find(name) == null || !context.permissions().seesRegion(name)) {
            rights.administer("");
        }
        // The node's configuration goes before a declaration, also after the region's removal.
        boolean configured = declared && core.regions().settings().regions().containsKey(name);
        boolean created =
                core.regions()
                        .create(
                                name,
                                configured ? Optional.empty() : Optional.of(spec),
                                context.permissions());
        if (declared && mayRemove()) {
            core.regions().declare(name, spec);
        }
        if (created) {
            return true;
        }
        Map<String, Difference> differs = differences(spec, declared);
        // A remote client gets the differences in its reply.
        if (!differs.isEmpty() && context.caller().origin() != Caller.Origin.REMOTE) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "region ''{0}'' exists, with other settings than asked for: {1}",
                    name,
                    differs);
        }
        return false;
    }

    private boolean mayRemove() {
        Permissions permissions = context.permissions();
        return (rights.writes() && permissions.owns(core.regions().owner(name)))
                ? !permissions.isDenied(Action.ADMINISTER, name)
                : permissions.allows(Action.ADMINISTER, name);
    }

    Map<String, Difference> differences(RegionSpec asked, boolean declared) {
        Region region = core.regions().find(name);
        return region == null
                ? Map.of()
                : core.regions().settings().differences(region.spec(), asked, declared);
    }

    ScanPage scan(String pattern, int limit, Optional<String> cursor) {
        rights.listKeys();
        core.ensureOpen();
        if (limit < 1) {
            throw MpregRequestException.field("limit", "it must be at least 1, was " + limit);
        }
        KeyPattern keys = KeyPattern.of(pattern);
        Region region = core.regions().find(name);
        return region == null
                ? new ScanPage(List.of(), Optional.empty())
                : KeyScan.page(region, keys, limit, cursor);
    }

    CompletionStage<PeerWarmUp> warmFromPeers() {
        rights.invalidate();
        core.ensureOpen();
        Region region = core.regions().find(name);
        if (region == null || region.spec().mode() != RegionSpec.Mode.REPLICATED) {
            return CompletableFuture.failedFuture(
                    MpregRequestException.field(
                            "region",
                            "'"
                                    + name
                                    + "' is "
                                    + (region == null ? "not there" : region.spec().mode())
                                    + "; only a REPLICATED region can be fetched from other nodes,"
                                    + " so warm this one with a loader"));
        }
        return core.cluster().fetch(region);
    }

    CompletionStage<CacheCheck> check(boolean repair) {
        rights.listKeys();
        if (repair) {
            rights.invalidate();
        }
        core.ensureOpen();
        return core.cluster().check(name, repair);
    }

    long clear() {
        rights.invalidate();
        core.ensureOpen();
        Region region = core.regions().find(name);
        return region == null ? 0 : core.cascade().clear(region, cause.orCurrent());
    }

    boolean removeRegion() {
        rights.administer(core.regions().owner(name));
        core.ensureOpen();
        return core.cascade().removeRegion(name, cause.orCurrent());
    }

    CacheStats stats() {
        rights.inspect();
        core.ensureOpen();
        Region region = core.regions().find(name);
        if (region == null) {
            return RegionCounters.NOTHING;
        }
        region.cleanUp();
        core.cascade().processEvictions();
        return region.stats();
    }
}
