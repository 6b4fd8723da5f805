package io.mpreg.wire.cron;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregRequestException;
import java.text.ParseException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.TimeZone;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.scheduling.support.CronExpression;

/** An expression is due when its own scheduler says, or gets a message. */
@SuppressWarnings("JavaUtilDate")
class CronDialectsTest {
    private static final List<String> DAYS =
            List.of(
                    "*", "?", "1", "31", "1-7", "*/5", "2/10", "L", "L-3", "LW", "1W", "15W",
                    "1,15");
    private static final List<String> WEEKDAYS =
            List.of(
                    "*", "?", "1", "7", "2-6", "*/2", "MON", "MON-FRI", "SAT,SUN", "MON#1", "FRI#5",
                    "6#3", "FRIL", "6L", "L", "MON/2", "SUN-TUE");

    @Test
    void ofSpring() {
        assertThat(
                        compare(
                                text -> {
                                    if (!CronExpression.isValidExpression(text)) {
                                        return null;
                                    }
                                    CronExpression peer = CronExpression.parse(text);
                                    return time ->
                                            peer.next(time.atZone(ZoneOffset.UTC)).toInstant();
                                }))
                .isGreaterThan(100);
    }

    @Test
    void ofQuartz() {
        assertThat(
                        compare(
                                text -> {
                                    try {
                                        var peer = new org.quartz.CronExpression(text);
                                        peer.setTimeZone(TimeZone.getTimeZone("UTC"));
                                        return time ->
                                                peer.getTimeAfter(Date.from(time)).toInstant();
                                    } catch (ParseException e) {
                                        return null;
                                    }
                                }))
                .isGreaterThan(50);
    }

    /** Returns the number of expressions that both have accepted without a word. */
    private static int compare(Function<String, UnaryOperator<Instant>> peers) {
        int compared = 0;
        List<String> different = new ArrayList<>();
        for (String form :
                List.of("0 0 8 %s * %s", "10/20 */30 8-9 %s 2/3 %s", "0 0 8 %s * %s *")) {
            for (String day : DAYS) {
                for (String weekday : WEEKDAYS) {
                    String text = form.formatted(day, weekday);
                    UnaryOperator<Instant> peer = peers.apply(text);
                    if (peer != null && message(text).isEmpty()) {
                        compared++;
                        if (!times(peer).equals(times(Cron.parse(text, "UTC")::next))) {
                            different.add(text);
                        }
                    }
                }
            }
        }
        assertThat(different).isEmpty();
        return compared;
    }

    private static List<Instant> times(UnaryOperator<Instant> next) {
        return Stream.iterate(Instant.parse("2027-01-01T00:00:00Z"), next).limit(30).toList();
    }

    private static String message(String text) {
        try {
            return Cron.parse(text, "UTC").warning().orElse("");
        } catch (MpregRequestException e) {
            return e.getMessage();
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    0 0 8 1-7 JUL MON            | in Spring
                    0 0 9 ? * 2                  | Quartz
                    0 0 */2 * MON                | Kubernetes
                    CRON_TZ=Asia/Tokyo 0 9 * * * | as zone
                    -                            | pause
                    @every 1h                    | interval
                    0 12 * * ? *                 | AWS
                    0 18 ? * MON-FRI *           | AWS
                    0 0 * * SUN/2                | Kubernetes
                    0 8 ? * 2-6                  | AWS
                    0 8 L * ? *                  | AWS
                    0 8 1 JAN ? *                | AWS
                    15 10 ? * 6L *               | AWS
                    H 4 * * *                    | Jenkins
                    """)
    void theMessageNamesTheCause(String text, String cause) {
        assertThat(message(text)).contains(cause);
    }
}
