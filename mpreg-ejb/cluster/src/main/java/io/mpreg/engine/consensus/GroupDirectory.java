package io.mpreg.engine.consensus;

import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.Quorum;
import io.mpreg.engine.cluster.spi.VoteStatus;
import io.mpreg.engine.consensus.raft.ConsensusProtocol;
import io.mpreg.engine.consensus.spi.GroupStatus;
import io.mpreg.engine.consensus.spi.ReplicaId;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The groups of the cluster, from the announcements of their replicas.
 *
 * <p><b>Threads.</b> Thread-safe. Listeners run without its lock.
 */
public final class GroupDirectory {

    /** The entry of a node that takes replicas, which it does until it stops. */
    private static final String HOST = "replica-host";

    private static final BodyCodec<GroupStatus> STATUS = BodyCodec.of(GroupStatus.class);

    private static final Comparator<KnownGroup> AUTHORITY =
            Comparator.<KnownGroup, Boolean>comparing(group -> group.status.leading())
                    .thenComparingInt(group -> group.status.term())
                    .thenComparingLong(group -> group.status.membersIndex());

    private final Cluster cluster;
    private final String kind;
    private final Map<String, Map<Member, KnownGroup>> announcements = new HashMap<>();
    private final Map<String, KnownGroup> groups = new ConcurrentHashMap<>();
    private final List<Consumer<String>> leaderListeners = new CopyOnWriteArrayList<>();

    /** A group as its leader announces it, or else its best-informed replica. */
    public record KnownGroup(GroupStatus status, Optional<Member> leader) {}

    /** A fact that a node announces of itself, or of its replica of a group. */
    enum Mark {
        FULL,
        NEWCOMER,
        DAMAGED,
        SET_ASIDE,
        ABSTAINS,
        ORPHANED,
        IMPORTED
    }

    GroupDirectory(Cluster cluster, String kind) {
        this.kind = kind;
        this.cluster = cluster;
    }

    /** Returns each announcement of a replica of queues. */
    public static Stream<GroupStatus> announcedForQueues(Cluster cluster) {
        return cluster.members().stream()
                .flatMap(
                        member ->
                                cluster
                                        .catalog()
                                        .entries(member, ConsensusProtocol.QUEUES.catalogKind())
                                        .values()
                                        .stream())
                .map(STATUS::read);
    }

    /** Follows the catalog, and passes on each announcement of another node. */
    void start(Consumer<GroupStatus> observer) {
        cluster.catalog()
                .watch(
                        kind,
                        (member, id, value) -> {
                            GroupStatus status = value == null ? null : STATUS.read(value);
                            update(member, id, status);
                            if (status != null) {
                                observer.accept(status);
                            }
                        });
    }

    /** Sets or clears a mark of this node's replica of a group, or with an empty id of the node. */
    void mark(Mark mark, String id, boolean set) {
        if (set != has(cluster.self(), mark, id)) {
            cluster.catalog().names(kind + "-mark").accept(mark + id, set);
        }
    }

    boolean has(Member member, Mark mark, String id) {
        return cluster.catalog().entries(member, kind + "-mark").containsKey(mark + id);
    }

    /**
     * Returns whether most voters of a group have themselves answered that they have lost their
     * logs.
     */
    public boolean isOrphaned(String id) {
        return isLeaderlessWith(Mark.ORPHANED, id);
    }

    /**
     * Returns whether the present replicas of a group cannot elect a leader, however many they are.
     */
    public boolean isStuck(String id) {
        return isOrphaned(id) || isLeaderlessWith(Mark.ABSTAINS, id);
    }

    /** Returns whether another holder has marked a group as imported, or this one as the last. */
    boolean isDissolved(String id) {
        Set<Member> all = holders(id);
        return all.stream()
                .filter(member -> all.size() == 1 || !member.equals(cluster.self()))
                .anyMatch(member -> has(member, Mark.IMPORTED, id));
    }

    private boolean isLeaderlessWith(Mark mark, String id) {
        return leader(id).isEmpty()
                && holders(id).stream().anyMatch(member -> has(member, mark, id));
    }

    public Optional<KnownGroup> find(String id) {
        return Optional.ofNullable(groups.get(id));
    }

    List<String> newcomers() {
        return nodesWithSpace().stream().filter(node -> isMarked(node, Mark.NEWCOMER)).toList();
    }

    List<String> nodesWithSpace() {
        return nodesByLoad().stream().filter(node -> !isMarked(node, Mark.FULL)).toList();
    }

    boolean isMarked(String node, Mark mark) {
        return cluster.member(node).filter(member -> has(member, mark, "")).isPresent();
    }

    void announceHost(boolean takesReplicas) {
        cluster.catalog().names(HOST).accept("", takesReplicas);
    }

    /** Returns the members that take replicas, in the order of the view. */
    List<Member> hosts() {
        return cluster.members().stream()
                .filter(member -> !cluster.catalog().entries(member, HOST).isEmpty())
                .toList();
    }

    void announce(GroupStatus status) {
        cluster.catalog().put(kind, status.id(), STATUS.write(status));
        update(cluster.self(), status.id(), status);
    }

    void withdraw(String id) {
        mark(Mark.ABSTAINS, id, false);
        mark(Mark.ORPHANED, id, false);
        mark(Mark.IMPORTED, id, false);
        cluster.catalog().remove(kind, id);
        update(cluster.self(), id, null);
    }

    private void update(Member member, String id, @Nullable GroupStatus status) {
        boolean changed;
        synchronized (this) {
            Optional<Member> before = leader(id);
            Map<Member, KnownGroup> all =
                    announcements.computeIfAbsent(id, key -> new LinkedHashMap<>());
            if (status == null) {
                all.remove(member);
            } else {
                all.put(
                        member,
                        new KnownGroup(
                                status, Optional.of(member).filter(any -> status.leading())));
            }
            if (all.isEmpty()) {
                announcements.remove(id);
                groups.remove(id);
            } else {
                groups.put(id, Collections.max(all.values(), AUTHORITY));
            }
            changed = !before.equals(leader(id));
        }
        if (changed) {
            leaderListeners.forEach(listener -> listener.accept(id));
        }
    }

    /** Adds a listener for the ids of groups whose leader changes. */
    public void onLeaderChange(Consumer<String> listener) {
        leaderListeners.add(listener);
    }

    public Optional<Member> leader(String id) {
        KnownGroup group = groups.get(id);
        return group == null ? Optional.empty() : group.leader;
    }

    /** Returns the members that announce a replica of a group. */
    public synchronized Set<Member> holders(String id) {
        return new LinkedHashSet<>(announcements.getOrDefault(id, Map.of()).keySet());
    }

    /**
     * Returns the nodes whose replicas are not current. Only a leader knows who is catching up, but
     * every node sees who is absent.
     */
    public List<String> behind(KnownGroup group) {
        Set<String> behind = new TreeSet<>(Quorum.withoutSeat(group.status.nodes()));
        holders(group.status.id()).stream()
                .filter(cluster.members()::contains)
                .forEach(member -> behind.remove(member.node()));
        behind.addAll(group.status.behind());
        return List.copyOf(behind);
    }

    /** Returns the votes that the members have in a group: their own, the seat's and a proxy's. */
    public long votes(String id) {
        List<String> present = holders(id).stream().map(Member::node).toList();
        List<ReplicaId> members = find(id).map(group -> group.status.members()).orElse(List.of());
        boolean seated = isSeated(id);
        boolean third =
                members.stream()
                        .filter(one -> present.contains(one.node()))
                        .anyMatch(
                                one ->
                                        (members.contains(one.proxy()) && leader(id).isPresent())
                                                || (seated && canTakeOver(one.node())));
        return present.size() + (third ? 1L : 0);
    }

    /** Returns whether a group has the registry's present seat. */
    boolean isSeated(String id) {
        ReplicaId seat = ReplicaId.seat(cluster.standing().quorum().seat());
        return find(id).filter(group -> group.status.members().contains(seat)).isPresent();
    }

    /** Returns whether a member has the seat's vote, or could win it now. */
    public boolean canTakeOver(String node) {
        return cluster.witness().status().of(node).filter(VoteStatus.Node::canTakeOver).isPresent();
    }

    /** Returns all groups, sorted by id. */
    public List<KnownGroup> all() {
        return List.copyOf(new TreeMap<>(groups).values());
    }

    /** Returns the number of replicas that each host has, or will have after the present moves. */
    Map<String, Integer> load() {
        Map<String, Integer> load = new TreeMap<>();
        hosts().forEach(member -> load.put(member.node(), 0));
        groups.values()
                .forEach(
                        group ->
                                group.status
                                        .target()
                                        .forEach(
                                                node ->
                                                        load.computeIfPresent(
                                                                node, (key, count) -> count + 1)));
        return load;
    }

    List<String> nodesByLoad() {
        return load().entrySet().stream()
                .sorted(
                        Map.Entry.<String, Integer>comparingByKey(
                                        Comparator.comparing(node -> isMarked(node, Mark.FULL)))
                                .thenComparing(Map.Entry.comparingByValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /**
     * Returns the nodes for a new group: its leader, which leads the fewest, and then those with
     * the fewest replicas.
     */
    List<String> founders(int size) {
        Optional<String> leader =
                nodesWithSpace().stream().min(Comparator.comparingLong(this::leaderships));
        return Stream.concat(leader.stream(), nodesByLoad().stream())
                .distinct()
                .limit(size)
                .toList();
    }

    long leaderships(String node) {
        return groups.values().stream()
                .filter(
                        group ->
                                group.leader
                                        .filter(member -> member.node().equals(node))
                                        .isPresent())
                .count();
    }
}
