package io.mpreg.client.link;

import io.mpreg.wire.bin.MessageType;
import java.io.ByteArrayOutputStream;

/** The formats for joining several messages into one frame. */
public enum BatchFraming {
    /** A single object as it is, several as an array. */
    JSON {
        @Override
        public byte[] lone(byte[] message) {
            return message;
        }

        @Override
        void begin(ByteArrayOutputStream frame) {
            frame.write('[');
        }

        @Override
        void next(ByteArrayOutputStream frame) {
            frame.write(',');
        }

        @Override
        void end(ByteArrayOutputStream frame) {
            frame.write(']');
        }
    },
    /** The version, then the messages. */
    BINARY {
        @Override
        public byte[] lone(byte[] message) {
            byte[] frame = new byte[message.length + 1];
            frame[0] = MessageType.VERSION;
            System.arraycopy(message, 0, frame, 1, message.length);
            return frame;
        }

        @Override
        void begin(ByteArrayOutputStream frame) {
            frame.write(MessageType.VERSION);
        }

        @Override
        void next(ByteArrayOutputStream frame) {}

        @Override
        void end(ByteArrayOutputStream frame) {}
    };

    /** Returns the frame of one message. */
    public abstract byte[] lone(byte[] message);

    abstract void begin(ByteArrayOutputStream frame);

    abstract void next(ByteArrayOutputStream frame);

    abstract void end(ByteArrayOutputStream frame);
}
