package io.mpreg.api.lock;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LockNamesTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '"',
            value = {
                "user:d'or@shop.example;user:d%27or@shop.example",
                "user:idp|12345;user:idp%7C12345",
                "report (1).pdf;report%20%281%29.pdf",
                "{42};%7B42%7D",
                "100%;100%"
            })
    void aNameFromACustomersDataIsEscapedOnce(String given, String escaped) {
        assertThat(LockSpec.of(given).ttl(Duration.ofSeconds(1)).name()).isEqualTo(escaped);
    }
}
