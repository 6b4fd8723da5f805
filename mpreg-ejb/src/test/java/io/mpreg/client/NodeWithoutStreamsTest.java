package io.mpreg.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Attachment;
import io.mpreg.api.Payload;
import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.client.connection.ClientSettings;
import io.mpreg.client.link.Connector;
import io.mpreg.client.link.Link;
import io.mpreg.engine.session.PayloadCodec;
import io.mpreg.wire.json.Json;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** A node of an earlier version ignores fields that it does not know, so the client asks first. */
class NodeWithoutStreamsTest {

    private final List<Object> asked = new CopyOnWriteArrayList<>();

    /** A node that confirms every request. */
    private final class Node implements Connector {
        @Override
        public CompletionStage<Link> open(Link.Inbound to) {
            return CompletableFuture.completedFuture(
                    new Link() {
                        @Override
                        public void send(byte[] frame) {
                            Map<?, ?> request = (Map<?, ?>) Json.parse(frame);
                            asked.add(request.get("op"));
                            to.frame(Json.write(Map.of("op", "ok", "id", request.get("id"))));
                        }

                        @Override
                        public void close() {
                            to.closed("closed");
                        }
                    });
        }

        @Override
        public Attachment attachment() {
            return Attachment.REMOTE;
        }

        @Override
        public String target() {
            return "here";
        }
    }

    @Test
    void theOptionsOfStreamsAreRefusedBeforeTheyAreSent() {
        try (RemoteMpregClient client =
                new ProtocolClient(
                                new Node(),
                                ClientSettings.of("test"),
                                ClientThreads.own(),
                                new ApplicationCodec.Unbound(new PayloadCodec()))
                        .start()) {
            QueueClient queues = client.queues();
            ConsumerSpec spec = ConsumerSpec.of("q");

            assertThatThrownBy(
                            () ->
                                    queues.create(
                                            QueueSpec.builder("q")
                                                    .retainTime(Duration.ofDays(1))
                                                    .build()))
                    .hasMessageStartingWith("retainMs: the node is too old");
            assertThatThrownBy(
                            () -> queues.configure(QueueSpec.builder("q").retainBytes(1).build()))
                    .hasMessageStartingWith("retainBytes: the node is too old");
            assertThatThrownBy(
                            () ->
                                    queues.consume(
                                            spec.from(StreamPosition.FIRST),
                                            Payload.class,
                                            any -> {}))
                    .hasMessageStartingWith("from: the node is too old");
            assertThat(asked).containsOnly("hello", "ping");

            queues.consume(spec.from(StreamPosition.NEXT), Payload.class, any -> {});
            assertThat(asked).contains("queue.consume");
        }
    }
}
