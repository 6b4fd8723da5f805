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

    private final ExchangeContext hub;
    private final Map<String, SubscriberGroup> groups = new HashMap<>();
    private final AtomicLong handoverBytes = new AtomicLong();

    SubscriberGroups(ExchangeContext hub) {
        this.hub = hub;
    }

    /**
     * Makes a subscription a member. The one that founds the group says how members are chosen, and
     * gets the replay it asked for; those who come later would get the same messages once more.
     */
    synchronized int join(
            String name, SubscriptionSpec spec, Subscriber member, BacklogReplay replay) {
        boolean founded = !groups.containsKey(name);
        SubscriberGroup joined = named(name, spec);
        replay.register(() -> joined.add(member));
        return member.open(founded ? replay.messages() : List.of());
    }

    /**
     * Has a subscription go on under other terms, in a group or in none, whatever it was in before.
     *
     * @param turning gives it the other terms
     * @return whether it shares its messages with nobody yet, and so gets the replay it asked for
     */
    synchronized boolean move(
            Subscriber member,
            SubscriptionTerms after,
            SubscriptionSpec spec,
            BacklogReplay replay,
            Runnable turning) {
        SubscriptionTerms before = member.terms();
        SubscriberGroup joined = after.group().map(groups::get).orElse(null);
        boolean shares = joined != null && joined.hasOthersThan(member);
        replay.register(
                () -> {
                    if (before.group().isPresent()) {
                        leave(before.group().get(), member);
                    } else {
                        before.patterns().patterns().forEach(p -> hub.router.remove(p, member));
                    }
                    turning.run();
                    if (after.group().isPresent()) {
                        named(after.group().get(), spec).add(member);
                    } else {
                        after.patterns().patterns().forEach(p -> hub.router.add(p, member));
                    }
                });
        return !shares;
    }

    private SubscriberGroup named(String name, SubscriptionSpec spec) {
        return groups.computeIfAbsent(
                name,
                key ->
                        new SubscriberGroup(
                                hub, name, spec.choice(), spec.keyHeader().orElse(null)));
    }

    /** Gives what waited for a member that left to those that are still there. */
    void handOver(String name, List<UnifiedMessage> left) {
        if (group(name) != null) {
            new GroupHandover(hub, name, left).run();
        }
    }

    /** About how many bytes wait for members to have room, of all that members have left. */
    AtomicLong handoverBytes() {
        return handoverBytes;
    }

    /** The group of that name, if it has members. */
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
