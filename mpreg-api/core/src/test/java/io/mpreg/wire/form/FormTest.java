package io.mpreg.wire.form;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FormTest {

    private record Part(String name, int size) {
        Part {
            if (name.equals("bad")) {
                throw MpregRequestException.field("name", "it is bad");
            }
        }
    }

    private record Whole(
            Duration pause,
            Instant at,
            Ulid id,
            Payload payload,
            Headers headers,
            double rate,
            Optional<Duration> life,
            OptionalInt few,
            OptionalLong many,
            OptionalDouble share,
            Set<String> tags,
            List<Part> parts,
            Map<Guarantee, List<Long>> counts) {}

    private record Asked(
            String queue,
            int limit,
            Optional<Duration> delay,
            Optional<Guarantee> guarantee,
            List<Ulid> ids,
            List<Guarantee> kinds,
            List<Part> parts,
            Map<String, String> labels) {}

    private record Shown(
            String name, Optional<String> leader, boolean paused, Part part, long p50) {}

    private record Unsupported(Thread thread) {}

    private static final Form<Asked> ASKED =
            Form.builder(Asked.class).preset("limit", 100).atLeast("limit", 1).build();

    private static Whole whole(Duration pause, Instant at, Payload payload, double rate) {
        return new Whole(
                pause,
                at,
                new Ulid(0, 1),
                payload,
                Headers.of("h", "v"),
                rate,
                Optional.empty(),
                OptionalInt.of(1),
                OptionalLong.of(Long.MAX_VALUE),
                OptionalDouble.empty(),
                Set.of("c", "a", "b"),
                List.of(new Part("p", 2)),
                Map.of(Guarantee.QUORUM, List.of(3L)));
    }

    private static Map<?, ?> tree(String json) {
        return (Map<?, ?>) Json.parse(json.replace('`', '"').getBytes(UTF_8));
    }

    private static <T> String text(Form<T> form, T value) {
        return new String(form.toBytes(value), UTF_8).replace('"', '`');
    }

    @Test
    void aRecordIsWrittenByItsComponentsAndReadBack() {
        Form<Whole> form = Form.of(Whole.class);
        Whole value =
                whole(
                        Duration.ofSeconds(2),
                        Instant.EPOCH,
                        Payload.json("[1]".getBytes(UTF_8)),
                        0.5);

        assertThat(text(form, value))
                .isEqualTo(
                        "{`pauseMs`:2000,`at`:`1970-01-01T00:00:00.000Z`,"
                                + "`id`:`00000000000000000000000001`,`payload`:[1],"
                                + "`headers`:{`h`:`v`},`rate`:0.5,`few`:1,"
                                + "`many`:9223372036854775807,`tags`:[`a`,`b`,`c`],"
                                + "`parts`:[{`name`:`p`,`size`:2}],`counts`:{`QUORUM`:[3]}}");
        assertThat(form.fromBytes(form.toBytes(value))).isEqualTo(value);
    }

    @Test
    void anExactFormLosesNothing() {
        Form<Whole> form = Form.exact(Whole.class).build();
        Whole value =
                whole(
                        Duration.ofNanos(-1),
                        Instant.ofEpochSecond(5, 7),
                        Payload.json("{ \"$bytes\": \"AA==\" }".getBytes(UTF_8)),
                        Double.NaN);

        assertThat(form.fromBytes(form.toBytes(value))).isEqualTo(value);
    }

    @Test
    void exceptionsChangeNamesOrderAndPresence() {
        Form<Shown> form =
                Form.builder(Shown.class)
                        .rename("name", "queue")
                        .nullable("leader")
                        .omitPreset("paused")
                        .inline("part", Form.of(Part.class))
                        .rename("p50", "processing.p50")
                        .extra("empty", shown -> shown.part().size() == 0)
                        .order("size empty")
                        .build();
        Shown value = new Shown("q", Optional.empty(), false, new Part("p", 0), 7);

        assertThat(text(form, value))
                .isEqualTo(
                        "{`size`:0,`empty`:true,`queue`:`q`,`leader`:null,`name`:`p`,`processing`:{`p50`:7}}");
        assertThat(form.names())
                .containsExactly(
                        "size", "empty", "queue", "leader", "paused", "name", "processing");
        assertThat(form.fromBytes(form.toBytes(value))).isEqualTo(value);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    `queue`:null                 | queue: it is missing
                    `queue`:1                    | queue: it must be a string
                    `limit`:0                    | limit: it must be from 1 to 2147483647, is 0
                    `limit`:1.5                  | limit: it must be a whole number
                    `delayMs`:-1                 | delayMs: it must not be negative, is -1
                    `guarantee`:`x`              | guarantee: 'x' is not one of
                    `ids`:[`x`]                  | ids: 'x' is not a ULID
                    `ids`:[1]                    | ids: it must be a list of strings
                    `kinds`:[`quorum`,`x`]       | kinds[1]: 'x' is not one of
                    `parts`:[1]                  | parts: it must be a list of objects
                    `parts`:[{`name`:`p`}]       | parts[0].size: it is missing
                    `parts`:[{`name`:`bad`,`size`:1}] | name: it is bad
                    `labels`:{`a`:1}             | labels.a: it must be a string
                    """)
    void aWrongRequestIsRefusedWithItsField(String field, String message) {
        Map<?, ?> request =
                tree("{" + (field.startsWith("`queue`") ? "" : "`queue`:`q`,") + field + "}");

        assertThatThrownBy(() -> ASKED.read(Fields.request(request)))
                .isInstanceOf(MpregRequestException.class)
                .hasMessageContaining(message);
    }

    @Test
    void anAbsentFieldOfARequestHasItsPreset() {
        assertThat(ASKED.read(Fields.request(tree("{`queue`:`q`}"))).limit()).isEqualTo(100);
    }

    @Test
    void noReaderCanChangeThePresetOfAnother() {
        Asked read = Form.builder(Asked.class).omitPreset("labels").build().read(Fields.of(null));

        assertThatThrownBy(() -> read.labels().put("a", "b"))
                .isInstanceOf(UnsupportedOperationException.class);
    }

    @Test
    void theReplyOfAnotherVersionMayLackFieldsAndHaveMore() {
        assertThat(Form.of(Shown.class).read(new Fields(tree("{`p50`:1.5,`new`:1}"))))
                .isEqualTo(new Shown("", Optional.empty(), false, new Part("", 0), 1));
        assertThat(ASKED.read(new Fields(tree("{`limit`:0}"))).limit()).isZero();
    }

    @Test
    void aWrongReplyIsAFaultOfTheProtocol() {
        Form<Part> form = Form.builder(Part.class).required("name").build();

        for (String reply : List.of("{`name`:1}", "{}")) {
            assertThatThrownBy(() -> form.read(new Fields(tree(reply))))
                    .isInstanceOfSatisfying(
                            MpregException.class,
                            e -> assertThat(e.code()).isEqualTo(ErrorCode.PROTOCOL));
        }
    }

    @Test
    void aWrongDeclarationFailsWhenTheFormIsBuilt() {
        assertThatThrownBy(() -> Form.builder(Part.class).rename("nmae", "n"))
                .hasMessageContaining("'nmae' is not one of [name, size]");
        assertThatThrownBy(() -> Form.of(Unsupported.class))
                .hasMessageContaining("thread: java.lang.Thread has no field type");
        assertThatThrownBy(() -> Form.builder(Part.class).preset("size", 1L))
                .hasMessageContaining("no value of size");
        assertThatThrownBy(() -> Form.builder(Part.class).rename("size", "name").build())
                .hasMessageContaining("repeat a name");
        assertThatThrownBy(() -> Form.builder(Part.class).order("sise").build())
                .hasMessageContaining("lack one of [sise]");
    }
}
