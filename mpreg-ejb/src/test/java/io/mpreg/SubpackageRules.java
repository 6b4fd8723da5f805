package io.mpreg;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.junit.ArchTest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The direction of dependencies inside each system of the engine, and its entry points. Code
 * outside a system uses only its top package and its {@code spi}.
 */
class SubpackageRules {

    private static final String ENGINE = "io.mpreg.engine.";

    /** The subpackages of each system. Each one may use only those after it. */
    private static final Map<String, String> LAYERS =
            Map.ofEntries(
                    Map.entry("admin", "resource diagnosis backup inquiry spi"),
                    Map.entry(
                            "cache",
                            "member cluster cluster.protocol operation region store structure spi"),
                    Map.entry("cluster", "catalog link spi"),
                    Map.entry("consensus", "raft microraft log spi"),
                    Map.entry("definitions", "spi"),
                    Map.entry(
                            "federation",
                            "carrier durable relay link rule graph core protocol spi"),
                    Map.entry("journal", "stream maintenance recovery log segment disk spi"),
                    Map.entry(
                            "pubsub",
                            "cluster cluster.protocol publish persistent durable deliver buffer event backlog store spi"),
                    Map.entry(
                            "queue",
                            "repair backup cluster cluster.move cluster.consume cluster.send"
                                    + " cluster.directory v050 host replica definition live stream state"
                                    + " capacity store spi.client spi"),
                    Map.entry("registry", "member voter local state spi"),
                    Map.entry(
                            "rpc",
                            "cluster search remote v050 trigger durable workflow peer archive fit history collect run await provider graph spi"),
                    Map.entry("session", "admin cache lock poll queue rpc topic core spi"),
                    Map.entry("topic", "table"),
                    Map.entry("transport", "spi"));

    /** Implementations of a port, each with the one outside package that constructs it. */
    private static final Map<String, String> ADAPTERS =
            Map.of("queue.store", "system", "pubsub.store", "system", "topic.table", "route");

    /** Subpackages that other systems build on, each with the packages that may use it. */
    private static final Map<String, List<String>> SHARED =
            Map.of(
                    "journal.stream",
                    List.of("queue.store", "queue.replica", "consensus.."),
                    "queue.backup",
                    List.of("admin.backup"),
                    "topic.table",
                    List.of("rpc.collect"));

    @ArchTest
    static void aSubpackageIsUsedOnlyFromAbove(JavaClasses all) {
        LAYERS.forEach(
                (system, layers) -> {
                    List<String> above = new ArrayList<>(List.of(ENGINE + system));
                    for (String layer : layers.split(" ")) {
                        String name = system + "." + layer;
                        above.add(ENGINE + name);
                        List<String> users = new ArrayList<>(above);
                        users.add(
                                layer.startsWith("spi")
                                        ? "io.mpreg.."
                                        : ENGINE + ADAPTERS.getOrDefault(name, name));
                        SHARED.getOrDefault(name, List.of())
                                .forEach(user -> users.add(ENGINE + user));
                        classes()
                                .that()
                                .resideInAPackage(ENGINE + name)
                                .should()
                                .onlyHaveDependentClassesThat()
                                .resideInAnyPackage(users.toArray(String[]::new))
                                .check(all);
                    }
                });
    }

    @ArchTest
    static void everySubpackageHasItsPlaceInTheLayers(JavaClasses all) {
        all.stream()
                .map(JavaClass::getPackageName)
                .distinct()
                .filter(name -> name.startsWith(ENGINE))
                .map(name -> name.substring(ENGINE.length()).split("\\.", 2))
                .filter(parts -> parts.length == 2)
                .forEach(
                        parts ->
                                assertThat(LAYERS.getOrDefault(parts[0], "").split(" "))
                                        .as(parts[0])
                                        .contains(parts[1]));
    }
}
