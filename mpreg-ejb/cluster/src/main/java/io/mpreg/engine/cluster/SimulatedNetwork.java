package io.mpreg.engine.cluster;

import io.mpreg.engine.cluster.spi.Discovery;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.ReleaseCheck;
import io.mpreg.engine.cluster.spi.ReleaseLevel;
import io.mpreg.engine.time.Scheduler;
import io.mpreg.engine.time.VirtualTime;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A seeded model of group communication on virtual time. Messages are reliable and ordered: a lost
 * packet is a delay, a cut or a pause holds them back, and an exclusion loses them. Views follow
 * faults after a delay and reach the members at different moments; a paused member keeps its old
 * view.
 *
 * <p><b>Threads.</b> Any thread may send. One thread advances the time and injects faults.
 */
public final class SimulatedNetwork {
    private final Set<String> takenIds = new HashSet<>();

    /** The time after which the views reflect any fault or repair. */
    public static final Duration DETECTION = Duration.ofSeconds(4);

    /** The bytes in flight to one member beyond which the sender must wait. */
    private static final int WINDOW = 256 << 10;

    private final VirtualTime time;
    private final @Nullable Scheduler carriers;
    private final Random random;
    private final Map<String, SimulatedGroup> groups = new LinkedHashMap<>();
    private final Map<List<Member>, Pipe> pipes = new LinkedHashMap<>();
    private final Set<List<String>> cuts = ConcurrentHashMap.newKeySet();
    private final Map<String, ReleaseLevel> installed = new HashMap<>();
    private final Map<Member, ReleaseLevel> releases = new ConcurrentHashMap<>();
    private volatile Set<Set<Member>> refusals = Set.of();
    private Interceptor interceptor = (from, to, message) -> message;
    private List<String> seeds = List.of();
    private UnaryOperator<String> clusterOf = node -> "";
    private boolean overlooksReleases;
    private boolean judging;
    private double loss;
    private long distanceNanos;
    private long bytes;
    private long views;

    /** A hook that sees every message. */
    public interface Interceptor {
        /** Returns the message to deliver, or null to lose it above the reliable layer. */
        byte @Nullable [] intercept(String from, String to, byte[] message);
    }

    public SimulatedNetwork(long seed) {
        this(seed, new VirtualTime(), null);
    }

    /**
     * Creates a network on a given clock.
     *
     * @param carriers deliver each message at once; null for a delivery by the thread that advances
     *     the time, after a random delay
     */
    public SimulatedNetwork(long seed, VirtualTime time, @Nullable Scheduler carriers) {
        this.time = time;
        this.carriers = carriers;
        random = new Random(new SplittableRandom(seed).nextLong());
    }

    public VirtualTime time() {
        return time;
    }

    public void advance(Duration duration) {
        time.advance(duration);
    }

    /** Creates a new incarnation of a node. */
    public synchronized SimulatedGroup group(String node) {
        SimulatedGroup group = new SimulatedGroup(this, new Member(node, random.nextLong() >>> 1));
        SimulatedGroup before = groups.remove(node);
        if (before != null) {
            before.dead = true;
        }
        releases.put(group.self(), installed.getOrDefault(node, ReleaseLevel.CURRENT));
        groups.put(node, group);
        return group;
    }

    /** Sets the release that nodes claim from their next start on. They still run this code. */
    public synchronized void installRelease(ReleaseLevel release, String... nodes) {
        judgePeers();
        Arrays.stream(nodes).forEach(node -> installed.put(node, release));
    }

    /** Lets all nodes have links, as those do whose handshake has just preceded a raise. */
    public synchronized void overlookReleases(boolean on) {
        overlooksReleases = on;
    }

    ReleaseLevel release(Member member) {
        return releases.getOrDefault(member, ReleaseLevel.CURRENT);
    }

    /** Lets the nodes test each other from now on, as they do at the fabric's handshakes. */
    synchronized void judgePeers() {
        if (!judging) {
            judging = true;
            watchRefusals();
        }
    }

    private synchronized void watchRefusals() {
        time.upkeep(Duration.ofMillis(500), this::watchRefusals);
        if (!findRefusals().equals(refusals)) {
            agree();
        }
    }

    /* Releases before 0.5 refuse nobody. */
    private Set<Set<Member>> findRefusals() {
        Set<Set<Member>> found = new HashSet<>();
        List<SimulatedGroup> running =
                groups.values().stream().filter(one -> !one.dead && one.listener != null).toList();
        for (SimulatedGroup judge : running) {
            for (SimulatedGroup peer : running) {
                var claim =
                        new ReleaseCheck.Claim(release(peer.self()), peer.admission.level(), true);
                if (!overlooksReleases
                        && !judge.equals(peer)
                        && !release(judge.self()).isBelow(ReleaseLevel.V0_5)
                        && !cuts.contains(List.of(peer.self().node(), judge.self().node()))
                        && refuses(judge, peer, claim)) {
                    found.add(Set.of(judge.self(), peer.self()));
                }
            }
        }
        return found;
    }

    private static boolean refuses(
            SimulatedGroup judge, SimulatedGroup peer, ReleaseCheck.Claim claim) {
        if (!judge.paused && !peer.paused) {
            judge.admission
                    .witness()
                    .greeted(peer.self().node(), peer.admission.witness().greeting());
        }
        return judge.admission.refusal(peer.self().node(), claim).isPresent();
    }

    /** Sets the seeds of all nodes; without any, they are the nodes that have ever started. */
    public synchronized void seeds(String... nodes) {
        seeds = List.of(nodes);
    }

    /** Lets nodes expect only those of their own cluster. */
    public synchronized void clusters(UnaryOperator<String> byNode) {
        clusterOf = byNode;
    }

    synchronized Discovery discovery(SimulatedGroup of) {
        String cluster = clusterOf.apply(of.self().node());
        Collection<String> named =
                seeds.isEmpty()
                        ? groups.keySet().stream()
                                .filter(node -> clusterOf.apply(node).equals(cluster))
                                .toList()
                        : seeds;
        List<String> missing =
                named.stream()
                        .filter(
                                node ->
                                        of.view.stream()
                                                .noneMatch(member -> member.node().equals(node)))
                        .toList();
        return new Discovery(
                of.viewNumber > 0,
                2 * missing.size() < named.size(),
                named.size(),
                missing,
                false,
                takenIds.contains(of.self().node()));
    }

    /** Sets the share of packets that need a retransmission. */
    public synchronized void loss(double share) {
        loss = share;
    }

    /** Adds a delay to every message, in each direction. */
    public synchronized void distance(Duration oneWay) {
        distanceNanos = oneWay.toNanos();
    }

    public synchronized void intercept(Interceptor hook) {
        interceptor = hook;
    }

    /** Returns the bytes that all members have sent. */
    public synchronized long bytes() {
        return bytes;
    }

    public void kill(String node) {
        latest(node).dead = true;
        release();
        agreeAfter(Duration.ofMillis(1_500));
    }

    /** Cuts both directions between two nodes. */
    public void cut(String one, String other) {
        cutOneWay(one, other);
        cutOneWay(other, one);
    }

    /** Cuts a node off from all others. */
    public void isolate(String node) {
        groups.keySet().forEach(other -> cut(node, other));
    }

    public void cutOneWay(String from, String to) {
        cuts.add(List.of(from, to));
        agreeAfter(Duration.ofSeconds(3));
    }

    /** Removes all cuts. */
    public void heal() {
        cuts.clear();
        release();
        agreeAfter(Duration.ofSeconds(1));
    }

    /** Stops a node's threads until {@link #resume}. */
    public void pause(String node) {
        latest(node).paused = true;
        agreeAfter(Duration.ofSeconds(3));
    }

    public void resume(String node) {
        latest(node).resume();
        release();
        agreeAfter(Duration.ofSeconds(1));
    }

    void send(SimulatedGroup from, Member to, byte[] message, Runnable done) {
        synchronized (this) {
            bytes += message.length;
            SimulatedGroup target = latest(to.node());
            byte[] passed = interceptor.intercept(from.self().node(), to.node(), message);
            if (passed != null
                    && !from.dead
                    && target.self().equals(to)
                    && !pipes.computeIfAbsent(
                                    List.of(from.self(), to), key -> new Pipe(from, target))
                            .add(passed, done)) {
                return;
            }
        }
        done.run();
    }

    private synchronized SimulatedGroup latest(String node) {
        return Objects.requireNonNull(groups.get(node), node);
    }

    private void release() {
        List<Pipe> all;
        synchronized (this) {
            all = List.copyOf(pipes.values());
        }
        all.forEach(pipe -> pipe.delivery.run());
    }

    void agreeAfter(Duration delay) {
        time.schedule(delay, this::agree);
    }

    /* Each running member joins the first subgroup with which it is fully connected. */
    private synchronized void agree() {
        if (judging) {
            refusals = findRefusals();
        }
        List<List<SimulatedGroup>> subgroups = new ArrayList<>();
        for (SimulatedGroup group : groups.values()) {
            if (!group.dead && !group.paused && group.listener != null) {
                subgroups.stream()
                        .filter(
                                all ->
                                        (cuts.isEmpty() && refusals.isEmpty())
                                                || all.stream()
                                                        .noneMatch(
                                                                other ->
                                                                        isCut(group, other)
                                                                                || isCut(
                                                                                        other,
                                                                                        group)))
                        .findFirst()
                        .ifPresentOrElse(
                                all -> all.add(group),
                                () -> subgroups.add(new ArrayList<>(List.of(group))));
            }
        }
        long number = ++views;
        for (List<SimulatedGroup> subgroup : subgroups) {
            List<Member> view = subgroup.stream().map(SimulatedGroup::self).toList();
            boolean merged =
                    subgroup.stream()
                                    .map(group -> group.view)
                                    .filter(old -> old.size() > 1)
                                    .distinct()
                                    .count()
                            > 1;
            subgroup.forEach(
                    group ->
                            group.schedule(
                                    Duration.ofNanos(random.nextInt(5_000_000)),
                                    () -> install(group, number, view, merged)));
        }
    }

    private void install(SimulatedGroup group, long number, List<Member> view, boolean merged) {
        if (number < group.viewNumber) {
            return;
        }
        group.viewNumber = number;
        List<Member> before = group.view;
        if (before.equals(view)) {
            return;
        }
        group.view = view;
        Objects.requireNonNull(group.listener).view(view, merged);
        synchronized (this) {
            Set<Member> staying = new HashSet<>(view);
            for (Member member : before) {
                Pipe pipe =
                        staying.contains(member)
                                ? null
                                : pipes.remove(List.of(group.self(), member));
                if (pipe != null) {
                    pipe.packets.clear();
                }
            }
        }
    }

    private boolean isCut(SimulatedGroup from, SimulatedGroup to) {
        return (!cuts.isEmpty() && cuts.contains(List.of(from.self().node(), to.self().node())))
                || (!refusals.isEmpty() && refusals.contains(Set.of(from.self(), to.self())));
    }

    /** The messages in flight from one member to another. */
    private final class Pipe {
        private final SimulatedGroup from;
        private final SimulatedGroup to;

        /** Each message with the time of its arrival. */
        private final ArrayDeque<Map.Entry<Long, byte[]>> packets = new ArrayDeque<>(2);

        private final Runnable delivery =
                carriers == null ? this::deliver : carriers.loop().coalescing(this::deliver);
        private int inFlight;
        private @Nullable Runnable blocked;

        Pipe(SimulatedGroup from, SimulatedGroup to) {
            this.from = from;
            this.to = to;
        }

        /** Returns whether the window has room for more. */
        boolean add(byte[] message, Runnable done) {
            if (carriers == null) {
                long delay = distanceNanos + 100_000L + random.nextInt(900_000);
                while (random.nextDouble() < loss) {
                    delay += 50_000_000;
                }
                packets.add(Map.entry(time.nanos() + delay, message));
                time.schedule(Duration.ofNanos(delay), this::deliver);
            } else {
                packets.add(Map.entry(time.nanos(), message));
                delivery.run();
            }
            inFlight += message.length;
            blocked = inFlight > WINDOW ? done : null;
            return blocked == null;
        }

        void deliver() {
            while (true) {
                byte[] message;
                Runnable unblocked;
                synchronized (SimulatedNetwork.this) {
                    boolean held =
                            packets.isEmpty()
                                    || packets.element().getKey() > time.nanos()
                                    || to.paused
                                    || isCut(from, to);
                    message = held ? null : packets.remove().getValue();
                    inFlight -= message == null ? 0 : message.length;
                    unblocked = inFlight <= WINDOW || from.dead ? blocked : null;
                    if (unblocked != null) {
                        blocked = null;
                    }
                }
                if (unblocked != null && from.dead) {
                    unblocked.run();
                } else if (unblocked != null) {
                    from.run(unblocked);
                }
                if (message == null) {
                    return;
                }
                to.run(
                        () ->
                                Objects.requireNonNull(to.listener)
                                        .receive(from.self(), message, 0, message.length));
            }
        }
    }

    /** Lets a node's discovery report that another node has its id. */
    public synchronized void takeId(String node) {
        takenIds.add(node);
    }

    /** Lets a node call another that cannot call back. */
    public void dial(String caller, String callee) {
        SimulatedGroup from = Objects.requireNonNull(groups.get(caller));
        SimulatedGroup to = Objects.requireNonNull(groups.get(callee));
        from.greetings.greeted(to.self(), to.greetings.greet(from.self()));
    }
}
