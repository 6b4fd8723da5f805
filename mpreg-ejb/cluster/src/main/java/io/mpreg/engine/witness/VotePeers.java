package io.mpreg.engine.witness;

import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.VoteStatus;
import io.mpreg.engine.cluster.spi.VoteStatus.Condition;
import io.mpreg.engine.memory.RecentMap;
import java.lang.System.Logger;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * The notices of the members, this node included, and the peers that must stay apart from it.
 *
 * <p><b>Threads.</b> Thread-safe, without locks.
 */
final class VotePeers {
    private static final Logger LOG = System.getLogger(VotePeers.class.getName());
    private static final String KIND = "vote";
    private static final BodyCodec<Notice> NOTICE = BodyCodec.of(Notice.class);

    /** The time after which a peer that no longer greets counts as stopped. */
    private static final long STOPPED_MS = 15_000;

    private static final int MAX_PEERS = 64;

    /** A node's entry in the catalog. The cause completes the text of its condition. */
    record Notice(
            VoteGreeting greeting,
            Condition condition,
            String cause,
            DatabaseProof.Progress proof) {
        static Notice idle(Condition condition, SeatHistory history) {
            return new Notice(
                    VoteGreeting.idle(history), condition, "", DatabaseProof.Progress.NONE);
        }
    }

    private record Rival(VoteState state, long greetedAt) {}

    private final Cluster cluster;
    private final LongSupplier clock;
    private final Map<Member, Notice> notices = new ConcurrentHashMap<>();
    private final Map<String, Rival> rivals = new ConcurrentHashMap<>();

    /** The latest word of each peer. Its handshake comes before its notice. */
    private final Map<String, VoteGreeting> latest =
            Collections.synchronizedMap(RecentMap.lastUsed(MAX_PEERS));

    VotePeers(Cluster cluster, LongSupplier clock) {
        this.cluster = cluster;
        this.clock = clock;
        cluster.catalog()
                .watch(
                        KIND,
                        (member, key, value) -> {
                            if (value == null) {
                                notices.remove(member);
                            } else {
                                notices.put(member, NOTICE.read(value));
                                latest.put(member.node(), of(member).greeting);
                            }
                        });
    }

    Notice of(Member member) {
        Notice notice = notices.get(member);
        return notice == null ? Notice.idle(Condition.NO_KEY, SeatHistory.NONE) : notice;
    }

    VoteGreeting own() {
        return of(cluster.self()).greeting;
    }

    /** Returns the other members that vote on a seat. */
    List<Member> at(long seat) {
        return cluster.members().stream()
                .filter(one -> !one.equals(cluster.self()) && of(one).greeting.seat() == seat)
                .toList();
    }

    /** Returns a seat on which another member votes; 0 for none. */
    long seatOfOthers() {
        return cluster.members().stream()
                .filter(one -> !one.equals(cluster.self()))
                .mapToLong(one -> of(one).greeting.seat())
                .max()
                .orElse(0);
    }

    void announce(Notice notice) {
        Notice last = of(cluster.self());
        if (notice.equals(last)) {
            return;
        }
        notices.put(cluster.self(), notice);
        cluster.catalog().put(KIND, "", NOTICE.write(notice));
        boolean fault =
                switch (notice.condition) {
                    case READY, CASTING, NO_KEY, NO_SEAT, CATCHING_UP -> false;
                    case DATABASE_AWAY, OTHER_DATABASE, DISK_FAILS, OUTDATED, OVERRULED, SPLIT ->
                            true;
                };
        if (fault && (notice.condition != last.condition || !notice.cause.equals(last.cause))) {
            LOG.log(Logger.Level.WARNING, "MPREG-1503: {0}", describe(cluster.self()).reason());
        }
    }

    boolean isAheadOf(String node) {
        VoteGreeting own = own();
        VoteGreeting peer = latest.getOrDefault(node, VoteGreeting.NONE);
        return own.seat() == peer.seat() && own.state().turn() > peer.state().turn();
    }

    void greeted(String node, VoteGreeting peer) {
        latest.put(node, peer);
        VoteGreeting own = own();
        if (own.excludes(peer) || peer.excludes(own)) {
            rivals.put(node, new Rival(peer.state(), clock.getAsLong()));
        } else {
            rivals.remove(node);
        }
    }

    Optional<String> refusal(String node) {
        return own().state().phase().isContained()
                ? Optional.of(describe(cluster.self()).reason())
                : Optional.ofNullable(rivals().get(node))
                        .map(rival -> describe(node, rival).reason());
    }

    private Map<String, Rival> rivals() {
        rivals.values().removeIf(rival -> clock.getAsLong() - rival.greetedAt > STOPPED_MS);
        return rivals;
    }

    boolean isSplit() {
        return rivals().values().stream().anyMatch(rival -> rival.state.phase().holds());
    }

    VoteStatus status() {
        Map<String, VoteStatus.Node> nodes = new TreeMap<>();
        if (!notices.isEmpty()) {
            cluster.members().forEach(member -> nodes.put(member.node(), describe(member)));
        }
        if (!own().state().phase().isContained()) {
            rivals().forEach((node, rival) -> nodes.put(node, describe(node, rival)));
        }
        return new VoteStatus(List.copyOf(nodes.values()));
    }

    private VoteStatus.Node describe(Member member) {
        VoteGreeting own = own();
        Notice notice = of(member);
        long turn = notice.greeting.state().turn();
        VoteStatus.Node told = describe(member.node(), turn, notice.condition, notice.cause);
        // The member may not have heard of this node's latest turn or seat yet.
        boolean behind =
                own.seat() != 0
                        && (notice.greeting.seat() != own.seat()
                                || turn < Math.max(own.state().turn(), own.state().seen()));
        return told.canTakeOver() && behind
                ? describe(
                        member.node(), turn, Condition.CATCHING_UP, "its partner has served alone")
                : told;
    }

    private static VoteStatus.Node describe(String node, Rival rival) {
        Condition condition =
                switch (rival.state.phase()) {
                    case OVERRULED -> Condition.OVERRULED;
                    case OUTDATED -> Condition.OUTDATED;
                    case UNARMED, ARMED, RESUMING, CASTING -> Condition.SPLIT;
                };
        return describe(node, rival.state.turn(), condition, "");
    }

    private static VoteStatus.Node describe(
            String node, long turn, Condition condition, String cause) {
        String text =
                switch (condition) {
                    case READY, CASTING -> "";
                    case NO_KEY -> "has no mpreg.cluster.witness; set the key on both nodes";
                    case NO_SEAT ->
                            "has no vote in the database. A pair gets one when its second node has joined, and both have mpreg.cluster.witness";
                    case DATABASE_AWAY -> "cannot use its database: " + cause;
                    case OTHER_DATABASE ->
                            "does not find the row that node '"
                                    + cause
                                    + "' has written; let mpreg.cluster.witness name one database and schema on both nodes";
                    case DISK_FAILS ->
                            "cannot store its turn; check the disk of its data folder: " + cause;
                    case CATCHING_UP -> "is catching up: " + cause + "; keep both nodes running";
                    case OUTDATED ->
                            "has started from an old copy of its data folder, which lacks what it has confirmed alone. Start it with its latest folder. If that is lost, start it with an empty one while its partner serves, or else run 'mpreg cluster recover' on the node with the later data";
                    case OVERRULED ->
                            "is overruled: the database has forgotten a commit, and both nodes may have served alone. It refuses service, and its data folder keeps what it has confirmed. If its partner serves, stop this node, move that folder away, and start it again. Otherwise, or to go on with its data instead, do that to its partner, and run 'mpreg cluster recover' on this node";
                    case SPLIT ->
                            "is on one side of a split: both sides serve, because the database has forgotten a commit. Let both reach one primary database, which overrules a node that serves alone; or stop all nodes of one side, move their data folders away, and start them again";
                };
        return new VoteStatus.Node(
                node, turn, condition, text.isEmpty() ? "" : "node '" + node + "' " + text);
    }
}
