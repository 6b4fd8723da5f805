package io.mpreg.api.cdi;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.cdi.fake.MemoryNode;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.spi.NodeRegistry;
import io.mpreg.api.topic.MpregSubscribe;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import java.lang.annotation.Annotation;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An annotation instance that was compiled before a member existed threw AbstractMethodError. */
class EarlierLiteralTest {

    @Dependent
    public static class Subject {
        public void hear(String text) {}
    }

    /** Puts an annotation on the subject. */
    public static class Annotator implements Extension {
        private Annotation annotation;

        void annotate(@Observes ProcessAnnotatedType<Subject> type) {
            type.configureAnnotatedType().methods().forEach(method -> method.add(annotation));
        }
    }

    @Test
    void missingMembersGiveTheirDefaults(@TempDir Path folder) throws Exception {
        Path api =
                Files.writeString(
                        folder.resolve("MpregSubscribe.java"),
                        "package io.mpreg.api.topic; public @interface MpregSubscribe { String[] value(); }");
        Path literal =
                Files.writeString(
                        folder.resolve("Old.java"),
                        """
    import io.mpreg.api.topic.MpregSubscribe;
    public class Old implements MpregSubscribe {
        public String[] value() { return new String[] {"a"}; }
        public Class<MpregSubscribe> annotationType() { return MpregSubscribe.class; }
    }
    """);
        assertThat(
                        ToolProvider.getSystemJavaCompiler()
                                .run(
                                        null,
                                        null,
                                        null,
                                        "-proc:none",
                                        "-cp",
                                        folder.toString(),
                                        api.toString(),
                                        literal.toString()))
                .isZero();
        MemoryNode node = new MemoryNode("n");
        NodeRegistry.publish(node);
        try (URLClassLoader loader =
                new URLClassLoader(
                        new URL[] {folder.toUri().toURL()}, getClass().getClassLoader())) {
            Annotator annotator = new Annotator();
            annotator.annotation =
                    loader.loadClass("Old")
                            .asSubclass(Annotation.class)
                            .getConstructor()
                            .newInstance();
            try (SeContainer container =
                    SeContainerInitializer.newInstance()
                            .disableDiscovery()
                            .addExtensions(new MpregExtension(), annotator)
                            .addBeanClasses(Subject.class)
                            .initialize()) {
                assertThat(container.isRunning()).isTrue();
                node.awaitRegistration();
            }
        } finally {
            NodeRegistry.withdraw(node);
        }
    }

    /**
     * {@code AnnotationLiteral.hashCode} calls every member, and containers call it before MPREG
     * sees the instance. New options belong in a new annotation.
     */
    @Test
    void releasedAnnotationsGetNoFurtherMembers() {
        assertThat(MpregSubscribe.class.getDeclaredMethods()).hasSize(4);
        assertThat(MpregFunction.class.getDeclaredMethods()).hasSize(11);
        assertThat(MpregConsumer.class.getDeclaredMethods()).hasSize(10);
    }
}
