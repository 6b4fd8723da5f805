package io.mpreg.ledger;

import static io.mpreg.ledger.Traffic.WAVE;

import io.mpreg.bench.UsageException;
import io.mpreg.ledger.MockPartners.Held;
import io.mpreg.ledger.app.Entry;
import io.mpreg.ledger.app.Kind;
import io.mpreg.ledger.app.Saga;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** The faults that strike one server, each with the work that must go on at the others. */
final class ServerFaults {

    /** The time in which the others do all work, including the tries that a lost server began. */
    private static final Duration FAILOVER = Duration.ofMinutes(2);

    /** The time for work that needs no row of a silent server: twice its longest pause. */
    private static final Duration BESIDE_SILENCE = Duration.ofSeconds(30);

    /** The time between the entries during an upgrade. */
    private static final Duration PACE = Duration.ofMillis(500);

    private static final String BLOCKED =
            "wait_event_type = 'Lock' AND query_start < now() - INTERVAL '15 seconds'";

    private final Expectations expect;
    private final Site site;
    private final Tables tables;
    private final Traffic traffic;
    private final Findings findings;
    private final MockPartners partners;
    private final Pauses pauses;
    private final SplittableRandom random;

    /** The rows that a fault has found in the outbox, and the time of the victim's last commit. */
    private List<Long> stranded = List.of();

    private Instant committed = Instant.MIN;

    ServerFaults(
            Expectations expect, MockPartners partners, Pauses pauses, SplittableRandom random) {
        this.expect = expect;
        this.site = expect.site();
        this.tables = expect.tables();
        this.traffic = expect.traffic();
        this.findings = expect.findings();
        this.partners = partners;
        this.pauses = pauses;
        this.random = random;
    }

    void kill(Consumer<Object> begin) throws Exception {
        int victim = random.nextInt(site.nodes());
        int desk = random.nextBoolean() ? victim : random.nextInt(site.nodes());
        boolean staysDown = site.hasFailover() && random.nextInt(4) > 0;
        begin.accept(
                "node %d, %s".formatted(victim, staysDown ? "which stays down" : "back at once"));
        partners.expectRetries(Kind.values());
        if (staysDown) {
            strandAmidWork(desk, victim, () -> site.kill(victim));
            expect.takeover(stranded, committed);
            site.awaitTakeover();
            expectAllWorkAt(others(victim));
        } else {
            site.strikeAmid(() -> traffic.offer(WAVE, desk), () -> site.kill(victim));
            site.awaitTakeover();
        }
        site.restart(victim);
    }

    void cut(Duration length, Consumer<Object> begin) throws Exception {
        int victim = random.nextInt(site.nodes());
        begin.accept("node " + victim + ", " + length);
        partners.expectRetries(Kind.values());
        strandAmidWork(random.nextInt(site.nodes()), victim, () -> site.cut(victim));
        expect.takeover(stranded, committed);
        site.awaitTakeover();
        // Either node of a pair may win. The loser's users go on committing.
        List<Integer> winners = awaitMajority(site::isServing);
        traffic.post(Entry.PARTNERS, nodesThat(node -> !winners.contains(node)));
        List<Long> later = outbox();
        if (!later.isEmpty()) {
            expect.takeover(later, site.now());
        }
        expectAllWorkAt(winners);
        lastFor(length);
        site.heal();
    }

    /* The open transactions of a paused node keep their locks, for which any work may wait. */
    void pause(Duration length, Consumer<Object> begin) throws Exception {
        int victim = random.nextInt(site.nodes());
        begin.accept("node " + victim + ", " + length);
        partners.expectRetries(Kind.values());
        site.strikeAmid(
                () -> traffic.offer(WAVE, (victim + 1) % site.nodes()),
                () -> {
                    site.pause(victim);
                    site.awaitTakeover();
                });
        site.pass(length);
        if (site.hasFailover()) {
            traffic.post(WAVE, awaitMajority(node -> node != victim && site.isServing(node)));
        }
        site.heal();
    }

    /** Makes a fault that {@linkplain LedgerFault#isSilent closes no socket}. */
    void silence(LedgerFault fault, Duration length, Consumer<Object> begin) throws Exception {
        int victim = catchConsumers();
        List<Held> caught = partners.held().stream().filter(one -> one.node() == victim).toList();
        begin.accept("node %d within %d bookings, %s".formatted(victim, caught.size(), length));
        findings.measure("sessions_before", tables.sessions("TRUE"));
        strand(
                victim,
                () -> {
                    switch (fault) {
                        case VANISH -> site.vanish(victim);
                        case ISOLATE -> site.isolate(victim);
                        default -> site.blind(victim);
                    }
                });
        partners.release();
        pauses.countFromNow((kind, entry) -> needsRowOf(caught, kind, entry.partner()));
        expect.takeover(stranded, committed);

        List<Integer> others = awaitMajority(node -> node != victim && site.isServing(node));
        expectWorkBeside(caught, others);
        lastFor(length);
        countSessions();
        switch (fault) {
            case VANISH -> {
                site.restart(victim);
                expectAlert(others.get(0));
                site.endSessions();
            }
            case BLIND -> {
                expectAlert(others.get(0));
                site.heal();
            }
            default -> site.heal();
        }
    }

    /** Holds all methods after their inserts, and returns a node that has one for an entry. */
    private int catchConsumers() throws Exception {
        partners.hold();
        traffic.post(WAVE);
        if (!traffic.within(site.promptly(), () -> !nodesThat(this::isCaught).isEmpty())) {
            throw new IllegalStateException("no consumer was caught within its transaction");
        }
        // The other methods reach their inserts too, so that all open transactions are known.
        site.pass(Duration.ofSeconds(2));
        List<Integer> nodes = nodesThat(this::isCaught);
        return nodes.get(random.nextInt(nodes.size()));
    }

    private boolean isCaught(int node) {
        return partners.held().stream()
                .anyMatch(one -> one.node() == node && one.kind().isPosted());
    }

    /* A subscriber keeps its whole order, a batch claims several keys, and a step may have a lock. */
    private static boolean needsRowOf(List<Held> caught, Kind kind, int partner) {
        return caught.stream()
                .anyMatch(
                        one ->
                                switch (one.kind()) {
                                    case SUBSCRIBER, BATCH, SCHEDULE -> kind == one.kind();
                                    case STEP, UNDO ->
                                            kind.isOfSaga() && partner == one.entry().partner();
                                    default ->
                                            kind == one.kind() && partner == one.entry().partner();
                                });
    }

    private void expectWorkBeside(List<Held> caught, List<Integer> nodes) throws Exception {
        StringBuilder work = new StringBuilder("TRUE");
        StringBuilder sagas = new StringBuilder("id > " + traffic.lastSaga());
        for (int partner = 0; partner < Entry.PARTNERS; partner++) {
            for (Kind kind : Kind.values()) {
                if (needsRowOf(caught, kind, partner)) {
                    work.append(" AND NOT (kind = '%s' AND partner = %s)".formatted(kind, partner));
                }
            }
            if (needsRowOf(caught, Kind.STEP, partner)) {
                sagas.append(" AND partner <> ").append(partner);
            }
        }
        traffic.post(WAVE, nodes);
        expect.work(BESIDE_SILENCE, "receipts", work.toString());
        expect.sagas(BESIDE_SILENCE, sagas.toString());
    }

    private void countSessions() throws Exception {
        findings.measure("sessions_after", tables.sessions("TRUE"));
        long blocked = tables.sessions(BLOCKED);
        if (blocked > 0) {
            findings.add(new Violation("blocked sessions", blocked + " wait for over 15 s"));
        }
    }

    /** Demands that an operator is told of work that waits, although no node is missing. */
    private void expectAlert(int node) throws Exception {
        String soFar = new Judge(tables).workSoFar();
        if (site.isCalledHealthy(node)) {
            List<Violation> stopped = expect.awaitWork(Duration.ZERO, "bookings", soFar);
            if (!stopped.isEmpty()) {
                findings.add(new Violation("called healthy", "beside " + stopped));
            }
        }
    }

    /**
     * Gives the nodes this build one by one, while the others take entries. One is killed first, so
     * that it leaves rows of the old release that are half delivered.
     */
    void upgrade(Consumer<Object> begin) throws Exception {
        if (!site.hasOldNodes()) {
            throw new UsageException("an upgrade needs: it/bench/bench ledger --set from=EAR");
        }
        int first = random.nextInt(site.nodes());
        int killed = random.nextInt(site.nodes());
        begin.accept("from node %d on, with a kill of node %d".formatted(first, killed));
        partners.expectRetries(Kind.values());
        for (int i = 0; i < site.nodes(); i++) {
            int node = (first + i) % site.nodes();
            if (node == killed && site.hasFailover()) {
                strandAmidWork(node, node, () -> site.kill(node));
            } else {
                traffic.offer(WAVE, node);
            }
            AtomicBoolean upgraded = new AtomicBoolean();
            site.strikeAmid(
                    () -> {
                        while (!upgraded.get() && site.nodes() > 1) {
                            traffic.post(1, others(node));
                            site.pass(PACE);
                        }
                    },
                    () -> {
                        try {
                            site.upgrade(node);
                        } finally {
                            upgraded.set(true);
                        }
                    });
            // Each mixture of releases must do all work.
            traffic.post(WAVE);
            expect.work(Traffic.PATIENCE, "receipts", "TRUE");
        }
    }

    private void strandAmidWork(int desk, int victim, Site.Action strike) throws Exception {
        site.trapCommits(
                () -> {
                    traffic.offer(WAVE, desk);
                    site.pass(Duration.ofMillis(random.nextInt(1, 100)));
                    strand(victim, strike);
                });
    }

    /** Strikes a node that has just committed rows, and makes sure that the outbox has them. */
    private void strand(int victim, Site.Action strike) throws Exception {
        partners.onConfirm(() -> site.detain(victim));
        Saga saga = traffic.postLast(victim);
        committed = site.now();
        stranded = outbox();
        if (!traffic.isInOutbox(saga)) {
            throw new IllegalStateException("node " + victim + " has no row in the outbox");
        }
        // In older editions, this cancellation would wait for the start.
        if (traffic.cancellationsJoin()) {
            traffic.followUp(others(victim));
        }
        strike.run();
    }

    private List<Long> outbox() throws Exception {
        return tables.numbers("SELECT SEQ FROM MPREG_OUTBOX");
    }

    /** Lets the fault last for some time from its beginning. */
    private void lastFor(Duration length) throws InterruptedException {
        Duration rest = Duration.between(site.now(), committed.plus(length));
        if (!rest.isNegative()) {
            site.pass(rest);
        }
    }

    private List<Integer> awaitMajority(IntPredicate serves) throws Exception {
        if (!traffic.within(site.promptly(), () -> nodesThat(serves).size() == site.nodes() - 1)) {
            throw new IllegalStateException(
                    "all nodes but one must serve, but these do: " + nodesThat(serves));
        }
        return nodesThat(serves);
    }

    private List<Integer> others(int victim) {
        return nodesThat(node -> node != victim);
    }

    private List<Integer> nodesThat(IntPredicate condition) {
        return IntStream.range(0, site.nodes()).filter(condition).boxed().toList();
    }

    private void expectAllWorkAt(List<Integer> nodes) throws Exception {
        traffic.post(WAVE, nodes);
        if (expect.work(FAILOVER, "receipts", "TRUE")) {
            expect.dueTimeAfter(new Judge(tables).lastDueTime(), FAILOVER);
            expect.sagas(FAILOVER, "TRUE");
        }
    }
}
