package io.mpreg.ledger;

import io.mpreg.ledger.app.Entry;
import io.mpreg.ledger.app.Routes;
import io.mpreg.ledger.app.Saga;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;

/** The entries and sagas that a run posts, and its waits for their work. */
final class Traffic {

    /** The time for work that a fault has hit: the takeover of an outbox, or a retry's pause. */
    static final Duration PATIENCE = Duration.ofMinutes(5);

    /** The sagas of one load. Two loads stay below the nodes' limit of open workflows. */
    private static final int SAGAS = 2 * Entry.PARTNERS;

    private static final Duration FIRST_PAUSE = Duration.ofMillis(250);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(4);

    private final Site site;
    private final Tables tables;
    private final Random random;
    private long lastId;
    private long lastSaga;

    Traffic(Site site, Tables tables, long seed) {
        this.site = site;
        this.tables = tables;
        this.random = new Random(seed);
        this.lastSaga = random.nextInt(1_000_000) * 1_000L;
    }

    boolean hasEntries() {
        return site.firstVersion() != Version.SAGAS;
    }

    long lastId() {
        return lastId;
    }

    void post(int entries) throws Exception {
        post(entries, IntStream.range(0, site.nodes()).boxed().toList());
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
            }
        }
    }

    private void postEntry(int node, boolean afterDeclinedOne) throws Exception {
        Entry entry = Entry.of(++lastId);
        if (afterDeclinedOne && succeeds(() -> site.post(node, Entry.of(-entry.id())))) {
            throw new IllegalStateException("the desk has not declined an entry");
        }
        insist(() -> site.post(node, entry), "entries WHERE id = " + entry.id());
    }

    void startSagas() throws Exception {
        for (int i = 0; i < SAGAS; i++) {
            startSaga(random.nextInt(site.nodes()));
        }
    }

    private void startSaga(int node) throws Exception {
        Saga saga = Saga.of(++lastSaga);
        insist(() -> site.start(node, saga), "sagas WHERE id = " + saga.id());
    }

    private void insist(Site.Action commit, String row) throws Exception {
        if (!within(site.promptly(), () -> succeeds(commit) || tables.count(row) > 0)) {
            // This time the failure ends the run.
            commit.run();
        }
    }

    /**
     * Posts entries and sagas at a node until one fails. The database knows whether that one
     * counts.
     */
    void offer(int entries, int node) {
        boolean taken = true;
        for (int i = 0; i < entries && taken; i++) {
            taken =
                    succeeds(() -> site.start(node, Saga.of(++lastSaga)))
                            && (!hasEntries()
                                    || succeeds(() -> site.post(node, Entry.of(++lastId))));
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
            Routes.send(site.client(), entry);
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
