package io.mpreg.engine.cluster;

import io.mpreg.engine.cluster.link.MemberLinks;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.OutboxPolicy;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * The outboxes of one user in one lane, one for each member, for a user that has no other state per
 * member.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class MemberOutboxes {

    private final Function<Member, MemberOutbox> factory;
    private final Map<Member, MemberOutbox> outboxes = new ConcurrentHashMap<>();

    MemberOutboxes(MemberLinks links, Lane lane, OutboxPolicy policy) {
        factory = member -> new MemberOutbox(links, member, lane, policy);
    }

    /** Returns the outbox to a member. A new one displaces those of members that have left. */
    public MemberOutbox to(Member member) {
        MemberOutbox known = outboxes.get(member);
        if (known != null) {
            return known;
        }
        outboxes.values().removeIf(MemberOutbox::isObsolete);
        return outboxes.computeIfAbsent(member, factory);
    }

    /** Returns the number of waiting frames. */
    public int size() {
        return outboxes.values().stream().mapToInt(MemberOutbox::size).sum();
    }
}
