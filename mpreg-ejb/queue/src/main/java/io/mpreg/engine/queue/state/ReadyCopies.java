package io.mpreg.engine.queue.state;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The ready copies of a group or of one consumer. Only the first copy of each ordering key is
 * deliverable; the others wait until it has ended. Guarded by the queue's lock.
 *
 * <p>A consumer with key affinity is the {@link Owner} of the keys that it takes. The copies of an
 * owned key wait here, and the next one is listed in the owner's line as soon as the one before is
 * in flight.
 */
final class ReadyCopies {
    /** The number of obsolete entries that are never worth a pass over them. */
    private static final int FEW = 1024;

    /** The deliverable copies. */
    final CopyLine<Copy> line;

    private final DeliveryOrder ready;
    private final Map<String, KeyQueue> byKey = new LinkedHashMap<>(0);

    /** The number of ready copies that wait for their key, or are listed in an owner's line. */
    private int behind;

    /**
     * The copies that count as {@link #behind} in the order of delivery, for operators; null until
     * the first. It may keep those that have gone on.
     */
    private @Nullable DeliveryOrder blocked;

    /** At least the number of entries of {@link #blocked}. */
    private int listed;

    /** False in a subscription queue, where a key replaces messages instead. */
    private final boolean ordersByKey;

    private final boolean byPriority;

    /** Null until the first consumer with key affinity. */
    private @Nullable RestingKeys<Owner> resting;

    ReadyCopies(boolean byPriority, boolean ordersByKey) {
        this.byPriority = byPriority;
        this.ordersByKey = ordersByKey;
        ready = DeliveryOrder.of(byPriority);
        line = new CopyLine<>(ready);
    }

    int size() {
        return line.size() + behind;
    }

    int deliverable() {
        return line.size();
    }

    /** Adds a copy for the first time. */
    void add(Copy copy) {
        line.sweep();
        if (claimKey(copy)) {
            line.add(copy, true);
        } else {
            block(copy, false);
        }
    }

    private void block(Copy copy, boolean returned) {
        behind++;
        if (blocked == null) {
            blocked = DeliveryOrder.of(byPriority);
        } else if (listed > 2 * size() + FEW) {
            blocked.removeEnded();
            listed = size();
        }
        if (!returned || blocked.remove(blocked.positionOf(copy)) == null) {
            listed++;
        }
        blocked.insert(copy);
    }

    /** Frees the heap of the first entries of {@link #blocked} that are no longer ready. */
    private void trimBlocked() {
        Copy first;
        while (blocked != null && (first = blocked.peek()) != null && !blocked.isReady(first)) {
            blocked.poll();
            listed--;
        }
    }

    /** Frees the heap of the copies that have ended. */
    void removeEnded() {
        line.removeEnded();
    }

    /** Returns whether no copy has an ordering key, and no consumer can own it. */
    boolean isFree(String key) {
        return resting == null && !byKey.containsKey(key);
    }

    /** Gives a copy its ordering key; returns false if it has to wait for its turn. */
    boolean claimKey(Copy copy) {
        if (copy.terms.orderingKey().isEmpty() || !ordersByKey) {
            return true;
        }
        String key = copy.terms.orderingKey().get();
        KeyQueue sameKey = byKey.get(key);
        if (sameKey == null) {
            Owner owner = resting == null ? null : resting.remove(key);
            sameKey = new KeyQueue(owner == null ? copy : null);
            byKey.put(key, sameKey);
            if (owner == null) {
                return true;
            }
            sameKey.loan = new Loan(key, sameKey, owner);
        }
        sameKey.waiting.addLast(copy);
        if (sameKey.loan != null) {
            advance(sameKey.loan);
        }
        return false;
    }

    /** Adds a copy that has claimed its ordering key before. */
    void putBack(Copy copy) {
        KeyQueue sameKey = copy.terms.orderingKey().map(byKey::get).orElse(null);
        if (sameKey == null || sameKey.current == copy) {
            line.add(copy, false);
        } else {
            block(copy, true);
            recall(copy);
        }
    }

    /** Returns whether a copy is here that may be a stand-in for a packed one. */
    boolean hasPackable(Copy seen) {
        CopyPosition position = ready.positionOf(seen);
        return line.has(position) && line.at(position).ref == seen.ref;
    }

    /**
     * Removes a ready copy, which keeps its turn for its ordering key until it is put back or
     * leaves. Returns the copy itself, also for a stand-in.
     */
    Copy withdraw(Copy seen) {
        KeyQueue sameKey = seen.terms.orderingKey().map(byKey::get).orElse(null);
        if (sameKey == null || sameKey.current == seen) {
            return line.take(ready.positionOf(seen));
        }
        behind--;
        if (sameKey.loan != null && sameKey.loan.listed == seen) {
            sameKey.loan.list(null);
        }
        return seen;
    }

    /** Removes and returns the next deliverable copy, which keeps its ordering key. */
    @Nullable Copy take() {
        return line.take();
    }

    /**
     * Removes a copy that has ended, and passes its ordering key on.
     *
     * @param waited true if the copy was still queued here
     */
    void leave(Copy copy, boolean waited) {
        if (copy.terms.orderingKey().isEmpty() || !ordersByKey) {
            if (waited) {
                line.remove(copy);
            }
            return;
        }
        String key = copy.terms.orderingKey().get();
        KeyQueue sameKey = byKey.get(key);
        trimBlocked();
        if (sameKey == null || sameKey.current != copy) {
            behind -= waited ? 1 : 0;
            if (sameKey != null) {
                sameKey.trim();
            }
            if (sameKey != null && sameKey.loan != null) {
                sameKey.loan.forget(copy);
                advance(sameKey.loan);
            }
            return;
        }
        if (waited) {
            line.remove(copy);
        }
        if (!passOn(sameKey)) {
            byKey.remove(key);
        }
    }

    /** Gives a key to its next copy; returns false if it has none. */
    private boolean passOn(KeyQueue sameKey) {
        Copy next;
        while ((next = sameKey.waiting.pollFirst()) != null) {
            if (!next.state.hasEnded()) {
                sameKey.current = next;
                if (next.state == Copy.State.READY) {
                    behind--;
                    line.add(next, false);
                }
                return true;
            }
        }
        return false;
    }

    /** Visits the copies, deliverable ones first, until the sink returns false. */
    void forEach(Predicate<Copy> sink) {
        Predicate<Copy> waiting = e -> e.state != Copy.State.READY || sink.test(e);
        if (ready.forEach(waiting)) {
            for (KeyQueue sameKey : byKey.values()) {
                for (Copy copy : sameKey.all()) {
                    if (!waiting.test(copy)) {
                        return;
                    }
                }
            }
        }
    }

    /**
     * Visits the copies that may be the oldest: the first, and the first of each priority. Those
     * behind them were sent later, apart from formerly delayed ones, so a deep queue costs no more.
     */
    void forEachOldest(Consumer<Copy> sink) {
        forEach(
                first -> {
                    sink.accept(first);
                    return false;
                });
        ready.forEachPriorityHead(sink);
    }

    /**
     * Shows the copies from a position on, in two sorted runs that may overlap. The sinks get
     * copies that are not ready too, and stand-ins for packed ones. Each run ends when its sink
     * returns false.
     */
    void show(CopyPosition from, Supplier<Predicate<Copy>> sinks) {
        if (line.size() > 0) {
            ready.show(from, sinks.get());
        }
        if (behind > 0) {
            Objects.requireNonNull(blocked).show(from, sinks.get());
        }
    }

    /**
     * Returns the first ready copy, or a stand-in for it; one that is deliverable if there is one.
     */
    Optional<Copy> first() {
        CopyPosition first = line.first(CopyPosition.START, CopyPosition.END);
        if (first != null) {
            return Optional.of(line.at(first));
        }
        trimBlocked();
        return Optional.ofNullable(behind == 0 || blocked == null ? null : blocked.peek());
    }

    /** Returns the copies that are not ready, and hold the keys for which the first copies wait. */
    List<Copy> keyHolders() {
        Set<Copy> holders = new LinkedHashSet<>();
        int[] seen = {0};
        trimBlocked();
        if (behind > 0) {
            Objects.requireNonNull(blocked)
                    .show(
                            CopyPosition.START,
                            copy -> {
                                if (copy.state == Copy.State.READY) {
                                    Copy holder =
                                            Objects.requireNonNull(
                                                            byKey.get(
                                                                    copy.terms
                                                                            .orderingKey()
                                                                            .orElseThrow()))
                                                    .holder();
                                    if (holder != null && holder.state != Copy.State.READY) {
                                        holders.add(holder);
                                    }
                                }
                                return ++seen[0] < FEW;
                            });
        }
        return List.copyOf(holders);
    }

    /** Adds the copies to a snapshot, without unpacking any. */
    void share(DeliveryOrder.Sink into) {
        ready.share(into);
        byKey.values().forEach(sameKey -> sameKey.all().forEach(into::addReady));
    }

    /** Returns a new list of the copies, deliverable ones first. */
    List<Copy> all() {
        List<Copy> all = new ArrayList<>(size());
        forEach(all::add);
        return all;
    }

    // Key affinity

    Owner newOwner(Runnable onForgottenKey) {
        resting = resting == null ? new RestingKeys<>(onForgottenKey) : resting;
        return new Owner(new CopyLine<>(DeliveryOrder.of(byPriority)));
    }

    /** Records that an owner has taken a copy with a key, from here or from its own line. */
    void lend(Copy copy, Owner owner) {
        String key = copy.terms.orderingKey().orElseThrow();
        KeyQueue sameKey = Objects.requireNonNull(byKey.get(key));
        if (sameKey.loan == null) {
            sameKey.current = null;
            sameKey.loan = new Loan(key, sameKey, owner);
        } else {
            sameKey.loan.takeListed();
            behind--;
        }
        sameKey.loan.lent.add(copy);
        advance(sameKey.loan);
    }

    /** Records that a copy is no longer in flight, so that the later ones of its key wait. */
    void recall(Copy copy) {
        Loan loan = resting == null ? null : loanOf(copy);
        if (loan != null) {
            if (loan.lent.remove(copy)) {
                loan.returned.add(copy);
            }
            advance(loan);
        }
    }

    /** Frees the keys of an owner. Each goes to the group when none of its copies is in flight. */
    void disown(Owner owner) {
        List.copyOf(owner.loans).forEach(this::disown);
        Objects.requireNonNull(resting).removeAll(owner);
    }

    /** Frees the owned key of a copy in the same way. */
    void disown(Copy copy) {
        disown(Objects.requireNonNull(loanOf(copy)));
    }

    private void disown(Loan loan) {
        loan.end();
        advance(loan);
    }

    private @Nullable Loan loanOf(Copy copy) {
        KeyQueue sameKey = copy.terms.orderingKey().map(byKey::get).orElse(null);
        return sameKey == null ? null : sameKey.loan;
    }

    /** Lists the next copy of a key at its owner, or ends the loan if nothing is in flight. */
    private void advance(Loan loan) {
        Copy next = loan.next();
        Owner owner = loan.owner;
        if (!loan.lent.isEmpty() || (next != null && owner != null)) {
            // With key affinity, one consumer owns the key and may have several of its copies in
            // flight. It is offered the next copy only if no later one is in flight. So a rejected
            // copy waits until the later ones are settled or returned, and is then delivered first.
            boolean due =
                    next != null
                            && next.state == Copy.State.READY
                            && (loan.lent.isEmpty() || loan.lent.last().order < next.order);
            loan.list(due ? next : null);
            return;
        }
        loan.end();
        KeyQueue sameKey = loan.sameKey;
        sameKey.loan = null;
        loan.returned.descendingSet().forEach(sameKey.waiting::addFirst);
        if (!passOn(sameKey)) {
            byKey.remove(loan.key);
            if (owner != null) {
                Objects.requireNonNull(resting).add(loan.key, owner);
            }
        }
    }

    /** The copies of one ordering key. */
    private static final class KeyQueue {
        /** The copy that has the key; null during a loan. */
        private @Nullable Copy current;

        private @Nullable Loan loan;
        private final ArrayDeque<Copy> waiting = new ArrayDeque<>(1);

        KeyQueue(@Nullable Copy first) {
            current = first;
        }

        /** Frees the heap of the first waiting copies that have ended. */
        void trim() {
            while (!waiting.isEmpty() && waiting.getFirst().state.hasEnded()) {
                waiting.removeFirst();
            }
        }

        /** Returns the copy whose turn it is, or else the first that is lent. */
        @Nullable Copy holder() {
            if (loan == null) {
                return current;
            }
            Copy next = loan.next();
            boolean waitsForLent =
                    next != null && next.state == Copy.State.READY && loan.listed == null;
            return waitsForLent && !loan.lent.isEmpty() ? loan.lent.first() : next;
        }

        /** Returns the copies that wait for their turn. */
        Iterable<Copy> all() {
            if (loan == null || loan.returned.isEmpty()) {
                return waiting;
            }
            List<Copy> all = new ArrayList<>(loan.returned);
            all.addAll(waiting);
            return all;
        }
    }

    /** A consumer with key affinity. */
    static final class Owner {
        /** The copies of its keys that it may take now. The group counts them as waiting ones. */
        final CopyLine<Copy> line;

        private final Set<Loan> loans = new LinkedHashSet<>();

        private Owner(CopyLine<Copy> line) {
            this.line = line;
        }
    }

    /** The stay of a key with an owner, for as long as the key has copies. */
    private static final class Loan {
        private static final Comparator<Copy> IN_ORDER = Comparator.comparingLong(c -> c.order);

        private final String key;
        private final KeyQueue sameKey;

        /** The copies that the owner has taken and not given back. */
        private final TreeSet<Copy> lent = new TreeSet<>(IN_ORDER);

        /** The copies that it has given back. They precede those that it has never had. */
        private final TreeSet<Copy> returned = new TreeSet<>(IN_ORDER);

        /** Null once the key only waits for the lent copies. */
        private @Nullable Owner owner;

        /** The copy in the owner's line. */
        private @Nullable Copy listed;

        Loan(String key, KeyQueue sameKey, Owner owner) {
            this.key = key;
            this.sameKey = sameKey;
            this.owner = owner;
            owner.loans.add(this);
        }

        /** Returns the first copy that is not lent. */
        @Nullable Copy next() {
            sameKey.trim();
            return returned.isEmpty() ? sameKey.waiting.peekFirst() : returned.first();
        }

        void list(@Nullable Copy copy) {
            if (owner == null || copy == listed) {
                return;
            }
            if (listed != null) {
                owner.line.remove(listed);
            }
            listed = copy;
            if (copy != null) {
                owner.line.sweep();
                owner.line.add(copy, false);
            }
        }

        void takeListed() {
            if (returned.pollFirst() == null) {
                sameKey.waiting.removeFirst();
            }
            listed = null;
        }

        void forget(Copy ended) {
            lent.remove(ended);
            returned.remove(ended);
        }

        void end() {
            list(null);
            if (owner != null) {
                owner.loans.remove(this);
                owner = null;
            }
        }
    }
}
