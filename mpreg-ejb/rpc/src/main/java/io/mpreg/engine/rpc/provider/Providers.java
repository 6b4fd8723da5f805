package io.mpreg.engine.rpc.provider;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.rpc.FunctionHandler;
import io.mpreg.api.rpc.FunctionInfo;
import io.mpreg.concurrent.Gatherer;
import io.mpreg.engine.gate.CallRights;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.FunctionOwner;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.route.Router;
import io.mpreg.engine.rpc.spi.ProviderOptions;
import io.mpreg.engine.rpc.spi.RpcHost;
import io.mpreg.wire.name.Version;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The node's providers, each registered in the router under its function's name.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class Providers {

    private final Router router;
    private final RunningSteps steps = new RunningSteps();
    private final Map<Provider, String> suspensions = new ConcurrentHashMap<>();
    private final Map<String, Provider> byId = new ConcurrentHashMap<>();
    private final Gatherer<FunctionRun.Successors> successors =
            new Gatherer<>(FunctionRun.Successors::new, gathered -> {});
    private final Map<String, Pairing> idsByName = new HashMap<>();
    private final Map<String, Pairing> namesById = new HashMap<>();

    private final Map<String, Set<Provider>> byFunction = new ConcurrentHashMap<>();

    public Providers(Router router) {
        this.router = router;
    }

    /**
     * Creates a provider that runs a handler on its owner's executor; {@link #add} registers it.
     *
     * @param diversion returns true for an attempt that it ends in place of the handler
     */
    public Provider createLocal(
            FunctionDescriptor descriptor,
            ClientContext owner,
            FunctionHandler handler,
            RpcHost host,
            ProviderOptions options,
            Predicate<Attempt> diversion) {
        return new LocalProvider(
                descriptor, owner, handler, host, successors, steps, options, diversion);
    }

    /**
     * Registers a provider for a caller, who may not join the providers of another owner.
     *
     * @throws io.mpreg.api.MpregRequestException {@link ErrorCode#CONFLICT} if the function's name
     *     is registered with another id, or its id with another name
     */
    public void add(Provider provider, Permissions by) {
        FunctionDescriptor descriptor = provider.descriptor();
        synchronized (this) {
            CallRights.authorizeProvider(by, descriptor.name());

            checkPair(idsByName, descriptor.name(), descriptor.functionId(), "name", "id");
            checkPair(namesById, descriptor.functionId(), descriptor.name(), "id", "name");
            idsByName.computeIfAbsent(
                            descriptor.name(), name -> new Pairing(descriptor.functionId()))
                    .count++;
            namesById.computeIfAbsent(descriptor.functionId(), id -> new Pairing(descriptor.name()))
                    .count++;
            index(provider);
        }
        router.add(descriptor.pattern(), provider);
    }

    private void index(Provider provider) {
        byId.put(provider.id(), provider);
        byFunction.compute(
                provider.descriptor().name(),
                (name, present) -> {
                    Set<Provider> all = present == null ? ConcurrentHashMap.newKeySet() : present;
                    all.add(provider);
                    return all;
                });
    }

    private boolean unindex(Provider provider) {
        byFunction.computeIfPresent(
                provider.descriptor().name(),
                (name, all) -> all.remove(provider) && all.isEmpty() ? null : all);
        return byId.remove(provider.id(), provider);
    }

    /** Returns the owners of the providers that take the calls of a function. */
    public List<FunctionOwner> owners(String function) {
        return byFunction.getOrDefault(function, Set.of()).stream()
                .filter(provider -> suspension(provider).isEmpty())
                .map(
                        one ->
                                new FunctionOwner(
                                        one.ownerName(),
                                        one.privateTo(),
                                        !one.reach().cluster().isEmpty()))
                .toList();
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
        FunctionDescriptor descriptor = provider.descriptor();
        router.remove(descriptor.pattern(), provider);
        synchronized (this) {
            if (!unindex(provider)) {
                return false;
            }

            unpair(idsByName, descriptor.name());
            unpair(namesById, descriptor.functionId());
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
        index(provider);
        router.add(provider.descriptor().pattern(), provider);
    }

    /** Reverts {@link #list}. */
    public void unlist(Provider provider) {
        router.remove(provider.descriptor().pattern(), provider);
        unindex(provider);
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

    public RunningSteps steps() {
        return steps;
    }

    public Collection<Provider> all() {
        return List.copyOf(byId.values());
    }

    /** Lists the callable functions, merging providers with identical descriptors. */
    public List<FunctionInfo> functions() {
        Map<FunctionInfo, List<Provider>> alike =
                byId.values().stream()
                        .filter(provider -> suspension(provider).isEmpty())
                        .collect(
                                Collectors.groupingBy(
                                        provider -> provider.descriptor().info(List.of()),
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
        return alike.get(0).descriptor().info(nodes);
    }

    private static final class Pairing {
        private final String other;
        private int count;

        Pairing(String other) {
            this.other = other;
        }
    }
}
