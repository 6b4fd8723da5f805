package io.mpreg.jcache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.mpreg.jcache.cache.MpregJCache;
import io.mpreg.jcache.entry.MpregEntry;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import javax.cache.Caching;
import org.jsr107.tck.CacheTest;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.runner.Description;
import org.junit.runner.JUnitCore;
import org.junit.runner.notification.Failure;
import org.junit.runner.notification.RunListener;

/** The tests of the JCache TCK but those of the annotations, against a node in this process. */
@Tag("slow")
class TckTest {
    private static final Map<String, String> PROPERTIES =
            Map.of(
                    "org.jsr107.tck.support.server.address", "127.0.0.1",
                    "javax.cache.CacheManager", MpregCacheManager.class.getName(),
                    "javax.cache.Cache", MpregJCache.class.getName(),
                    "javax.cache.Cache.Entry", MpregEntry.class.getName());

    private final Map<Description, List<Throwable>> failures = new LinkedHashMap<>();
    private final Set<Description> excluded = new HashSet<>();
    private Description running;

    @TestFactory
    Stream<DynamicTest> theProviderPasses() throws Exception {
        PROPERTIES.forEach(System::setProperty);
        RealNode node = new RealNode().publish();
        // The TCK reports a test that it leaves out as passed, and only its log tells.
        try (node;
                LogLines log = new LogLines("org.jsr107", this::logged)) {
            JUnitCore junit = new JUnitCore();
            junit.addListener(new Results());
            junit.run(suites());
            Caching.getCachingProvider().close();
            assertThat(log.lines()).isNotEmpty();
        } finally {
            PROPERTIES.keySet().forEach(System::clearProperty);
        }
        return Stream.concat(
                failures.keySet().stream().map(this::result),
                Stream.of(
                        DynamicTest.dynamicTest(
                                "only the optional feature is left out", this::checkCounts)));
    }

    private void logged(String line) {
        if (line.contains("EXCLUDING TEST")) {
            excluded.add(running);
        }
    }

    private DynamicTest result(Description test) {
        return DynamicTest.dynamicTest(
                test.getDisplayName(),
                () -> {
                    assumeFalse(excluded.contains(test), "the TCK leaves it out");
                    if (!failures.get(test).isEmpty()) {
                        throw new AssertionError(test.getDisplayName(), failures.get(test).get(0));
                    }
                });
    }

    private void checkCounts() {
        assertThat(failures).hasSize(479);
        assertThat(excluded)
                .hasSize(13)
                .allMatch(
                        test -> test.getDisplayName().matches("dummyTest.*|.*StoreByReference.*"));
    }

    private static Class<?>[] suites() throws Exception {
        List<Class<?>> suites = new ArrayList<>();
        Path jar =
                Path.of(
                        CacheTest.class
                                .getProtectionDomain()
                                .getCodeSource()
                                .getLocation()
                                .toURI());
        try (JarFile tests = new JarFile(jar.toFile())) {
            for (String name : tests.stream().map(JarEntry::getName).sorted().toList()) {
                if (name.endsWith("Test.class") && !name.contains("/annotation/")) {
                    suites.add(Class.forName(name.replace(".class", "").replace('/', '.')));
                }
            }
        }
        return suites.toArray(Class<?>[]::new);
    }

    private final class Results extends RunListener {
        @Override
        public void testStarted(Description test) {
            running = test;
            failures.put(test, new ArrayList<>());
        }

        @Override
        public void testFailure(Failure failure) {
            failures.computeIfAbsent(failure.getDescription(), test -> new ArrayList<>())
                    .add(failure.getException());
        }

        @Override
        public void testAssumptionFailure(Failure failure) {
            excluded.add(failure.getDescription());
        }

        @Override
        public void testIgnored(Description test) {
            excluded.add(test);
        }
    }
}
