package io.mpreg.engine.pubsub.deliver;

import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.pubsub.backlog.BacklogReplay;
import io.mpreg.engine.pubsub.spi.SubscriptionTerms;
import io.mpreg.engine.route.UnifiedMessage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The groups of a node, by name.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class SubscriberGroups {

    private final ExchangeContext shared;
    private final Map<String, SubscriberGroup> groups = new HashMap<>();
    private final AtomicLong handoverBytes = new AtomicLong();

    SubscriberGroups(ExchangeContext shared) {
        this.shared = shared;
    }

    /**
     * Adds a member. The first member sets the choice and gets its replay; later members get none,
     * because it would repeat the group's messages.
     */
    synchronized int join(
            String name, SubscriptionSpec spec, Subscriber member, BacklogReplay replay) {
        if (groups.containsKey(name) || shared.others().haveMembers(name)) {
            replay.cancel();
        }
        SubscriberGroup joined = named(name, spec);
        replay.register(() -> joined.add(member));
        return member.open(replay);
    }

    /**
     * Changes the terms of a subscription, which may enter, leave or change its group. It gets its
     * replay only if no other member shares its messages.
     *
     * @param applyTerms applies the new terms
     */
    synchronized void move(
            Subscriber member,
            SubscriptionTerms after,
            SubscriptionSpec spec,
            BacklogReplay replay,
            Runnable applyTerms) {
        SubscriptionTerms before = member.terms();
        SubscriberGroup joined = after.group().map(groups::get).orElse(null);
        if ((joined != null && joined.hasOthersThan(member))
                || after.group().filter(shared.others()::haveMembers).isPresent()) {
            replay.cancel();
        }
        replay.register(
                () -> {
                    if (before.group().isPresent()) {
                        leave(before.group().get(), member);
                    } else {
                        before.patterns().patterns().forEach(p -> shared.router.remove(p, member));
                    }
                    applyTerms.run();
                    if (after.group().isPresent()) {
                        named(after.group().get(), spec).add(member);
                    } else {
                        after.patterns().patterns().forEach(p -> shared.router.add(p, member));
                    }
                });
    }

    private SubscriberGroup named(String name, SubscriptionSpec spec) {
        return groups.computeIfAbsent(
                name,
                key ->
                        new SubscriberGroup(
                                shared, name, spec.choice(), spec.keyHeader().orElse(null)));
    }

    /** Passes the pending messages of a departed member to the remaining members. */
    void handOver(String name, List<UnifiedMessage> left) {
        if (group(name) != null || shared.others().haveMembers(name)) {
            new GroupHandover(shared, name, left).run();
        }
    }

    /** Returns the approximate size of all messages in handovers. */
    AtomicLong handoverBytes() {
        return handoverBytes;
    }

    /** Returns the group of that name, or null if it has no members. */
    synchronized @Nullable SubscriberGroup group(String name) {
        return groups.get(name);
    }

    synchronized void leave(String name, Subscriber member) {
        SubscriberGroup group = groups.get(name);
        if (group != null && group.remove(member) && group.isEmpty()) {
            groups.remove(name);
        }
    }
}
