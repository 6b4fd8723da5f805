package io.mpreg.api.codec.jsonb;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.codec.mapping.GenericTypes;
import io.mpreg.wire.json.Utf8;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbConfig;
import jakarta.json.bind.annotation.JsonbProperty;
import java.lang.invoke.MethodType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Plans beside Yasson, for random values and for damaged texts. */
public class RecordPlansTest {
    private static final int SEEDS = Integer.getInteger("seeds", 150);
    private static final String CHARACTERS =
            "ab Z9\"\\/\n\t\r\u0001\u001f\u007f\u00e4\u20ac\u2028\ud83d\ude00?";
    private static final Pattern TOKEN = Pattern.compile("\"(?:[^\"\\\\]|\\\\.)*\"|[\\w.+-]+|.");
    private static final List<String> ODD =
            List.of(
                    "",
                    " ",
                    ",",
                    "null",
                    "nul",
                    "true",
                    "\"true\"",
                    "0",
                    "-0",
                    "-0.0",
                    "01",
                    "3.0",
                    "3.5",
                    "1e2",
                    "1E400",
                    "1e-400",
                    "\"7\"",
                    "40000",
                    "2147483648",
                    "9223372036854775808",
                    "[]",
                    "[null]",
                    "{}",
                    "{\"@type\":\"x\"}",
                    "\"\"",
                    "\"text\"",
                    "\"t\\u0065xt\" ",
                    "\"unknown\"",
                    "\"2027-02-30\"",
                    "\"2027-+1-01\"",
                    "\"+12027-01-01\"",
                    "\"2027-01-01T10:15\"",
                    "\"2027-01-01T10:15:00+01:00\"",
                    "\"1-1-1-1-1\"",
                    "\"open\"");

    public enum State {
        OPEN,
        DONE {
            @Override
            public String toString() {
                return "finished";
            }
        }
    }

    public record Line(String text, int count, BigDecimal price) {
        public Line {
            if (count == 40_000) {
                throw new IllegalArgumentException("too many");
            }
        }
    }

    public record Numbers(
            long big,
            Long boxed,
            short small,
            double ratio,
            Double share,
            BigInteger huge,
            boolean isPaid,
            Boolean getURL,
            Integer aB,
            int a) {}

    public record Times(
            Instant at,
            LocalDate day,
            LocalTime time,
            LocalDateTime local,
            OffsetDateTime offset,
            ZonedDateTime zoned,
            Duration took,
            UUID id) {}

    public record Order(
            State state,
            Line first,
            List<Line> lines,
            Set<String> tags,
            Map<String, List<Integer>> sizes,
            Empty nothing) {}

    public record Empty() {}

    record Hidden(Order order, Numbers numbers, Times times) {}

    public record Renamed(@JsonbProperty("n") String name) {}

    public record Derived(int net) {
        public int getGross() {
            return 2 * net;
        }
    }

    public record Tree(List<Tree> children) {}

    public sealed interface Event {}

    public record Paid(int sum) implements Event {}

    private final JsonbRules rules = new JsonbRules(null, JsonbRules::construct);
    private final JsonbCodec planned = new JsonbCodec(rules);
    private final Jsonb yasson = rules.converters().open();
    private final RecordPlans plans = new RecordPlans(rules, yasson);

    /** A setting turns the plans off, even if it has its default value. */
    private final JsonbCodec general = new JsonbCodec(new JsonbConfig().withFormatting(false));

    @AfterEach
    void close() {
        planned.close();
        general.close();
    }

    @ParameterizedTest
    @ValueSource(classes = {Line.class, Numbers.class, Times.class, Order.class, Hidden.class})
    void bytesValuesAndErrorsAreThoseWithoutAPlan(Class<?> type) throws Exception {
        int covered = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            Object value = any(type, random);
            Payload json = planned.encode(value);
            assertThat(json.text()).as("seed %d", seed).isEqualTo(general.encode(value).text());
            if (plans.write(value) != null && plans.read(json.bytes(), type) != null) {
                covered++;
                if (type != Hidden.class) {
                    assertThat(json.bytes()).isEqualTo(Utf8.ofJson(yasson.toJson(value)));
                }
            }
            for (String text :
                    List.of(
                            json.text(),
                            damaged(json.text(), random),
                            damaged(json.text(), random))) {
                assertThat(outcome(planned, text, type))
                        .as("seed %d: %s", seed, text)
                        .isEqualTo(outcome(general, text, type));
            }
        }
        assertThat(covered).isGreaterThan(SEEDS / 2);
    }

    @Test
    void otherRecordsHaveNoPlan() {
        assertThat(
                        List.<Object>of(
                                new Renamed("a"), new Derived(1), new Tree(List.of()), new Paid(1)))
                .allMatch(value -> plans.write(value) == null);
    }

    @Test
    void aTextOfAnotherWriterIsCoveredInAnyOrder() {
        assertThat(
                        plans.read(
                                Payload.json(
                                                " { \"text\" : null,\n\"price\": -1.50, \"count\":2 } ")
                                        .bytes(),
                                Line.class))
                .isEqualTo(new Line(null, 2, new BigDecimal("-1.50")));
    }

    /* The text of a value also shows the order of its sets and maps. */
    private static String outcome(JsonbCodec codec, String text, Class<?> type) {
        try {
            return String.valueOf(codec.<Object>decode(Payload.json(text), type));
        } catch (MpregException e) {
            return e.code() + e.getMessage() + new TreeMap<>(e.details());
        }
    }

    private static String damaged(String json, SplittableRandom random) {
        List<MatchResult> tokens = TOKEN.matcher(json).results().toList();
        MatchResult place = pick(tokens, random);
        return json.substring(0, place.start())
                + (random.nextInt(4) == 0 ? pick(tokens, random).group() : pick(ODD, random))
                + json.substring(place.end());
    }

    private static <T> T pick(List<T> all, SplittableRandom random) {
        return all.get(random.nextInt(all.size()));
    }

    private static Object any(Type type, SplittableRandom random) throws Exception {
        Class<?> raw = GenericTypes.raw(type);
        if (raw.isRecord()) {
            List<Object> arguments = new ArrayList<>();
            for (RecordComponent part : raw.getRecordComponents()) {
                arguments.add(
                        !part.getType().isPrimitive() && random.nextInt(6) == 0
                                ? null
                                : any(part.getGenericType(), random));
            }
            return raw.getDeclaredConstructors()[0].newInstance(arguments.toArray());
        }
        if (type instanceof ParameterizedType) {
            Map<String, Object> items = new LinkedHashMap<>();
            for (int i = random.nextInt(4); i > 0; i--) {
                items.put(
                        text(random),
                        random.nextInt(80) == 0
                                ? null
                                : any(
                                        raw == Map.class
                                                ? GenericTypes.value(type)
                                                : GenericTypes.item(type),
                                        random));
            }
            return raw == Map.class
                    ? items
                    : raw == Set.class
                            ? new LinkedHashSet<>(items.values())
                            : new ArrayList<>(items.values());
        }
        long number = random.nextLong() >> random.nextInt(64);
        ZonedDateTime time =
                Instant.ofEpochSecond(
                                random.nextInt() * pick(List.of(1L, 60L, 1L, 1L), random),
                                pick(List.of(0, 120_000_000, 123_456_789), random))
                        .atZone(
                                ZoneId.of(
                                        pick(
                                                List.of("Z", "UTC", "+05:30", "Europe/Oslo"),
                                                random)));
        double floating =
                random.nextInt(10) == 0
                        ? pick(List.of(0.0, -0.0, Double.NaN, Double.MIN_VALUE, 1e21), random)
                        : number / 1000.0;
        return Stream.<Object>of(
                        text(random),
                        number,
                        (int) number | 1,
                        (short) number,
                        floating,
                        number > 0,
                        BigDecimal.valueOf(number, random.nextInt(-3, 12)),
                        BigInteger.valueOf(number).pow(2),
                        pick(List.of(State.values()), random),
                        time,
                        time.toInstant(),
                        time.toLocalDate(),
                        time.toLocalTime(),
                        time.toLocalDateTime(),
                        time.toOffsetDateTime(),
                        Duration.ofNanos(number),
                        new UUID(number, number))
                .filter(MethodType.methodType(raw).wrap().returnType()::isInstance)
                .findFirst()
                .orElseThrow();
    }

    private static String text(SplittableRandom random) {
        StringBuilder text = new StringBuilder(random.nextInt(80) == 0 ? "\b\f" : "");
        random.ints(random.nextInt(8), 0, CHARACTERS.length())
                .forEach(at -> text.append(CHARACTERS.charAt(at)));
        return text.toString();
    }
}
