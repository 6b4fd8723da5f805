package io.mpreg.wire.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SavedTextTest {
    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void textIsTheSameWithAndWithoutAMark(String encoding) {
        for (String text : List.of("", "1", "{\"a\":\"注文 😀\"}", "пароль\r\n", " a\uFEFFb\n")) {
            for (String mark : List.of("", "\uFEFF")) {
                assertThat(SavedText.decode((mark + text).getBytes(Charset.forName(encoding))))
                        .isEqualTo(text);
            }
        }
    }

    @Test
    void aZeroByteDoesNotMakeUtf16OfUtf8() {
        for (String text : List.of("abc\0", "a\0bc", "\0\0")) {
            assertThat(SavedText.decode(text.getBytes(StandardCharsets.UTF_8))).isEqualTo(text);
        }
    }

    @Test
    void anotherEncodingIsRefusedWithThePlace() {
        assertThatThrownBy(() -> SavedText.decode("Müller".getBytes(StandardCharsets.ISO_8859_1)))
                .isInstanceOf(MalformedTextException.class)
                .hasMessage("it is not UTF-8 at byte 1; save it as UTF-8");
        assertThatThrownBy(() -> SavedText.decode(new byte[] {-1, -2, 'a', 0, 'b'}))
                .hasMessageContaining("not UTF-16LE at byte 4");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-32LE", "UTF-32BE"})
    void utf32IsRefusedByName(String encoding) {
        assertThatThrownBy(() -> SavedText.decode("\uFEFFa".getBytes(Charset.forName(encoding))))
                .hasMessageContaining("UTF-32");
    }
}
