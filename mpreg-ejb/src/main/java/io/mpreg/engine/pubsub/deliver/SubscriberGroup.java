package io.mpreg.engine.pubsub.deliver;

import io.mpreg.api.topic.GroupChoice;
import io.mpreg.api.topic.SlowConsumerPolicy;
import io.mpreg.engine.pubsub.event.DropRun;
import io.mpreg.engine.pubsub.event.SubscriptionOwner;
import io.mpreg.engine.pubsub.spi.DropReason;
import io.mpreg.engine.pubsub.spi.PatternSet;
import io.mpreg.engine.route.InterestKind;
import io.mpreg.engine.route.RouteReceiver;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.topic.TopicPattern;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Subscriptions that share their messages: each goes to one of those that want it.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads; members come and go under the lock of
 * {@link SubscriberGroups}.
 */
public final class SubscriberGroup implements RouteReceiver {

    private final ExchangeContext hub;
    private final String name;
    private final GroupChoice choice;
    private final @Nullable String keyHeader;
    private final AtomicInteger next = new AtomicInteger();
    private final Map<TopicPattern, Integer> registered = new HashMap<>();
    private final Map<PatternSet, Integer> patternSets = new HashMap<>();
    private volatile Subscriber[] members = new Subscriber[0];
    private volatile boolean samePatterns = true;

    SubscriberGroup(
            ExchangeContext hub, String name, GroupChoice choice, @Nullable String keyHeader) {
        this.hub = hub;
        this.name = name;
        this.choice = choice;
        this.keyHeader = keyHeader;
    }

    @Override
    public InterestKind kind() {
        return InterestKind.SUBSCRIPTION;
    }

    @Override
    public String id() {
        return name;
    }

    @Override
    public void accept(UnifiedMessage message) {
        if (offer(message, true) == OfferResult.ENDED) {
            hub.sequencer.defer(() -> dropUnclaimed(hub, name, message));
        }
    }

    /**
     * Gives a message to the member whose turn it is; if that has no room, to another one that has.
     *
     * @param insist whether the policy of the first one decides if nobody has room
     */
    OfferResult offer(UnifiedMessage message, boolean insist) {
        Subscriber[] all = members;
        Set<Subscriber> passed = Set.of();
        Subscriber full = null;
        while (true) {
            Subscriber chosen = choose(all, message, passed);
            if (chosen == null) {
                break;
            }
            OfferResult offered = chosen.offer(message, insist && isSticky(message));
            if (offered == OfferResult.TAKEN) {
                return offered;
            }
            if (offered == OfferResult.FULL) {
                full = full == null ? chosen : full;
                if (isSticky(message)) {
                    break;
                }
            }
            passed = passed.isEmpty() ? new HashSet<>() : passed;
            passed.add(chosen);
        }
        if (full == null) {
            return passed.isEmpty() ? OfferResult.NOBODY : OfferResult.ENDED;
        }
        return insist || full.terms().onSlow() != SlowConsumerPolicy.BLOCK
                ? full.offer(message, true)
                : OfferResult.FULL;
    }

    private boolean isSticky(UnifiedMessage message) {
        return keyOf(message) != null;
    }

    /* What decides which member it goes to; null if nothing does. */
    private @Nullable String keyOf(UnifiedMessage message) {
        return choice == GroupChoice.STICKY && keyHeader != null
                ? message.headers().values().get(keyHeader)
                : null;
    }

    /** Counts a message that came too late for every member that wanted it. */
    static void dropUnclaimed(ExchangeContext hub, String name, UnifiedMessage message) {
        long now = hub.platform.clock().millis();
        DropRun drop = new DropRun(name, DropReason.NO_MEMBER, 1, now, null);
        drop.add(message);
        hub.events.dropped(drop, () -> SubscriptionOwner.NOBODY);
    }

    /** Whether some member wants the message. */
    public boolean wants(UnifiedMessage message) {
        for (Subscriber member : members) {
            if (wants(member, message)) {
                return true;
            }
        }
        return false;
    }

    boolean isEmpty() {
        return members.length == 0;
    }

    boolean hasOthersThan(Subscriber member) {
        return members.length > 1 || members.length == 1 && members[0] != member;
    }

    void add(Subscriber member) {
        Subscriber[] more = Arrays.copyOf(members, members.length + 1);
        more[more.length - 1] = member;
        PatternSet wish = member.terms().patterns();
        boolean isNew = count(patternSets, wish, 1);
        // Never take different members for alike: the stricter of the two comes first.
        samePatterns = patternSets.size() == 1;
        members = more;
        if (isNew) {
            for (TopicPattern pattern : wish.patterns()) {
                if (count(registered, pattern, 1)) {
                    hub.router.add(pattern, this);
                }
            }
        }
    }

    boolean remove(Subscriber member) {
        Subscriber[] all = members;
        int at = all.length - 1;
        while (at >= 0 && all[at] != member) {
            at--;
        }
        if (at < 0) {
            return false;
        }
        PatternSet wish = member.terms().patterns();
        boolean isLast = count(patternSets, wish, -1);
        if (isLast) {
            for (TopicPattern pattern : wish.patterns()) {
                if (count(registered, pattern, -1)) {
                    hub.router.remove(pattern, this);
                }
            }
        }
        Subscriber[] left = Arrays.copyOf(all, all.length - 1);
        System.arraycopy(all, at + 1, left, at, left.length - at);
        members = left;
        samePatterns = patternSets.size() <= 1;
        return true;
    }

    /* Counts one more or less; returns whether it is the first one or was the last one. */
    private static <K> boolean count(Map<K, Integer> counts, K key, int more) {
        Integer now = counts.merge(key, more, (a, b) -> a + b == 0 ? null : a + b);
        return now == null || more > 0 && now == 1;
    }

    private boolean wants(Subscriber member, UnifiedMessage message) {
        return member.wants(message)
                && (samePatterns || member.terms().patterns().matches(message.topic()));
    }

    private @Nullable Subscriber choose(
            Subscriber[] all, UnifiedMessage message, Set<Subscriber> passed) {
        if (all.length == 0) {
            return null;
        }
        String key = keyOf(message);
        boolean sticky = key != null;
        int first = sticky ? 0 : Math.floorMod(next.getAndIncrement(), all.length);
        Subscriber best = null;
        long bestRank = 0;
        for (int i = 0; i < all.length; i++) {
            Subscriber member = all[(first + i) % all.length];
            if (passed.contains(member) || !wants(member, message)) {
                continue;
            }
            if (!sticky && choice != GroupChoice.LEAST_LOADED) {
                return member;
            }
            long rank = key != null ? affinity(key, member.id()) : -member.load();
            if (best == null || rank > bestRank) {
                best = member;
                bestRank = rank;
            }
        }
        return best;
    }

    /* The highest of all members wins: who comes or goes moves only the keys that it wins. */
    private static long affinity(String key, String member) {
        long mixed = ((long) key.hashCode() << 32 | member.hashCode() & 0xFFFFFFFFL);
        mixed = (mixed ^ mixed >>> 30) * 0xBF58476D1CE4E5B9L;
        mixed = (mixed ^ mixed >>> 27) * 0x94D049BB133111EBL;
        return mixed ^ mixed >>> 31;
    }
}
