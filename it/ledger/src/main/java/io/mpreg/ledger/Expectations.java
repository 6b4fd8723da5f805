package io.mpreg.ledger;

import io.mpreg.ledger.app.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;

/** The waits for work that must be done while a fault lasts. Work that is not becomes a finding. */
record Expectations(Site site, Tables tables, Traffic traffic, Findings findings) {

    /** The precision of a takeover's time. */
    private static final Duration STEP = Duration.ofMillis(500);

    /** The further wait for late rows, to tell a slow takeover from none. */
    private static final Duration OVERTIME = Duration.ofMinutes(1);

    /** Demands some work that the fault does not concern. */
    void promptly(String table, String scope) throws Exception {
        work(site.promptly(), table, scope);
    }

    /** Demands some work, and returns whether it was done. */
    boolean work(Duration limit, String table, String scope) throws Exception {
        List<Violation> rest = awaitWork(limit, table, scope);
        findings.addAll(rest);
        return rest.isEmpty();
    }

    /** Waits for some of the work so far, and returns the rest of it. */
    List<Violation> awaitWork(Duration limit, String table, String scope) throws Exception {
        Judge judge = new Judge(tables);
        String soFar = scope + " AND " + judge.workSoFar();
        Callable<List<Violation>> rest = () -> judge.missing("stalled", table, soFar);
        return traffic.within(limit, () -> rest.call().isEmpty()) ? List.of() : rest.call();
    }

    /** Demands the end of some sagas. One that is stopped may need a verdict. */
    void sagas(Duration limit, String scope) throws Exception {
        SagaJudge sagas = new SagaJudge(tables);
        String unstopped = scope + " AND plot = 'NONE'";
        if (!traffic.within(limit, () -> sagas.openSagas(unstopped).isEmpty())) {
            findings.addAll(sagas.stalled(unstopped));
        }
    }

    void dueTimeAfter(long last, Duration limit) throws Exception {
        if (traffic.hasEntries()
                && !traffic.within(limit, () -> new Judge(tables).lastDueTime() > last)) {
            findings.add(new Violation("stalled bookings", Kind.SCHEDULE, 1, last + 1));
        }
    }

    /**
     * Measures the time until some rows have left the outbox, which they do when their targets have
     * them.
     *
     * @param rows their values of {@code SEQ}
     */
    void takeover(List<Long> rows, Instant committed) throws Exception {
        String left =
                rows.stream()
                        .map(Object::toString)
                        .collect(Collectors.joining(", ", "MPREG_OUTBOX WHERE SEQ IN (", ")"));
        Instant limit = committed.plus(site.takeoverLimit());
        while (tables.count(left) > 0 && site.now().isBefore(limit)) {
            site.pass(STEP);
        }
        long late = tables.count(left);
        boolean arrived = traffic.within(OVERTIME, () -> tables.count(left) == 0);
        Duration time = Duration.between(committed, site.now());
        findings.measure("takeover_ms", time.toMillis());
        if (late > 0) {
            findings.add(
                    new Violation(
                            "late takeover",
                            "%d of %d rows, which %s after %d s"
                                    .formatted(
                                            late,
                                            rows.size(),
                                            arrived ? "left the outbox" : "still wait",
                                            time.toSeconds())));
        }
    }
}
