package io.mpreg.engine.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.Delivery;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** The receivers of {@link ReceiverRecorder} go on. Never regenerate an archive. */
@ParameterizedClass
@ValueSource(strings = {"0.5.0/receivers-node", "0.5.0/receivers-cluster"})
@Tag("slow")
class ReleasedReceiversTest extends OpenedArchive {

    ReleasedReceiversTest(String name) {
        super(name);
    }

    @Test
    void aFunctionAndAnInheritedNameGetWhatWasStoredForThem() throws IOException {
        open(SOON);
        MpregClient shop = DataRecorder.newest(nodes, "a", "shop-1.2");
        List<String> audited = new CopyOnWriteArrayList<>();

        nodes.run(() -> shop.rpc().register(ReceiverRecorder.BILL, call -> call.args().get(0)));
        nodes.run(
                () ->
                        shop.topics()
                                .<String>subscribe(
                                        ReceiverRecorder.AUDIT,
                                        String.class,
                                        one -> audited.add(one.body())));
        nodes.idle(Duration.ofSeconds(5));

        assertThat(nodes.waiting("a", "bills")).containsExactly("tea");
        assertThat(audited).containsExactly("sold");
    }

    @Test
    void anOrphanStaysOneAndADeclaredReceiverCanBecomeOne() throws IOException {
        open(SOON);
        assertThat(ReceiverRecorder.orphans(nodes)).containsExactly("dropped");

        ReceiverRecorder.declare(nodes, "shop-1.2");

        assertThat(ReceiverRecorder.orphans(nodes))
                .containsExactlyInAnyOrder("dropped", "declared");
    }

    @Test
    void aDeadLetterHasItsExceptionAndItsQueueItsOwnRetries() throws IOException {
        open(SOON);
        Ulid dead = nodes.call(() -> queues.deadLetters("letters", 9)).get(0).messageId();
        assertThat(
                        nodes.call(() -> queues.deadLetterException("letters", dead))
                                .orElseThrow()
                                .stack())
                .contains("IllegalStateException", "failLetters");

        nodes.run(
                () ->
                        ReceiverRecorder.failLetters(
                                DataRecorder.newest(nodes, "a", "shop").queues()));
        nodes.run(() -> queues.send("letters", "next"));
        nodes.idle(Duration.ofSeconds(20));

        assertThat(nodes.call(() -> queues.deadLetters("letters", 9))).hasSize(2);
    }

    @Test
    void aLargeCursorHasAllItsFailures() throws IOException {
        open(LATER);
        List<Delivery<String>> again = new CopyOnWriteArrayList<>();

        nodes.run(
                () ->
                        queues.<String>consume(
                                ReceiverRecorder.READERS,
                                String.class,
                                one -> {
                                    again.add(one);
                                    one.ack();
                                }));
        nodes.idle(Duration.ofSeconds(10));

        assertThat(again)
                .hasSize(ReceiverRecorder.FAILED_EVENTS)
                .allSatisfy(one -> assertThat(one.attempt()).isEqualTo(2));
    }
}
