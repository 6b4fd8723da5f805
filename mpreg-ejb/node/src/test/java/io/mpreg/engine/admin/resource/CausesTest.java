package io.mpreg.engine.admin.resource;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CausesTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            no VAT number in order 4711                    | no VAT number in order #
            user 3f2a9c1e-0b7d-4e11-9a55-6c0de8f1ab42 left | user # left
            01JGXW6Z5QK3M8T2V9B4N7C1DE is unknown          | # is unknown
            Order@5e91993f costs 1,200.50 on 2026-12-28    | Order@# costs # on #
            the facade is defaced                          | the facade is defaced
            """)
    void aPatternLeavesOutNumbersAndIds(String cause, String pattern) {
        assertThat(Causes.pattern(cause)).isEqualTo(pattern);
    }
}
