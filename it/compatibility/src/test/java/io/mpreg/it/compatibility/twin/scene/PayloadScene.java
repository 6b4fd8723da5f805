package io.mpreg.it.compatibility.twin.scene;

import io.mpreg.api.MpregClient;
import io.mpreg.api.jta.TransactionMode;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.it.compatibility.twin.program.Dice;
import io.mpreg.it.compatibility.twin.program.Scene;
import io.mpreg.it.compatibility.twin.program.Script;
import io.mpreg.it.compatibility.twin.program.Server;
import java.lang.reflect.Constructor;
import java.math.BigDecimal;
import java.net.URL;
import java.net.URLClassLoader;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/** Values of many types, as they are written, and as their own type or another reads them. */
public final class PayloadScene implements Scene {
    private static final String QUEUE = "values";

    public sealed interface Shape {}

    public record Circle(double radius) implements Shape {}

    public record Drawing(String name, List<Shape> shapes, Optional<Currency> currency) {}

    public record Amounts(BigDecimal exact, long large, float rough, byte[] bytes) {
        @Override
        public String toString() {
            return List.of(String.valueOf(exact), large, rough, Arrays.toString(bytes)).toString();
        }
    }

    public record Dates(Instant instant, LocalDate day, Duration duration, DayOfWeek weekday) {}

    /** A bean with an initial value. */
    public static class Note {
        public String text = "initial";
        public int size;

        @Override
        public String toString() {
            return text + " " + size;
        }
    }

    private static List<Object> values() {
        Note cleared = new Note();
        cleared.text = null;
        return List.of(
                "é \"quoted\" 😀",
                "17",
                Long.MAX_VALUE,
                0.1,
                true,
                new UUID(1, 2),
                List.of(1, 2),
                List.of("one"),
                new TreeMap<>(Map.of("radius", 2, "text", "t", "name", "n")),
                new Circle(1.5),
                new Drawing("d", List.of(new Circle(2)), Optional.of(Currency.getInstance("EUR"))),
                new Drawing(null, List.of(), Optional.empty()),
                new Amounts(new BigDecimal("1.50"), 1L << 60, 0.1f, new byte[] {1, -2}),
                new Dates(
                        Instant.EPOCH.plusNanos(5),
                        LocalDate.of(2024, 2, 29),
                        Duration.ofMillis(1500),
                        DayOfWeek.MONDAY),
                new Note(),
                cleared);
    }

    @Override
    public void write(Script script) {
        Dice dice = script.dice();
        script.step(
                0,
                "create " + QUEUE,
                server -> server.mpreg().queues().create(QueueSpec.named(QUEUE)));
        for (int left = 8; left > 0; left--) {
            Object value = dice.oneOf(values());
            Class<?> type =
                    dice.oneOf(
                            dice.chance(50)
                                    ? List.of(value.getClass())
                                    : List.<Class<?>>of(
                                            Object.class,
                                            String.class,
                                            Integer.class,
                                            Shape.class,
                                            Note.class,
                                            Drawing.class));
            Class<?> read = List.class.isAssignableFrom(type) ? List.class : type;
            script.step(0, "write " + value, server -> write(server, value));
            script.step(
                    0,
                    "read " + value + " as " + read.getSimpleName(),
                    server -> server.mpreg().rpc().call("mpreg.echo", value).as(read));
        }
        script.step(
                0,
                "write three tickets, whose constructor draws their numbers",
                PayloadScene::tickets);
    }

    private static String write(Server server, Object value) {
        QueueClient queues = server.mpreg().queues();
        queues.purge(QUEUE);
        queues.send(QUEUE, QueueMessage.of(value).transactions(TransactionMode.IGNORE));
        return queues.browse(QUEUE, 1).getFirst().payload().text();
    }

    /* A codec remembers each class for the life of the JVM, so every run needs a new one. */
    private static List<String> tickets(Server server) throws Exception {
        URL[] classes = {Ticket.class.getProtectionDomain().getCodeSource().getLocation()};
        try (var loader =
                new URLClassLoader(classes, MpregClient.class.getClassLoader().getParent())) {
            Constructor<?> ticket = loader.loadClass(Ticket.class.getName()).getConstructor();
            return List.of(
                    write(server, ticket.newInstance()),
                    write(server, ticket.newInstance()),
                    write(server, ticket.newInstance()));
        }
    }
}
