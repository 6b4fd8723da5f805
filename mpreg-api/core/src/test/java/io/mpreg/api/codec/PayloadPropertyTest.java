package io.mpreg.api.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.LogLines;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.codec.jsonb.JsonbCodec;
import io.mpreg.api.codec.mapping.PlainRules;
import io.mpreg.api.codec.mapping.TreeReader;
import io.mpreg.api.codec.mapping.TreeWriter;
import io.mpreg.wire.json.Json;
import jakarta.json.bind.JsonbConfig;
import jakarta.json.bind.config.BinaryDataStrategy;
import jakarta.json.bind.config.PropertyNamingStrategy;
import jakarta.json.bind.config.PropertyOrderStrategy;
import java.lang.reflect.Field;
import java.lang.reflect.Type;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * For generated types and settings of the codec, what arrives equals what was sent, or the sender
 * is told. {@code -Dseeds=N} runs more programs.
 */
@Tag("slow")
class PayloadPropertyTest {

    private static final int TYPES = 36;
    private static final int VALUES = 8;

    static LongStream seeds() {
        return LongStream.range(0, Math.max(1, Long.getLong("seeds", 0) / 100));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void whatArrivesEqualsWhatWasSentOrTheSenderIsTold(long seed, @TempDir Path folder)
            throws Exception {
        GeneratedTypes types = new GeneratedTypes(seed, TYPES, true);
        StringBuilder declarations = new StringBuilder();
        for (String name : types.names()) {
            declarations.append(
                    "public %s of%1$s; public List<%s> with%1$s;\n".formatted(name, types.type(2)));
        }
        Random random = new Random(seed);
        try (URLClassLoader loader = types.compile(folder, declarations.toString());
                JsonbCodec standard = new JsonbCodec();
                JsonbCodec one = new JsonbCodec(settings(random));
                JsonbCodec other = new JsonbCodec(settings(random))) {
            for (ValueCodec codec :
                    List.of(new Plain(true), new Plain(false), standard, one, other)) {
                try (LogLines log = new LogLines("io.mpreg.api.codec")) {
                    for (Field declared : loader.loadClass("generated.Types").getFields()) {
                        for (int i = 0; i < VALUES; i++) {
                            check(declared.getGenericType(), i, codec, log);
                        }
                    }
                }
            }
        }
    }

    /** The plain codec, without the warnings that other tests have used up. */
    private static final class Plain extends JsonCodec {
        private final boolean strict;
        private final PlainRules rules;

        Plain(boolean strict) {
            this.strict = strict;
            this.rules =
                    new PlainRules() {
                        @Override
                        protected boolean keepsMembers(Class<?> iterable) {
                            return strict;
                        }
                    };
        }

        @Override
        protected byte[] write(Object value) {
            return Json.write(TreeWriter.write(value, rules));
        }

        @Override
        protected @Nullable Object read(byte[] utf8, Type type) {
            return new TreeReader(rules).read(tree(utf8, type), type);
        }

        @Override
        public String toString() {
            return strict ? "plain codec of edition 0.5" : "plain codec";
        }
    }

    private static JsonbConfig settings(Random random) {
        List<String> namings =
                List.of(
                        PropertyNamingStrategy.IDENTITY,
                        PropertyNamingStrategy.LOWER_CASE_WITH_UNDERSCORES,
                        PropertyNamingStrategy.LOWER_CASE_WITH_DASHES,
                        PropertyNamingStrategy.UPPER_CAMEL_CASE,
                        PropertyNamingStrategy.CASE_INSENSITIVE);
        return new JsonbConfig()
                .withPropertyNamingStrategy(namings.get(random.nextInt(namings.size())))
                .withPropertyOrderStrategy(
                        random.nextBoolean()
                                ? PropertyOrderStrategy.REVERSE
                                : PropertyOrderStrategy.LEXICOGRAPHICAL)
                .withBinaryDataStrategy(
                        random.nextBoolean() ? BinaryDataStrategy.BASE_64 : BinaryDataStrategy.BYTE)
                .withNullValues(random.nextBoolean())
                .withFormatting(random.nextBoolean());
    }

    private static void check(Type type, long seed, ValueCodec codec, LogLines log) {
        GeneratedValue sent = new GeneratedValue(type, seed);
        Payload json = Payload.json(codec.encode(sent.value()).bytes());
        String about =
                "value %d of %s by the %s: %s"
                        .formatted(seed, type.getTypeName(), codec, json.text());
        String arrived;
        try {
            arrived = GeneratedValue.describe(codec.decode(json, type));
        } catch (MpregException e) {
            // Before edition 0.5, an Iterable with further members is written as its items.
            String unread = String.valueOf(e.getMessage()).replaceAll(".* is needed for ", "");
            if (codec instanceof Plain plain
                    && !plain.strict
                    && !log.with(unread + " is written as its items").isEmpty()) {
                return;
            }
            throw new AssertionError(about, e);
        }
        if (sent.losses().isEmpty()) {
            assertThat(arrived).as(about).isEqualTo(GeneratedValue.describe(sent.value()));
        } else if (!arrived.equals(GeneratedValue.describe(sent.value()))) {
            assertThat(sent.losses()).as(about).anyMatch(loss -> !log.with(loss).isEmpty());
        }
        if (type instanceof Class<?> root && root.isSealed()) {
            for (Class<?> other : root.getPermittedSubclasses()) {
                if (!other.isInstance(sent.value())) {
                    assertThatThrownBy(() -> codec.decode(json, other), "%s", about)
                            .isInstanceOf(MpregException.class);
                }
            }
        }
    }
}
