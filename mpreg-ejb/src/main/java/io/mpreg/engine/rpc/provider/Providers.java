package io.mpreg.engine.rpc.provider;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.rpc.FunctionHandler;
import io.mpreg.api.rpc.FunctionInfo;
import io.mpreg.concurrent.Gatherer;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.route.Router;
import io.mpreg.engine.rpc.spi.RpcHost;
import io.mpreg.wire.name.Version;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * The node's providers, each registered in the router under its function's name.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class Providers {

    private final Router router;
    private final Map<Provider, String> suspensions = new ConcurrentHashMap<>();
    private final Map<String, Provider> byId = new ConcurrentHashMap<>();
    private final Gatherer<FunctionRun.Successors> successors =
            new Gatherer<>(FunctionRun.Successors::new, gathered -> {});
    private final Map<String, Pairing> idsByName = new HashMap<>();
    private final Map<String, Pairing> namesById = new HashMap<>();

    /** The number of providers by function and owner. */
    private final Map<String, Map<String, Integer>> owners = new HashMap<>();

    public Providers(Router router) {
        this.router = router;
    }

    /**
     * Creates a provider that runs a handler on its owner's executor; {@link #add} registers it.
     */
    public Provider createLocal(
            FunctionOffer offer, ClientContext owner, FunctionHandler handler, RpcHost host) {
        return new LocalProvider(offer, owner, handler, host, successors);
    }

    /**
     * Registers a provider for a caller, who may not join the providers of another owner.
     *
     * @throws io.mpreg.api.MpregRequestException {@link ErrorCode#CONFLICT} if the function's name
     *     is registered with another id, or its id with another name
     */
    public void add(Provider provider, Permissions by) {
        FunctionOffer offer = provider.offer();
        synchronized (this) {
            checkOwner(offer.name(), by);

            checkPair(idsByName, offer.name(), offer.functionId(), "name", "id");
            checkPair(namesById, offer.functionId(), offer.name(), "id", "name");
            idsByName.computeIfAbsent(offer.name(), name -> new Pairing(offer.functionId()))
                    .count++;
            namesById.computeIfAbsent(offer.functionId(), id -> new Pairing(offer.name())).count++;
            byId.put(provider.id(), provider);
            owners.computeIfAbsent(offer.name(), name -> new HashMap<>())
                    .merge(provider.ownerName(), 1, Integer::sum);
        }
        router.add(offer.pattern(), provider);
    }

    private void checkOwner(String function, Permissions by) {
        Map<String, Integer> present = owners.getOrDefault(function, Map.of());
        if (!present.isEmpty()
                && present.keySet().stream().noneMatch(by::owns)
                && !by.mayShareFunction(function)) {
            throw notOwner(function, by);
        }
    }

    /** Records and returns the denial of a function that another owner provides. */
    public static MpregException notOwner(String function, Permissions by) {
        return by.deny(
                Action.REGISTER,
                function,
                "somebody else provides it; choose another name, or get a rule that allows administer on it");
    }

    private void disown(Provider provider) {
        owners.computeIfPresent(
                provider.offer().name(),
                (name, counts) -> {
                    counts.computeIfPresent(
                            provider.ownerName(), (owner, count) -> count == 1 ? null : count - 1);
                    return counts.isEmpty() ? null : counts;
                });
    }

    private static void checkPair(
            Map<String, Pairing> pairs, String key, String other, String keyIs, String otherIs) {
        Pairing known = pairs.get(key);
        if (known != null) {
            checkPair(known.other, key, other, keyIs, otherIs);
        }
    }

    /** Refuses a name whose id differs from the registered one, or the reverse. */
    public static void checkPair(
            String registered, String key, String other, String keyIs, String otherIs) {
        if (!registered.equals(other)) {
            throw MpregException.of(
                    ErrorCode.CONFLICT,
                    "the function "
                            + keyIs
                            + " '"
                            + key
                            + "' is registered with the "
                            + otherIs
                            + " '"
                            + registered
                            + "', not with '"
                            + other
                            + "'",
                    Map.of(keyIs, key, otherIs, registered));
        }
    }

    /** Unregisters a provider; returns false if it was not registered. */
    public boolean remove(Provider provider) {
        FunctionOffer offer = provider.offer();
        router.remove(offer.pattern(), provider);
        synchronized (this) {
            if (!byId.remove(provider.id(), provider)) {
                return false;
            }

            disown(provider);
            unpair(idsByName, offer.name());
            unpair(namesById, offer.functionId());
            return true;
        }
    }

    private static void unpair(Map<String, Pairing> pairs, String key) {
        Pairing pairing = pairs.get(key);
        if (pairing != null && --pairing.count <= 0) {
            pairs.remove(key);
        }
    }

    /** Registers a provider that the catalog of a cluster has admitted. */
    public void list(Provider provider) {
        byId.put(provider.id(), provider);
        router.add(provider.offer().pattern(), provider);
    }

    /** Reverts {@link #list}. */
    public void unlist(Provider provider) {
        router.remove(provider.offer().pattern(), provider);
        byId.remove(provider.id(), provider);
        suspensions.remove(provider);
    }

    /**
     * Keeps calls from a provider for a reason, or reinstates it. Returns whether that is a change.
     */
    public boolean suspend(Provider provider, Optional<String> reason) {
        return reason.isPresent()
                ? suspensions.put(provider, reason.get()) == null
                : suspensions.remove(provider) != null;
    }

    /** Returns the reason why a provider gets no calls; empty if it does. */
    public Optional<String> suspension(Provider provider) {
        return suspensions.isEmpty()
                ? Optional.empty()
                : Optional.ofNullable(suspensions.get(provider));
    }

    /** Finds a provider of this node that takes calls. */
    public Optional<Provider> local(String id) {
        return Optional.ofNullable(byId.get(id))
                .filter(provider -> provider.reach().isLocal() && suspension(provider).isEmpty());
    }

    /** Removes the expired idempotency keys of all providers. */
    public void sweep() {
        byId.values().forEach(Provider::sweep);
    }

    /** Unregisters and closes all providers. */
    public void close() {
        for (Provider provider : all()) {
            remove(provider);
            provider.close();
        }
    }

    public Collection<Provider> all() {
        return List.copyOf(byId.values());
    }

    /** Lists the callable functions, merging providers with identical offers. */
    public List<FunctionInfo> functions() {
        Map<FunctionInfo, List<Provider>> alike =
                byId.values().stream()
                        .filter(provider -> suspension(provider).isEmpty())
                        .collect(
                                Collectors.groupingBy(
                                        provider -> provider.offer().info(List.of()),
                                        LinkedHashMap::new,
                                        Collectors.toList()));
        return alike.values().stream()
                .map(Providers::describe)
                .sorted(
                        Comparator.comparing(FunctionInfo::name)
                                .thenComparing(info -> Version.parse("version", info.version())))
                .toList();
    }

    private static FunctionInfo describe(List<Provider> alike) {
        List<String> nodes = alike.stream().map(Provider::node).distinct().sorted().toList();
        return alike.get(0).offer().info(nodes);
    }

    private static final class Pairing {
        private final String other;
        private int count;

        Pairing(String other) {
            this.other = other;
        }
    }
}
