package io.mpreg.ledger;

import static io.mpreg.ledger.Traffic.WAVE;

import io.mpreg.bench.server.DatabaseServer;
import io.mpreg.ledger.app.Entry;
import io.mpreg.ledger.app.Kind;
import io.mpreg.ledger.app.PartnerService.Answer;
import io.mpreg.ledger.app.PartnerService.Request;
import io.mpreg.ledger.app.Routes;
import io.mpreg.ledger.app.Saga;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * One run of the ledger: faults one after the other, each with the work that must go on beside it.
 * The judge is asked after each.
 */
public final class LedgerRun {

    private static final int FLOOD = Routes.DEPTH + WAVE;

    /** The distance between the first processes of two seeds. */
    private static final long PROCESS_SEEDS = 1_000;

    /** Longer than the timeout of a step. */
    private static final Duration STEP_OUTAGE = Duration.ofSeconds(45);

    private final Site site;
    private final DatabaseServer database;
    private final Tables tables;
    private final MockPartners partners;
    private final Consumer<String> schedule;
    private final SplittableRandom random;
    private final Traffic traffic;
    private final ProcessTraffic processes;
    private final Judge judge;
    private final SagaJudge sagas;
    private final Findings findings = new Findings();
    private final Pauses pauses;
    private final Expectations expect;
    private final ServerFaults servers;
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
        pauses = new Pauses(site::now);
        partners.observe(pauses::answered);
        processes =
                new ProcessTraffic(site, tables, partners.gate(), PROCESS_SEEDS * seed, schedule);
        traffic = new Traffic(site, tables, pauses, processes, random.nextLong());
        judge = new Judge(tables);
        sagas = new SagaJudge(tables);
        expect = new Expectations(site, tables, traffic, findings);
        servers = new ServerFaults(expect, partners, pauses, random);
    }

    /**
     * Makes a number of the faults, none again before all have had their turn, and ends at the
     * first that leaves violations. A failover ends the run too, because its losses stay; it is its
     * own judge.
     */
    public Findings run(List<LedgerFault> faults, int rounds) throws Exception {
        traffic.post(Entry.PARTNERS);
        expect.awaitWork(Traffic.PATIENCE, "receipts", "TRUE");
        List<LedgerFault> left = new ArrayList<>();
        for (int round = 0; round < rounds && findings.violations().isEmpty(); round++) {
            if (left.isEmpty()) {
                left.addAll(faults);
            }
            LedgerFault fault = left.remove(random.nextInt(left.size()));
            findings.begin(fault);
            pauses.begin();
            int delays = site.databaseDelays();
            // A failover would lose rows of processes, which its judge does not know.
            if (fault != LedgerFault.STANDBY) {
                processes.offerWave(1);
            }
            try {
                make(fault);
            } finally {
                partners.recover();
            }
            if (fault == LedgerFault.STANDBY) {
                break;
            }
            judge(fault, site.databaseDelays() > delays ? 2 : 1);
        }
        return findings;
    }

    private void judge(LedgerFault fault, int atOnce) throws Exception {
        traffic.post(Entry.PARTNERS);
        expect.dueTimeAfter(judge.lastDueTime(), Traffic.PATIENCE);
        finishSagas();
        findings.addAll(processes.verdict());
        processes.takeHits().forEach((aim, hits) -> findings.measure(aim.toString(), hits));
        String all = judge.workSoFar();
        expect.awaitWork(Traffic.PATIENCE, "receipts", all);
        partners.writeTo(tables);
        findings.addAll(judge.verdict(all));
        findings.addAll(sagas.verdict());
        if (Version.hasProcesses(site.edition())) {
            findings.addAll(new TenantJudge(tables).verdict());
        }
        if (StandbyFault.isAlerted(site)) {
            findings.add(new Violation("false alarm", StandbyFault.ALERT));
        }
        pauses.longest()
                .forEach(
                        (kind, pause) -> {
                            findings.measure("pause_" + kind + "_ms", pause.toMillis());
                            if (fault.needsFailover()) {
                                Pauses.violation(kind, pause, atOnce).ifPresent(findings::add);
                            }
                        });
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
            case KILL -> servers.kill(begin);
            case CUT -> servers.cut(length, begin);
            case PAUSE -> servers.pause(length, begin);
            case VANISH, ISOLATE, BLIND -> servers.silence(fault, length, begin);
            case UPGRADE -> servers.upgrade(begin);
            case STANDBY -> new StandbyFault(expect).make(database, partners, begin);
            case BACKLOG -> new Backlog(expect).make(random.nextInt(site.nodes()), begin);
            case STAGE_CHANGE -> aimAtStages(begin);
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
                    failPartner(
                            any(Request.CHECK, Request.NOTIFY), Answer.BREAKER_OPEN, length, begin);
            case FULL_QUEUE -> fillQueue(length, begin);
            case RENAME -> rename(begin);
            case WEEKEND -> stayAway(begin);
        }
    }

    private void lockTable(Kind kind, Duration length, Consumer<Object> begin) throws Exception {

        begin.accept(kind + ", " + length);
        partners.expectRetries(kind);
        try (Connection connection = tables.lock(kind.table())) {
            long dueTime = judge.lastDueTime();
            traffic.post(WAVE);
            site.pass(length);
            traffic.post(Entry.PARTNERS);
            expect.promptly("receipts", "kind <> '" + kind + "'");
            if (kind != Kind.SCHEDULE) {
                expect.dueTimeAfter(dueTime, site.promptly());
            }
            if (!kind.isOfSaga()) {
                expect.sagas(site.promptly(), "TRUE");
            }
            connection.rollback();
        }
    }

    private void aimAtStages(Consumer<Object> begin) throws Exception {
        if (!site.hasProcesses()) {
            begin.accept("skipped, because this edition has no processes");
            return;
        }
        begin.accept("each event before and after a commit");
        partners.expectRetries(Kind.values());
        traffic.post(Entry.PARTNERS);
        findings.addAll(processes.aim(0, version));
    }

    private void hangSteps(Consumer<Object> begin) throws Exception {
        int partner = random.nextInt(Entry.PARTNERS);
        begin.accept("partner " + partner);
        partners.hang(partner);
        traffic.startSagas();
        site.pass(STEP_OUTAGE);
        traffic.post(Entry.PARTNERS);
        expect.promptly("receipts", "TRUE");
        expect.sagas(site.promptly(), "partner <> " + partner);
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
        expect.promptly("receipts", "kind <> 'SUBSCRIBER' AND partner <> " + partner);
        expect.sagas(site.promptly(), "partner <> " + partner);
        // The next due time may be the failing partner's, but the one after it is not.
        expect.dueTimeAfter(judge.lastDueTime(), site.promptly().plusSeconds(30));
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
            case Routes.QUEUE -> expect.promptly("receipts", "kind <> 'CONSUMER'");
            // A refused publication reaches none of its receivers.
            case Routes.BOUND_QUEUE ->
                    expect.promptly("receipts", "kind NOT IN ('GROUP', 'FUNCTION', 'SUBSCRIBER')");
            default -> expect.promptly("bookings", "TRUE");
        }
        expect.dueTimeAfter(dueTime, site.promptly());
        expect.sagas(site.promptly(), "TRUE");
        site.client().queues().resume(queue);
    }

    private void rename(Consumer<Object> begin) throws Exception {
        begin.accept("group, function and persistent name");
        version = Version.RENAMED;
        site.deploy(version);
        for (int posted = 0; posted <= site.calls(); posted += FLOOD) {
            traffic.post(FLOOD);
            expect.promptly("receipts", "TRUE");
        }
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

    private void finishSagas() throws Exception {
        SagaOperator operator = new SagaOperator(site.client(), partners);
        Callable<Boolean> ended =
                () -> {
                    traffic.followUp();
                    List<Long> open = sagas.openSagas("TRUE");
                    open.forEach(id -> operator.attend(Saga.of(id)));
                    return open.isEmpty();
                };
        if (!traffic.within(Traffic.PATIENCE, ended)) {
            sagas.openSagas("TRUE").forEach(id -> schedule.accept(operator.describe(Saga.of(id))));
        }
    }

    @SafeVarargs
    private <T> T any(T... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
