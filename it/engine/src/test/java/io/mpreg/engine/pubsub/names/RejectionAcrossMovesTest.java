package io.mpreg.engine.pubsub.names;

import static io.mpreg.engine.pubsub.names.NameSteps.NAME;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Payload;
import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.edition.Edition;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.pubsub.Exchange;
import io.mpreg.engine.pubsub.spi.BatchedListener;
import io.mpreg.engine.pubsub.spi.MessageBatch;
import io.mpreg.wire.topic.Rejection;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No message passes a rejected one, whenever the name's queue moves. */
@Tag("slow")
class RejectionAcrossMovesTest {
    private static final Caller CLIENT = new Caller("test", "", Set.of(), Caller.Origin.REMOTE);
    private static final Rejection NOT_YET = new Rejection("not yet", false, Optional.empty());

    private record Pushed(int number, long mark) {}

    /** A client of the protocol, which handles its messages when the test says so. */
    private static final class Client implements BatchedListener {
        private final Queue<Pushed> pushed = new ArrayDeque<>();
        private final Exchange exchange;
        private long skipThrough;

        Client(Exchange exchange) {
            this.exchange = exchange;
        }

        @Override
        public void onMessages(MessageBatch batch) {
            for (int i = 0; i < batch.count(); i++) {
                pushed.add(
                        new Pushed(Integer.parseInt(batch.get(i).payload().text()), batch.mark(i)));
            }
        }

        @Override
        public boolean acknowledges() {
            return true;
        }

        @Override
        public boolean retries() {
            return true;
        }

        void rejectFirst() {
            skipThrough = exchange.reject(CLIENT, "n", pushed.remove().mark, NOT_YET);
        }

        List<Integer> handleAll() {
            List<Pushed> valid = pushed.stream().filter(one -> one.mark > skipThrough).toList();
            pushed.clear();
            valid.forEach(one -> exchange.acknowledge(CLIENT, "n", one.mark));
            return valid.stream().map(Pushed::number).toList();
        }
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void aClientKeepsItsOrder(boolean replicated, boolean movesFirst) {
        try (NameSteps lab = replicated ? NameSteps.replicated() : NameSteps.ofThree()) {
            lab.define("a", NAME);
            String node = replicated ? lab.other(lab.owner()) : lab.owner();
            Client client = new Client(lab.node(node).exchange());
            lab.remoteClient(node).topics().subscribe(NAME, Payload.class, client);
            // The first hand-over takes the queue from the client's own node.
            for (int round = 0; round < (replicated ? 1 : 2); round++) {
                lab.confirm(node, 0, 5);
                String owner = lab.owner();
                if (movesFirst) {
                    move(lab, owner, replicated);
                    client.rejectFirst();
                } else {
                    client.rejectFirst();
                    move(lab, owner, replicated);
                }
                lab.pass(3_000);
                assertThat(client.handleAll()).containsExactly(0, 1, 2, 3, 4);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"false, 0", "true, 0", "true, 100"})
    void aListenerOnAnotherNodeKeepsItsOrder(boolean replicated, int millisAfterFailure) {
        try (NameSteps lab = replicated ? NameSteps.replicated() : NameSteps.ofThree()) {
            lab.node("a")
                    .client("shop", Codecs.plain())
                    .topics()
                    .subscribe(NAME.shared(true), Integer.class, message -> {})
                    .close();
            lab.confirm("a", 0, 5);
            List<Integer> got = new ArrayList<>();
            String owner = lab.owner();
            lab.node(lab.other(owner))
                    .client(
                            "shop",
                            Codecs.inEdition(
                                    new ApplicationCodec.Unbound(Codecs.plain()),
                                    Edition.of("0.5")))
                    .topics()
                    .<Integer>subscribe(
                            NAME.shared(true),
                            Integer.class,
                            message -> {
                                got.add(message.body());
                                if (got.size() == 1) {
                                    throw new IllegalStateException("not yet");
                                }
                            });
            for (int i = 0; i < 10_000 && got.isEmpty(); i++) {
                lab.advance(Duration.ofNanos(50_000));
            }
            lab.pass(millisAfterFailure);
            move(lab, owner, replicated);
            lab.pass(3_000);
            assertThat(got).containsExactly(0, 0, 1, 2, 3, 4);
        }
    }

    private static void move(NameSteps lab, String owner, boolean crashes) {
        if (crashes) {
            lab.kill(owner);
        } else {
            lab.node(owner).queues().ownership().handOver();
            lab.node(owner).queues().ownership().stay();
        }
        lab.pass(5_000);
        assertThat(lab.owner()).isNotEqualTo(owner);
    }
}
