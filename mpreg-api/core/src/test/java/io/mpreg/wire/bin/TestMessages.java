package io.mpreg.wire.bin;

import io.mpreg.api.Headers;
import io.mpreg.api.Message;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import java.util.List;

/** Writes messages of the API as a node pushes them. */
public final class TestMessages {
    private TestMessages() {}

    public static void write(BinaryWriter out, String subscription, Message<?> message) {
        write(out, List.of(subscription), message);
    }

    public static void write(BinaryWriter out, List<String> subscriptions, Message<?> message) {
        PublishCodec.push(out, subscriptions, new Of(message));
    }

    /** An adapter for a message of the API. */
    record Of(Message<?> message) implements PushedMessage {

        @Override
        public Ulid id() {
            return message.id();
        }

        @Override
        public String topic() {
            return message.topic();
        }

        @Override
        public Payload payload() {
            return message.payload();
        }

        @Override
        public Headers headers() {
            return message.headers();
        }

        @Override
        public long millis() {
            return message.timestamp().toEpochMilli();
        }

        @Override
        public boolean replayed() {
            return message.replayed();
        }
    }
}
