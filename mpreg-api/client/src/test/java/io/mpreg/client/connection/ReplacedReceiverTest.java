package io.mpreg.client.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Attachment;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.client.link.Connector;
import io.mpreg.client.link.Link;
import io.mpreg.client.topic.RemoteTopics;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** A bridge may deliver a reply, and the pushes around it, before the request's send returns. */
class ReplacedReceiverTest implements Connector, Link {
    private final ManualThreads threads = new ManualThreads();
    private final Connection connection = new Connection(this, ClientSettings.of("test"), threads);
    private final RemoteTopics topics =
            new RemoteTopics(connection, Codecs.plain(), new RegistrationIds(), 8);
    private final List<String> got = new ArrayList<>();
    private Link.Inbound inbound;
    private boolean pushes;

    @Override
    public CompletionStage<Link> open(Link.Inbound opened) {
        inbound = opened;
        return CompletableFuture.completedFuture(this);
    }

    @Override
    public Attachment attachment() {
        return Attachment.BRIDGED;
    }

    @Override
    public String target() {
        return "test";
    }

    @Override
    public void send(byte[] frame) {
        push("before");
        inbound.frame(
                Json.write(
                        Map.of(
                                "op",
                                "ok",
                                "id",
                                Fields.of(Json.parse(frame)).text("id"),
                                "subscription",
                                "s",
                                "replayed",
                                0)));
        push("after");
    }

    private void push(String topic) {
        if (pushes) {
            topics.message(
                    Fields.of(
                            Json.parse(
                                    Json.write(
                                            Map.of(
                                                    "subscription",
                                                    "s",
                                                    "topic",
                                                    topic,
                                                    "messageId",
                                                    new Ulid(1, 1).toString(),
                                                    "timestamp",
                                                    "2026-01-01T00:00:00Z",
                                                    "payload",
                                                    1)))));
        }
    }

    @Override
    public void close() {}

    @Test
    void theReplyDividesTheMessagesOfTwoSubscriptions() {
        connection.start(PushHandler.NONE);
        subscribe("former");
        pushes = true;
        subscribe("next");
        threads.pass(Duration.ofSeconds(1));
        assertThat(got).containsExactly("former before", "next after");
    }

    private void subscribe(String name) {
        topics.subscribe(
                SubscriptionSpec.of("#").id("s"),
                Payload.class,
                message -> got.add(name + " " + message.topic()));
    }
}
