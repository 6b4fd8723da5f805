package io.mpreg.api.cdi;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.cache.MpregCached;
import io.mpreg.api.cache.MpregInvalidate;
import io.mpreg.api.cache.Region;
import io.mpreg.api.jta.MpregTransactions;
import io.mpreg.api.jta.TransactionMode;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.rpc.MpregService;
import io.mpreg.api.topic.MpregSubscribe;
import io.mpreg.api.topic.OnTopic;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.lang.annotation.Annotation;
import java.util.List;
import org.junit.jupiter.api.Test;

class LiteralsTest {

    private static final List<Annotation> LITERALS =
            List.of(
                    Literals.function("sum"),
                    Literals.subscribe("a.*", "b.#"),
                    Literals.consumer("jobs", "workers", 3),
                    Literals.cached("prices", "{0}"),
                    Literals.invalidate("prices", "{0}", "{1}"),
                    Literals.region("prices"),
                    Literals.transactions(TransactionMode.JOIN),
                    Literals.service("shop"),
                    Literals.onTopic("a.*"));

    interface Declared {
        @MpregFunction("sum")
        @MpregSubscribe({"a.*", "b.#"})
        @MpregConsumer(queue = "jobs", group = "workers", concurrency = 3)
        @MpregCached(region = "prices", key = "{0}")
        @MpregInvalidate(
                region = "prices",
                key = {"{0}", "{1}"})
        void all(
                @Region("prices")
                        @MpregTransactions(TransactionMode.JOIN)
                        @MpregService("shop")
                        @OnTopic("a.*")
                        Object point);
    }

    @Test
    void aLiteralEqualsTheDeclaredAnnotationAndHasItsHashCode() throws Exception {
        var method = Declared.class.getMethod("all", Object.class);
        for (Annotation literal : LITERALS) {
            Annotation declared = method.getAnnotation(literal.annotationType());
            if (declared == null) {
                declared = method.getParameters()[0].getAnnotation(literal.annotationType());
            }
            assertThat(literal).isEqualTo(declared).hasSameHashCodeAs(declared);
            assertThat(declared).isEqualTo(literal);
        }
    }

    @Test
    void aLiteralDiffersFromOneWithAnotherValueOrType() {
        assertThat((Annotation) Literals.region("a"))
                .isNotEqualTo(Literals.region("b"))
                .isNotEqualTo(Literals.onTopic("a"));
    }

    @Test
    void aLiteralSharesNoArrayWithItsCaller() {
        String[] patterns = {"a"};
        MpregSubscribe literal = Literals.subscribe(patterns);

        patterns[0] = "b";
        literal.value()[0] = "c";

        assertThat(literal.value()).containsExactly("a");
    }

    @Test
    void aLiteralSurvivesPassivation() throws Exception {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(LITERALS);
        }
        try (ObjectInputStream in =
                new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray()))) {
            assertThat(in.readObject()).isEqualTo(LITERALS);
        }
    }
}
