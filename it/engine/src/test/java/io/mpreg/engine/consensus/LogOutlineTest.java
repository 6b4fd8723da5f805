package io.mpreg.engine.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.consensus.log.LogOutline;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Logs are written as the terms of their entries, with 0 for a missing one. */
class LogOutlineTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "11 | 1112 | 111 | {3=1, 4=2}",
                "113 | 1122 | 11 | {}",
                "111 | 1102 | 1122 | {3=2, 4=2}",
                "13 | 1044 | 124 | {2=2, 3=4, 4=4}",
                "11 | 1011 | 1 | {3=1, 4=1}",
                "12 | 1044 | 13 | untraceable",
                "11 | 0001 | 0001 | untraceable"
            })
    void theLackingEntriesAreThoseOfTheLatestLog(
            String own, String first, String second, String lacking) {
        assertThat(
                        log(own).lacking(List.of(log(first), log(second)))
                                .map(Object::toString)
                                .orElse("untraceable"))
                .isEqualTo(lacking);
    }

    private static LogOutline log(String terms) {
        return new LogOutline(
                1,
                0,
                IntStream.rangeClosed(1, terms.length())
                        .mapToObj(
                                index ->
                                        new LogOutline.Run(
                                                index, index, terms.charAt(index - 1) - '0'))
                        .filter(run -> run.term() > 0)
                        .toList());
    }
}
