package io.mpreg.api.codec.jsonb;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Payload;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.JsonShape;
import jakarta.json.JsonObject;
import jakarta.json.bind.JsonbConfig;
import jakarta.json.bind.serializer.DeserializationContext;
import jakarta.json.bind.serializer.JsonbDeserializer;
import jakarta.json.spi.JsonProvider;
import jakarta.json.stream.JsonParser;
import java.io.StringReader;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The provider reads the same from the tokens as from the text. */
class ProviderReaderTest {

    private static final List<String> SCALARS =
            List.of(
                    "0 -0 -0.0 7 -7 3.0 1e2 1E-2 2.50 4294967297 9223372036854775807 9223372036854775808 -1e30 true false null \"\" \"12\" \"a\\n\\u00e4\\\"\" \"größe€\""
                            .split(" "));

    public record Note(String text) {}

    public record Parcel(int weight, Note note) {}

    public record Open(JsonObject extra, int weight) {}

    /** Reads a note in a way of the test's choice. */
    private record Notes(Function<JsonParser, String> how) implements JsonbDeserializer<Note> {
        @Override
        public Note deserialize(JsonParser parser, DeserializationContext context, Type type) {
            return new Note(how.apply(parser));
        }
    }

    private static String random(Random random, int depth) {
        int kind = depth == 0 ? 0 : random.nextInt(3);
        if (kind == 0) {
            return SCALARS.get(random.nextInt(SCALARS.size()));
        }
        String name = kind == 1 ? "" : "\"k" + random.nextInt(3) + "\" : ";
        return Stream.generate(() -> name + random(random, depth - 1))
                .limit(random.nextInt(5))
                .collect(Collectors.joining(", ", kind == 1 ? "[" : "{", kind == 1 ? "]" : "}"));
    }

    /** Returns all that a parser says, while it skips some objects and arrays. */
    private static List<Object> answers(JsonParser parser, Random skips) {
        List<Object> answers = new ArrayList<>();
        List<Supplier<Object>> questions =
                List.of(
                        parser::getString,
                        parser::getInt,
                        parser::getLong,
                        parser::getBigDecimal,
                        parser::isIntegralNumber);
        while (parser.hasNext()) {
            JsonParser.Event event = parser.next();
            answers.add(event);
            for (Supplier<Object> question : questions) {
                try {
                    answers.add(question.get());
                } catch (IllegalStateException e) {
                    answers.add("refused");
                }
            }
            if (event == JsonParser.Event.START_OBJECT && skips.nextInt(4) == 0) {
                parser.skipObject();
            } else if (event == JsonParser.Event.START_ARRAY && skips.nextInt(4) == 0) {
                parser.skipArray();
            }
        }
        return answers;
    }

    @Test
    void theTokensAnswerAsTheProviderOfJsonpDoes() {
        JsonProvider provider = JsonProvider.provider();
        for (int seed = 0; seed < 1000; seed++) {
            String text = "[" + random(new Random(seed), 4) + "]";
            try (JsonParser theirs = provider.createParser(new StringReader(text));
                    JsonParser ours =
                            new TokenParser(
                                    Json.fitted(text.getBytes(UTF_8), new JsonShape() {}))) {
                assertThat(answers(ours, new Random(seed)))
                        .as(text)
                        .isEqualTo(answers(theirs, new Random(seed)));
            }
        }
    }

    private static JsonbCodec codec(Function<JsonParser, String> how) {
        return new JsonbCodec(new JsonbConfig().withDeserializers(new Notes(how)));
    }

    @Test
    void yassonGetsTheTokens() {
        Function<JsonParser, String> caller =
                parser ->
                        StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                                .walk(
                                        frames ->
                                                frames.filter(
                                                                frame ->
                                                                        frame.getMethodName()
                                                                                .equals("fromJson"))
                                                        .findFirst()
                                                        .orElseThrow()
                                                        .getDescriptor());
        try (JsonbCodec codec = codec(caller)) {
            Parcel parcel =
                    codec.decode(Payload.json("{\"note\":\"x\",\"weight\":3}"), Parcel.class);
            assertThat(parcel.note().text()).contains("JsonParser");
        }
    }

    @Test
    void aDeserializerThatNeedsMoreGetsTheTextEvenIfItCatchesTheFailure() {
        List<String> failures = new ArrayList<>();
        Function<JsonParser, String> lenient =
                parser -> {
                    try {
                        return parser.getValue().toString();
                    } catch (RuntimeException e) {
                        failures.add(e.toString());
                        return "unreadable";
                    }
                };
        try (JsonbCodec codec = codec(lenient)) {
            for (int i = 0; i < 3; i++) {
                Payload payload = Payload.json("{\"note\":42,\"weight\":3.0}");
                assertThat(codec.<Parcel>decode(payload, Parcel.class))
                        .isEqualTo(new Parcel(3, new Note("42")));
            }
        }
        assertThat(failures).as("the type is remembered").hasSize(1);
    }

    @Test
    void aLongTextIsReadWholeFromABoundedNumberOfTokens() {
        String text = "[" + "7,".repeat(99_999) + "8.0]";
        assertThat(Json.fitted(text.getBytes(UTF_8), new JsonShape() {}).size()).isLessThan(50_000);
        try (JsonbCodec codec = new JsonbCodec()) {
            assertThat(codec.<byte[]>decode(Payload.json(text), byte[].class))
                    .hasSize(100_000)
                    .endsWith(7, 8);
        }
    }

    @Test
    void aMemberOfJsonpIsRead() {
        try (JsonbCodec codec = new JsonbCodec()) {
            Open open =
                    codec.decode(Payload.json("{\"extra\":{\"a\":[1]},\"weight\":2}"), Open.class);
            assertThat(open.extra()).hasToString("{\"a\":[1]}");
            assertThat(open.weight()).isEqualTo(2);
        }
    }
}
