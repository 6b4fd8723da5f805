package io.mpreg.engine.pubsub.cluster;

import io.mpreg.api.MpregSystem;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.pubsub.cluster.protocol.Demand;
import io.mpreg.engine.pubsub.cluster.protocol.GroupShare;
import io.mpreg.engine.route.Interest;
import io.mpreg.engine.route.InterestKind;
import io.mpreg.engine.route.MessageFilter;
import io.mpreg.engine.route.Reach;
import io.mpreg.engine.route.UnifiedMessage;
import java.util.List;

/**
 * An interest of another node in this node's router.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
sealed class RemoteInterest implements Interest {
    final Member owner;
    final Demand demand;
    private final InterestKind kind;
    private final String id;
    private final Reach reach;

    RemoteInterest(Member owner, Demand demand, InterestKind kind, String id) {
        this.owner = owner;
        this.demand = demand;
        this.kind = kind;
        this.id = id;
        this.reach = new Reach(owner.node(), "", List.of(owner.node()), List.of(), 0, 1, 1);
    }

    @Override
    public InterestKind kind() {
        return kind;
    }

    @Override
    public MpregSystem system() {
        return kind == InterestKind.HANDLER ? MpregSystem.RPC : kind.system();
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public Reach reach() {
        return reach;
    }

    /** Some members of a group. */
    static final class Members extends RemoteInterest {
        final GroupShare share;
        final GroupTurns turns;
        volatile int count;

        Members(Member owner, GroupShare share, GroupTurns turns) {
            super(owner, Demand.PLAIN, InterestKind.SUBSCRIPTION, share.group());
            this.share = share;
            this.turns = turns;
        }

        @Override
        public MessageFilter filter() {
            return share.filter();
        }

        boolean wants(UnifiedMessage message) {
            return share.filter().passes(message);
        }
    }
}
