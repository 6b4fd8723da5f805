package io.mpreg.network.fabric.mesh;

import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.time.Clock;
import io.mpreg.network.fabric.seed.Seed;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The addresses that this node knows, and the time at which each is dialled next. An address has
 * one dial or link at a time.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class AddressBook {
    /** The limit of addresses; further ones are ignored until dead ones are forgotten. */
    static final int MAX_ADDRESSES = 2 * PeerTable.MAX_PEERS;

    private static final long RETRY = Duration.ofMillis(250).toNanos();
    private static final long MAX_RETRY = Duration.ofSeconds(1).toNanos();

    private static final long RECHECK = Duration.ofSeconds(10).toNanos();
    private static final long RESTART = Duration.ofMinutes(5).toNanos();
    private static final long FORGET = Duration.ofMinutes(10).toNanos();

    private final Clock clock;
    private final PeerIdentity self;
    private final Duration redialDelay;
    private final Map<Seed, Entry> entries = new HashMap<>();
    private long lastRecheck;

    private static final class Entry {
        private long due;
        private long alive;
        private long pause;
        private boolean busy;
        private boolean tried;

        /** The time until which a node that has said goodbye need not answer. */
        private long excused;

        /** The node that answered last. */
        private @Nullable Member member;

        Entry(long now) {
            due = now;
            alive = now;
            excused = now;
        }
    }

    AddressBook(Clock clock, PeerIdentity self, Duration redialDelay) {
        this.redialDelay = redialDelay;
        this.clock = clock;
        this.self = self;
        this.lastRecheck = clock.nanos();
    }

    synchronized void add(Seed seed) {
        if (entries.size() < MAX_ADDRESSES && !seed.equals(Seed.of(self.url()))) {
            entries.computeIfAbsent(seed, key -> new Entry(clock.nanos()));
        }
    }

    /** Makes the address of a node that has just called due at once. */
    synchronized void hasCalled(URI url) {
        add(Seed.of(url));
        Entry entry = entries.get(Seed.of(url));
        if (entry != null) {
            entry.due = clock.nanos();
            entry.member = null;
        }
    }

    /**
     * Returns the addresses to dial now; each needs a call of {@link #ended}. Second addresses of
     * linked nodes are only rechecked now and then, one at a time, because a load balancer may have
     * more nodes behind it.
     */
    synchronized List<Seed> takeDue(Predicate<Member> isLinked) {
        long now = clock.nanos();
        List<Seed> due = new ArrayList<>();
        Map.Entry<Seed, Entry> stalest = null;
        for (Map.Entry<Seed, Entry> each : entries.entrySet()) {
            Entry entry = each.getValue();
            if (entry.busy || now - entry.due < 0) {
                continue;
            }
            if (entry.member == null
                    || !(entry.member.equals(self.member()) || isLinked.test(entry.member))) {
                entry.busy = true;
                due.add(each.getKey());
            } else if (stalest == null || entry.due - stalest.getValue().due < 0) {
                stalest = each;
            }
        }
        if (stalest != null && now - lastRecheck > RECHECK) {
            lastRecheck = now;
            stalest.getValue().busy = true;
            due.add(stalest.getKey());
        }
        return due;
    }

    synchronized void answered(Seed seed, Member member) {
        Entry entry = Objects.requireNonNull(entries.get(seed));
        entry.member = member;
        entry.tried = true;
        entry.pause = 0;
        entry.excused = clock.nanos();
        entry.due = clock.nanos() + MAX_RETRY;
    }

    /** Frees an address. Returns true if it has been dead for so long that it is forgotten. */
    synchronized boolean ended(Seed seed, boolean hadAnswered) {
        Entry entry = Objects.requireNonNull(entries.get(seed));
        long now = clock.nanos();
        entry.busy = false;
        entry.tried = true;
        if (hadAnswered) {
            entry.alive = now;
            return false;
        }
        entry.member = null;
        entry.pause = Math.min(MAX_RETRY, entry.pause + RETRY);
        entry.due = now + entry.pause;
        return now - entry.alive > FORGET && entries.remove(seed, entry);
    }

    /** Leaves a node that has said goodbye alone for a while. */
    synchronized void hasLeft(Member member) {
        for (Entry entry : entries.values()) {
            if (member.equals(entry.member)) {
                entry.due = clock.nanos() + redialDelay.toNanos();
                entry.excused = clock.nanos() + RESTART;
            }
        }
    }

    /** Returns whether the node of an address has said goodbye, and may still be restarting. */
    synchronized boolean isExcused(Seed seed) {
        return clock.nanos() - Objects.requireNonNull(entries.get(seed)).excused < 0;
    }

    /** Returns the node that has last answered at an address, unless a dial has failed since. */
    synchronized Optional<Member> member(Seed seed) {
        return seed.equals(Seed.of(self.url()))
                ? Optional.of(self.member())
                : Optional.ofNullable(entries.get(seed)).map(entry -> entry.member);
    }

    synchronized boolean hasTriedAll() {
        return entries.values().stream().allMatch(entry -> entry.tried);
    }
}
