package io.mpreg.jms.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.mpreg.jms.RunningNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import junit.framework.Test;
import junit.framework.TestCase;
import junit.framework.TestSuite;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** JORAM's conformance tests of the classic API, each as a dynamic test. */
class JoramTest {

    private static final List<String> SUITES =
            List.of(
                    "connection.ConnectionTest",
                    "connection.TopicConnectionTest",
                    "message.MessageBodyTest",
                    "message.MessageDefaultTest",
                    "message.MessageTypeTest",
                    "message.headers.MessageHeaderTest",
                    "message.properties.JMSXPropertyTest",
                    "message.properties.MessagePropertyConversionTest",
                    "message.properties.MessagePropertyTest",
                    "queue.QueueBrowserTest",
                    "queue.TemporaryQueueTest",
                    "selector.SelectorSyntaxTest",
                    "selector.SelectorTest",
                    "session.QueueSessionTest",
                    "session.SessionTest",
                    "session.TopicSessionTest",
                    "session.UnifiedSessionTest",
                    "topic.TemporaryTopicTest");

    @BeforeAll
    static void start() {
        JoramAdmin.node = RunningNode.start();
    }

    @AfterAll
    static void stop() {
        JoramAdmin.node.close();
    }

    @TestFactory
    @SuppressWarnings("JdkObsolete") // the suite is written for JUnit 3
    List<DynamicTest> theProviderConforms() throws ClassNotFoundException {
        List<DynamicTest> tests = new ArrayList<>();
        for (String name : SUITES) {
            TestSuite suite =
                    new TestSuite(Class.forName("org.objectweb.jtests.jms.conform." + name));
            for (Test test : Collections.list(suite.tests())) {
                TestCase one = (TestCase) test;
                tests.add(dynamicTest(name + "." + one.getName(), one::runBare));
            }
        }
        assertThat(tests).hasSize(196);
        return tests;
    }
}
