package io.mpreg.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.bench.server.Database;
import io.mpreg.ledger.app.Entry;
import io.mpreg.ledger.app.Kind;
import io.mpreg.ledger.app.PartnerService.Answer;
import io.mpreg.ledger.app.PartnerService.Request;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Faults that are planted in a correct ledger. */
class JudgeTest {

    private Tables tables;
    private Judge judge;

    @BeforeEach
    void bookThreeEntries() throws SQLException {
        tables = new Tables(new Database("jdbc:h2:mem:"));
        judge = new Judge(tables);
        tables.execute("INSERT INTO entries VALUES (1, 1), (2, 2), (4, 1)");
        for (Kind kind : Kind.values()) {
            for (String table : List.of(kind.table(), "receipts")) {
                tables.execute(
                        "INSERT INTO %s (kind, id, partner) VALUES ('%2$s', 2, 2), ('%2$s', 1, 1), ('%2$s', 4, 1)"
                                .formatted(table, kind));
            }
        }
    }

    @AfterEach
    void close() throws SQLException {
        tables.close();
    }

    private List<Violation> verdict() throws SQLException {
        return judge.verdict(judge.workSoFar());
    }

    @Test
    void differentKeysMayPassEachOther() throws SQLException {
        assertThat(verdict()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
    doubled bookings   | FUNCTION   | 1 | INSERT INTO booked_by_function VALUES (99, 'FUNCTION', 1, 1)
    doubled bookings   | SCHEDULE   | 2 | INSERT INTO booked_by_schedule VALUES (99, 'SCHEDULE', 2, 2)
    doubled receipts   | GROUP      | 4 | INSERT INTO receipts VALUES (99, 'GROUP', 4, 1)
    lost bookings      | SUBSCRIBER | 2 | DELETE FROM booked_by_subscriber WHERE id = 2
    lost receipts      | SCHEDULE   | 4 | DELETE FROM receipts WHERE kind = 'SCHEDULE' AND id = 4
    stray bookings     | STREAM     | 7 | INSERT INTO booked_by_stream VALUES (99, 'STREAM', 7, 1)
    stray receipts     | SCHEDULE   | 7 | INSERT INTO receipts VALUES (99, 'SCHEDULE', 7, 1)
    reordered bookings | FUNCTION   | 1 | UPDATE booked_by_function SET seq = 99 WHERE id = 1
    reordered receipts | FUNCTION   | 1 | UPDATE receipts SET seq = 99 WHERE kind = 'FUNCTION' AND id = 1
    """)
    void aPlantedFaultIsNamed(String rule, Kind kind, long id, String sql) throws SQLException {
        tables.execute(sql);
        assertThat(verdict()).containsExactly(new Violation(rule, kind, 1, id));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
    wrong tenant     | UPDATE ledger_acme SET tenant = 'GLOBEX'
    another's result | UPDATE ledger_acme SET cached = 'GLOBEX'
    no tenant        | DELETE FROM ledger_acme
    """)
    void aPlantedFaultOfTenantsIsNamed(String rule, String sql) throws SQLException {
        tables.execute("INSERT INTO ledger_acme SELECT kind, id, 'ACME', 'ACME' FROM bookings");
        assertThat(new TenantJudge(tables).verdict()).isEmpty();

        tables.execute(sql + " WHERE kind = 'BATCH' AND id = 2");

        assertThat(new TenantJudge(tables).verdict())
                .containsExactly(new Violation(rule, Kind.BATCH, 1, 2));
    }

    @Test
    void onlyHealthyWorkCountsAsStalled() throws SQLException {
        tables.execute("DELETE FROM receipts WHERE kind = 'STREAM'");
        assertThat(judge.missing("stalled", "receipts", "partner <> 1"))
                .containsExactly(new Violation("stalled receipts", Kind.STREAM, 1, 2));
    }

    @ParameterizedTest
    @CsvSource({"1," + MockPartners.FAILING_TRIES, "2," + MockPartners.HEALTHY_TRIES})
    void oneCallBeyondTheBoundIsNamed(long id, int bound) throws Exception {
        MockPartners partners = new MockPartners();
        partners.fail(1, Request.NOTIFY, Answer.BREAKER_OPEN);
        for (int made = 0; made <= bound; made++) {
            assertThat(verdict()).isEmpty();
            partners.at(0).call(Request.CHECK, Kind.GROUP, Entry.of(id));
            partners.writeTo(tables);
        }
        assertThat(verdict()).containsExactly(new Violation("too many calls", Kind.GROUP, 1, id));
    }
}
