package io.mpreg.engine.cluster.catalog;

import io.mpreg.engine.cluster.link.MemberLinks;
import io.mpreg.engine.cluster.spi.Catalog;
import io.mpreg.engine.cluster.spi.ClusterSettings;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.time.Platform;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;

/**
 * The catalog of one member: its own entries, its copies of the others', and the gossip that keeps
 * them equal. A lost delta, a late joiner and a healed partition all end in a snapshot from the
 * owner.
 *
 * <p><b>Threads.</b> Thread-safe; changes of membership must be serial.
 */
public final class ReplicatedCatalog implements Catalog {
    private final Member self;
    private final OwnEntries own;
    private final CatalogReplicas replicas;
    private final Propagation propagation;
    private final Gossip gossip;
    private final LongAdder repairs = new LongAdder();
    private volatile List<Member> others = List.of();

    public ReplicatedCatalog(
            Member self,
            ClusterSettings settings,
            Platform platform,
            MemberLinks links,
            MemoryBudget memory) {
        this.self = self;
        own = new OwnEntries(links, platform.timers(), () -> others);
        replicas =
                new CatalogReplicas(
                        links,
                        platform.clock(),
                        settings.gossipInterval().dividedBy(2),
                        memory.account("cluster catalog"));
        propagation = new Propagation(own, platform.timers(), settings.gossipInterval());
        gossip = new Gossip(self, settings, links, own, replicas);
        CatalogFrame.DELTA.handle(links, replicas::delta);
        CatalogFrame.SNAPSHOT.handle(links, replicas::snapshot);
        CatalogFrame.FETCH.handle(links, (from, in) -> fetched(from, in.number()));
        CatalogFrame.VERSION.handle(links, (from, in) -> replicas.announced(from, in.number()));
        CatalogFrame.PROBE.handle(links, (from, in) -> probed(from, in.number()));
        CatalogFrame.CONFIRM.handle(links, (from, in) -> replicas.confirm(from, in.number()));
        CatalogFrame.CONFIRMED.handle(
                links, (from, in) -> propagation.confirmed(from, in.number()));
    }

    private void fetched(Member from, long itsVersion) {
        if (itsVersion > 0) {
            repairs.increment();
            gossip.deltaLost();
        }
        own.sendSnapshot(from);
    }

    private void probed(Member from, long itsVersion) {
        own.sendVersion(CatalogFrame.VERSION, from);
        replicas.announced(from, itsVersion);
        propagation.retry(from);
    }

    /** Adds a member, before its link opens. */
    public void add(Member member) {
        replicas.add(member);
        propagation.add(member);
    }

    /** Removes a member and its entries, after its link has closed. */
    public void drop(Member member) {
        replicas.drop(member);
        propagation.drop(member);
    }

    /** Sets the members that get deltas and digests. */
    public void view(List<Member> members) {
        others = members.stream().filter(member -> !member.equals(self)).toList();
        gossip.view(others);
    }

    /** Compares versions with a member, in both directions. */
    public void synchronize(Member member) {
        own.flush();
        own.sendVersion(CatalogFrame.PROBE, member);
        propagation.retry(member);
    }

    /** Runs one round of gossip. */
    public void gossip() {
        gossip.round(others);
    }

    /** Returns the version of a member's entries that this node has. */
    public long version(Member owner) {
        return owner.equals(self) ? own.version() : replicas.version(owner);
    }

    /** Returns the number of snapshots sent to members that had missed a delta. */
    public long repairs() {
        return repairs.sum();
    }

    @Override
    public void put(String kind, String key, byte[] value) {
        own.put(kind, key, value);
    }

    @Override
    public void remove(String kind, String key) {
        own.remove(kind, key);
    }

    @Override
    public Map<String, byte[]> entries(Member owner, String kind) {
        return owner.equals(self) ? own.entries(kind) : replicas.entries(owner, kind);
    }

    @Override
    public void watch(String kind, Watcher watcher) {
        replicas.watch(kind, watcher);
    }

    @Override
    public CompletableFuture<Void> propagated() {
        return propagation.await();
    }
}
