package example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.test.MpregClusterTest;
import io.mpreg.test.MpregTest;
import io.mpreg.test.TestCluster;
import io.mpreg.test.TestNode;
import jakarta.inject.Singleton;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** JUnit reports a test as failed if an assertion fails inside one of its consumers. */
class FailingConsumerTest {
    private static final String LAUNCHED = "example.launched";

    @Singleton
    static class Strict {
        @MpregConsumer(queue = "numbers")
        void take(int number) {
            assertThat(number).as("the consumer's check").isEven();
        }
    }

    /** The tests that must fail. They run only when launched from here. */
    abstract static class Example {
        static boolean isLaunched(ExtensionContext test) {
            return test.getConfigurationParameter(LAUNCHED).isPresent();
        }
    }

    @MpregTest(beans = Strict.class)
    @EnabledIf("isLaunched")
    static class OnANode extends Example {
        @Test
        void sends(MpregClient mpreg, TestNode node) {
            mpreg.queues().send("numbers", 1);
            node.settle();
        }
    }

    @MpregClusterTest(beans = Strict.class)
    @EnabledIf("isLaunched")
    static class OnACluster extends Example {
        @Test
        void sends(MpregClient mpreg, TestCluster cluster) {
            mpreg.queues().send("numbers", 1);
            cluster.settle();
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {OnANode.class, OnACluster.class})
    void theTestFailsWithTheConsumersFailure(Class<?> example) {
        SummaryGeneratingListener results = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectClass(example))
                                .configurationParameter(LAUNCHED, "true")
                                .build(),
                        results);
        assertThat(results.getSummary().getFailures()).hasSize(1);
        assertThat(results.getSummary().getFailures().get(0).getException())
                .hasStackTraceContaining("the consumer's check");
    }
}
