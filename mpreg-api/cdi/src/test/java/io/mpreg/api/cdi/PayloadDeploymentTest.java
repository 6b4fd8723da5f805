package io.mpreg.api.cdi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.LogLines;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.Value;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.MpregCache;
import io.mpreg.api.cache.MpregCached;
import io.mpreg.api.cache.Region;
import io.mpreg.api.cdi.fake.MemoryNode;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.codec.MpregCodec;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.rpc.MpregService;
import io.mpreg.api.topic.MpregSubscribe;
import io.mpreg.api.topic.OnTopic;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Alternative;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.spi.DeploymentException;
import jakarta.inject.Inject;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbConfig;
import jakarta.json.bind.adapter.JsonbAdapter;
import jakarta.json.bind.annotation.JsonbTypeAdapter;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The checks of payload types and of the supplied codec during deployment. */
@SuppressWarnings("unused") // only the declarations matter
class PayloadDeploymentTest {
    private final MemoryNode node = MemoryNode.published("n");

    @AfterEach
    void withdraw() {
        node.close();
    }

    public interface Open {}

    public static final class Secretive {
        private int number;
    }

    public interface Service {
        CompletionStage<Open> find(Secretive query);
    }

    @Dependent
    static class Unusable {
        @Inject
        @MpregService("s")
        Service service;

        @Inject
        @Region("r")
        MpregCache<String, Open> region;

        @MpregConsumer(queue = "q")
        void consume(Delivery<List<Open>> parts) {}

        @MpregSubscribe("t")
        void hear(Secretive event) {}

        void observe(@Observes @OnTopic("t") Open event) {}

        @MpregFunction("f")
        Secretive serve(Open part) {
            return null;
        }

        @MpregCached(region = "c", key = "all")
        public Open cached() {
            return null;
        }
    }

    @Test
    void aTypeThatCanNeverWorkFailsTheDeployment() {
        assertThatThrownBy(() -> Container.of(Unusable.class).close())
                .isInstanceOf(DeploymentException.class)
                .hasMessageContainingAll(
                        "MPREG-2002",
                        "make it sealed",
                        "add getters",
                        "find(Secretive), result",
                        "parameter 'query'",
                        "Unusable.region",
                        "parameter 'parts'",
                        "hear(",
                        "observe(",
                        "serve(Open), result",
                        "parameter 'part'",
                        "cached(), result");
    }

    record Note(@JsonbTypeAdapter(Signed.class) String text, Open extra) {}

    @Dependent
    static class Signature {
        String text() {
            return "!";
        }
    }

    public static class Signed implements JsonbAdapter<String, String> {
        @Inject Signature signature;

        @Override
        public String adaptToJson(String text) {
            return text + signature.text();
        }

        @Override
        public String adaptFromJson(String text) {
            return text;
        }
    }

    @Dependent
    static class Working {
        @Produces
        JsonbConfig forRest() {
            return new JsonbConfig().withNullValues(true);
        }

        @MpregFunction("echo")
        Note echo(Note note, Optional<Open> absent) {
            return note;
        }

        @MpregFunction("view")
        Open view(Map<String, Value> any) {
            return null;
        }
    }

    @Test
    void aProgramThatMayWorkIsWarnedAndItsUnqualifiedSettingsAreIgnored() throws Exception {
        try (LogLines log = new LogLines("io.mpreg.api.codec");
                SeContainer container = Container.of(Working.class, Signature.class)) {

            CacheClient cache = container.select(MpregClient.class).get().cache("r");
            cache.put("k", new Note("a", null));
            assertThat(log.with("Note.extra"))
                    .singleElement()
                    .asString()
                    .contains("echo(", "make it sealed");
            assertThat(cache.get("k").orElseThrow().payload().text())
                    .isEqualTo("{\"text\":\"a!\"}");
        }
    }

    @Dependent
    static class Twice {
        @Produces
        @MpregCodec
        JsonbConfig first() {
            return new JsonbConfig();
        }

        @Produces
        @MpregCodec
        ValueCodec second() {
            return Codecs.plain();
        }
    }

    @Dependent
    static class WrongType {
        @Produces
        @MpregCodec
        Jsonb jsonb() {
            return null;
        }
    }

    @Dependent
    static class Absent {
        @Produces
        @MpregCodec
        JsonbConfig none() {
            return null;
        }
    }

    @Test
    void anAmbiguousOrInvalidCodecFailsTheDeployment() {
        assertThatThrownBy(() -> Container.of(Twice.class).close())
                .hasMessageContainingAll("first()", "second()", "one codec");
        assertThatThrownBy(() -> Container.of(WrongType.class).close())
                .hasMessageContaining("produce its JsonbConfig");
        assertThatThrownBy(() -> Container.of(Absent.class).close())
                .hasMessageContaining("returned null");
    }

    @ApplicationScoped
    @Alternative
    @Priority(1)
    @MpregCodec
    static class Texts implements ValueCodec {
        @Override
        public Payload encode(Object value) {
            return new Payload("text/plain", value.toString().getBytes(StandardCharsets.UTF_8));
        }

        @Override
        @SuppressWarnings("TypeParameterUnusedInFormals") // as in ValueCodec
        public <T> T decode(Payload payload, Type type) {
            throw new IllegalStateException("write-only");
        }
    }

    @Test
    void anAlternativeCodecWinsAndKeepsTheContract() {
        try (SeContainer container = Container.of(Twice.class, Texts.class, Unusable.class)) {
            CacheClient cache = container.select(MpregClient.class).get().cache("r");
            cache.put("k", 17);
            Value value = cache.get("k").orElseThrow();
            assertThat(value.as(Payload.class).contentType()).isEqualTo("text/plain");
            assertThatThrownBy(() -> value.as(Open.class))
                    .isInstanceOfSatisfying(
                            MpregException.class,
                            e -> assertThat(e.code()).isEqualTo(ErrorCode.CONVERSION));
        }
    }
}
