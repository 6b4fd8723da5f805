package io.mpreg.engine.registry;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each {@link StoredThing} through each event in the life of node a, with one and three replicas.
 */
@Tag("slow")
class StoredThingsTest {

    private static final String[] NODES = {"a", "b", "c"};

    private static Stream<Arguments> columns() {
        Map<String, Consumer<RegistrySteps>> events = new LinkedHashMap<>();
        events.put("restart", lab -> absence(lab, 0));
        events.put("away for longer than replace-after", lab -> absence(lab, 60_000));
        events.put("stop with hand-over", lab -> lab.leave("a"));
        events.put("drain and forget", StoredThingsTest::retire);
        for (int millis : new int[] {4, 8, 12, 16, 24, 32, 48}) {
            for (String victims : List.of("a", "bc")) {
                events.put(
                        victims + " killed " + millis + " ms into the stop",
                        lab -> killInStop(lab, victims.split(""), millis));
            }
        }
        events.put(
                "all lose their power",
                lab -> {
                    lab.cutPower(NODES);
                    lab.start(NODES);
                });

        // These destroy the only copy of a thing without replicas.
        Map<String, Consumer<RegistrySteps>> losses = new LinkedHashMap<>();
        losses.put(
                "lost disk",
                lab -> {
                    lab.cutPower("a");
                    lab.wipe("a");
                    lab.start("a");
                });
        losses.put("lost for good", StoredThingsTest::forget);
        return Stream.of(
                        cells(events, "1"),
                        cells(events, "3"),
                        cells(losses, "3"),
                        cells(losses, "auto"))
                .flatMap(Function.identity());
    }

    private static Stream<Arguments> cells(
            Map<String, Consumer<RegistrySteps>> events, String replicas) {
        return events.entrySet().stream()
                .map(event -> Arguments.of(Named.of(event.getKey(), event.getValue()), replicas));
    }

    private static void absence(RegistrySteps lab, long millis) {
        lab.cutPower("a");
        lab.pass(millis);
        lab.start("a");
    }

    private static void retire(RegistrySteps lab) {
        lab.node("a").departure().drain();
        lab.pass(20_000);
        forget(lab);
    }

    private static void forget(RegistrySteps lab) {
        lab.cutPower("a");
        lab.pass(10_000);
        lab.repair("b").forget("a");
    }

    /* The victims hear nothing more from that moment on, and then lose their power. */
    private static void killInStop(RegistrySteps lab, String[] victims, int millis) {
        lab.network()
                .time()
                .schedule(
                        Duration.ofMillis(millis),
                        () -> Stream.of(victims).forEach(lab.network()::isolate));
        lab.node("a").prepareToLeave();
        lab.pass(millis);
        String[] stopped =
                Stream.concat(Stream.of("a"), Stream.of(victims)).distinct().toArray(String[]::new);
        lab.cutPower(stopped);
        lab.network().heal();
        lab.start(stopped);
    }

    @ParameterizedTest(name = "{0}, {1} replicas")
    @MethodSource("columns")
    void itIsThereOnceInOrderAndWithItsState(Consumer<RegistrySteps> event, String replicas) {
        try (RegistrySteps lab =
                new RegistrySteps(
                                1,
                                "mpreg.queue.replicas",
                                replicas,
                                "mpreg.queue.replace-after",
                                "40s",
                                "mpreg.transport.secured",
                                "true")
                        .form(NODES)) {
            Stream.of(StoredThing.values()).forEach(thing -> thing.store(lab));
            lab.pass(2_000);

            event.accept(lab);
            lab.pass(15_000);

            assertAll(
                    Stream.of(StoredThing.values())
                            .map(
                                    thing ->
                                            () ->
                                                    assertDoesNotThrow(
                                                            () -> thing.check(lab), thing.name())));
        }
    }
}
