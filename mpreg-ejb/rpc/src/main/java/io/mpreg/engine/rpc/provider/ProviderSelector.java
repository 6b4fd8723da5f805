package io.mpreg.engine.rpc.provider;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.Priority;
import io.mpreg.api.rpc.RpcPlan;
import io.mpreg.engine.route.Interest;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.Router;
import io.mpreg.engine.route.Target;
import io.mpreg.engine.rpc.graph.CommandPlan;
import io.mpreg.engine.topic.TopicName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * The selection of a provider for a command: this cluster, then highest matching version, then
 * nearest, then least loaded, then random.
 *
 * <p><b>Threads.</b> Thread-safe if its random generator is.
 */
public final class ProviderSelector {

    private static final int SUGGESTIONS = 3;

    /** The prefix of the resource that each provider has: the id of its node follows. */
    private static final String NODE_RESOURCE = "node:";

    private final Router router;
    private final NodeInfo here;
    private final Providers providers;
    private final RandomGenerator random;

    public ProviderSelector(
            Router router, NodeInfo here, Providers providers, RandomGenerator random) {
        this.router = router;
        this.here = here;
        this.providers = providers;
        this.random = random;
    }

    /** Returns whether any node provides a function. */
    public boolean isProvided(String function) {
        return !providersOf(function).isEmpty();
    }

    private List<Provider> providersOf(String function) {
        try {
            return router.matching(TopicName.of(function)).stream()
                    .filter(Provider.class::isInstance)
                    .map(Provider.class::cast)
                    .toList();
        } catch (MpregRequestException noName) {
            return List.of();
        }
    }

    /** Returns whether {@link #choose} would find a provider. */
    public boolean fits(CommandPlan.Requirements required, Priority priority) {
        for (Provider provider : registered(required, priority)) {
            if (mismatch(required, provider).isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /** Returns the best untried provider, if any. */
    public Optional<Provider> choose(
            CommandPlan.Requirements required, Priority priority, Collection<Provider> tried) {
        return choose(required, priority, tried, any -> true);
    }

    /** Returns the best untried provider among those that a caller may use. */
    public Optional<Provider> choose(
            CommandPlan.Requirements required,
            Priority priority,
            Collection<Provider> tried,
            Predicate<Provider> allowed) {
        List<Provider> best = new ArrayList<>(2);
        for (Provider provider : registered(required, priority)) {
            if (tried.contains(provider)
                    || !allowed.test(provider)
                    || mismatch(required, provider).isPresent()) {
                continue;
            }
            int order = best.isEmpty() ? 0 : compare(provider, best.get(0));
            if (order < 0) {
                continue;
            }
            if (order > 0) {
                best.clear();
            }
            best.add(provider);
        }
        return best.isEmpty()
                ? Optional.empty()
                : Optional.of(best.get(best.size() == 1 ? 0 : random.nextInt(best.size())));
    }

    /** Returns the id of the best provider if its function runs in this process. */
    public Optional<String> inThisProcess(CommandPlan.Requirements required, Priority priority) {
        return choose(required, priority, List.of())
                .filter(best -> distance(best) == 0 && !best.isClient())
                .map(Provider::id);
    }

    /** Returns whether a provider is registered, which proves that its process has not died. */
    public boolean isListed(String provider) {
        return providers.all().stream().anyMatch(one -> one.id().equals(provider));
    }

    private int compare(Provider one, Provider other) {
        int byCluster =
                Boolean.compare(one.reach().cluster().isEmpty(), other.reach().cluster().isEmpty());
        if (byCluster != 0) {
            return byCluster;
        }
        int byVersion = one.descriptor().version().compareTo(other.descriptor().version());
        if (byVersion != 0) {
            return byVersion;
        }
        int byDistance = Integer.compare(distance(other), distance(one));
        return byDistance != 0 ? byDistance : Double.compare(load(other), load(one));
    }

    /** Returns the load after one more call; an unreliable provider counts as busier. */
    private static double load(Provider provider) {
        return (provider.outstanding() + 1) / provider.health().score();
    }

    private int distance(Provider provider) {
        if (provider.node().equals(here.node()) && provider.cluster().equals(here.cluster())) {
            return 0;
        }
        return provider.cluster().equals(here.cluster())
                ? 1
                : 2 + provider.reach().federationHops();
    }

    private List<Provider> registered(CommandPlan.Requirements required, Priority priority) {
        if (required.topic().isEmpty()) {
            return List.of();
        }
        List<Target> targets =
                router.route(required.topic().get(), MessageKind.RPC, priority).targets();
        List<Provider> found = new ArrayList<>(targets.size());
        for (Target target : targets) {
            if (target.interest() instanceof Provider provider) {
                found.add(provider);
            }
        }
        return found;
    }

    /** Returns the reason why a provider does not fit; empty if it fits. */
    private Optional<String> mismatch(CommandPlan.Requirements required, Provider provider) {
        FunctionDescriptor descriptor = provider.descriptor();
        if (required.functionId().isPresent()
                && !required.functionId().get().equals(descriptor.functionId())) {
            return Optional.of(
                    "its id is '"
                            + descriptor.functionId()
                            + "', not '"
                            + required.functionId().get()
                            + "'");
        }
        if (!required.versions().admits(descriptor.version())) {
            return Optional.of(
                    "its version "
                            + descriptor.spec().version()
                            + " is not "
                            + required.versions().text());
        }
        Set<String> held = descriptor.spec().resources();
        if (!held.containsAll(required.resources())) {
            List<String> lacking =
                    required.resources().stream()
                            .filter(
                                    r ->
                                            !held.contains(r)
                                                    && !r.equals(NODE_RESOURCE + provider.node()))
                            .sorted()
                            .toList();
            if (!lacking.isEmpty()) {
                return Optional.of("it lacks " + lacking);
            }
        }
        if (required.cluster().isPresent()
                && !required.cluster().get().equals(provider.cluster())) {
            return Optional.of(
                    "it is in cluster '"
                            + provider.cluster()
                            + "', not '"
                            + required.cluster().get()
                            + "'");
        }
        return providers.suspension(provider);
    }

    /** Lists every provider of the function, with the reason why it fits or not. */
    public List<RpcPlan.Candidate> candidates(
            CommandPlan.Requirements required, Priority priority) {
        List<Provider> sorted = new ArrayList<>(registered(required, priority));
        sorted.sort(Collections.reverseOrder(this::compare));
        Map<Interest, String> excluded =
                required.topic()
                        .map(topic -> router.excludedByPolicy(topic, MessageKind.RPC, priority))
                        .orElse(Map.of());
        for (Interest interest : excluded.keySet()) {
            if (interest instanceof Provider provider) {
                sorted.add(provider);
            }
        }
        return sorted.stream()
                .map(
                        provider -> {
                            Optional<String> mismatch =
                                    mismatch(required, provider)
                                            .or(() -> Optional.ofNullable(excluded.get(provider)));
                            return new RpcPlan.Candidate(
                                    provider.id(),
                                    provider.node(),
                                    provider.descriptor().spec().version(),
                                    mismatch.isEmpty(),
                                    mismatch.orElse(
                                            "fits; "
                                                    + provider.outstanding()
                                                    + " outstanding, health "
                                                    + provider.health().score()));
                        })
                .toList();
    }

    public String noProviderMessage(CommandPlan.Requirements required, Priority priority) {
        List<RpcPlan.Candidate> candidates = candidates(required, priority);
        if (!candidates.isEmpty()) {
            String reasons =
                    candidates.stream()
                            .limit(SUGGESTIONS)
                            .map(one -> one.provider() + " on " + one.node() + ": " + one.reason())
                            .collect(Collectors.joining("; "));
            return "no provider of '" + required.function() + "' fits: " + reasons;
        }
        List<String> similar = similar(required.function());
        return "nobody provides the function '"
                + required.function()
                + "'"
                + (similar.isEmpty()
                        ? ""
                        : "; the nearest names are '" + String.join("', '", similar) + "'");
    }

    private List<String> similar(String function) {
        return providers.all().stream()
                .map(provider -> provider.descriptor().name())
                .distinct()
                .filter(name -> NameSimilarity.near(function, name))
                .sorted(
                        Comparator.comparingInt(
                                        (String name) -> NameSimilarity.distance(function, name))
                                .thenComparing(Comparator.naturalOrder()))
                .limit(SUGGESTIONS)
                .toList();
    }
}
