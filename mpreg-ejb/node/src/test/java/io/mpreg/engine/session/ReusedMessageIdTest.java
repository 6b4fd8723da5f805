package io.mpreg.engine.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.topic.Publication;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.session.spi.Dialect;
import io.mpreg.engine.transport.spi.Channel;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import io.mpreg.wire.bin.MessageType;
import io.mpreg.wire.bin.StringCache;
import io.mpreg.wire.json.Json;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Different publications with the same message id are never joined into one push. */
class ReusedMessageIdTest {

    private final SessionNode node = new SessionNode();
    private final List<String> received = new ArrayList<>();

    @Test
    void eachSubscriptionGetsItsOwnPublication() {
        Session session = node.sessions.open(Caller.local("test"), new Client(), Dialect.BINARY);
        BinaryWriter out = new BinaryWriter();
        List<String> topics = List.of("a", "b");
        for (String topic : topics) {
            out.json(
                    Json.write(
                            WireClient.request(
                                    topic,
                                    "subscribe",
                                    "subscription",
                                    topic,
                                    "patterns",
                                    List.of(topic),
                                    "joined",
                                    true)));
        }
        session.frame(out.toBytes());
        node.settle();

        Ulid id = new Ulid(1, 1);
        session.together(
                () -> {
                    for (String topic : topics) {
                        node.localTopics()
                                .publish(Publication.on(topic).payload(Payload.NULL).messageId(id));
                    }
                });
        node.settle();

        assertThat(received).containsExactly("a got a", "b got b");
    }

    private final class Client implements Channel {
        @Override
        public void send(byte[] frame, Sent sent) {
            BinaryReader in = new BinaryReader(frame, new StringCache());
            for (int type = in.next(); type >= 0; type = in.next()) {
                if (type == MessageType.MESSAGE) {
                    add(ReceivedPush.read(in, type).get(0));
                } else if (type != MessageType.JSON) {
                    ReceivedPush.read(in, type).forEach(this::add);
                }
            }
            sent.sent();
        }

        private void add(ReceivedPush push) {
            received.add(push.subscription() + " got " + push.message().topic());
        }

        @Override
        public void close(int code, String reason) {
            received.add("closed: " + reason);
        }
    }
}
