package io.mpreg.engine.cache.cluster;

import io.mpreg.api.cache.RegionSpec;
import io.mpreg.engine.cache.cluster.protocol.DatedDefinition;
import io.mpreg.engine.cache.cluster.protocol.PeerMessage;
import io.mpreg.engine.cache.operation.ChangeCause;
import io.mpreg.engine.cache.operation.InvalidationCascade;
import io.mpreg.engine.cache.region.Region;
import io.mpreg.engine.cache.region.RegionDefinition;
import io.mpreg.engine.cache.region.Regions;
import io.mpreg.engine.cache.spi.Invalidation;
import io.mpreg.engine.memory.RecentMap;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The regions of the cluster. Each node passes on every definition and removal that is new to it,
 * so a peer knows of them before this node's next write. Of two definitions of a name one
 * {@linkplain DatedDefinition#PRECEDENCE wins}, and a region with other settings starts again,
 * empty.
 *
 * <p><b>Threads.</b> Thread-safe. Lock order: {@code applying}, the locks of the regions, this.
 */
final class RegionDirectory {
    private static final System.Logger LOG = System.getLogger(RegionDirectory.class.getName());

    /** The number of removals that a returning peer can learn of. */
    private static final int MAX_REMOVALS = 4096;

    /** The number of invalidations of unknown regions that are kept; the oldest go first. */
    private static final int MAX_EARLY = 1024;

    /** An invalidation of a region that this node did not know. */
    private record Early(String region, Invalidation invalidation, long time) {}

    private final Deque<Early> early = new ArrayDeque<>();
    private final Regions regions;
    private final InvalidationCascade cascade;
    private final PeerOutbox outbox;
    private final Object applying = new Object();
    private final Map<String, DatedDefinition> present = new ConcurrentHashMap<>();
    private final Set<DatedDefinition> removed = RecentMap.setOfLastAdded(MAX_REMOVALS);

    /** Whether the node was in touch with its cluster at the latest tick. */
    private boolean wasInTouch;

    RegionDirectory(Regions regions, InvalidationCascade cascade, PeerOutbox outbox) {
        this.regions = regions;
        this.cascade = cascade;
        this.outbox = outbox;
    }

    /** Returns the cluster's definition of a name, which is the wanted one if there is none. */
    synchronized RegionDefinition define(RegionDefinition wanted) {
        DatedDefinition known = present.get(wanted.name());
        if (known != null) {
            return known.definition();
        }
        enter(new DatedDefinition(wanted, outbox.time(), outbox.self(), outbox.provisional() != 0));
        return wanted;
    }

    /** Announces that a caller removes a region. */
    synchronized void remove(String name) {
        DatedDefinition known = present.get(name);
        if (known != null) {
            bury(known);
        }
    }

    /**
     * Passes on an invalidation of an unknown region, and keeps it for a node that is out of reach.
     */
    synchronized void invalidateUnknown(String region, Invalidation invalidation) {
        outbox.invalidateElsewhere(region, invalidation);
        early.add(new Early(region, invalidation, outbox.time()));
        if (early.size() > MAX_EARLY) {
            early.remove();
        }
    }

    private void repeatEarly(DatedDefinition learnt) {
        List<Early> missed;
        synchronized (this) {
            missed =
                    early.stream()
                            .filter(
                                    one ->
                                            one.region().equals(learnt.name())
                                                    && one.time() > learnt.time())
                            .toList();
            early.removeIf(one -> one.region().equals(learnt.name()));
        }
        missed.forEach(
                one -> cascade.invalidate(one.region(), one.invalidation(), ChangeCause.REQUEST));
    }

    void receive(String from, PeerMessage.Definitions message) {
        synchronized (applying) {
            for (DatedDefinition gone : message.removed()) {
                if (bury(gone)) {
                    cascade.removeRegion(gone.name(), ChangeCause.ofPeer(from));
                }
            }
            for (DatedDefinition sent : message.present()) {
                DatedDefinition received = outbox.yields(from) ? supersede(sent) : sent;
                if (enter(received)) {
                    reconcile(received.name(), from);
                    repeatEarly(received);
                }
            }
        }
        if (message.asks()) {
            sendAll(from, false);
        }
    }

    /**
     * Returns the definition that takes the place of one from a partner that has missed a turn. If
     * this node does not know that definition, it has restarted while it served alone. The
     * partner's settings must then not empty a region with confirmed entries, and its entries,
     * which may have been changed or removed since, must not return.
     */
    private synchronized DatedDefinition supersede(DatedDefinition theirs) {
        DatedDefinition own = present.get(theirs.name());
        if (removed.contains(theirs.confirmed())
                || (own != null && own.confirmed().equals(theirs.confirmed()))) {
            return theirs;
        }
        RegionSpec spec = theirs.definition().spec();
        boolean rival = own != null && !own.definition().spec().equals(spec);
        boolean merges =
                theirs.provisional()
                        || spec.mode() == RegionSpec.Mode.LOCAL
                        || spec.withoutMajority() == RegionSpec.WithoutMajority.SERVE;
        if (merges && !rival) {
            return theirs;
        }
        DatedDefinition kept =
                own != null
                        ? own
                        : new DatedDefinition(
                                theirs.definition(), outbox.time(), outbox.self(), false);
        if (theirs.definition().configured()) {
            report(theirs.definition(), kept.definition());
        }
        LOG.log(
                System.Logger.Level.WARNING,
                "region ''{0}'' loses its older entries, atomic ones too: this node has restarted after it served alone, so the copy of its partner may be outdated",
                theirs.name());
        removed.add(theirs.confirmed());
        outbox.broadcast(new PeerMessage.Definitions(List.of(kept), List.of(theirs), false));
        return kept;
    }

    synchronized void sendAll(String peer, boolean asks) {
        outbox.send(
                peer,
                new PeerMessage.Definitions(
                        List.copyOf(present.values()), List.copyOf(removed), asks));
    }

    /** Returns a hash of all definitions; 0 for none. */
    long fingerprint() {
        return present.values().stream().mapToLong(DatedDefinition::fingerprint).sum();
    }

    /** Completes the changes that found no room, or met a caller's removal. */
    void tick() {
        confirm();
        Set<String> names = new HashSet<>(present.keySet());
        for (Region region : regions.all()) {
            if (!names.remove(region.name())) {
                names.add(region.name());
            }
        }
        for (String name : names) {
            synchronized (applying) {
                reconcile(name, "");
            }
        }
    }

    /* From one tick to the next, the peers have sent their definitions. */
    private synchronized void confirm() {
        boolean inTouch = outbox.provisional() == 0;
        if (inTouch && wasInTouch) {
            present.replaceAll((name, known) -> known.provisional() ? known.confirmed() : known);
        }
        wasInTouch = inTouch;
    }

    private void reconcile(String name, String from) {
        Region region = regions.find(name);
        DatedDefinition known = present.get(name);
        if (region != null && (known == null || !known.definition().spec().equals(region.spec()))) {
            cascade.removeRegion(name, ChangeCause.ofPeer(from));
        }
        if (known != null) {
            regions.adopt(known.definition());
        }
    }

    /** Returns whether a definition is new and wins. */
    private synchronized boolean enter(DatedDefinition received) {
        DatedDefinition known = present.get(received.name());
        if (removed.contains(received.confirmed())
                || (known != null && DatedDefinition.PRECEDENCE.compare(known, received) <= 0)) {
            return false;
        }
        if (known != null && known.definition().configured()) {
            report(known.definition(), received.definition());
        }
        present.put(received.name(), received);
        outbox.broadcast(new PeerMessage.Definitions(List.of(received), List.of(), false));
        return true;
    }

    private void report(RegionDefinition lost, RegionDefinition won) {
        Map<String, ?> differs = regions.settings().differences(won.spec(), lost.spec(), true);
        if (!differs.isEmpty()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "region ''{0}'' exists in the cluster, with other settings than asked for: {1}",
                    won.name(),
                    differs);
        }
    }

    /** Records a removal, and returns whether it ends a present region. */
    private synchronized boolean bury(DatedDefinition gone) {
        removed.add(gone.confirmed());
        DatedDefinition known = present.get(gone.name());
        boolean ends = known != null && known.confirmed().equals(gone.confirmed());
        if (ends) {
            present.remove(gone.name());
            outbox.broadcast(new PeerMessage.Definitions(List.of(), List.of(gone), false));
        }
        return ends;
    }
}
