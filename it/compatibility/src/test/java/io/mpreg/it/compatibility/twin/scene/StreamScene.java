package io.mpreg.it.compatibility.twin.scene;

import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.stream.MpregStream;
import io.mpreg.api.stream.StreamPage;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.it.compatibility.twin.program.Desk;
import io.mpreg.it.compatibility.twin.program.Dice;
import io.mpreg.it.compatibility.twin.program.Job;
import io.mpreg.it.compatibility.twin.program.Scene;
import io.mpreg.it.compatibility.twin.program.Script;
import io.mpreg.it.compatibility.twin.program.Setup;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;

/** A stream with an annotated reader: offsets, reads and seeks. */
public final class StreamScene implements Scene {
    private static final String STREAM = "log";

    @ApplicationScoped
    static class Reader {
        @Inject Desk desk;

        @MpregConsumer(queue = STREAM, group = "reader", maxRetries = 2)
        @MpregStream(retainTime = "7d", from = "FIRST")
        void read(Delivery<Job> delivery) throws Exception {
            desk.work("reader at " + delivery.offset().orElseThrow(), delivery.body());
        }
    }

    /** A reader of a stream that another application is to create. */
    @ApplicationScoped
    static class Guest {
        @Inject Desk desk;

        @MpregConsumer(queue = "foreign", group = "guest")
        @MpregStream(from = "FIRST")
        void read(String text) {
            desk.note("reader of the foreign stream", text);
        }
    }

    @Override
    public void write(Script script) {
        Dice dice = script.dice();
        script.deploy(Reader.class);
        int number = 0;
        for (int round : script.rounds(2, 6)) {
            Sends.send(
                    script,
                    round,
                    STREAM,
                    List.of(Sends.plain(Job.choose(dice, "s" + ++number, 30))));
        }
        if (dice.chance(40)) {
            StreamPosition position = dice.oneOf(StreamPosition.FIRST, StreamPosition.offset(1));
            script.step(
                    Setup.LAST_ROUND,
                    "seek " + position,
                    server -> server.mpreg().queues().seek(STREAM, "reader", position));
        }
        if (script.setup().isCalm() && dice.chance(25)) {
            script.deploy(Guest.class);
            script.step(
                    1,
                    "send to the foreign stream before it exists",
                    server -> server.mpreg().queues().send("foreign", "early").duplicate());
            QueueSpec foreign = QueueSpec.builder("foreign").retainTime(Duration.ofDays(1)).build();
            script.step(
                    2,
                    "create the foreign stream",
                    server -> server.mpreg().queues().create(foreign));
        }
        int from = dice.between(0, 3);
        script.step(
                Script.END,
                "read 3 of " + STREAM + " from " + from,
                server -> {
                    StreamPage page =
                            server.mpreg().queues().read(STREAM, StreamPosition.offset(from), 3);
                    return page.messages().stream()
                                    .map(one -> one.offset() + " " + Sends.id(one.payload()))
                                    .toList()
                            + " next="
                            + page.next()
                            + " adjusted="
                            + page.adjusted();
                });
        Sends.inspect(script, Script.END, STREAM);
    }
}
