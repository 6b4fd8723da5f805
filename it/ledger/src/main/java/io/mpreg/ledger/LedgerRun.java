package io.mpreg.ledger;

import io.mpreg.bench.server.DatabaseServer;
import io.mpreg.ledger.app.Entry;
import io.mpreg.ledger.app.Kind;
import io.mpreg.ledger.app.PartnerService.Answer;
import io.mpreg.ledger.app.PartnerService.Request;
import io.mpreg.ledger.app.Routes;
import io.mpreg.ledger.app.Saga;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One run of the ledger: faults one after the other, each with the work that must go on beside it.
 * The judge is asked after each.
 */
public final class LedgerRun {

    /** Two entries of each partner, so that each key has an order. */
    private static final int WAVE = 2 * Entry.PARTNERS;

    private static final int FLOOD = Routes.DEPTH + WAVE;

    /** Longer than the timeout of a step. */
    private static final Duration STEP_OUTAGE = Duration.ofSeconds(45);

    private final Site site;
    private final DatabaseServer database;
    private final Tables tables;
    private final MockPartners partners;
    private final Consumer<String> schedule;
    private final SplittableRandom random;
    private final Traffic traffic;
    private final Judge judge;
    private final SagaJudge sagas;
    private final List<Violation> violations = new ArrayList<>();
    private Version version;

    /**
     * Prepares a run.
     *
     * @param seed decides the order of the faults, their victims and their lengths
     * @param schedule is told of each fault as it begins
     */
    public LedgerRun(
            Site site,
            DatabaseServer database,
            Tables tables,
            MockPartners partners,
            long seed,
            Consumer<String> schedule) {
        this.site = site;
        this.database = database;
        this.tables = tables;
        this.partners = partners;
        this.schedule = schedule;
        version = site.firstVersion();
        random = new SplittableRandom(seed);
        traffic = new Traffic(site, tables, random.nextLong());
        judge = new Judge(tables);
        sagas = new SagaJudge(tables);
    }

    /**
     * Makes a number of the faults, none again before all have had their turn, and ends at the
     * first that leaves violations.
     */
    public List<Violation> run(List<LedgerFault> faults, int rounds) throws Exception {
        traffic.post(Entry.PARTNERS);
        awaitWork(Traffic.PATIENCE, "receipts", judge.workSoFar());
        List<LedgerFault> left = new ArrayList<>();
        for (int round = 0; round < rounds && violations.isEmpty(); round++) {
            if (left.isEmpty()) {
                left.addAll(faults);
            }
            try {
                make(left.remove(random.nextInt(left.size())));
            } finally {
                partners.recover();
            }
            traffic.post(Entry.PARTNERS);
            awaitDueTimeAfter(judge.lastDueTime(), Traffic.PATIENCE);
            finishSagas();
            String all = judge.workSoFar();
            awaitWork(Traffic.PATIENCE, "receipts", all);
            partners.writeTo(tables);
            violations.addAll(judge.verdict(all));
            violations.addAll(sagas.verdict());
        }
        return List.copyOf(violations);
    }

    private void make(LedgerFault fault) throws Exception {
        // Longer than the retries of edition 0.4 last.
        Duration length = Duration.ofSeconds(random.nextInt(12, 30));
        Consumer<Object> begin =
                detail ->
                        schedule.accept(
                                "after entry %d: %s (%s)"
                                        .formatted(traffic.lastId(), fault, detail));
        Answer exception = any(Answer.INVALID, Answer.UNREACHABLE);
        switch (fault) {
            case KILL -> kill(begin);
            case CUT -> cut(length, begin);
            case PAUSE -> pause(length, begin);
            case LOCKED_TABLE ->
                    lockTable(
                            any(
                                    Stream.of(Kind.values())
                                            .filter(kind -> !kind.isOfSaga())
                                            .toArray(Kind[]::new)),
                            length,
                            begin);
            case LOCKED_STEP -> lockTable(any(Kind.STEP, Kind.STEP, Kind.UNDO), STEP_OUTAGE, begin);
            case HANGING_STEP -> hangSteps(begin);
            case DATABASE_RESTART -> restartDatabase(length, begin);
            case THROW_BEFORE -> failPartner(Request.CHECK, exception, length, begin);
            case THROW_AFTER -> failPartner(Request.NOTIFY, exception, length, begin);
            case OPEN_BREAKER ->
                    failPartner(any(Request.values()), Answer.BREAKER_OPEN, length, begin);
            case FULL_QUEUE -> fillQueue(length, begin);
            case RENAME -> rename(begin);
            case WEEKEND -> stayAway(begin);
        }
    }

    private void kill(Consumer<Object> begin) throws Exception {
        int victim = random.nextInt(site.nodes());
        int desk = any(victim, random.nextInt(site.nodes()));
        boolean staysDown = site.hasFailover() && random.nextInt(3) > 0;
        begin.accept(
                "node %d, %s".formatted(victim, staysDown ? "which stays down" : "back at once"));
        partners.expectRetries(Kind.values());
        site.strikeAmid(() -> traffic.offer(WAVE, desk), () -> site.kill(victim));
        if (staysDown) {
            expectAllWorkAt(nodesThat(node -> node != victim));
        }
        site.restart(victim);
    }

    private void cut(Duration length, Consumer<Object> begin) throws Exception {
        int victim = random.nextInt(site.nodes());
        int desk = random.nextInt(site.nodes());
        begin.accept("node " + victim + ", " + length);
        partners.expectRetries(Kind.values());
        site.strikeAmid(() -> traffic.offer(WAVE, desk), () -> site.cut(victim));
        site.pass(length);
        if (site.hasFailover()) {
            // Either node of a pair may win.
            expectAllWorkAt(awaitMajority(site::isServing));
        }
        site.heal();
    }

    /* The open transactions of a paused node keep their locks, for which any work may wait. */
    private void pause(Duration length, Consumer<Object> begin) throws Exception {
        int victim = random.nextInt(site.nodes());
        begin.accept("node " + victim + ", " + length);
        partners.expectRetries(Kind.values());
        site.strikeAmid(
                () -> traffic.offer(WAVE, (victim + 1) % site.nodes()), () -> site.pause(victim));
        site.pass(length);
        if (site.hasFailover()) {
            traffic.post(WAVE, awaitMajority(node -> node != victim && site.isServing(node)));
        }
        site.heal();
    }

    private List<Integer> awaitMajority(IntPredicate serves) throws Exception {
        if (!traffic.within(site.promptly(), () -> nodesThat(serves).size() == site.nodes() - 1)) {
            throw new IllegalStateException(
                    "all nodes but one must serve, but these do: " + nodesThat(serves));
        }
        return nodesThat(serves);
    }

    private List<Integer> nodesThat(IntPredicate condition) {
        return IntStream.range(0, site.nodes()).filter(condition).boxed().toList();
    }

    private void expectAllWorkAt(List<Integer> nodes) throws Exception {
        traffic.post(WAVE, nodes);
        awaitDueTimeAfter(judge.lastDueTime(), Traffic.PATIENCE);
        violations.addAll(awaitWork(Traffic.PATIENCE, "receipts", judge.workSoFar()));
        expectSagas(Traffic.PATIENCE, "TRUE");
    }

    private void lockTable(Kind kind, Duration length, Consumer<Object> begin) throws Exception {

        begin.accept(kind + ", " + length);
        partners.expectRetries(kind);
        try (Connection connection = database.database().connect();
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute("LOCK TABLE " + kind.table() + " IN EXCLUSIVE MODE");
            long dueTime = judge.lastDueTime();
            traffic.post(WAVE);
            site.pass(length);
            traffic.post(Entry.PARTNERS);
            expectHealthy("receipts", "kind <> '" + kind + "'");
            if (kind != Kind.SCHEDULE) {
                awaitDueTimeAfter(dueTime, site.promptly());
            }
            if (!kind.isOfSaga()) {
                expectSagas(site.promptly(), "TRUE");
            }
            connection.rollback();
        }
    }

    private void hangSteps(Consumer<Object> begin) throws Exception {
        int partner = random.nextInt(Entry.PARTNERS);
        begin.accept("partner " + partner);
        partners.hang(partner);
        traffic.startSagas();
        site.pass(STEP_OUTAGE);
        traffic.post(Entry.PARTNERS);
        expectHealthy("receipts", "TRUE");
        expectSagas(site.promptly(), "partner <> " + partner);
    }

    private void restartDatabase(Duration length, Consumer<Object> begin) throws Exception {
        int desk = random.nextInt(site.nodes());
        begin.accept(length);
        partners.expectRetries(Kind.values());
        try {
            site.strikeAmid(() -> traffic.offer(WAVE, desk), database::crash);
            site.pass(length);
        } finally {
            database.restart();
            tables.reconnect();
        }
    }

    private void failPartner(
            Request request, Answer answer, Duration length, Consumer<Object> begin)
            throws Exception {
        int partner = random.nextInt(Entry.PARTNERS);
        begin.accept("partner %d, %s at %s, %s".formatted(partner, answer, request, length));
        partners.fail(partner, request, answer);
        traffic.post(WAVE);
        site.pass(length);
        traffic.post(WAVE);
        // A subscriber keeps the order of all its messages, so the other partners wait there.
        expectHealthy("receipts", "kind <> 'SUBSCRIBER' AND partner <> " + partner);
        expectSagas(site.promptly(), "partner <> " + partner);
        // The next due time may be the failing partner's, but the one after it is not.
        awaitDueTimeAfter(judge.lastDueTime(), site.promptly().plusSeconds(30));
    }

    private void fillQueue(Duration length, Consumer<Object> begin) throws Exception {
        String queue = any(Routes.QUEUE, Routes.BOUND_QUEUE, Routes.RECEIPTS);
        begin.accept(queue + ", " + length);
        site.client().queues().pause(queue);
        long dueTime = judge.lastDueTime();
        traffic.post(FLOOD);
        site.pass(length);
        traffic.post(Entry.PARTNERS);
        switch (queue) {
            case Routes.QUEUE -> expectHealthy("receipts", "kind <> 'CONSUMER'");
            // A refused publication reaches none of its receivers.
            case Routes.BOUND_QUEUE ->
                    expectHealthy("receipts", "kind NOT IN ('GROUP', 'FUNCTION', 'SUBSCRIBER')");
            default -> expectHealthy("bookings", "TRUE");
        }
        awaitDueTimeAfter(dueTime, site.promptly());
        expectSagas(site.promptly(), "TRUE");
        site.client().queues().resume(queue);
    }

    private void rename(Consumer<Object> begin) throws Exception {
        begin.accept("group, function and persistent name");
        version = Version.RENAMED;
        site.deploy(version);
        traffic.post(FLOOD);

        traffic.post(2 * WAVE);
        expectHealthy("receipts", "TRUE");
    }

    private void stayAway(Consumer<Object> begin) throws Exception {
        int onFriday = any(0, Entry.PARTNERS);
        begin.accept(onFriday + " entries wait");
        traffic.startSagas();
        site.deploy(Version.ABSENT);
        traffic.sendFromOutside(onFriday);
        site.passWeekend();
        traffic.sendFromOutside(WAVE);
        site.deploy(version);
    }

    /**
     * Demands the end of some sagas while the fault lasts. One that is stopped may need a verdict.
     */
    private void expectSagas(Duration limit, String scope) throws Exception {
        String unstopped = scope + " AND plot = 'NONE'";
        if (!traffic.within(limit, () -> sagas.openSagas(unstopped).isEmpty())) {
            violations.addAll(sagas.stalled(unstopped));
        }
    }

    private void finishSagas() throws Exception {
        SagaOperator operator = new SagaOperator(site.client(), partners);
        Callable<Boolean> ended =
                () -> {
                    List<Long> open = sagas.openSagas("TRUE");
                    open.forEach(id -> operator.attend(Saga.of(id)));
                    return open.isEmpty();
                };
        if (!traffic.within(Traffic.PATIENCE, ended)) {
            sagas.openSagas("TRUE").forEach(id -> schedule.accept(operator.describe(Saga.of(id))));
        }
    }

    /** Demands that some work is done while the fault lasts. */
    private void expectHealthy(String table, String scope) throws Exception {
        violations.addAll(awaitWork(site.promptly(), table, scope + " AND " + judge.workSoFar()));
    }

    /** Waits for some work, and returns the rest of it. */
    private List<Violation> awaitWork(Duration limit, String table, String scope) throws Exception {
        Callable<List<Violation>> rest = () -> judge.missing("stalled", table, scope);
        return traffic.within(limit, () -> rest.call().isEmpty()) ? List.of() : rest.call();
    }

    private void awaitDueTimeAfter(long last, Duration limit) throws Exception {
        if (traffic.hasEntries() && !traffic.within(limit, () -> judge.lastDueTime() > last)) {
            violations.add(new Violation("stalled bookings", Kind.SCHEDULE, 1, last + 1));
        }
    }

    @SafeVarargs
    private <T> T any(T... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
