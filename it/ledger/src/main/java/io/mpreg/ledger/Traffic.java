package io.mpreg.ledger;

import io.mpreg.ledger.app.Entry;
import io.mpreg.ledger.app.Routes;
import io.mpreg.ledger.app.Saga;
import io.mpreg.ledger.app.Tenant;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** The entries and sagas that a run posts, and its waits for their work. */
final class Traffic {

    /** The time for work that a fault has hit: the takeover of an outbox, or a retry's pause. */
    static final Duration PATIENCE = Duration.ofMinutes(5);

    /** Two entries of each partner, so that each key has an order. */
    static final int WAVE = 2 * Entry.PARTNERS;

    /** The sagas of one load. */
    private static final int SAGAS = 2 * Entry.PARTNERS;

    private static final Duration FIRST_PAUSE = Duration.ofMillis(250);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(4);

    private final Site site;
    private final Tables tables;
    private final Pauses pauses;
    private final ProcessTraffic processes;
    private final Random random;

    /** The sagas that have not had their next transaction. */
    private final List<Saga> awaitingNext = new ArrayList<>();

    private long lastId;
    private long lastSaga;

    Traffic(Site site, Tables tables, Pauses pauses, ProcessTraffic processes, long seed) {
        this.site = site;
        this.tables = tables;
        this.pauses = pauses;
        this.processes = processes;
        this.random = new Random(seed);
        this.lastSaga = random.nextInt(1_000_000) * 1_000L;
    }

    boolean hasEntries() {
        return site.firstVersion() != Version.SAGAS;
    }

    long lastId() {
        return lastId;
    }

    long lastSaga() {
        return lastSaga;
    }

    /** Returns whether a cancellation follows its transaction, as it does from edition 0.6 on. */
    boolean cancellationsJoin() {
        return site.edition().compareTo("0.6") >= 0;
    }

    private List<Integer> allNodes() {
        return IntStream.range(0, site.nodes()).boxed().toList();
    }

    void post(int entries) throws Exception {
        post(entries, allNodes());
    }

    /**
     * Commits entries one after the other, each at any of some nodes, and has one more declined.
     * The first ones each come with a saga.
     */
    void post(int entries, List<Integer> nodes) throws Exception {
        for (int i = 0; i < entries; i++) {
            int node = nodes.get(random.nextInt(nodes.size()));
            if (hasEntries()) {
                postEntry(node, i == 0);
            }
            if (i < SAGAS) {
                startSaga(node);
                followUp(nodes);
            }
        }
    }

    private void postEntry(int node, boolean afterDeclinedOne) throws Exception {
        Entry entry = Entry.of(++lastId);
        if (afterDeclinedOne && succeeds(() -> site.post(node, Entry.of(-entry.id())))) {
            throw new IllegalStateException("the desk has not declined an entry");
        }
        insist(() -> site.post(node, entry), "entries WHERE id = " + entry.id());
        pauses.posted(entry);
    }

    void startSagas() throws Exception {
        for (int i = 0; i < SAGAS; i++) {
            startSaga(random.nextInt(site.nodes()));
            followUp();
        }
    }

    private void startSaga(int node) throws Exception {
        Saga saga = nextSaga(this::isPromised);
        insist(() -> site.start(node, saga), "sagas WHERE id = " + saga.id());
        started(saga);
    }

    private Saga nextSaga(Predicate<Saga.Plot> fits) {
        Saga saga;
        do {
            saga = Saga.of(++lastSaga);
        } while (!fits.test(saga.plot()));
        return saga;
    }

    /** Returns whether the site's releases and edition promise a certain end for a plot. */
    private boolean isPromised(Saga.Plot plot) {
        return switch (plot) {
            case CANCELLED_AT_ONCE, CANCELLATION_ROLLED_BACK -> cancellationsJoin();
            case CANCELLED_NEXT -> !site.hasOldNodes();
            default -> true;
        };
    }

    private void started(Saga saga) {
        pauses.started(saga);
        if (saga.plot().hasNextTransaction()) {
            awaitingNext.add(saga);
        }
    }

    void followUp() throws SQLException {
        followUp(allNodes());
    }

    /** Tries the next transaction of each saga that awaits one, at any of some nodes. */
    void followUp(List<Integer> nodes) throws SQLException {
        for (Saga saga : List.copyOf(awaitingNext)) {
            if (followUp(saga, nodes.get(random.nextInt(nodes.size())))) {
                awaitingNext.remove(saga);
            }
        }
    }

    private boolean followUp(Saga saga, int node) throws SQLException {
        if (saga.plot() == Saga.Plot.CANCELLED_NEXT) {
            return succeeds(() -> site.cancelAndApprove(node, saga));
        }
        // A cancellation that ignores its transaction would find no saga to harm yet.
        if (isInOutbox(saga)) {
            return false;
        }
        if (succeeds(() -> site.cancelAndRollBack(node, saga))) {
            throw new IllegalStateException("the desk has not rolled a cancellation back");
        }
        return succeeds(() -> site.approve(node, saga));
    }

    boolean isInOutbox(Saga saga) throws SQLException {
        return tables.count("MPREG_OUTBOX WHERE DESTINATION = 'CALL " + saga.workflow() + "'") > 0;
    }

    /**
     * Commits the last transaction of a node before its fault: an entry, and a saga that the next
     * transaction cancels. Returns that saga.
     */
    Saga postLast(int node) throws Exception {
        Saga.Plot wanted = site.hasOldNodes() ? Saga.Plot.NONE : Saga.Plot.CANCELLED_NEXT;
        Saga saga = nextSaga(wanted::equals);
        List<Entry> entries = hasEntries() ? List.of(Entry.of(++lastId)) : List.of();
        site.startAndPost(node, saga, entries);
        started(saga);
        entries.forEach(pauses::posted);
        return saga;
    }

    private void insist(Site.Action commit, String row) throws Exception {
        if (!within(site.promptly(), () -> succeeds(commit) || tables.count(row) > 0)) {
            // This time the failure ends the run.
            commit.run();
        }
    }

    /**
     * Posts a process, and then entries and sagas at a node until one fails. The database knows
     * whether that one counts.
     */
    void offer(int entries, int node) {
        processes.offer(node);
        boolean taken = true;
        for (int i = 0; i < entries && taken; i++) {
            taken = succeeds(() -> offer(node));
        }
    }

    private void offer(int node) throws Exception {
        // After a failure, nobody would know whether a next transaction is due.
        Saga saga = nextSaga(plot -> isPromised(plot) && !plot.hasNextTransaction());
        site.start(node, saga);
        started(saga);
        if (hasEntries()) {
            Entry entry = Entry.of(++lastId);
            site.post(node, entry);
            pauses.posted(entry);
        }
    }

    private static boolean succeeds(Site.Action commit) {
        try {
            commit.run();
            return true;
        } catch (Exception refused) {
            return false;
        }
    }

    /** Sends entries as another application would, which no node may refuse. */
    void sendFromOutside(int entries) throws SQLException {
        for (int i = 0; hasEntries() && i < entries; i++) {
            Entry entry = Entry.of(++lastId);
            tables.execute(
                    "INSERT INTO entries VALUES (%s, %s)".formatted(entry.id(), entry.partner()));
            Routes.send(site.client(), entry, Tenant.of(entry.id()).headers());
        }
    }

    /** Lets time pass until a condition holds; returns false at the limit. */
    boolean within(Duration limit, Callable<Boolean> condition) throws Exception {
        Duration waited = Duration.ZERO;
        while (!condition.call()) {
            if (waited.compareTo(limit) >= 0) {
                return false;
            }
            Duration pause = Collections.min(List.of(waited.plus(FIRST_PAUSE), LONGEST_PAUSE));
            site.pass(pause);
            waited = waited.plus(pause);
        }
        return true;
    }
}
