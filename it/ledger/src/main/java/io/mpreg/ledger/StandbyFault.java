package io.mpreg.ledger;

import static io.mpreg.ledger.Traffic.WAVE;

import io.mpreg.bench.server.DatabaseServer;
import io.mpreg.ledger.app.Kind;
import io.mpreg.ledger.app.Saga;
import io.mpreg.wire.Fields;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The failover to a standby that lags, and its judge. Work is lost, so the rules are that MPREG
 * names all of it and nothing else, and that a redelivery repairs the stream's part once.
 */
final class StandbyFault {
    static final String ALERT = "commits_forgotten";

    private static final Duration TO_NOTICE = Duration.ofSeconds(60);

    /** The inbox's rows of messages, without MPREG's own. */
    private static final String CLAIMS =
            "SELECT ID || ' ' || RECEIVER FROM MPREG_INBOX WHERE RECEIVER NOT LIKE '#%'";

    /** A text for each booking and receipt, which begins with the name that MPREG can give it. */
    private static final String ROWS =
            """
            SELECT CASE WHEN kind IN ('STEP', 'UNDO') THEN 'STEP ' || id / %d
              WHEN kind = 'SCHEDULE' THEN kind ELSE kind || ' partner-' || partner END
              || '#' || kind || id FROM bookings
            UNION ALL SELECT 'RECEIPT ' || CASE kind WHEN 'FUNCTION' THEN ''
              ELSE kind || '/' END || 'partner-' || partner || '#' || id FROM receipts
            """
                    .formatted(Saga.POSITIONS);

    private static final Map<String, String> BY_SOURCE =
            Map.of(
                    "ledger-entries", "CONSUMER",
                    "ledger-batched", "BATCH",
                    "ledger-bound", "GROUP",
                    "ledger-stream", "STREAM",
                    "ledger-receipts", "RECEIPT");

    private final Expectations expect;
    private final Site site;
    private final Tables tables;
    private final Traffic traffic;
    private final Findings findings;

    StandbyFault(Expectations expect) {
        this.expect = expect;
        this.site = expect.site();
        this.tables = expect.tables();
        this.traffic = expect.traffic();
        this.findings = expect.findings();
    }

    /**
     * Lets the database forget the work of a wave. The standby has the entries, because it begins
     * to lag while their methods are held.
     */
    void make(DatabaseServer database, MockPartners partners, Consumer<Object> begin)
            throws Exception {
        begin.accept("which lacks the work of " + WAVE + " entries and their sagas");
        partners.expectRetries(Kind.values());
        database.startStandby();
        partners.hold();
        traffic.post(WAVE);
        List<String> kept = tables.texts(CLAIMS);
        database.lagStandby();
        partners.release();
        expect.promptly("receipts", "TRUE");
        expect.sagas(site.promptly(), "TRUE");
        List<String> claims = tables.texts(CLAIMS);
        List<String> rows = tables.texts(ROWS);
        database.failOver();
        tables.reconnect();

        String later = "kind NOT IN ('STEP', 'UNDO', 'SCHEDULE') AND id > " + traffic.lastId();
        traffic.post(WAVE);
        expect.promptly("receipts", later);
        traffic.within(TO_NOTICE, () -> isAlerted(site) && unnamed(claims, rows).isEmpty());
        findings.addAll(unnamed(claims, rows));
        if (!isAlerted(site)) {
            findings.add(new Violation("silent loss", "no alert " + ALERT));
            return;
        }
        judgeNames(kept, rows);
        repair();
    }

    static boolean isAlerted(Site site) {
        return site.client().monitor().alerts().items().stream()
                .anyMatch(alert -> alert.type().equals(ALERT));
    }

    /** Returns the path of the application's list; empty while there is none. */
    private List<String> lists() throws Exception {
        return site.rest("GET", "/forgotten-commits").objects("items").stream()
                .map(one -> "/forgotten-commits/" + one.text("application"))
                .toList();
    }

    private List<Fields> named() throws Exception {
        List<Fields> all = new ArrayList<>();
        for (String list : lists()) {
            all.addAll(site.rest("GET", list).objects("items"));
        }
        return all;
    }

    private List<String> vanished(List<String> before, String query) throws SQLException {
        List<String> gone = new ArrayList<>(before);
        tables.texts(query).forEach(gone::remove);
        return gone;
    }

    /** Compares the list with the rows that the old primary had and the new one lacks. */
    private List<Violation> unnamed(List<String> claims, List<String> rows) throws Exception {
        List<Fields> named = named();
        List<String> ids = new ArrayList<>(named.stream().map(one -> one.text("id")).toList());
        List<String> names = new ArrayList<>(named.stream().map(StandbyFault::name).toList());
        List<String> messages = new ArrayList<>();
        for (String claim : vanished(claims, CLAIMS)) {
            // These have a second row, whose id is no message's. Their work is compared below.
            boolean twice = claim.endsWith("ledger-ends") || claim.endsWith("ledger-receipts");
            if (!ids.remove(claim.split(" ", 2)[0]) && !twice) {
                messages.add(claim);
            }
        }
        List<String> work = new ArrayList<>();
        for (String row : vanished(rows, ROWS)) {
            if (!names.remove(row.split("#", 2)[0])) {
                work.add(row);
            }
        }
        List<Violation> found = new ArrayList<>();
        if (!messages.isEmpty()) {
            found.add(new Violation("unnamed messages", messages.toString()));
        }
        if (!work.isEmpty()) {
            found.add(new Violation("unnamed rows", work.toString()));
        }
        return found;
    }

    /** Returns the start of the text that {@link #ROWS} has for the row of a message or step. */
    private static String name(Fields work) {
        String kind =
                work.text("method").contains("addInterest")
                        ? "SCHEDULE"
                        : BY_SOURCE.getOrDefault(work.text("source"), work.text("kind"));
        return (kind + " " + (kind.equals("STEP") ? work.text("id") : work.text("orderingKey", "")))
                .strip();
    }

    private void judgeNames(List<String> kept, List<String> rows) throws Exception {
        Set<String> keptIds =
                kept.stream().map(claim -> claim.split(" ", 2)[0]).collect(Collectors.toSet());
        List<Fields> named = named();
        Set<String> wrong = new HashSet<>(keptIds);
        wrong.retainAll(named.stream().map(one -> one.text("id")).toList());
        if (!wrong.isEmpty()) {
            findings.add(new Violation("named although kept", wrong.toString()));
        }
        List<String> lost = vanished(rows, ROWS);
        findings.measure("lost_rows", lost.size());
        findings.measure("named", named.size());
        for (String kind : List.of("STREAM", "RECEIPT", "STEP")) {
            if (lost.stream().noneMatch(row -> row.startsWith(kind))) {
                throw new IllegalStateException("the standby lacks no row of the kind " + kind);
            }
        }
    }

    private void repair() throws Exception {
        for (String list : lists()) {
            site.rest("POST", list + "/redeliver");
            site.rest("POST", list + "/redeliver");
        }
        expect.promptly("receipts", "kind = 'STREAM'");
        site.pass(Duration.ofSeconds(2));
        findings.addAll(new Judge(tables).doubled("bookings"));
        findings.addAll(new Judge(tables).doubled("receipts"));
    }
}
