package io.mpreg.api.codec.jsonb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import jakarta.json.bind.adapter.JsonbAdapter;
import jakarta.json.bind.annotation.JsonbDateFormat;
import jakarta.json.bind.annotation.JsonbTypeAdapter;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Yasson reads an array as one of its items if the receiver takes one value. */
public class ListsAsOneValueTest {

    private static final String DAY = "\"2027-01-31\"";
    private static final String ID = "\"" + new UUID(1, 2) + "\"";

    public record Order(int number) {}

    @JsonbTypeAdapter(CodeAsText.class)
    public record Code(String text) {}

    public static class CodeAsText implements JsonbAdapter<Code, String> {
        @Override
        public String adaptToJson(Code code) {
            return code.text();
        }

        @Override
        public Code adaptFromJson(String text) {
            return new Code(text);
        }
    }

    public static class Basket {
        public Code code = new Code("");
        public List<Code> codes = List.of();

        public String owner = "";
        public Order order = new Order(0);
        public List<Integer> counts = List.of();

        @JsonbDateFormat("yyyy-MM-dd")
        public LocalDate due = LocalDate.EPOCH;
    }

    /** The provider does not read a type with a map. */
    public record Mapped(Map<String, String> notes, LocalDate due) {}

    private final JsonbCodec codec = new JsonbCodec();

    @AfterEach
    void close() {
        codec.close();
    }

    /** A type, its JSON with a place for the value, and the value. */
    static Stream<Arguments> places() {
        return Stream.of(
                Arguments.of(Integer.class, "%s", "2"),
                Arguments.of(Boolean.class, "%s", "true"),
                Arguments.of(DayOfWeek.class, "%s", "\"MONDAY\""),
                Arguments.of(UUID.class, "%s", ID),
                Arguments.of(LocalDate.class, "%s", DAY),
                Arguments.of(Order.class, "%s", "{\"number\":1}"),
                Arguments.of(Basket.class, "%s", "{\"owner\":\"a\"}"),
                Arguments.of(Basket.class, "{\"owner\":%s}", "\"a\""),
                Arguments.of(Basket.class, "{\"order\":%s}", "{\"number\":1}"),
                Arguments.of(Basket.class, "{\"counts\":[%s]}", "1"),
                Arguments.of(Basket.class, "{\"due\":%s}", DAY),
                Arguments.of(Basket.class, "{\"code\":%s}", "\"a\""),
                Arguments.of(Basket.class, "{\"codes\":[%s]}", "\"a\""),
                Arguments.of(Mapped.class, "{\"due\":%s}", DAY));
    }

    @ParameterizedTest
    @MethodSource("places")
    void aListOfSeveralIsRefused(Class<?> type, String json, String value) {
        Payload several = Payload.json(json.formatted("[" + value + "," + value + "]"));

        assertThatThrownBy(() -> codec.decode(several, type))
                .isInstanceOf(MpregException.class)
                .hasMessageContaining("one value is needed");
    }

    @Test
    void aListOfOneLosesNothingAndIsStillRead() {
        assertThat(codec.<Order>decode(Payload.json("[{\"number\":1}]"), Order.class))
                .isEqualTo(new Order(1));
        assertThatThrownBy(() -> codec.decode(Payload.json("[1.5]"), Integer.class))
                .isInstanceOf(MpregException.class);
    }
}
