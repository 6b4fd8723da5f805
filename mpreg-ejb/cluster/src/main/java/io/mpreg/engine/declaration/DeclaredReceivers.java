package io.mpreg.engine.declaration;

import io.mpreg.api.MpregLimitException;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.registry.spi.Registry;
import io.mpreg.wire.form.Form;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The persistent names, consumer groups and functions by topic that applications declare, by their
 * {@link ReceiverKeys}. The catalog has those of the running instances. The registry has the
 * <i>claims</i> on each receiver, also while their applications are away: one for each application
 * and node at which it was declared. A receiver whose last claim has ended is <i>given up</i>.
 *
 * <p>A claim ends only while no node is away, its application runs, and no instance at its node
 * declares the receiver:
 *
 * <pre>
 * the application at that node                    the claim ends
 * runs in the server again                        at once
 * has closed its connections in order             at once
 * has not started again, or has lost a connection after five minutes
 * </pre>
 *
 * <p>Code and HTTP workers {@link #claim} single receivers for their user. Such a claim is that of
 * an application that never runs, so no review ends it, not even at a node of 0.5.0.
 *
 * <p><b>Threads.</b> Thread-safe. One {@link #review} runs at a time.
 */
public final class DeclaredReceivers {

    private static final String KIND = "receivers";
    private static final Form<Keys> FORM = Form.of(Keys.class);

    /** The time in which an instance can start again, or connect again. */
    private static final long GRACE_MS = Duration.ofMinutes(5).toMillis();

    // The limits of what every node keeps on its heap.
    private static final int MAX_CHARACTERS = 256 << 10;
    private static final int MAX_RECEIVERS = 20_000;
    private static final int MAX_CLAIMS = 64;

    private record Keys(List<String> keys) {}

    private record Site(String application, String node) {
        static Site of(String owner) {
            return new Site(ReceiverKeys.OWNER + owner, "");
        }
    }

    /**
     * The claims on a receiver.
     *
     * @param orphanStays whether a claim has asked that no reader adopts the receiver
     */
    private record Sites(List<Site> sites, boolean orphanStays) {
        static final Sites NONE = new Sites(List.of(), false);

        Sites with(Site site, boolean stays) {
            return new Sites(
                    Stream.concat(sites.stream(), Stream.of(site))
                            .distinct()
                            .limit(MAX_CLAIMS)
                            .toList(),
                    orphanStays || stays);
        }

        Sites without(Site site) {
            return new Sites(sites.stream().filter(one -> !one.equals(site)).toList(), orphanStays);
        }
    }

    private record Instance(String application, List<String> receivers, boolean orphansStay) {
        int characters() {
            return application.length() + receivers.stream().mapToInt(String::length).sum();
        }
    }

    private record Claim(Site site, String receiver) {}

    private final Optional<Cluster> cluster;
    private final String node;

    /** The claims on each receiver. */
    private final ReceiverTable<Sites> stored;

    /** The instances at this node, by their clients; guarded by this. */
    private final Map<ClientContext, Instance> instances = new LinkedHashMap<>();

    /** The times since which no instance has made a stored claim; used by the review. */
    private Map<Claim, Long> lacking = Map.of();

    /** The applications that have lost a connection here since the last review; guarded by this. */
    private final Set<String> newlyLost = new HashSet<>();

    /** The times of such losses, while their instances may still return; used by the review. */
    private final Map<String, Long> lostAt = new HashMap<>();

    private boolean reviewed;
    private volatile Runnable listener = () -> {};

    DeclaredReceivers(Registry registry, Optional<Cluster> cluster, String node) {
        this.cluster = cluster;
        this.node = node;
        this.stored =
                new ReceiverTable<>(
                        registry,
                        KIND,
                        Form.builder(Sites.class).omitPreset("orphanStays").build());
    }

    /** Sets the listener for each change that calls for a {@link #review}. It must not block. */
    public void watch(Runnable changed) {
        listener = changed;
        stored.watch(changed);
        cluster.ifPresent(all -> all.catalog().watch(KIND, (owner, key, value) -> changed.run()));
    }

    /** Replaces the receivers of the instance behind a client. It waits for no other node. */
    public void declare(
            ClientContext client, String application, List<String> entries, boolean orphansStay) {
        Instance instance =
                new Instance(
                        ReceiverKeys.ofApplication(client.caller(), application),
                        entries.stream()
                                .flatMap(
                                        entry ->
                                                ReceiverKeys.ofEntry(client.permissions(), entry)
                                                        .stream())
                                .toList(),
                        orphansStay);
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
        checkRoom(instance.receivers);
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

    private void checkRoom(List<String> receivers) {
        long added = receivers.stream().filter(one -> stored.find(one).isEmpty()).count();
        if (added > 0 && stored.keys().size() + added > MAX_RECEIVERS) {
            throw MpregLimitException.of(
                    "the cluster would have more than "
                            + MAX_RECEIVERS
                            + " declared receivers; delete the queues of unused ones",
                    MAX_RECEIVERS);
        }
    }

    /** Notes that the instance behind a client no longer runs. Its receivers stay declared. */
    public synchronized void withdraw(ClientContext client) {
        Optional.ofNullable(instances.remove(client)).ifPresent(gone -> announce(gone.application));
    }

    /**
     * Works like {@link #withdraw} for an instance that may still run, beyond a lost connection.
     */
    public synchronized void lose(ClientContext client) {
        Optional.ofNullable(instances.get(client))
                .ifPresent(lost -> newlyLost.add(lost.application));
        withdraw(client);
    }

    private void announce(String application) {
        List<Instance> own =
                instances().stream().filter(one -> one.application.equals(application)).toList();
        List<String> receivers =
                own.stream().flatMap(one -> one.receivers.stream()).distinct().toList();
        cluster.map(Cluster::catalog)
                .ifPresent(
                        catalog -> {
                            if (own.isEmpty()) {
                                catalog.remove(KIND, application);
                            } else {
                                catalog.put(KIND, application, FORM.toBytes(new Keys(receivers)));
                            }
                        });
        listener.run();
    }

    private synchronized List<Instance> instances() {
        return instances.values().stream().distinct().toList();
    }

    private void store(Instance instance) {
        Site site = new Site(instance.application, node);
        for (String receiver : instance.receivers) {
            stored.change(
                    receiver,
                    present ->
                            Optional.of(
                                    present.orElse(Sites.NONE).with(site, instance.orphansStay)));
        }
    }

    /** Returns whether an application declares a receiver, whether or not it runs. */
    public boolean isDeclared(String receiver) {
        return !sites(receiver).isEmpty();
    }

    /** Returns the keys of the applications that declare a receiver, the earliest first. */
    List<String> applications(String receiver) {
        return sites(receiver).stream().map(Site::application).distinct().toList();
    }

    /** Returns whether a caller at this node runs an instance of an application. */
    synchronized boolean runs(String application, Caller caller) {
        return instances.entrySet().stream()
                .anyMatch(
                        one ->
                                one.getValue().application.equals(application)
                                        && one.getKey().caller().equals(caller));
    }

    /** Returns whether an instance of an application runs at any member. */
    boolean runs(String application) {
        return running().keySet().stream().anyMatch(site -> site.application.equals(application));
    }

    private List<Site> sites(String receiver) {
        return stored.find(receiver).orElse(Sites.NONE).sites;
    }

    public boolean isGivenUp(String receiver) {
        return stored.find(receiver).filter(by -> by.sites.isEmpty()).isPresent();
    }

    /** Treats a receiver that was given up as one that was never declared, if its claims allow. */
    public void adopt(String receiver) {
        stored.change(receiver, present -> present.filter(by -> !by.equals(Sites.NONE)));
    }

    /** Adds the claim of an owner, as {@link Caller#owner} names it. It blocks if that is new. */
    public void claim(String receiver, String owner) {
        Site site = Site.of(owner);
        if (sites(receiver).contains(site)) {
            return;
        }
        checkRoom(List.of(receiver));
        stored.update(
                receiver,
                present -> {
                    Sites next = present.orElse(Sites.NONE).with(site, true);
                    if (!next.sites.contains(site)) {
                        throw MpregLimitException.of(
                                "the receiver has "
                                        + MAX_CLAIMS
                                        + " declarations, which is the limit",
                                MAX_CLAIMS);
                    }
                    return Optional.of(next);
                });
    }

    /** Ends the claim of an owner, and returns whether there was one. It blocks. */
    public boolean release(String receiver, String owner) {
        return stored.update(receiver, present -> present.map(by -> by.without(Site.of(owner))));
    }

    /** Returns the owners that have made a {@link #claim}. */
    public List<String> owners(String receiver) {
        return applications(receiver).stream()
                .filter(application -> application.startsWith(ReceiverKeys.OWNER))
                .map(application -> application.substring(ReceiverKeys.OWNER.length()))
                .toList();
    }

    /**
     * Makes the registry agree with the running applications.
     *
     * @param now the monotonic time in milliseconds
     * @param seesAll false while a node is away, on which another instance may run
     */
    public void review(long now, boolean seesAll) {
        instances().forEach(this::store);
        // In this order, so that an instance that is lost in between counts as running or as lost.
        Map<Site, Set<String>> running = running();
        noteLosses(now);
        if (!seesAll) {
            lacking = Map.of();
            return;
        }
        Set<String> applications =
                running.keySet().stream().map(Site::application).collect(Collectors.toSet());
        Map<Claim, Long> since = new HashMap<>();
        for (String receiver : stored.keys()) {
            for (Site site : sites(receiver)) {
                if (running.getOrDefault(site, Set.of()).contains(receiver)) {
                    continue;
                }
                if (!reviewed && answersFor(site)) {
                    // The restart of this node has cut its connections.
                    lostAt.put(site.application, now);
                }
                if (applications.contains(site.application)) {
                    Claim claim = new Claim(site, receiver);
                    since.put(claim, lacking.getOrDefault(claim, now));
                }
            }
        }
        reviewed = true;
        lacking = since;
        since.forEach(
                (claim, time) -> {
                    if (now - time >= GRACE_MS || isReplaced(claim.site, running.keySet())) {
                        end(
                                claim,
                                running.values().stream()
                                        .anyMatch(all -> all.contains(claim.receiver)));
                    }
                });
    }

    private synchronized void noteLosses(long now) {
        if (!newlyLost.isEmpty()) {
            // Only applications with claims count, which bounds the entries.
            stored.keys().stream()
                    .flatMap(receiver -> sites(receiver).stream())
                    .map(Site::application)
                    .filter(newlyLost::contains)
                    .forEach(application -> lostAt.put(application, now));
            newlyLost.clear();
        }
        lostAt.values().removeIf(time -> now - time >= GRACE_MS);
    }

    /** Returns whether this node knows that no earlier instance of a site is about to return. */
    private boolean isReplaced(Site site, Set<Site> running) {
        return answersFor(site)
                && (ReceiverKeys.isRemote(site.application)
                        ? !lostAt.containsKey(site.application)
                        : running.contains(new Site(site.application, node)));
    }

    /** Returns whether a site is at this node, or at one that no longer belongs to the cluster. */
    private boolean answersFor(Site site) {
        return site.node.equals(node)
                || cluster.filter(all -> all.standing().nodes().contains(site.node)).isEmpty();
    }

    /* The last claim stays for a running instance whose own claim is not stored yet. */
    private void end(Claim claim, boolean runsElsewhere) {
        stored.change(
                claim.receiver,
                present ->
                        present.map(by -> by.without(claim.site))
                                .filter(rest -> !(runsElsewhere && rest.sites.isEmpty()))
                                .or(() -> present));
    }

    /** Returns the receivers of the instances at all members. */
    private Map<Site, Set<String>> running() {
        Map<Site, Set<String>> all = new HashMap<>();
        Function<Site, Set<String>> of = site -> all.computeIfAbsent(site, any -> new HashSet<>());
        instances().forEach(one -> of.apply(new Site(one.application, node)).addAll(one.receivers));
        for (Member member : cluster.map(Cluster::members).orElse(List.of())) {
            cluster.orElseThrow()
                    .catalog()
                    .entries(member, KIND)
                    .forEach(
                            (application, value) ->
                                    of.apply(new Site(application, member.node()))
                                            .addAll(FORM.fromBytes(value).keys));
        }
        return all;
    }

    /** Forgets the receivers that have been deleted, unless a running instance declares them. */
    public void forget(Predicate<String> isDeleted) {
        Set<String> gone =
                stored.keys().stream()
                        .filter(isDeleted)
                        .collect(Collectors.toCollection(TreeSet::new));
        if (!gone.isEmpty()) {
            running().values().forEach(gone::removeAll);
            gone.forEach(receiver -> stored.change(receiver, present -> Optional.empty()));
        }
    }
}
