package io.mpreg.engine.rpc.cluster;

import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.gate.CallRights;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.rpc.provider.FunctionDescriptor;
import io.mpreg.engine.rpc.provider.Provider;
import io.mpreg.engine.rpc.provider.Providers;
import io.mpreg.engine.rpc.spi.RpcHost;
import io.mpreg.wire.text.LogText;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The providers of all nodes: it announces this node's and registers those of the others.
 *
 * <p>A registration that conflicts with a known provider is refused. Nodes that did not know of
 * each other can still register one name with two ids or owners. Then the oldest claim holds the
 * name on every node, and conflicting providers are suspended until it is gone.
 *
 * <p><b>Threads.</b> Thread-safe. It is locked before {@link Providers}.
 */
public final class FunctionCatalog {
    private static final System.Logger LOG = System.getLogger(FunctionCatalog.class.getName());
    private static final String KIND = "function";

    private final RpcHost host;
    private final Cluster cluster;
    private final Providers providers;
    private final OutgoingCalls calls;

    // Guarded by this.
    private final Map<String, Listed> byKey = new HashMap<>();
    private final Map<String, SortedSet<Listed>> byName = new HashMap<>();
    private final Map<String, SortedSet<Listed>> byFunctionId = new HashMap<>();

    private record Listed(
            String key, Provider provider, FunctionEntry entry, Runnable standingChanged) {
        static final Comparator<Listed> OLDEST_FIRST =
                Comparator.comparing((Listed listed) -> listed.entry.claim())
                        .thenComparing(Listed::key);
    }

    FunctionCatalog(RpcHost host, Cluster cluster, Providers providers, OutgoingCalls calls) {
        this.host = host;
        this.cluster = cluster;
        this.providers = providers;
        this.calls = calls;

        providers.all().forEach(builtIn -> announce(builtIn, true, () -> {}));
        cluster.catalog().watch(KIND, this::changed);
    }

    /**
     * Registers a provider of this node and tells the others.
     *
     * @param standingChanged runs on a worker when the provider is suspended or reinstated
     * @throws io.mpreg.api.MpregException as {@link Providers#add}, for the providers of any node
     */
    public synchronized void add(Provider provider, Permissions by, Runnable standingChanged) {
        FunctionDescriptor descriptor = provider.descriptor();
        Optional<Listed> holder = serving(byName, descriptor.name()).findFirst();
        CallRights.authorizeProvider(by, descriptor.name());
        holder.ifPresent(
                other ->
                        Providers.checkPair(
                                other.entry.descriptor().functionId(),
                                descriptor.name(),
                                descriptor.functionId(),
                                "name",
                                "id"));
        if (holder.isEmpty()) {
            serving(byFunctionId, descriptor.functionId())
                    .findFirst()
                    .ifPresent(
                            other ->
                                    Providers.checkPair(
                                            other.entry.descriptor().name(),
                                            descriptor.functionId(),
                                            descriptor.name(),
                                            "id",
                                            "name"));
        }
        providers.list(provider);
        announce(provider, by.mayShareFunction(descriptor.name()), standingChanged);
    }

    /** Unregisters a provider of this node. */
    public synchronized void remove(Provider provider) {
        cluster.catalog().remove(KIND, key(provider));
        unlist(key(provider));
    }

    private Stream<Listed> serving(Map<String, SortedSet<Listed>> index, String key) {
        SortedSet<Listed> all = index.get(key);
        return all == null
                ? Stream.empty()
                : all.stream().filter(listed -> providers.suspension(listed.provider).isEmpty());
    }

    private static String key(Provider provider) {
        return provider.descriptor().name() + " " + provider.id();
    }

    private void announce(Provider provider, boolean mayShare, Runnable standingChanged) {
        String claim =
                serving(byName, provider.descriptor().name())
                        .findFirst()
                        .map(holder -> holder.entry.claim())
                        .orElseGet(
                                () ->
                                        HexFormat.of().toHexDigits(cluster.clock().next())
                                                + " "
                                                + cluster.self().node());
        FunctionEntry entry =
                new FunctionEntry(
                        provider.descriptor(),
                        provider.ownerName(),
                        mayShare,
                        claim,
                        provider.retries(),
                        provider.isClient(),
                        provider.privateTo());
        index(new Listed(key(provider), provider, entry, standingChanged));
        cluster.catalog().put(KIND, key(provider), entry.write());
    }

    private void changed(Member owner, String key, byte @Nullable [] value) {
        FunctionEntry entry = value == null ? null : FunctionEntry.read(value);
        synchronized (this) {
            unlist(key);
            if (entry == null) {
                return;
            }
            Provider provider =
                    new RemoteProvider(
                            key.substring(key.lastIndexOf(' ') + 1), owner, entry, host, calls);
            index(new Listed(key, provider, entry, () -> {}));
            providers.list(provider);
        }
    }

    private void index(Listed listed) {
        FunctionDescriptor descriptor = listed.entry.descriptor();
        byKey.put(listed.key, listed);
        byFunctionId
                .computeIfAbsent(descriptor.functionId(), id -> new TreeSet<>(Listed.OLDEST_FIRST))
                .add(listed);
        SortedSet<Listed> all =
                byName.computeIfAbsent(
                        descriptor.name(), name -> new TreeSet<>(Listed.OLDEST_FIRST));
        Listed before = all.isEmpty() ? listed : all.first();
        all.add(listed);
        judge(listed, all.first());
        judgeAgain(all, before);
    }

    private void unlist(String key) {
        Listed listed = byKey.remove(key);
        if (listed == null) {
            return;
        }
        FunctionDescriptor descriptor = listed.entry.descriptor();
        providers.unlist(listed.provider);
        byFunctionId.computeIfPresent(
                descriptor.functionId(),
                (id, all) -> all.remove(listed) && all.isEmpty() ? null : all);
        SortedSet<Listed> all = Objects.requireNonNull(byName.get(descriptor.name()));
        Listed before = all.first();
        all.remove(listed);
        if (all.isEmpty()) {
            byName.remove(descriptor.name());
        } else {
            judgeAgain(all, before);
        }
    }

    private void judgeAgain(SortedSet<Listed> all, Listed formerHolder) {
        if (!all.first().entry.holdsLike(formerHolder.entry)) {
            all.forEach(listed -> judge(listed, all.first()));
        }
    }

    private void judge(Listed listed, Listed holder) {
        Optional<String> conflict = listed.entry.conflictWith(holder.entry);
        if (providers.suspend(listed.provider, conflict) && listed.provider.reach().isLocal()) {
            conflict.ifPresent(
                    reason ->
                            LOG.log(
                                    System.Logger.Level.WARNING,
                                    "MPREG-1409: function {0} gets no calls on this node: on node {1}, {2}. Unregister one of them",
                                    LogText.of(listed.entry.descriptor().name()),
                                    holder.provider.node(),
                                    LogText.of(reason)));
            host.platform().workers().execute(listed.standingChanged);
        }
    }
}
