package io.mpreg.api.cdi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Message;
import io.mpreg.api.MpregClient;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.MpregCached;
import io.mpreg.api.cache.MpregInvalidate;
import io.mpreg.api.cache.Region;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.rpc.MpregService;
import io.mpreg.api.rpc.RpcContext;
import io.mpreg.api.topic.MpregSubscribe;
import io.mpreg.api.topic.OnTopic;
import io.mpreg.api.topic.SlowConsumerPolicy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;
import org.assertj.core.api.AbstractThrowableAssert;
import org.assertj.core.util.Throwables;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A wrong annotation keeps its application from starting, and says what to do. */
class DefinitionTest {

    private static AbstractThrowableAssert<?, ?> assertRefused(Class<?> bean) {
        return assertThatThrownBy(() -> Container.of(bean).close())
                .hasMessageContaining(bean.getName() + ".");
    }

    @ApplicationScoped
    public static class Static {
        @MpregFunction("f")
        public static int f() {
            return 1;
        }
    }

    @Test
    void aStaticMethod() {
        assertRefused(Static.class)
                .hasMessageContaining("@MpregFunction on")
                .hasMessageContaining("f(): it is static; make it a method of the bean");
    }

    @ApplicationScoped
    public static class Private {
        @MpregSubscribe("a")
        @SuppressWarnings("unused") // the container must refuse it
        private void heard(String text) {}
    }

    @Test
    void aPrivateMethod() {
        assertRefused(Private.class)
                .hasMessageContaining("@MpregSubscribe on")
                .hasMessageContaining("heard(String): it is private; make it public");
    }

    @ApplicationScoped
    public static class Two {
        @MpregSubscribe("a")
        public void heard(String one, String two) {}
    }

    @Test
    void twoPayloads() {
        assertRefused(Two.class)
                .hasMessageContaining("it has 2 parameters, should have exactly one")
                .hasMessageContaining("a Message of it");
    }

    @ApplicationScoped
    public static class None {
        @MpregConsumer(queue = "q")
        public void work() {}
    }

    @Test
    void noPayload() {
        assertRefused(None.class)
                .hasMessageContaining("it has 0 parameters")
                .hasMessageContaining("a Delivery of it");
    }

    /** A type that belongs to another kind of method. */
    @ApplicationScoped
    public static class Misplaced {
        @MpregSubscribe("a")
        public void heard(Delivery<String> delivery) {}
    }

    @Test
    void aParameterThatBelongsToAnotherKind() {
        assertRefused(Misplaced.class)
                .hasMessageContaining(
                        "parameter 'delivery' cannot be a Delivery here; take a Message, or the payload");
    }

    @ApplicationScoped
    public static class WithMessage {
        @MpregFunction("f")
        public int f(RpcContext context, Message<String> message, MpregClient mpreg) {
            return 1;
        }
    }

    @Test
    void everyProblemIsReported() {
        assertRefused(WithMessage.class)
                .satisfies(
                        e ->
                                assertThat(Throwables.getStackTrace(e))
                                        .contains("parameter 'message' cannot be a Message here")
                                        .contains("remove it and inject it instead"));
    }

    public abstract static class Generic<T> {
        @MpregSubscribe("a")
        public void heard(T payload) {}
    }

    @ApplicationScoped
    public static class Inherits extends Generic<String> {}

    @Test
    void aTypeVariable() {
        assertThatThrownBy(() -> Container.of(Inherits.class).close())
                .hasMessageContaining(
                        "the type variable T of parameter 'payload' cannot be resolved")
                .hasMessageContaining("override the method with a real type");
    }

    @ApplicationScoped
    public static class NoPattern {
        @MpregSubscribe({})
        public void heard(String text) {}
    }

    @Test
    void noPattern() {
        assertRefused(NoPattern.class).hasMessageContaining("it names no pattern; add one");
    }

    @ApplicationScoped
    public static class Soon {
        @MpregFunction(value = "f", cacheFor = "soon")
        public int f() {
            return 1;
        }
    }

    @Test
    void anInvalidDuration() {
        assertRefused(Soon.class).hasMessageContaining("cacheFor is 'soon', should be a duration");
    }

    @ApplicationScoped
    public static class NoConcurrency {
        @MpregConsumer(queue = "q", concurrency = 0)
        public void work(String text) {}
    }

    @Test
    void noConcurrency() {
        assertRefused(NoConcurrency.class)
                .hasMessageContaining("concurrency is 0, should be at least 1");
    }

    /** Methods with annotation values that every node refuses. */
    @ApplicationScoped
    public static class NoNames {
        @MpregSubscribe({"orders.#", "orders..placed"})
        public void pattern(String text) {}

        @MpregSubscribe(value = "orders", onSlow = SlowConsumerPolicy.COALESCE)
        public void policy(String text) {}

        @MpregConsumer(queue = "in voices")
        public void queue(String text) {}

        @MpregFunction("prices total")
        public void function() {}

        @MpregFunction(value = "total", version = "new")
        public void version() {}

        @MpregFunction("mpreg.total")
        public void reserved() {}

        @MpregFunction(value = "total", concurrency = -1)
        public void concurrency() {}

        void observer(@Observes @OnTopic("orders.a*") String text) {}

        @MpregCached(region = "a region")
        public String cached() {
            return "";
        }

        @MpregInvalidate(region = "a region")
        public void invalidate() {}
    }

    /** Injection points with annotation values that every node refuses. */
    @ApplicationScoped
    public static class NoInjections {
        @Inject
        @Region("my prices")
        CacheClient prices;

        @Inject
        @MpregService(version = "newest")
        Runnable service;
    }

    @Test
    void invalidValuesAreRefusedWithClassAndMethod() {
        String bean = NoNames.class.getName();
        assertThatThrownBy(() -> Container.of(NoNames.class).close())
                .extracting(Throwables::getStackTrace)
                .asString()
                .contains(
                        "@MpregSubscribe on "
                                + bean
                                + ".pattern(String): pattern: segment 2 of 'orders..placed' is"
                                + " empty")
                .contains(bean + ".policy(String): onSlow is COALESCE, which needs a keyHeader")
                .contains(bean + ".queue(String): queue: character 3 of 'in voices'")
                .contains(bean + ".function(): topic: segment 1 of 'prices total' holds")
                .contains(bean + ".version(): version: 'new' is not a version")
                .contains(bean + ".reserved(): value: only the node provides functions below")
                .contains(bean + ".concurrency(): concurrency: it is -1")
                .contains("@OnTopic on " + bean + ".observer(String): pattern: segment 2")
                .contains(
                        "@MpregCached on " + bean + ".cached(): region: 'a region' has characters")
                .contains("@MpregInvalidate on " + bean + ".invalidate(): region: 'a region'");
        assertThatThrownBy(() -> Container.of(NoInjections.class).close())
                .extracting(Throwables::getStackTrace)
                .asString()
                .contains("NoInjections.prices: region: 'my prices' has characters")
                .contains("NoInjections.service: version: 'newest' is not a version");
    }

    @Test
    void parameterNamesThatAreNotInTheClassFile(@TempDir Path folder) throws Exception {
        Path source = folder.resolve("Nameless.java");
        Files.writeString(
                source,
                "@jakarta.enterprise.context.ApplicationScoped public class Nameless {"
                        + "@io.mpreg.api.rpc.MpregFunction(\"f\")"
                        + "public int f(int number) { return number; } }");
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        int result =
                compiler.run(
                        null,
                        null,
                        null,
                        "-proc:none",
                        "-cp",
                        System.getProperty("java.class.path"),
                        "-d",
                        folder.toString(),
                        source.toString());
        assertThat(result).isZero();
        try (URLClassLoader loader =
                new URLClassLoader(
                        new URL[] {folder.toUri().toURL()}, getClass().getClassLoader())) {
            assertRefused(loader.loadClass("Nameless"))
                    .hasMessageContaining("compile with -parameters, or take one Map");
        }
    }
}
