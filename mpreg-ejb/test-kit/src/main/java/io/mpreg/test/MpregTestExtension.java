package io.mpreg.test;

import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregConfigException;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * The JUnit extension that gives each test a fresh {@link TestNode}. It fills the test's
 * {@code @Inject} fields, and parameters whose type is {@link TestNode}, {@link MpregClient} or a
 * bean named in {@link MpregTest}. With {@link MpregClusterTest}, the test gets a {@link
 * TestCluster} and its client instead.
 */
public final class MpregTestExtension
        implements BeforeEachCallback, AfterEachCallback, ParameterResolver {
    private static final ExtensionContext.Namespace STORE =
            ExtensionContext.Namespace.create(MpregTestExtension.class);
    private static final String ASK_A_NODE =
            "each node has its own beans; take a TestCluster parameter, and call node(\"a\").bean(...) or beans(...)";

    private record Setup(List<Class<?>> beans, List<String> config) {}

    @Override
    public void beforeEach(ExtensionContext test) {
        List<Object> injected =
                test.getRequiredTestInstances().getAllInstances().stream()
                        .filter(
                                each ->
                                        !AnnotationSupport.findAnnotatedFields(
                                                        each.getClass(), Inject.class)
                                                .isEmpty())
                        .toList();
        Set<Class<?>> beans = beans(test);
        Optional<MpregClusterTest> cluster = clusterAnnotation(test);
        if (cluster.isPresent()) {
            if (!injected.isEmpty()) {
                throw MpregConfigException.of(
                        List.of("a cluster test cannot have @Inject fields: " + ASK_A_NODE));
            }
            test.getStore(STORE)
                    .put(
                            TestCluster.class,
                            TestCluster.start(
                                    cluster.get().nodes(),
                                    configuration(test),
                                    beans.toArray(Class<?>[]::new)));
            return;
        }
        // As a bean, the test class has its injection points validated and its service proxies
        // made.
        injected.forEach(each -> beans.add(each.getClass()));
        TestNode node = TestNode.start(configuration(test), beans.toArray(Class<?>[]::new));
        test.getStore(STORE).put(TestNode.class, node);
        injected.forEach(node::inject);
    }

    @Override
    public void afterEach(ExtensionContext test) {
        TestNode node = test.getStore(STORE).remove(TestNode.class, TestNode.class);
        if (node != null) {
            node.close();
        }
        TestCluster cluster = test.getStore(STORE).remove(TestCluster.class, TestCluster.class);
        if (cluster != null) {
            cluster.close();
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext test) {
        Class<?> type = parameter.getParameter().getType();
        return type == TestNode.class
                || type == TestCluster.class
                || type == MpregClient.class
                || beans(test).contains(type);
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext test) {
        Class<?> type = parameter.getParameter().getType();
        TestCluster cluster = test.getStore(STORE).get(TestCluster.class, TestCluster.class);
        if (cluster != null) {
            if (type != TestCluster.class && type != MpregClient.class) {
                throw new ParameterResolutionException(
                        "a cluster test cannot take a " + type.getSimpleName() + ": " + ASK_A_NODE);
            }
            return type == TestCluster.class ? cluster : cluster.client();
        }
        TestNode node = test.getStore(STORE).get(TestNode.class, TestNode.class);
        if (node == null) {
            throw new ParameterResolutionException(
                    "each test has its own node: take it in a @Test, @BeforeEach or @AfterEach method");
        }
        if (type == TestCluster.class) {
            throw new ParameterResolutionException(
                    "a TestCluster needs @MpregClusterTest on the test or its class");
        }
        if (type == TestNode.class) {
            return node;
        }
        return type == MpregClient.class ? node.client() : node.bean(type);
    }

    private static Set<Class<?>> beans(ExtensionContext test) {
        Set<Class<?>> beans = new LinkedHashSet<>();
        annotations(test).forEach(each -> beans.addAll(each.beans()));
        return beans;
    }

    private static Map<String, String> configuration(ExtensionContext test) {
        Map<String, String> keys = new HashMap<>();
        for (Setup annotation : annotations(test)) {
            for (String line : annotation.config()) {
                String[] parts = line.split("=", 2);
                if (parts.length < 2) {
                    throw MpregConfigException.of(
                            List.of("the test has config '" + line + "', should be key=value"));
                }
                keys.put(parts[0].strip(), parts[1].strip());
            }
        }
        return keys;
    }

    /** Returns the annotations that apply, outermost first. */
    private static List<Setup> annotations(ExtensionContext test) {
        List<Setup> found =
                test.getParent().map(MpregTestExtension::annotations).orElseGet(ArrayList::new);
        AnnotationSupport.findAnnotation(test.getElement(), MpregTest.class)
                .ifPresent(
                        one -> found.add(new Setup(List.of(one.beans()), List.of(one.config()))));
        AnnotationSupport.findAnnotation(test.getElement(), MpregClusterTest.class)
                .ifPresent(
                        one -> found.add(new Setup(List.of(one.beans()), List.of(one.config()))));
        return found;
    }

    private static Optional<MpregClusterTest> clusterAnnotation(ExtensionContext test) {
        return AnnotationSupport.findAnnotation(test.getElement(), MpregClusterTest.class)
                .or(() -> test.getParent().flatMap(MpregTestExtension::clusterAnnotation));
    }
}
