package io.mpreg.wire.cron;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.mpreg.api.MpregRequestException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CronTest {

    /* The first of January 2027 is a Friday. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    0 3 * * *            | 2027-01-01T03:00Z 2027-01-02T03:00Z
                    */20 * * * * ?       | 2027-01-01T00:00:20Z 2027-01-01T00:00:40Z 2027-01-01T00:01Z
                    5/25 1 * * *         | 2027-01-01T01:05Z 2027-01-01T01:30Z 2027-01-01T01:55Z 2027-01-02T01:05Z
                    0 8-12/3, 20 * * *   | 2027-01-01T08:00Z 2027-01-01T11:00Z 2027-01-01T20:00Z
                    0 23-1 2 * *         | 2027-01-02T00:00Z 2027-01-02T01:00Z 2027-01-02T23:00Z
                    '  0\t0  ? *  sun '  | 2027-01-03T00:00Z 2027-01-10T00:00Z
                    0 0 * * 0            | 2027-01-03T00:00Z 2027-01-10T00:00Z
                    0 0 * * 7            | 2027-01-03T00:00Z 2027-01-10T00:00Z
                    0 0 * * Sat-Monday   | 2027-01-02T00:00Z 2027-01-03T00:00Z 2027-01-04T00:00Z 2027-01-09T00:00Z
                    0 0 * * SUN-TUE      | 2027-01-03T00:00Z 2027-01-04T00:00Z 2027-01-05T00:00Z 2027-01-10T00:00Z
                    0 0 1 dec-FEB *      | 2027-02-01T00:00Z 2027-12-01T00:00Z 2028-01-01T00:00Z
                    0 0 13 * FRI         | 2027-01-08T00:00Z 2027-01-13T00:00Z 2027-01-15T00:00Z
                    0 0 */2 * FRI        | 2027-01-15T00:00Z 2027-01-29T00:00Z 2027-02-05T00:00Z
                    0 0 30 2 MON         | 2027-02-01T00:00Z 2027-02-08T00:00Z
                    0 0 29 2 *           | 2028-02-29T00:00Z 2032-02-29T00:00Z
                    0 0 l * *            | 2027-01-31T00:00Z 2027-02-28T00:00Z
                    @Daily               | 2027-01-02T00:00Z 2027-01-03T00:00Z
                    @hourly              | 2027-01-01T01:00Z 2027-01-01T02:00Z
                    @weekly              | 2027-01-03T00:00Z 2027-01-10T00:00Z
                    @monthly             | 2027-02-01T00:00Z 2027-03-01T00:00Z
                    @yearly              | 2028-01-01T00:00Z 2029-01-01T00:00Z
                    """)
    void anExpressionIsDueAsInCron(String expression, String times) {
        assertDue(Cron.parse(expression, "UTC"), "2027-01-01T00:00:00.500Z " + times);
    }

    /* Each line begins with the time from which the search starts. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    30 2 * * *    | Europe/Berlin       | 2027-03-27T02:30+01:00 2027-03-28T03:00+02:00 2027-03-29T02:30+02:00
                    0,30 2,3 * * *| europe/berlin       | 2027-03-28T01:00+01:00 2027-03-28T03:00+02:00 2027-03-28T03:30+02:00
                    */15 * * * *  | Europe/Berlin       | 2027-03-28T01:45+01:00 2027-03-28T03:00+02:00 2027-03-28T03:15+02:00
                    30 2 * * *    | Europe/Berlin       | 2027-10-30T02:30+02:00 2027-10-31T02:30+02:00 2027-11-01T02:30+01:00
                    30 2 * * *    | Europe/Berlin       | 2027-10-31T02:10+01:00 2027-11-01T02:30+01:00
                    0 3 * * *     | Europe/Berlin       | 2027-10-30T03:00+02:00 2027-10-31T03:00+01:00 2027-11-01T03:00+01:00
                    */30 2 * * *  | Europe/Berlin       | 2027-10-31T02:00+02:00 2027-10-31T02:30+02:00 2027-10-31T02:00+01:00 2027-10-31T02:30+01:00 2027-11-01T02:00+01:00
                    @hourly       | Europe/Berlin       | 2027-10-31T01:00+02:00 2027-10-31T02:00+02:00 2027-10-31T02:00+01:00 2027-10-31T03:00+01:00
                    @yearly       | Europe/Berlin       | 2027-01-01T00:00+01:00 2028-01-01T00:00+01:00
                    15 2 * * *    | Australia/Lord_Howe | 2026-10-03T02:15+10:30 2026-10-04T02:30+11:00 2026-10-05T02:15+11:00
                    45 1 * * *    | Australia/Lord_Howe | 2027-04-03T01:45+11:00 2027-04-04T01:45+11:00 2027-04-05T01:45+10:30
                    @daily        | America/Sao_Paulo   | 2017-10-14T00:00-03:00 2017-10-15T01:00-02:00 2017-10-16T00:00-02:00
                    30 23 * * *   | America/Sao_Paulo   | 2018-02-16T23:30-02:00 2018-02-17T23:30-02:00 2018-02-18T23:30-03:00
                    0 12 * * *    | Pacific/Apia        | 2011-12-29T12:00-10:00 2011-12-31T00:00+14:00 2011-12-31T12:00+14:00
                    """)
    void aSkippedTimeIsDueAfterTheGapAndARepeatedOneOnceUnlessItIsPeriodic(
            String expression, String zone, String times) {
        assertDue(Cron.parse(expression, zone), times);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    ''              | UTC         | cron | but has 0
                    * * * *         | UTC         | cron | but has 4
                    0 0 0 * * * 2030| UTC         | cron | has a year
                    60 * * * *      | UTC         | cron | the minute has '60'
                    0 24 * * *      | UTC         | cron | the hour has '24'
                    0 0 0 * *       | UTC         | cron | the day of month has '0'
                    0 0 * MA *      | UTC         | cron | such as JAN
                    0 0 * * FRI#6   | UTC         | cron | the day of week has 'FRI#6'
                    1,,2 * * * *    | UTC         | cron | the minute has ''
                    1- * * * *      | UTC         | cron | the minute has ''
                    */0 * * * *     | UTC         | cron | the step '0'
                    */90 * * * *    | UTC         | cron | use everyMs
                    @reboot         | UTC         | cron | @daily
                    0 0 30 2 *      | UTC         | cron | never due
                    0 0 31 4,6 ?    | UTC         | cron | never due
                    @daily          | Europe/Bonn | zone | unknown
                    @daily          | ''          | zone | unknown
                    """)
    void aWrongTextIsRefusedByItsField(String expression, String zone, String field, String why) {
        assertThatExceptionOfType(MpregRequestException.class)
                .isThrownBy(() -> Cron.parse(expression, zone))
                .withMessageContaining(why)
                .satisfies(e -> assertThat(e.details()).containsEntry("field", field));
    }

    private static void assertDue(Cron cron, String times) {
        Instant[] all =
                Stream.of(times.split(" "))
                        .map(text -> OffsetDateTime.parse(text).toInstant())
                        .toArray(Instant[]::new);
        assertThat(Stream.iterate(all[0], cron::next).limit(all.length)).containsExactly(all);
    }
}
