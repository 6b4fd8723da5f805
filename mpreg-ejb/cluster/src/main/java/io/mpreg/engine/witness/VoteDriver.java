package io.mpreg.engine.witness;

import io.mpreg.concurrent.Futures;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.VoteParticipant;
import io.mpreg.engine.cluster.spi.VoteStatus.Condition;
import io.mpreg.engine.cluster.spi.VoteTable;
import io.mpreg.engine.witness.VoteState.Phase;
import java.lang.System.Logger;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The driver of a {@link VoteState}, for one seat and one store. It adds the times, and turns the
 * answers of disk, database, peers and participants into events. The state changes at once, but its
 * effects wait until the turn is on the disk.
 *
 * <p><b>Threads.</b> Used by the vote's loop, where it waits for nothing. Any thread may call
 * {@link #casts} and {@link #isLost}.
 */
final class VoteDriver {
    private static final Logger LOG = System.getLogger(VoteDriver.class.getName());
    private static final long RELEASE_MS = 500;

    /** The seat's promise to a leader lasts as long as that of any follower. */
    private static final long LEASE_MS = 2_000;

    private static final long LOST_MS = 5_000;
    private static final long SWEEP_MS = 10_000;

    /** The row of a former seat still stops a node that has slept through the change. */
    private static final int KEPT_SEATS = 8;

    /** Rows beyond this stay behind if the database refuses to delete them. */
    private static final int MAX_SEATS = 64;

    final long seat;
    final long store;
    private final VoteContext context;
    private final VotePeers peers;
    private final BooleanSupplier stopping;
    private final SeatRows rows;
    private final DatabaseProof proof;
    private final TurnOffers offers;
    private final Errand forcing;
    private final Errand sweeping;
    private final List<Long> seats = new ArrayList<>();
    private VoteState state;
    private StoredTurn.Receipt receipt;
    private long offeredTurn;
    private long age;
    private long agedAt = Errand.NEVER;
    private long claimedAt = Errand.NEVER;
    private long castAt = Errand.NEVER;
    private long neededAt;
    private long heldAt;
    private boolean named;
    private boolean closed;
    private volatile boolean casting;
    private volatile boolean lost;

    VoteDriver(
            VoteContext context,
            VotePeers peers,
            long seat,
            BooleanSupplier stopping,
            Executor loop) {
        this.context = context;
        this.peers = peers;
        this.seat = seat;
        this.stopping = stopping;
        StoredTurn stored = context.file().wanted().of(seat);
        store = stored.store();
        state = VoteState.start(stored.turn(), stored.overruled());
        receipt = stored.receipt();
        age = stored.age();
        heldAt = context.now();
        Supplier<Errand> errands =
                () -> new Errand(context.clock(), answer -> loop.execute(() -> handle(answer)));
        rows = new SeatRows(context, stored, errands, this::read);
        proof = new DatabaseProof(context, errands);
        offers = new TurnOffers(context, errands);
        forcing = errands.get();
        sweeping = errands.get();
        remember(stored.seats());
    }

    boolean casts() {
        return casting && context.file().wanted().store() == store;
    }

    boolean isLost() {
        return lost;
    }

    void meet(VoteGreeting peer) {
        state = greeting().meet(peer);
    }

    void revoke() {
        state = state.revoked();
        context.file().note(history -> history.revoking(seat));
        context.file().want(stored());
    }

    private void handle(Runnable answer) {
        if (!closed && context.file().wanted().store() == store) {
            answer.run();
        }
    }

    void close() {
        closed = true;
        casting = false;
        offers.withdraw();
    }

    /** Does all that is due, after each event and every 100 ms. */
    VotePeers.Notice step() {
        List<Member> others = peers.at(seat);
        others.forEach(one -> meet(peers.of(one).greeting()));
        if (context.file().wanted().history().revoked().contains(seat)) {
            state = state.heard(VoteState.REVOKED);
        }
        if (state.phase() == Phase.CASTING && !casting) {
            context.file().note(history -> history.with(seat, state.turn(), store));
        }
        if (casting) {
            releaseOrAge();
        }
        cast(state.phase() == Phase.CASTING && isForced());
        force();
        if (state.phase() != Phase.OVERRULED) {
            rows.poll(Math.max(offeredTurn, Math.min(state.polledTurn(), forced().turn())));
            rows.tellAge(forced().age());
            proof.step(others, one -> peers.of(one).proof(), casting);
            exchangeOffers(others);
            watchTurn(others);
            sweep();
        }
        return notice();
    }

    private void releaseOrAge() {
        long now = context.now();
        if (context.cluster().members().size() < 2
                || context.seated(seat)
                        .anyMatch(one -> one.lacksMajority() || !one.doesWithoutSeat())) {
            neededAt = now;
        }
        if (now - neededAt >= RELEASE_MS) {
            state = state.released();
        } else if (now - agedAt >= SeatRows.POLL_MS) {
            agedAt = now;
            age = Math.max(age, state.turn() << Integer.SIZE) + 1;
        }
    }

    private void cast(boolean on) {
        if (on == casting) {
            return;
        }
        casting = on;
        // The clock is read afterwards, so that a pause here cannot shorten the wait for the
        // leases.
        castAt = context.now();
        LOG.log(
                Logger.Level.INFO,
                "node {0} {1} the casting vote, at turn {2}",
                context.cluster().self().node(),
                on ? "has" : "no longer has",
                state.turn());
        if (on) {
            neededAt = context.now();
            context.participants().values().forEach(VoteParticipant::castingBegan);
        }
    }

    /* A claim follows a write even if nothing has changed: a node whose disk hangs must not win. */
    private void force() {
        TurnFile file = context.file();
        // A seat that the registry names only in passing must not replace the stored one.
        if (file.wanted().seat() != seat && state.phase() == Phase.UNARMED) {
            return;
        }
        file.want(stored());
        boolean due =
                forcing.failure().isEmpty()
                        ? claims() || !file.wanted().equals(file.forced())
                        : forcing.isDue(SeatRows.POLL_MS);
        if (due && !forcing.isOpen()) {
            forcing.send(
                    () -> CompletableFuture.supplyAsync(file::force, context.disk()),
                    forced -> {
                        if (claims() && isForced()) {
                            claimedAt = context.now();
                            rows.raise(state.claim());
                        }
                    });
        }
    }

    private boolean claims() {
        return state.mayClaim()
                && rows.isSteady()
                && !stopping.getAsBoolean()
                && context.now() - claimedAt >= SeatRows.POLL_MS
                && context.seated(seat).anyMatch(VoteParticipant::lacksMajority);
    }

    private void read(VoteTable.Row row) {
        long turn = VoteState.turnOf(row.turn());
        boolean mine = row.holder() == store;
        boolean forgotten = mine && rows.hasForgotten(turn);
        if (forgotten && state.seen() < turn) {
            // If the database was away and both nodes serve already, containment would only stop
            // them.
            boolean serving =
                    context.cluster().members().size() > 1
                            && context.cluster().standing().isCurrent();
            state = serving ? state.relieved() : state.outdated();
            LOG.log(
                    Logger.Level.WARNING,
                    "MPREG-1503: the data folder is an old copy, and lacks changes that this node has confirmed alone");
        }
        named = mine && row.turn() == VoteState.rowOf(state.turn());
        // In this time a running partner also gets its say in the elections, in case its log is
        // longer.
        if (named && state.phase() == Phase.RESUMING && !rows.isSteady()) {
            return;
        }
        // A turn that belongs to a later state of this folder counts as another node's.
        state = state.read(row.turn(), mine && !forgotten);
    }

    private void exchangeOffers(List<Member> others) {
        List<TurnOffers.Addressee> to = new ArrayList<>();
        if (state.mayOffer() && isForced() && context.now() - castAt >= LEASE_MS) {
            for (Member member : others) {
                VoteGreeting peer = peers.of(member).greeting();
                if (peer.state().wants(state.turn())) {
                    to.add(new TurnOffers.Addressee(member, peer.store()));
                }
            }
        }
        offers.offer(stored(), to);
        offers.check(greeting(), proof.progress().proven(), this::accept);
    }

    private void accept(StoredTurn offered) {
        // The offering node may have lost the database, so this one raises the row for it.
        offeredTurn = Math.max(offeredTurn, offered.turn());
        VoteState before = state;
        state = state.accepted(offered.turn());
        if (!state.equals(before)) {
            if (offered.turn() >= receipt.turn()) {
                receipt = new StoredTurn.Receipt(offered.store(), offered.turn());
            }
            remember(offered.seats());
        }
    }

    /* Only a node with the latest turn can pass it on. */
    private void watchTurn(List<Member> others) {
        long best = state.turn();
        long known = Math.max(state.seen(), state.taken());
        for (Member member : others) {
            VoteState peer = peers.of(member).greeting().state();
            best = Math.max(best, peer.turn());
            known = Math.max(known, Math.max(peer.seen(), peer.taken()));
        }
        if (others.isEmpty() || (best >= known && best < VoteState.REVOKED)) {
            heldAt = context.now();
        }
        lost = context.now() - heldAt >= LOST_MS;
    }

    private void remember(List<Long> tokens) {
        seats.addAll(0, tokens.stream().filter(one -> !seats.contains(one)).toList());
        seats.removeIf(one -> one == seat);
        seats.add(seat);
        seats.subList(0, Math.max(0, seats.size() - MAX_SEATS)).clear();
    }

    private void sweep() {
        if (seats.size() > KEPT_SEATS && state.phase() == Phase.ARMED && sweeping.isDue(SWEEP_MS)) {
            long oldest = seats.get(0);
            sweeping.send(
                    () ->
                            Futures.forAll(
                                            List.of(
                                                    context.ageRow(oldest),
                                                    context.seatRow(oldest)),
                                            context.table()::delete)
                                    .thenApply(done -> true),
                    done -> seats.removeIf(one -> one == oldest));
        }
    }

    private StoredTurn stored() {
        return new StoredTurn(
                store,
                seat,
                state.turn(),
                state.phase() == Phase.OVERRULED,
                age,
                receipt,
                List.copyOf(seats),
                SeatHistory.NONE);
    }

    private StoredTurn forced() {
        StoredTurn forced = context.file().forced();
        return (forced.store() == store ? forced : StoredTurn.empty(store)).of(seat);
    }

    private boolean isForced() {
        return forced().turn() == state.turn();
    }

    private VoteGreeting greeting() {
        return new VoteGreeting(
                seat,
                store,
                state,
                casting && named && rows.isFresh(),
                receipt,
                context.file().wanted().history());
    }

    private VotePeers.Notice notice() {
        if (state.phase().isContained()) {
            return notice(
                    state.phase() == Phase.OVERRULED ? Condition.OVERRULED : Condition.OUTDATED,
                    "");
        }
        if (casting) {
            return notice(peers.isSplit() ? Condition.SPLIT : Condition.CASTING, "");
        }
        if (state.turn() == VoteState.REVOKED) {
            return notice(Condition.NO_SEAT, "");
        }
        if (!forcing.failure().isEmpty()) {
            return notice(Condition.DISK_FAILS, forcing.failure());
        }
        String failure = rows.failure().isEmpty() ? proof.failure() : rows.failure();
        if (!failure.isEmpty()) {
            return notice(Condition.DATABASE_AWAY, failure);
        }
        if (state.phase() != Phase.RESUMING && (!state.mayClaim() || !isForced())) {
            return proof.stranger()
                    .map(member -> notice(Condition.OTHER_DATABASE, member.node()))
                    .orElseGet(() -> notice(Condition.CATCHING_UP, offers.obstacle()));
        }
        if (context.participants().values().stream()
                .anyMatch(one -> one.seat() != 0 && one.seat() != seat)) {
            return notice(
                    Condition.CATCHING_UP,
                    "a replica group still has a former vote of the database");
        }
        return state.mayClaim() && rows.isSteady()
                ? notice(Condition.READY, "")
                : notice(
                        Condition.CATCHING_UP,
                        "it must first have read the database for 3 s without a gap");
    }

    private VotePeers.Notice notice(Condition condition, String cause) {
        return new VotePeers.Notice(greeting(), condition, cause, proof.progress());
    }
}
