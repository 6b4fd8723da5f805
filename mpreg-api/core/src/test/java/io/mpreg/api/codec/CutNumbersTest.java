package io.mpreg.api.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import jakarta.json.bind.annotation.JsonbNumberFormat;
import jakarta.json.bind.annotation.JsonbProperty;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * JSON-B took 3000000000 for an int as -1294967296, 1.5 as 1, 1e400 for a long as 0 and for a
 * double as infinity, and the codec without JSON-B refused objects without a number.
 */
class CutNumbersTest {

    private static final ApplicationCodec JSONB =
            Codecs.standard(CutNumbersTest.class.getClassLoader());

    private static final List<ValueCodec> CODECS = List.of(Codecs.plain(), JSONB);

    /** All kinds of numbers, and places for them. */
    public record All(
            byte b,
            short s,
            int i,
            long l,
            float f,
            double d,
            char c,
            boolean t,
            Integer boxed,
            BigInteger big,
            BigDecimal dec,
            Optional<Integer> opt,
            OptionalInt oi,
            OptionalLong ol,
            OptionalDouble od,
            int[] array,
            List<Long> list,
            Map<String, Short> map,
            Inner inner,
            String text) {}

    /** One value inside another one. */
    public record Inner(List<Item> items, Inner next) {}

    /** An item of a list. */
    public record Item(Integer value) {}

    /** A type that only JSON-B can convert. */
    public static class Bean extends Base<Integer> {
        public int open;
        private long hidden;

        @JsonbProperty("other")
        public int renamed;

        @JsonbNumberFormat("#,##0")
        public int formatted;

        public long getHidden() {
            return hidden;
        }

        public void setHidden(long value) {
            hidden = value;
        }
    }

    /** The superclass of a bean. */
    public static class Base<T> {
        public T above;
    }

    @AfterAll
    static void close() {
        JSONB.close();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "b | 128 | b",
                "b | 1.5 | b",
                "s | -32769 | s",
                "i | 3000000000 | i",
                "i | 1.5 | i",
                "i | null | i",
                "i | true | i",
                "i | \"x\" | i",
                "l | 1e400 | l",
                "l | 9223372036854775808 | l",
                "f | 1e39 | f",
                "d | 1e400 | d",
                "d | \"1e400\" | d",
                "d | null | d",
                "c | \"ab\" | c",
                "c | 65 | c",
                "t | 1 | t",
                "t | \"yes\" | t",
                "boxed | 3000000000 | boxed",
                "big | 1.5 | big",
                "opt | 3000000000 | opt",
                "oi | 1.5 | oi",
                "ol | 1e30 | ol",
                "od | 1e400 | od",
                "array | [1, 2, 3000000000] | array[2]",
                "array | [null] | array[0]",
                "list | [1, 1e30] | list[1]",
                "map | {\"k\": 40000} | map.k",
                "inner | {\"next\": {\"items\": [{\"value\": 1}, {\"value\": 1.5}]}} |"
                        + " inner.next.items[1].value"
            })
    void areRefusedNamingTheField(String field, String value, String place) {
        Payload payload = Payload.json("{\"text\": \"x\", \"" + field + "\": " + value + "}");
        for (ValueCodec codec : CODECS) {
            assertThatThrownBy(() -> codec.decode(payload, All.class))
                    .as(codec.toString())
                    .isInstanceOfSatisfying(
                            MpregException.class,
                            e -> {
                                assertThat(e.code()).isEqualTo(ErrorCode.CONVERSION);
                                assertThat(e.details()).containsEntry("field", place);
                            });
        }
    }

    @Test
    void exactOnesAreTaken() {
        Payload payload =
                Payload.json(
                        "{\"b\": 3.0, \"s\": 3e2, \"i\": 3.0, \"l\": 9223372036854775807,"
                                + " \"f\": 0.1, \"d\": -0.0, \"c\": \"x\", \"t\": \"true\","
                                + " \"boxed\": \"17\", \"big\": 3e2, \"dec\": 1.50, \"opt\": 2.0,"
                                + " \"oi\": 3, \"ol\": 4, \"od\": 5, \"array\": [1.0],"
                                + " \"map\": {\"k\": 7.0}, \"text\": 18}");
        for (ValueCodec codec : CODECS) {
            All all = codec.decode(payload, All.class);
            assertThat(all.array()).containsExactly(1);
            assertThat(all)
                    .as(codec.toString())
                    .usingRecursiveComparison()
                    .isEqualTo(
                            new All(
                                    (byte) 3,
                                    (short) 300,
                                    3,
                                    Long.MAX_VALUE,
                                    0.1f,
                                    0.0,
                                    'x',
                                    true,
                                    17,
                                    BigInteger.valueOf(300),
                                    new BigDecimal("1.50"),
                                    Optional.of(2),
                                    OptionalInt.of(3),
                                    OptionalLong.of(4),
                                    OptionalDouble.of(5),
                                    new int[] {1},
                                    null,
                                    Map.of("k", (short) 7),
                                    null,
                                    "18"));
        }
    }

    @Test
    void anAbsentFieldIsZeroEmptyOrFalse() {
        for (ValueCodec codec : CODECS) {
            All all = codec.decode(Payload.json("{}"), All.class);
            assertThat(all)
                    .as(codec.toString())
                    .isEqualTo(
                            new All(
                                    (byte) 0,
                                    (short) 0,
                                    0,
                                    0,
                                    0,
                                    0,
                                    '\0',
                                    false,
                                    null,
                                    null,
                                    null,
                                    Optional.empty(),
                                    OptionalInt.empty(),
                                    OptionalLong.empty(),
                                    OptionalDouble.empty(),
                                    null,
                                    null,
                                    null,
                                    null,
                                    null));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"open", "hidden", "other", "above"})
    void ofBeansAreRefusedAsWell(String field) {
        Payload payload = Payload.json("{\"" + field + "\": 1.5}");
        assertThatThrownBy(() -> JSONB.decode(payload, Bean.class))
                .isInstanceOfSatisfying(
                        MpregException.class,
                        e -> assertThat(e.details()).containsEntry("field", field));
    }

    @Test
    void customConversionsAreLeftToTheApplication() {
        Bean bean = JSONB.decode(Payload.json("{\"formatted\": \"1,234\"}"), Bean.class);
        assertThat(bean.formatted).isEqualTo(1234);
    }

    @Test
    void aloneAreRefused() {
        for (ValueCodec codec : CODECS) {
            assertThat(codec.<Integer>decode(Payload.json("3.0"), int.class)).isEqualTo(3);
            for (Class<?> type :
                    List.of(int.class, Integer.class, short.class, OptionalInt.class)) {
                assertThatThrownBy(() -> codec.decode(Payload.json("3000000000"), type))
                        .hasMessageContaining("3000000000 is not a valid ");
            }
        }
    }
}
