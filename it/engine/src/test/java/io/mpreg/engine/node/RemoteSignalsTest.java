package io.mpreg.engine.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.Ulid;
import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.workflow.Retry;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The signals of receivers behind a connection. */
class RemoteSignalsTest {
    @ParameterizedTest
    @ValueSource(strings = {"consumer", "subscriber", "function"})
    void aMessageThatComesTwiceSignalsOnce(String receiver, @TempDir Path data) {
        try (ThreadedNode lab = new ThreadedNode(data)) {
            MpregClient client =
                    lab.client(
                            "shop",
                            Codecs.inEdition(
                                    new ApplicationCodec.Unbound(Codecs.plain()),
                                    Edition.of("0.5")),
                            (Consumer<byte[]> inbound) -> lab.node.connect("shop", inbound));
            RpcClient rpc = client.rpc();
            rpc.submit(
                    RpcRequest.of(Command.of("paid", "mpreg.echo", Ref.signal("paid")))
                            .requestId("w"));
            List<Boolean> answers = new CopyOnWriteArrayList<>();
            BooleanSupplier pay = () -> answers.add(rpc.signal("w", "paid", 1));

            switch (receiver) {
                case "consumer" -> {
                    client.queues().create(QueueSpec.named("in"));
                    client.queues().send("in", 1);
                    client.queues()
                            .consume(
                                    ConsumerSpec.of("in"),
                                    Integer.class,
                                    delivery -> {
                                        if (pay.getAsBoolean() && answers.size() == 1) {
                                            delivery.nack(Refusal.release());
                                        }
                                    });
                }
                case "subscriber" -> {
                    client.topics()
                            .subscribe(
                                    "in",
                                    Integer.class,
                                    message -> answers.add(rpc.signal("w", "paid", 1)));
                    Publication twice =
                            Publication.on("in")
                                    .payload(1)
                                    .messageId(new Ulid(System.currentTimeMillis() << 16, 1));
                    List.of(twice, twice).forEach(client.topics()::publish);
                }
                default -> {
                    rpc.register(
                            FunctionSpec.named("pay"),
                            call -> {
                                if (pay.getAsBoolean() && answers.size() == 1) {
                                    throw new IllegalStateException("once");
                                }
                                return true;
                            });
                    rpc.submit(RpcRequest.of(Command.of("pay", "pay").retry(Retry.attempts(2))));
                }
            }

            Awaitility.await().until(() -> answers.size() == 2);
            assertThat(answers).containsOnly(true);
        }
    }
}
