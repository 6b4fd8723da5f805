package io.mpreg.engine.queue.cluster.directory;

import io.mpreg.api.queue.QueueBinding;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.queue.live.BindingInterest;
import io.mpreg.engine.route.Reach;
import io.mpreg.engine.route.Router;
import io.mpreg.engine.time.Deadlines;
import io.mpreg.engine.topic.TopicPattern;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The claims on one queue name, and the bindings that stand for the queue in this node's router.
 * Guarded by the directory's lock.
 */
final class DirectoryEntry {
    final Map<Member, QueueClaim> claims = new HashMap<>(2);

    /** The claim of the present or last owner. */
    @Nullable QueueClaim last;

    /** The monotonic time at which the last owner left; {@link Deadlines#NEVER} if it has not. */
    long awaySince = Deadlines.NEVER;

    private Set<BindingInterest> bindings = Set.of();

    /** Returns the member whose queue survives a merge. */
    @Nullable Member survivor() {
        return claims.entrySet().stream()
                .filter(one -> !one.getValue().replicated())
                .min(Map.Entry.comparingByValue(QueueClaim.PRECEDENCE))
                .map(Map.Entry::getKey)
                .orElse(null);
    }

    /**
     * Locates a queue without replicas. A node stays with its owner while that has a claim, so that
     * no send overtakes messages that are being moved.
     */
    QueueLocation locate(@Nullable Member before) {
        QueueClaim kept = claims.get(before);
        Member owner = kept != null && !kept.replicated() ? before : survivor();
        if (owner != null) {
            last = claims.get(owner);
            awaySince = Deadlines.NEVER;
            return new QueueLocation(QueueLocation.State.SERVED, owner, owner.node(), false);
        }
        if (last != null && !last.replicated() && awaySince != Deadlines.NEVER) {
            return new QueueLocation(QueueLocation.State.AWAY, null, last.node(), false);
        }
        last = null;
        return QueueLocation.ABSENT;
    }

    /** Locates a replicated queue, whose bindings outlast an election. */
    QueueLocation locateReplicated(@Nullable Member leader, Optional<QueueClaim> ownReplica) {
        QueueClaim claim = claims.get(leader);
        if (claim != null) {
            last = claim;
        } else if (last == null || ownReplica.isPresent()) {
            last = ownReplica.orElse(null);
        }
        awaySince = Deadlines.NEVER;
        return leader == null
                ? new QueueLocation(QueueLocation.State.ELECTING, null, "", true)
                : new QueueLocation(QueueLocation.State.SERVED, leader, leader.node(), true);
    }

    /**
     * Registers the bindings of a claim, or none. New ones come first, so that no pattern is
     * unbound in between.
     */
    void route(Router router, @Nullable QueueClaim claim) {
        Set<BindingInterest> wanted = new LinkedHashSet<>();
        if (claim != null) {
            Reach reach = new Reach(claim.node(), "", List.of(claim.node()), List.of(), 0, 1, 1);
            for (QueueBinding binding : claim.definition().bindings()) {
                binding.patterns()
                        .forEach(
                                pattern -> wanted.add(BindingInterest.of(binding, pattern, reach)));
            }
        }
        wanted.stream()
                .filter(one -> !bindings.contains(one))
                .forEach(one -> router.add(TopicPattern.of(one.pattern()), one));
        bindings.stream()
                .filter(one -> !wanted.contains(one))
                .forEach(one -> router.remove(TopicPattern.of(one.pattern()), one));
        bindings = wanted;
    }
}
