package io.mpreg.engine.pubsub.deliver;

import io.mpreg.api.Guarantee;
import io.mpreg.api.topic.GroupChoice;
import io.mpreg.api.topic.SlowConsumerPolicy;
import io.mpreg.engine.pubsub.event.DropChunk;
import io.mpreg.engine.pubsub.event.SubscriptionOwner;
import io.mpreg.engine.pubsub.spi.DropReason;
import io.mpreg.engine.pubsub.spi.PatternSet;
import io.mpreg.engine.route.InterestKind;
import io.mpreg.engine.route.MessageFilter;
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
 * Subscriptions that share their messages: each message goes to one matching member.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads; members join and leave under the lock
 * of {@link SubscriberGroups}.
 */
public final class SubscriberGroup implements RouteReceiver {

    private final ExchangeContext shared;
    private final String name;
    private final GroupChoice choice;
    private final @Nullable String keyHeader;
    private final AtomicInteger next = new AtomicInteger();
    private final Map<TopicPattern, Integer> registered = new HashMap<>();
    private final Map<PatternSet, Integer> patternSets = new HashMap<>();
    private final Map<MessageFilter, Integer> filters = new HashMap<>();
    private volatile Subscriber[] members = new Subscriber[0];
    private volatile boolean samePatterns = true;
    private volatile MessageFilter filter = MessageFilter.NONE;

    SubscriberGroup(
            ExchangeContext shared, String name, GroupChoice choice, @Nullable String keyHeader) {
        this.shared = shared;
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

    /** Returns the filter that all members have, or else the one that every message passes. */
    @Override
    public MessageFilter filter() {
        return filter;
    }

    @Override
    public void accept(UnifiedMessage message) {
        settle(shared, name, message, offer(message, true));
    }

    /** Passes a message that found no member here to another node, or else reports its loss. */
    static void settle(
            ExchangeContext shared, String name, UnifiedMessage message, OfferResult offered) {
        boolean unclaimed = offered == OfferResult.ENDED || offered == OfferResult.NOBODY;
        if (unclaimed && !shared.others().handOver(name, message) && offered == OfferResult.ENDED) {
            shared.sequencer.defer(() -> dropUnclaimed(shared, name, message));
        }
    }

    public GroupChoice choice() {
        return choice;
    }

    /** Returns the header whose value sticks to a member; empty if there is none. */
    public String keyHeader() {
        return choice == GroupChoice.STICKY && keyHeader != null ? keyHeader : "";
    }

    /** Returns whether a member has the policy BLOCK. */
    public boolean blocks() {
        for (Subscriber member : members) {
            if (member.terms().onSlow() == SlowConsumerPolicy.BLOCK) {
                return true;
            }
        }
        return false;
    }

    /** Returns the number of members that want a message. */
    public int takers(UnifiedMessage message) {
        int count = 0;
        for (Subscriber member : members) {
            count += wants(member, message) ? 1 : 0;
        }
        return count;
    }

    /** Returns the number of messages that wait for the least loaded member. */
    public int load() {
        int least = Integer.MAX_VALUE;
        for (Subscriber member : members) {
            least = Math.min(least, member.load());
        }
        return least;
    }

    /** Offers a message to the members with room, and applies no slow-consumer policy. */
    public OfferResult offerIfRoom(UnifiedMessage message) {
        return offer(message, false, false);
    }

    /**
     * Offers a message to the chosen member or, if its buffer is full, to another member with room.
     * If all are full, the policy of the first one applies.
     *
     * @param insist whether that also holds for the policy BLOCK
     */
    public OfferResult offer(UnifiedMessage message, boolean insist) {
        return offer(message, insist, true);
    }

    private OfferResult offer(UnifiedMessage message, boolean insist, boolean mayDrop) {
        Subscriber[] all = members;
        Set<Subscriber> passed = Set.of();
        Subscriber full = null;
        while (true) {
            Subscriber chosen = choose(all, message, passed);
            if (chosen == null) {
                break;
            }
            if (message.guarantee() != Guarantee.FIRE_AND_FORGET && stores(chosen, message)) {
                return OfferResult.TAKEN;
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
        return insist || (mayDrop && full.terms().onSlow() != SlowConsumerPolicy.BLOCK)
                ? full.offer(message, true)
                : OfferResult.FULL;
    }

    private static boolean stores(Subscriber member, UnifiedMessage message) {
        ListenerAdapter listener = member.listener();
        return listener != null
                && !member.isEnded()
                && !message.topic().isControl()
                && listener.store(message);
    }

    private boolean isSticky(UnifiedMessage message) {
        return keyOf(message) != null;
    }

    /* Returns the sticky key of a message, or null. */
    private @Nullable String keyOf(UnifiedMessage message) {
        return choice == GroupChoice.STICKY && keyHeader != null
                ? message.headers().values().get(keyHeader)
                : null;
    }

    /** Counts a message as dropped because all matching members have ended. */
    public static void dropUnclaimed(ExchangeContext shared, String name, UnifiedMessage message) {
        long now = shared.platform.clock().millis();
        DropChunk drop = new DropChunk(name, DropReason.NO_MEMBER, 1, now, null);
        drop.add(message);
        shared.events.dropped(drop, () -> SubscriptionOwner.NOBODY);
    }

    /** Returns whether some member wants the message. */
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
        return members.length > 1 || (members.length == 1 && members[0] != member);
    }

    void add(Subscriber member) {
        Subscriber[] more = Arrays.copyOf(members, members.length + 1);
        more[more.length - 1] = member;
        PatternSet patterns = member.terms().patterns();
        boolean isNew = count(patternSets, patterns, 1);
        // Update the flag first, so that readers never skip the pattern check for a new member.
        samePatterns = patternSets.size() == 1;
        members = more;
        countFilter(member, 1);
        shared.others().membersChanged(this, member.terms(), 1);
        if (isNew) {
            for (TopicPattern pattern : patterns.patterns()) {
                if (count(registered, pattern, 1)) {
                    shared.router.add(pattern, this);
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
        PatternSet patterns = member.terms().patterns();
        boolean isLast = count(patternSets, patterns, -1);
        if (isLast) {
            for (TopicPattern pattern : patterns.patterns()) {
                if (count(registered, pattern, -1)) {
                    shared.router.remove(pattern, this);
                }
            }
        }
        Subscriber[] left = Arrays.copyOf(all, all.length - 1);
        System.arraycopy(all, at + 1, left, at, left.length - at);
        members = left;
        countFilter(member, -1);
        samePatterns = patternSets.size() <= 1;
        shared.others().membersChanged(this, member.terms(), -1);
        return true;
    }

    /* Changes a reference count; returns whether the key was added or removed. */
    private void countFilter(Subscriber member, int more) {
        count(filters, member.filter(), more);
        MessageFilter common =
                filters.size() == 1 ? filters.keySet().iterator().next() : MessageFilter.NONE;
        if (!common.equals(filter)) {
            filter = common;
            registered.keySet().forEach(shared.router::filterChanged);
        }
    }

    private static <K> boolean count(Map<K, Integer> counts, K key, int more) {
        Integer now = counts.merge(key, more, (a, b) -> a + b == 0 ? null : a + b);
        return now == null || (more > 0 && now == 1);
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

    /**
     * Ranks a member for a key by rendezvous hashing: the highest value wins, so a joining or
     * leaving member moves only its own keys.
     */
    public static long affinity(String key, String member) {
        long mixed = ((long) key.hashCode() << 32 | (member.hashCode() & 0xFFFFFFFFL));
        mixed = (mixed ^ mixed >>> 30) * 0xBF58476D1CE4E5B9L;
        mixed = (mixed ^ mixed >>> 27) * 0x94D049BB133111EBL;
        return mixed ^ mixed >>> 31;
    }
}
