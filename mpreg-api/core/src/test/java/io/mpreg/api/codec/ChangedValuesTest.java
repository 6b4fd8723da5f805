package io.mpreg.api.codec;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Payload;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.JsonException;
import io.mpreg.wire.json.RawPaths;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Values changed in transit: 12.1f became 12.100000381469727, a lone surrogate a question mark, and
 * an integer of 19 digits a decimal.
 */
class ChangedValuesTest {

    private static final ApplicationCodec JSONB =
            Codecs.standard(ChangedValuesTest.class.getClassLoader());

    private static final List<ValueCodec> CODECS = List.of(Codecs.plain(), JSONB);

    /** A value with a text. */
    public record Text(String text) {}

    @AfterAll
    static void close() {
        JSONB.close();
    }

    @Test
    void aFloatHasItsShortestText() {
        for (ValueCodec codec : CODECS) {
            assertThat(codec.encode(12.1f).text()).as(codec.toString()).isEqualTo("12.1");
            assertThat(codec.encode(List.of(12.1f)).text()).isEqualTo("[12.1]");
        }
        assertThat(new String(Json.write(Map.of("f", 0.1f)), UTF_8)).isEqualTo("{\"f\":0.1}");
    }

    @Test
    void zeroHasNoSign() {
        assertThat(new String(Json.write(List.of(-0.0, -0.0f, 0.0)), UTF_8))
                .isEqualTo("[0.0,0.0,0.0]");
        for (ValueCodec codec : CODECS) {
            double[] read = codec.decode(Payload.json("[-0.0, -0, -0e5]"), double[].class);
            assertThat(read).as(codec.toString()).containsExactly(0.0, 0.0, 0.0);
        }
    }

    @Test
    void halfACharacterIsKept() {
        String half = "a\ud83d?\udca9\ud83d\ude00";
        for (ValueCodec codec : CODECS) {
            for (Object value : List.of(half, new Text(half))) {
                Payload sent = codec.encode(value);
                assertThat(sent.text()).contains("\\ud83d").contains("\ud83d\ude00");
                Object back = codec.decode(Payload.json(sent.bytes()), value.getClass());
                assertThat(back).as(codec.toString()).isEqualTo(value);
            }
        }
    }

    @Test
    void halfACharacterInANameIsRefused() {
        byte[] frame = "{\"payload\":\"\\ud83d\",\"headers\":{\"k\":\"\\ud83d\"}}".getBytes(UTF_8);
        assertThatThrownBy(() -> Json.parse(frame, RawPaths.of("payload")))
                .isInstanceOf(JsonException.class)
                .hasMessageStartingWith("headers: a string has a lone surrogate");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\u00ff",
                "\u00c3",
                "\u00c0\u0080",
                "\u00ed\u00a0\u00bd",
                "\u00f5\u0080\u0080\u0080",
                "\u0080",
                "\u00e2\u0082"
            })
    void malformedUtf8IsRefused(String bytes) {
        for (String around : List.of("\"%s\"", "\"abcdefgh%s\"", "{\"k%s\":1}", "[\"\\n%s\"]")) {
            byte[] text = around.formatted(bytes).getBytes(ISO_8859_1);
            assertThatThrownBy(() -> Json.parse(text)).isInstanceOf(JsonException.class);
            assertThatThrownBy(() -> Json.check(text))
                    .isInstanceOf(JsonException.class)
                    .hasMessageContaining("UTF-8");
        }
    }

    @Test
    void aWholeNumberInRangeIsALong() {
        for (long number :
                new long[] {Long.MAX_VALUE, Long.MIN_VALUE, 1_000_000_000_000_000_000L}) {
            assertThat(Json.parse(Long.toString(number).getBytes(UTF_8))).isEqualTo(number);
        }
        assertThat(Json.parse("9223372036854775808".getBytes(UTF_8)))
                .isEqualTo(new BigDecimal("9223372036854775808"));
    }

    @Test
    void aNumberThatTakesLongToConvertIsRefused() {
        for (String number : List.of("9".repeat(900_000), "1e1000000000", "-1e-10000")) {
            byte[] text = number.getBytes(UTF_8);
            assertThatThrownBy(() -> Json.parse(text)).isInstanceOf(JsonException.class);
            assertThatThrownBy(() -> Json.check(text)).isInstanceOf(JsonException.class);
        }
        Payload quoted = Payload.json('"' + "9".repeat(900_000) + '"');
        for (ValueCodec codec : CODECS) {
            org.junit.jupiter.api.Assertions.assertTimeout(
                    Duration.ofSeconds(5),
                    () ->
                            assertThatThrownBy(() -> codec.decode(quoted, BigDecimal.class))
                                    .hasMessageContaining("too long"));
        }
    }
}
