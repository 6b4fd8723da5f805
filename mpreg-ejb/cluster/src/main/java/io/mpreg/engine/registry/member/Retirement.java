package io.mpreg.engine.registry.member;

import io.mpreg.engine.registry.state.NodeRecord;
import io.mpreg.engine.registry.state.RegistryQuestions;
import io.mpreg.wire.form.Nothing;
import java.lang.System.Logger;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The orderly stop of a member: it announces the stop, waits until the voters can do without it,
 * and gives back its lease.
 *
 * <p><b>Threads.</b> Thread-safe. Its methods block for a bounded time.
 */
public final class Retirement {
    private static final Logger LOG = System.getLogger(Retirement.class.getName());
    private static final Duration HAND_OVER = Duration.ofSeconds(8);
    private static final Duration ANSWER = Duration.ofSeconds(1);

    private final RegistryMember member;
    private final RegistryContext context;
    private final AtomicBoolean begun = new AtomicBoolean();

    public Retirement(RegistryMember member) {
        this.member = member;
        this.context = member.context;
    }

    /** Announces the stop, once, and waits until the voters can do without this node. */
    public void begin() {
        if (begun.getAndSet(true) || context.cluster.members().size() == 1) {
            return;
        }
        context.inLoop(() -> member.follower.stage(LeaderFollower.Stage.STOPPING));
        if (Boolean.FALSE.equals(
                context.cluster.await(context.workers.untilAnswered(this::isSpared, HAND_OVER)))) {
            LOG.log(
                    Logger.Level.WARNING,
                    "this node stops before the registry's voters have changed; the registry may need it to return");
        }
    }

    private CompletableFuture<Boolean> isSpared() {
        // If all members stop, the voters stay as they are.
        Map<String, NodeRecord> nodes = context.copy.agreed().nodes();
        if (context.cluster.members().stream()
                .allMatch(one -> nodes.getOrDefault(one.node(), NodeRecord.NONE).stops(one))) {
            return CompletableFuture.completedFuture(true);
        }
        // An election that can still succeed may need this node's vote.
        return member.follower
                .chosen()
                .map(leader -> context.ask(leader, RegistryQuestions.RETIRE, Nothing.VALUE))
                .orElseGet(() -> CompletableFuture.completedFuture(!member.founding.hasMajority()));
    }

    /** Takes part again after {@link #begin}. */
    public void undo() {
        begun.set(false);
        context.inLoop(() -> member.follower.stage(LeaderFollower.Stage.RUNNING));
    }

    /** Gives back the lease, so that no change waits for it to run out. */
    public void finish() {
        if (context.cluster.members().size() > 1 && member.follower.leader().isPresent()) {
            context.inLoop(() -> member.follower.stage(LeaderFollower.Stage.CLOSING));
            context.cluster.await(context.workers.until(this::hasClosed, ANSWER));
        }
    }

    private boolean hasClosed() {
        return member.follower.stage() == LeaderFollower.Stage.CLOSING
                && member.follower.chosen().equals(member.follower.leader());
    }
}
