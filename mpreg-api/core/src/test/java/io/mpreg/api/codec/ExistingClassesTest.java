package io.mpreg.api.codec;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.mpreg.api.LogLines;
import io.mpreg.api.codec.jsonb.JsonbCodec;
import io.mpreg.api.codec.mapping.MappingRules;
import jakarta.json.bind.annotation.JsonbTransient;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Temporal;
import jakarta.persistence.TemporalType;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Time;
import java.sql.Timestamp;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.TimeZone;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Classes as Lombok, JPA and JAXB make them. */
@SuppressWarnings("JavaUtilDate")
class ExistingClassesTest {
    static List<ValueCodec> codecs() {
        return List.of(Codecs.plain(), new JsonbCodec());
    }

    @ParameterizedTest
    @Tag("slow")
    @CsvSource({
        "@Value, false",
        "@Value, true",
        "@Value @Builder, false",
        "@Getter @EqualsAndHashCode @NoArgsConstructor @AllArgsConstructor, false",
        "@Data @NoArgsConstructor @AllArgsConstructor, true",
        "@Data @AllArgsConstructor, false"
    })
    void lombokClassesKeepEveryValue(String annotations, boolean described, @TempDir Path folder)
            throws Exception {
        Files.writeString(
                folder.resolve("lombok.config"),
                "lombok.anyConstructor.addConstructorProperties=" + described);
        Path source =
                Files.writeString(
                        folder.resolve("Bill.java"),
                        "import lombok.*; "
                                + annotations
                                + " public class Bill { private String id; private boolean isPaid; private String eMail; private Boolean isOpen;"
                                + " public static Bill sample() { return new Bill(\"17\", true, \"a@b\", true); } }");
        String jar =
                Path.of(
                                lombok.Value.class
                                        .getProtectionDomain()
                                        .getCodeSource()
                                        .getLocation()
                                        .toURI())
                        .toString();
        assertThat(
                        ToolProvider.getSystemJavaCompiler()
                                .run(
                                        null,
                                        null,
                                        null,
                                        "-parameters",
                                        "-cp",
                                        jar,
                                        "-processorpath",
                                        jar,
                                        source.toString()))
                .isZero();

        try (URLClassLoader loader = new URLClassLoader(new URL[] {folder.toUri().toURL()})) {
            Object bill = loader.loadClass("Bill").getMethod("sample").invoke(null);
            codecs().forEach(
                            codec -> assertThat(back(codec, bill)).as("%s", codec).isEqualTo(bill));
        }
    }

    private static <T> T back(ValueCodec codec, T value) {
        return codec.decode(codec.encode(value), value.getClass());
    }

    @Entity
    public static class Person {
        @Id public long id;

        @Temporal(TemporalType.DATE)
        public Date born;
    }

    @ParameterizedTest
    @MethodSource("codecs")
    void aDateKeepsWhatJpaHasPutThere(ValueCodec codec) {
        TimeZone before = TimeZone.getDefault();
        try {
            for (String zone : List.of("America/New_York", "Asia/Tokyo")) {
                TimeZone.setDefault(TimeZone.getTimeZone(zone));
                for (Date date :
                        List.of(
                                java.sql.Date.valueOf("1990-05-17"),
                                Time.valueOf("10:15:00"),
                                Timestamp.valueOf("1990-05-17 10:15:00.123"))) {
                    Person person = new Person();
                    person.born = date;
                    assertThat(back(codec, person).born.getTime())
                            .as("%s in %s", date, zone)
                            .isEqualTo(date.getTime());
                }
            }
        } finally {
            TimeZone.setDefault(before);
        }
    }

    /** In the form that JAXB's compiler generates. */
    public static class Order {
        protected String id;
        protected List<String> lines;

        public String getId() {
            return id;
        }

        public void setId(String value) {
            id = value;
        }

        public List<String> getLines() {
            if (lines == null) {
                lines = new ArrayList<>();
            }
            return lines;
        }
    }

    @ParameterizedTest
    @MethodSource("codecs")
    void aListWithoutASetterIsFilledThroughItsGetter(ValueCodec codec) {
        Order order = new Order();
        order.getLines().add("chair");

        assertThat(back(codec, order).getLines()).containsExactly("chair");
    }

    public record Account(String name, @JsonIgnore String hash) {}

    public record Login(String name, @JsonbTransient String hash) {}

    public static class Secret {
        private String word = "sesame";

        public String word() {
            return word;
        }
    }

    @Test
    void privateStateIsNotSentWithoutAWord() {
        try (LogLines log = new LogLines(MappingRules.class.getName());
                JsonbCodec jsonb = new JsonbCodec()) {
            jsonb.encode(List.of(new Account("ann", "x"), new Secret(), new Login("ann", "x")));
            Codecs.plain().encode(new Login("ann", "x"));

            assertThat(log.with("MPREG"))
                    .satisfiesExactly(
                            line -> assertThat(line).contains("Account.hash", "@JsonIgnore"),
                            line -> assertThat(line).contains("Secret.word", "0.2"),
                            line -> assertThat(line).contains("Login.hash", "@JsonbTransient"));
        }
    }

    public sealed interface Shape {}

    public record Square(int side) implements Shape {}

    public record Sides(Map<String, Integer> all) {}

    @ParameterizedTest
    @MethodSource("codecs")
    void aSealedCaseIsReadAsAMapOfNumbers(ValueCodec codec) {
        Sides read = codec.decode(codec.encode(Map.of("all", new Square(3))), Sides.class);

        assertThat(read.all()).isEqualTo(Map.of("side", 3));
    }
}
