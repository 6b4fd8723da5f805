package io.mpreg.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PayloadsTest {
    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aFileWithAByteOrderMarkGivesTheSamePayload(String encoding) {
        assertThat(
                        Payloads.parse(
                                        Payloads.decode(
                                                "\uFEFF{\"a\":\"ü\"}\r\n"
                                                        .getBytes(Charset.forName(encoding))))
                                .text())
                .isEqualTo("{\"a\":\"ü\"}");
    }

    @Test
    void anotherEncodingIsRefused() {
        assertThatThrownBy(() -> Payloads.decode("Müller".getBytes(StandardCharsets.ISO_8859_1)))
                .hasMessageContaining("not UTF-8");
    }

    @Test
    void numbersKeepTheirDigitsAndOtherTextIsAString() {
        assertThat(
                        Stream.of("119.00", "007", "two words", "")
                                .map(text -> Payloads.parse(text).text()))
                .containsExactly("119.00", "\"007\"", "\"two words\"", "\"\"");
    }
}
