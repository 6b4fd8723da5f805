package io.mpreg.engine.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Headers;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Gate;
import io.mpreg.engine.gate.GateSettings;
import io.mpreg.engine.session.spi.Dialect;
import io.mpreg.engine.transport.spi.Channel;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import io.mpreg.wire.bin.MessageType;
import io.mpreg.wire.bin.PublishCodec;
import io.mpreg.wire.bin.StringCache;
import io.mpreg.wire.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An unreadable request is refused by its id, and the rest of its frame is handled. */
class UnreadableRequestTest {

    private static final int DEEP = 65;

    private final SessionNode node = new SessionNode();

    private static String publish(String id, String payload) {
        return "{\"op\":\"publish\",\"topic\":\"a\",\"payload\":"
                + payload
                + ",\"id\":\""
                + id
                + "\"}";
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[["
                        + "]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]]",
                "1e1000000000",
                "{oops}",
                "\"\\x, ]\"",
                "01"
            })
    void ofABatchIsRefusedAlone(String payload) {
        WireClient client = node.connect();
        client.raw(
                "["
                        + publish("1", "1")
                        + ", "
                        + publish("2", payload)
                        + ","
                        + publish("3", "3")
                        + "]");
        assertThat(client.replyTo("1")).containsEntry("op", "ok");
        assertThat(client.replyTo("3")).containsEntry("op", "ok");
        Map<String, Object> refused = client.replyTo("2");
        assertThat(refused).containsEntry("code", "MPREG-1400");
        assertThat((Map<?, ?>) refused.get("details"))
                .extracting("field", "op")
                .containsExactly("payload", "publish");
    }

    @Test
    void aloneIsRefusedByItsIdAndDoesNotEndTheSession() {
        WireClient client = node.connect();
        for (int i = 0; i < 40; i++) {
            client.raw(publish("x" + i, "[".repeat(DEEP) + "]".repeat(DEEP)));
            assertThat(client.replyTo("x" + i)).containsEntry("code", "MPREG-1400");
        }
        assertThat(client.closeCode).isZero();
    }

    @Test
    void refusesInvalidUtf8() {
        WireClient client = node.connect();
        client.session.frame(publish("1", "\"\u00ff\"").getBytes(StandardCharsets.ISO_8859_1));
        assertThat(client.replyTo("1").get("message")).asString().contains("UTF-8");
    }

    @Test
    void namesTheFieldThatExceedsALimit() {
        WireClient client = node.connect();
        Map<String, String> many = new HashMap<>();
        for (int i = 0; i <= 1000; i++) {
            many.put("h" + i, "");
        }
        String id = "x".repeat(257);
        for (String op : List.of("publish", "queue.send")) {
            assertRefused(client.reply(op, "topic", "a", "queue", "q", "headers", many), "headers");
            assertRefused(
                    client.reply(
                            op,
                            "topic",
                            "a",
                            "queue",
                            "q",
                            "headers",
                            Map.of("h", "x".repeat(200_000))),
                    "headers");
            assertRefused(
                    client.reply(op, "topic", "a", "queue", "q", "correlationId", id),
                    "correlationId");
            assertRefused(
                    client.reply(
                            op, "topic", "a", "queue", "q", "headers", Map.of("correlationId", id)),
                    "correlationId");
        }
        assertRefused(
                client.reply("subscribe", "patterns", List.of("a"), "subscription", id),
                "subscription");
    }

    @Test
    void refusesHalfACharacterOfAnApplicationInTheServer() {
        TopicClient topics =
                node.exchange.client(
                        new ClientContext(
                                Caller.local("test"),
                                new PayloadCodec(),
                                new Gate(GateSettings.defaults()),
                                Runnable::run));
        Publication publication = Publication.on("a").header("h", "\ud83d");
        assertThatThrownBy(() -> topics.publish(publication))
                .isInstanceOf(MpregRequestException.class)
                .hasMessageContaining("'h' has half a character");
    }

    private static void assertRefused(Map<String, Object> reply, String field) {
        assertThat(reply).containsEntry("code", "MPREG-1400");
        assertThat(((Map<?, ?>) reply.get("details")).get("field")).isEqualTo(field);
    }

    @Test
    void inCompactFormIsRefusedAlone() {
        List<Map<?, ?>> refused = new ArrayList<>();
        List<Long> published = new ArrayList<>();
        Channel wire =
                new Channel() {
                    @Override
                    public void send(byte[] frame, Sent sent) {
                        BinaryReader in = new BinaryReader(frame, new StringCache());
                        int type;
                        while ((type = in.next()) >= 0) {
                            switch (type) {
                                case MessageType.JSON ->
                                        refused.add((Map<?, ?>) Json.parse(in.rest()));
                                case MessageType.PUBLISHED -> published.add(in.number());
                                default -> {
                                    PublishCodec.ReceiptRange run = PublishCodec.receipts(in);
                                    for (int i = 0; i < run.count(); i++) {
                                        published.add(run.id() + i);
                                    }
                                }
                            }
                        }
                        sent.sent();
                    }

                    @Override
                    public void close(int code, String reason) {
                        throw new AssertionError(reason);
                    }
                };
        Session session =
                node.sessions.open(
                        new Caller("test", "", Set.of(), Caller.Origin.REMOTE),
                        node.checked(wire),
                        Dialect.BINARY);
        List<String> topics = new ArrayList<>();
        WireClient listener = node.connect();
        listener.ok("subscribe", "patterns", List.of("#"));
        BinaryWriter out = new BinaryWriter();
        out.refers(true);
        // Later messages refer to the broken one's topic and headers.
        for (int i = 1; i <= 4; i++) {
            Payload payload = Payload.json(i == 2 ? "{oops" : "" + i);
            Publication publication = Publication.on(i == 1 ? "a" : "b").payload(payload);
            PublishCodec.publish(out, i, publication.headers(Headers.of("k", "v")));
        }
        session.frame(out.toBytes());
        listener.pushes("message").forEach(push -> topics.add((String) push.get("topic")));
        assertThat(published).containsExactlyInAnyOrder(1L, 3L, 4L);
        assertThat(refused).hasSize(1);
        assertThat(refused.get(0).get("id")).isEqualTo("2");
        assertThat(topics).containsExactly("a", "b", "b");
    }
}
