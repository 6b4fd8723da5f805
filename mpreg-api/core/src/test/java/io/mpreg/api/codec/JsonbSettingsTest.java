package io.mpreg.api.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregConfigException;
import io.mpreg.api.Payload;
import io.mpreg.api.codec.jsonb.JsonbCodec;
import jakarta.json.JsonValue;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import jakarta.json.bind.JsonbConfig;
import jakarta.json.bind.adapter.JsonbAdapter;
import jakarta.json.bind.annotation.JsonbCreator;
import jakarta.json.bind.annotation.JsonbDateFormat;
import jakarta.json.bind.annotation.JsonbNillable;
import jakarta.json.bind.annotation.JsonbNumberFormat;
import jakarta.json.bind.annotation.JsonbProperty;
import jakarta.json.bind.annotation.JsonbPropertyOrder;
import jakarta.json.bind.annotation.JsonbSubtype;
import jakarta.json.bind.annotation.JsonbTransient;
import jakarta.json.bind.annotation.JsonbTypeAdapter;
import jakarta.json.bind.annotation.JsonbTypeDeserializer;
import jakarta.json.bind.annotation.JsonbTypeInfo;
import jakarta.json.bind.annotation.JsonbTypeSerializer;
import jakarta.json.bind.annotation.JsonbVisibility;
import jakarta.json.bind.config.BinaryDataStrategy;
import jakarta.json.bind.config.PropertyNamingStrategy;
import jakarta.json.bind.config.PropertyOrderStrategy;
import jakarta.json.bind.config.PropertyVisibilityStrategy;
import jakarta.json.bind.serializer.DeserializationContext;
import jakarta.json.bind.serializer.JsonbDeserializer;
import jakarta.json.bind.serializer.JsonbSerializer;
import jakarta.json.bind.serializer.SerializationContext;
import jakarta.json.stream.JsonGenerator;
import jakarta.json.stream.JsonParser;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Annotations and settings act on the values that MPREG maps itself as they do in the provider. */
@SuppressWarnings({
    "try",
    "unused",
    "JavaUtilDate"
}) // Jsonb.close, and the types that applications have
class JsonbSettingsTest {
    /** The provider cannot convert this record, so MPREG maps all of its content. */
    private record Wrapper(Annotated x) {}

    public record PublicWrapper(Annotated x) {}

    public static class Hex implements JsonbAdapter<Long, String> {
        @Override
        public String adaptToJson(Long number) {
            return "x" + Long.toHexString(number);
        }

        @Override
        public Long adaptFromJson(String text) {
            return Long.parseLong(text.substring(1), 16);
        }
    }

    public static class Marked implements JsonbSerializer<String>, JsonbDeserializer<String> {
        @Override
        public void serialize(String text, JsonGenerator out, SerializationContext context) {
            context.serialize("!" + text, out);
        }

        @Override
        public String deserialize(JsonParser in, DeserializationContext context, Type type) {
            return in.getString().substring(1);
        }
    }

    @JsonbTypeAdapter(SkuAdapter.class)
    public record Sku(String text) {}

    public static class SkuAdapter implements JsonbAdapter<Sku, String> {
        @Override
        public String adaptToJson(Sku sku) {
            return sku.text();
        }

        @Override
        public Sku adaptFromJson(String text) {
            return new Sku(text);
        }
    }

    @JsonbTypeSerializer(CodeForm.class)
    @JsonbTypeDeserializer(CodeForm.class)
    public record Code(int number) {}

    public static class CodeForm implements JsonbSerializer<Code>, JsonbDeserializer<Code> {
        @Override
        public void serialize(Code code, JsonGenerator out, SerializationContext context) {
            out.write(code.number());
        }

        @Override
        public Code deserialize(JsonParser in, DeserializationContext context, Type type) {
            return new Code(in.getInt());
        }
    }

    @JsonbTypeInfo(key = "kind", value = @JsonbSubtype(alias = "round", type = Round.class))
    public sealed interface Figure {}

    @JsonbTypeInfo(@JsonbSubtype(alias = "circle", type = Circle.class))
    public sealed interface Round extends Figure {}

    public record Circle(@JsonbProperty("r") int radius, int lineWidth) implements Round {
        public boolean isLarge() {
            return radius > 9;
        }
    }

    public static class Made {
        private final int size;

        private Made(int size) {
            this.size = size;
        }

        @JsonbCreator
        public static Made of(@JsonbProperty("size") int given) {
            return new Made(given);
        }

        public int getSize() {
            return size;
        }
    }

    public static class FieldsOnly implements PropertyVisibilityStrategy {
        @Override
        public boolean isVisible(Field field) {
            return true;
        }

        @Override
        public boolean isVisible(Method method) {
            return false;
        }
    }

    @JsonbVisibility(FieldsOnly.class)
    public static class Closed {
        private int inside;
    }

    public interface Guarded {
        @JsonbTransient
        String getPassword();
    }

    public static class Base<T> {
        public T zone;
    }

    @JsonbPropertyOrder({"renamed", "marked"})
    public static class Annotated extends Base<Integer> implements Guarded {
        @JsonbProperty("other")
        public String renamed;

        @JsonbProperty("gone")
        public String renamedNull;

        @JsonbTypeSerializer(Marked.class)
        @JsonbTypeDeserializer(Marked.class)
        public String marked;

        @JsonbTypeAdapter(Hex.class)
        public Long hex;

        @JsonbDateFormat(value = "d MMMM yyyy", locale = "de")
        public LocalDate day;

        @JsonbDateFormat(JsonbDateFormat.TIME_IN_MILLIS)
        public Instant millis;

        @JsonbNumberFormat(value = "#,##0.00", locale = "de")
        public BigDecimal amount;

        @JsonbNillable public String nothing;
        @JsonbTransient public String skipped = "s";
        public transient String passing = "p";
        public String absent;
        public Long orderIDNumber;
        public LocalDateTime createdAt;
        public byte[] bytes;
        public Object any;
        public JsonValue tree;
        public Optional<String> maybe = Optional.empty();
        public Sku sku;
        public List<Code> codes;
        public Figure figure;
        public Made made;
        public Closed closed;
        public Map<Made, Integer> none;

        @Override
        public String getPassword() {
            return "secret";
        }

        public String getURL() {
            return "derived";
        }
    }

    private static Annotated sample() {
        Annotated x = new Annotated();
        x.zone = 1;
        x.renamed = "a";
        x.marked = "b";
        x.hex = 255L;
        x.day = LocalDate.of(2026, 5, 1);
        x.millis = Instant.ofEpochMilli(5);
        x.amount = new BigDecimal("1234.56");
        x.orderIDNumber = 26L;
        x.createdAt = x.day.atTime(10, 0);
        x.bytes = new byte[] {1, -2};
        x.any = List.of(BigDecimal.ONE);
        x.tree = JsonValue.EMPTY_JSON_OBJECT;
        x.sku = new Sku("s");
        x.codes = List.of(new Code(4));
        x.figure = new Circle(2, 3);
        x.made = Made.of(5);
        x.closed = new Closed();
        x.closed.inside = 6;
        x.none = Map.of();
        return x;
    }

    static Stream<JsonbConfig> settings() {
        return Stream.of(
                new JsonbConfig(),
                new JsonbConfig()
                        .withPropertyNamingStrategy(
                                PropertyNamingStrategy.LOWER_CASE_WITH_UNDERSCORES)
                        .withAdapters(new Hex()),
                new JsonbConfig()
                        .withPropertyNamingStrategy(PropertyNamingStrategy.LOWER_CASE_WITH_DASHES)
                        .withPropertyOrderStrategy(PropertyOrderStrategy.REVERSE),
                new JsonbConfig()
                        .withNullValues(true)
                        .withBinaryDataStrategy(BinaryDataStrategy.BASE_64),
                new JsonbConfig().withDateFormat("yyyy/MM/dd HH:mm", Locale.ROOT));
    }

    @ParameterizedTest
    @MethodSource("settings")
    void theJsonIsTheProviders(JsonbConfig settings) throws Exception {
        try (Jsonb bare = JsonbBuilder.create(settings);
                JsonbCodec codec = new JsonbCodec(settings)) {
            Payload expected = Payload.json(bare.toJson(new PublicWrapper(sample())));
            assertThat(codec.encode(new Wrapper(sample())).text()).isEqualTo(expected.text());
            assertThat(codec.encode(new PublicWrapper(sample())).text()).isEqualTo(expected.text());
            assertThat(codec.<Wrapper>decode(expected, Wrapper.class).x())
                    .usingRecursiveComparison()
                    .isEqualTo(sample());
            assertThat(codec.<PublicWrapper>decode(expected, PublicWrapper.class).x())
                    .usingRecursiveComparison()
                    .isEqualTo(sample());
        }
    }

    public record Count(int itemCount) {}

    @Test
    void numbersAreCheckedUnderTheirConfiguredNames() {
        Map.of(
                        PropertyNamingStrategy.UPPER_CAMEL_CASE_WITH_SPACES,
                        "Item Count",
                        PropertyNamingStrategy.CASE_INSENSITIVE,
                        "ITEMCOUNT")
                .forEach(
                        (strategy, name) -> {
                            try (JsonbCodec codec =
                                    new JsonbCodec(
                                            new JsonbConfig()
                                                    .withPropertyNamingStrategy(strategy))) {
                                assertThat(
                                                codec.<Count>decode(
                                                        RoundTripTest.json("{'" + name + "':2}"),
                                                        Count.class))
                                        .isEqualTo(new Count(2));
                                RoundTripTest.assertRefused(
                                        () ->
                                                codec.decode(
                                                        RoundTripTest.json("{'" + name + "':1.5}"),
                                                        Count.class),
                                        name,
                                        "fraction");
                            }
                        });
    }

    public record Serial(Long number) {}

    @Test
    void theNumberCheckSkipsAdaptedTypesAndCoversAnnotatedSubtypes() {
        try (JsonbCodec codec = new JsonbCodec(new JsonbConfig().withAdapters(new Hex()))) {
            assertThat(codec.<Serial>decode(RoundTripTest.json("{'number':'xff'}"), Serial.class))
                    .isEqualTo(new Serial(255L));
            RoundTripTest.assertRefused(
                    () ->
                            codec.decode(
                                    RoundTripTest.json("{'kind':'round','@type':'circle','r':1.5}"),
                                    Figure.class),
                    "fraction");
        }
    }

    @Test
    void strictSettingsRefuseUnknownAndMissingFieldsButNotTheDiscriminator() {
        try (JsonbCodec codec =
                new JsonbCodec(
                        new JsonbConfig()
                                .withCreatorParametersRequired(true)
                                .setProperty("jsonb.fail-on-unknown-properties", true))) {
            RoundTripTest.assertRefused(
                    () -> codec.decode(RoundTripTest.json("{}"), Count.class),
                    "itemCount",
                    "required");
            RoundTripTest.assertRefused(
                    () -> codec.decode(RoundTripTest.json("{'itemCount':1,'b':2}"), Count.class),
                    "b: the field is unknown");
            Object card = new RoundTripTest.Card("1");
            assertThat(codec.<Object>decode(codec.encode(card), card.getClass())).isEqualTo(card);
        }
    }

    @Test
    void theConversionOfAClassActsInAnUntypedList() {
        try (JsonbCodec codec = new JsonbCodec()) {
            assertThat(codec.encode(List.of(new Sku("s"), new Code(4))).text())
                    .isEqualTo("[\"s\",4]");
        }
    }

    @Test
    void anotherEncodingIsRefused() {
        assertThatThrownBy(() -> new JsonbCodec(new JsonbConfig().withEncoding("UTF-16")))
                .isInstanceOf(MpregConfigException.class)
                .hasMessageContaining("jsonb.encoding");
    }
}
