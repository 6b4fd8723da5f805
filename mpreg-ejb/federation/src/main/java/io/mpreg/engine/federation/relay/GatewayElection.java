package io.mpreg.engine.federation.relay;

import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.Quorum;
import io.mpreg.engine.federation.core.FederationHost;
import io.mpreg.engine.federation.protocol.FederationCodec;
import io.mpreg.engine.federation.protocol.RemoteCluster;
import io.mpreg.engine.federation.rule.ClusterDirectory;
import io.mpreg.engine.federation.spi.LinkDialler;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The choice of the active gateway: the first member of the view that has stood for it. The other
 * nodes follow its description of the clusters.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads; the choice is made on the link loop.
 */
final class GatewayElection {

    private static final Duration JOIN_POLL = Duration.ofMillis(200);

    /** The time for which a node of a pair keeps its links while it may yet win the vote. */
    private static final Duration TAKEOVER = Duration.ofSeconds(5);

    private final FederationHost host;
    private final ClusterDirectory directory;
    private final Gateway gateway;
    private final Member self;
    private volatile @Nullable LinkDialler dialler;
    private volatile @Nullable Member active;
    private volatile boolean leaving;
    private volatile @Nullable Object term;
    private long inMajorityAt;

    GatewayElection(FederationHost host, ClusterDirectory directory, Gateway gateway) {
        this.host = host;
        this.directory = directory;
        this.gateway = gateway;
        inMajorityAt = host.clock.nanos();
        self =
                host.node
                        .cluster()
                        .map(Cluster::self)
                        .orElseGet(() -> new Member(host.node.info().node(), 0));
        host.node.cluster().ifPresent(this::join);
    }

    private void join(Cluster cluster) {
        Runnable again = host.linkLoop.coalescing(this::elect);
        cluster.onLost(member -> again.run());
        cluster.catalog().watch(Relay.GATEWAYS, (owner, key, value) -> again.run());
        cluster.catalog()
                .watch(
                        ClusterSurvey.KIND,
                        (owner, name, value) ->
                                host.linkLoop.execute(() -> described(owner, name, value)));
    }

    private void described(Member owner, String name, byte @Nullable [] value) {
        if (owner.equals(active)) {
            directory.update(
                    List.of(
                            value == null
                                    ? directory.table().cluster(name).lost()
                                    : RemoteCluster.of(value)));
        }
    }

    /** Makes this node a candidate. */
    void stand(LinkDialler port) {
        dialler = port;
        host.node
                .cluster()
                .ifPresentOrElse(
                        cluster -> standWhenJoined(cluster, host.clock.nanos()),
                        () -> host.linkLoop.execute(this::elect));
    }

    /** Withdraws this node's candidacy, or renews it. */
    void leaving(boolean now) {
        leaving = now;
        host.node
                .cluster()
                .filter(cluster -> dialler != null)
                .ifPresent(
                        cluster ->
                                host.linkLoop.execute(
                                        () -> {
                                            if (now) {
                                                cluster.catalog()
                                                        .remove(Relay.GATEWAYS, self.node());
                                                elect();
                                            } else {
                                                standWhenJoined(cluster, host.clock.nanos());
                                            }
                                        }));
    }

    /* A node that does not know the receivers on the other nodes yet would acknowledge their messages undelivered. */
    private void standWhenJoined(Cluster cluster, long since) {
        boolean joined =
                cluster.members().size() > 1
                        && cluster.members().stream()
                                .noneMatch(member -> cluster.describe(member).version().isEmpty());
        host.linkLoop.after(
                JOIN_POLL,
                () -> {
                    if (leaving) {
                        return;
                    }
                    if (joined || host.elapsed(since, host.settings.silence())) {
                        cluster.catalog().put(Relay.GATEWAYS, self.node(), FederationCodec.EMPTY);
                        elect();
                    } else {
                        standWhenJoined(cluster, since);
                    }
                });
    }

    /** Returns an object that is new each time this node becomes active; null while it is not. */
    @Nullable Object term() {
        return term;
    }

    /** Returns the active gateway; null if there is none. */
    @Nullable Member active() {
        return active;
    }

    /** Returns the active gateway if it is another node; otherwise null. */
    @Nullable Member other() {
        Member now = active;
        return self.equals(now) ? null : now;
    }

    /** Returns the candidates in the order of the view. */
    List<Member> candidates() {
        return host.node
                .cluster()
                .map(
                        cluster ->
                                cluster.members().stream()
                                        .filter(
                                                member ->
                                                        !cluster.catalog()
                                                                .entries(member, Relay.GATEWAYS)
                                                                .isEmpty())
                                        .toList())
                .orElseGet(() -> dialler == null ? List.of() : List.of(self));
    }

    /* A neighbour keeps one link, so the loser of a pair's vote must leave it to the winner. */
    private boolean isOutvoted(Cluster cluster) {
        Quorum quorum = cluster.standing().quorum();
        if (!quorum.isSeated()
                || quorum.isMajority(cluster.members().stream().map(Member::node).toList())
                || host.isCurrent()) {
            inMajorityAt = host.clock.nanos();
        }
        return host.elapsed(inMajorityAt, TAKEOVER);
    }

    void elect() {
        Member chosen =
                host.node.cluster().filter(this::isOutvoted).isPresent()
                        ? null
                        : candidates().stream().findFirst().orElse(null);
        if (Objects.equals(chosen, active)) {
            return;
        }
        active = chosen;
        term = self.equals(chosen) ? new Object() : null;
        gateway.links.close();
        gateway.survey.activate(self.equals(chosen));
        directory.loseAll();
        if (self.equals(chosen)) {
            gateway.links.open(Objects.requireNonNull(dialler));
        } else if (chosen != null) {
            directory.update(
                    host
                            .node
                            .cluster()
                            .orElseThrow()
                            .catalog()
                            .entries(chosen, ClusterSurvey.KIND)
                            .values()
                            .stream()
                            .map(RemoteCluster::of)
                            .toList());
        }
    }
}
