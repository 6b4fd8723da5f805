package io.mpreg.engine.declaration;

import io.mpreg.api.MpregLimitException;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.registry.spi.Registry;
import io.mpreg.wire.form.Form;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The persistent names, consumer groups and functions by topic that applications declare, by their
 * {@link ReceiverKeys}. The catalog has those of the running instances. The registry has the
 * applications of each receiver, also while they are away.
 *
 * <p>An application leaves a receiver when it runs, and none of its instances declares that
 * receiver. A receiver that all its applications have left is <i>given up</i>.
 *
 * <p><b>Threads.</b> Thread-safe. One {@link #review} runs at a time.
 */
public final class DeclaredReceivers {

    private static final String KIND = "receivers";
    private static final Form<Keys> FORM = Form.of(Keys.class);

    /** The time in which an instance that has lost its connection can declare again. */
    private static final long GRACE_MS = 10_000;

    // The limits of what every node keeps on its heap.
    private static final int MAX_CHARACTERS = 256 << 10;
    private static final int MAX_RECEIVERS = 20_000;
    private static final int MAX_APPLICATIONS = 64;

    private record Keys(List<String> keys) {
        static final Keys NONE = new Keys(List.of());
    }

    private record Instance(String application, List<String> receivers) {
        int characters() {
            return application.length() + receivers.stream().mapToInt(String::length).sum();
        }
    }

    private record Claim(String application, String receiver) {}

    private final Optional<Cluster> cluster;

    /** The applications of each receiver. */
    private final ReceiverTable<Keys> stored;

    /** The instances at this node, by their clients; guarded by this. */
    private final Map<ClientContext, Instance> instances = new LinkedHashMap<>();

    /** The times since which no instance has made a stored claim; used by the review. */
    private Map<Claim, Long> lacking = Map.of();

    DeclaredReceivers(Registry registry, Optional<Cluster> cluster) {
        this.cluster = cluster;
        this.stored = new ReceiverTable<>(registry, cluster, KIND, FORM);
    }

    /** Replaces the receivers of the instance behind a client. It waits for no other node. */
    public void declare(ClientContext client, String application, List<String> entries) {
        Instance instance =
                new Instance(
                        ReceiverKeys.ofApplication(client.caller(), application),
                        entries.stream()
                                .flatMap(
                                        entry ->
                                                ReceiverKeys.ofEntry(client.permissions(), entry)
                                                        .stream())
                                .toList());
        add(client, instance);
        store(instance);
    }

    private synchronized void add(ClientContext client, Instance instance) {
        Map<ClientContext, Instance> next = new HashMap<>(instances);
        next.put(client, instance);
        if (next.values().stream().distinct().mapToLong(Instance::characters).sum()
                > MAX_CHARACTERS) {
            throw MpregLimitException.of(
                    "the receivers that applications declare at this node would exceed "
                            + MAX_CHARACTERS
                            + " characters; connect some to another node",
                    MAX_CHARACTERS);
        }
        long added = instance.receivers.stream().filter(one -> stored.find(one).isEmpty()).count();
        if (added > 0 && stored.keys().size() + added > MAX_RECEIVERS) {
            throw MpregLimitException.of(
                    "the cluster would have more than "
                            + MAX_RECEIVERS
                            + " declared receivers; delete the queues of unused ones",
                    MAX_RECEIVERS);
        }
        // Equal instances count once, so they share one object.
        Instance before =
                instances.put(
                        client,
                        instances.values().stream()
                                .filter(instance::equals)
                                .findAny()
                                .orElse(instance));
        announce(instance.application);
        if (before != null) {
            announce(before.application);
        }
    }

    /** Notes that the instance behind a client no longer runs. Its receivers stay declared. */
    public synchronized void withdraw(ClientContext client) {
        Optional.ofNullable(instances.remove(client)).ifPresent(gone -> announce(gone.application));
    }

    private void announce(String application) {
        List<String> receivers =
                instances().stream()
                        .filter(one -> one.application.equals(application))
                        .flatMap(one -> one.receivers.stream())
                        .distinct()
                        .toList();
        cluster.map(Cluster::catalog)
                .ifPresent(
                        catalog -> {
                            if (receivers.isEmpty()) {
                                catalog.remove(KIND, application);
                            } else {
                                catalog.put(KIND, application, FORM.toBytes(new Keys(receivers)));
                            }
                        });
    }

    private synchronized List<Instance> instances() {
        return instances.values().stream().distinct().toList();
    }

    private void store(Instance instance) {
        for (String receiver : instance.receivers) {
            stored.change(
                    receiver,
                    present ->
                            Optional.of(
                                    new Keys(
                                            Stream.concat(
                                                            present.orElse(Keys.NONE).keys.stream(),
                                                            Stream.of(instance.application))
                                                    .distinct()
                                                    .limit(MAX_APPLICATIONS)
                                                    .toList())));
        }
    }

    /** Returns whether an application declares a receiver, whether or not it runs. */
    public boolean isDeclared(String receiver) {
        return !stored.find(receiver).orElse(Keys.NONE).keys.isEmpty();
    }

    public boolean isGivenUp(String receiver) {
        return stored.find(receiver).filter(Keys.NONE::equals).isPresent();
    }

    /** Treats a receiver that was given up as one that has never been declared. */
    public void adopt(String receiver) {
        stored.change(receiver, present -> present.filter(by -> !by.keys.isEmpty()));
    }

    /**
     * Makes the registry agree with the applications that run at this node.
     *
     * @param now the monotonic time in milliseconds
     * @param seesAll false while a node is away, on which another instance may run
     */
    public void review(long now, boolean seesAll) {
        List<Instance> here = instances();
        here.forEach(this::store);
        Map<Claim, Long> since = new HashMap<>();
        if (seesAll && !here.isEmpty()) {
            Set<String> applications =
                    here.stream().map(Instance::application).collect(Collectors.toSet());
            Set<Claim> running = running();
            for (String receiver : stored.keys()) {
                stored.find(receiver).orElse(Keys.NONE).keys.stream()
                        .filter(applications::contains)
                        .map(application -> new Claim(application, receiver))
                        .filter(claim -> !running.contains(claim))
                        .forEach(claim -> since.put(claim, lacking.getOrDefault(claim, now)));
            }
        }
        lacking = since;
        since.forEach(
                (claim, time) -> {
                    if (now - time >= GRACE_MS) {
                        leave(claim);
                    }
                });
    }

    private void leave(Claim claim) {
        stored.change(
                claim.receiver,
                present ->
                        present.map(
                                by ->
                                        new Keys(
                                                by.keys.stream()
                                                        .filter(
                                                                one ->
                                                                        !one.equals(
                                                                                claim.application))
                                                        .toList())));
    }

    /** Returns the claims of the instances at all members. */
    private Set<Claim> running() {
        List<Instance> all = new ArrayList<>(instances());
        for (Member member : cluster.map(Cluster::members).orElse(List.of())) {
            cluster.orElseThrow()
                    .catalog()
                    .entries(member, KIND)
                    .forEach(
                            (application, value) ->
                                    all.add(new Instance(application, FORM.fromBytes(value).keys)));
        }
        return all.stream()
                .flatMap(one -> one.receivers.stream().map(key -> new Claim(one.application, key)))
                .collect(Collectors.toSet());
    }

    /** Forgets the receivers that have been deleted, unless a running instance declares them. */
    public void forget(Predicate<String> isDeleted) {
        Set<String> gone =
                stored.keys().stream()
                        .filter(isDeleted)
                        .collect(Collectors.toCollection(TreeSet::new));
        if (!gone.isEmpty()) {
            running().forEach(claim -> gone.remove(claim.receiver));
            gone.forEach(receiver -> stored.change(receiver, present -> Optional.empty()));
        }
    }
}
