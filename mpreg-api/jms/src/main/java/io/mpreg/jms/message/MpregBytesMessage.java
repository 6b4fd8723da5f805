package io.mpreg.jms.message;

import io.mpreg.api.Payload;
import io.mpreg.jms.error.JmsErrors;
import jakarta.jms.BytesMessage;
import jakarta.jms.JMSException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A message whose body is bytes, in the format of {@link java.io.DataOutput}. A read that fails
 * leaves the position unchanged.
 */
@SuppressWarnings("ByteBufferBackingArray") // each buffer here is a whole array on the heap
public final class MpregBytesMessage extends MpregMessage implements BytesMessage {

    private static final String OCTETS = "application/octet-stream";
    private static final int FIRST_CAPACITY = 64;

    /** The body ends at the position while it is written, and at the limit while it is read. */
    private ByteBuffer buffer = ByteBuffer.allocate(0);

    private boolean writing = true;

    /** The media type that the body arrived with, which it keeps when it is sent on. */
    private String contentType = OCTETS;

    /** Creates an empty message that is write-only. */
    public MpregBytesMessage() {}

    /** Creates a read-only message. It never writes to the payload's array, which others share. */
    MpregBytesMessage(Payload payload) {
        buffer = ByteBuffer.wrap(payload.bytes());
        contentType = payload.contentType();
        writing = false;
    }

    @Override
    EncodedBody encode() {
        return new EncodedBody(BodyKind.BYTES, new Payload(contentType, copy()));
    }

    @Override
    @Nullable Object body() {
        reset();
        return length() == 0 ? null : copy();
    }

    @Override
    @SuppressWarnings("rawtypes") // the interface declares it so
    public boolean isBodyAssignableTo(Class type) {
        // Unlike getBody, this leaves the mode and the position as they are.
        Class<?> wanted = type;
        return length() == 0 || wanted.isAssignableFrom(byte[].class);
    }

    @Override
    void dropBody() {
        buffer = ByteBuffer.allocate(0);
        contentType = OCTETS;
        writing = true;
    }

    private int length() {
        return writing ? buffer.position() : buffer.limit();
    }

    private byte[] copy() {
        return Arrays.copyOf(buffer.array(), length());
    }

    @Override
    public void reset() {
        buffer.limit(length()).position(0);
        writing = false;
        makeBodyReadOnly();
    }

    @Override
    public long getBodyLength() throws JMSException {
        return input(0).limit();
    }

    private ByteBuffer input(int bytes) throws JMSException {
        checkReadable();
        if (buffer.remaining() < bytes) {
            throw JmsErrors.endOfBody();
        }
        return buffer;
    }

    private ByteBuffer output(int bytes) throws JMSException {
        checkWriteable();
        if (buffer.remaining() < bytes) {
            int needed = Math.addExact(buffer.position(), bytes);
            int roomy = Math.max(FIRST_CAPACITY, 2 * buffer.capacity());
            buffer = ByteBuffer.allocate(Math.max(needed, roomy)).put(buffer.flip());
        }
        return buffer;
    }

    @Override
    public boolean readBoolean() throws JMSException {
        return input(1).get() != 0;
    }

    @Override
    public byte readByte() throws JMSException {
        return input(1).get();
    }

    @Override
    public int readUnsignedByte() throws JMSException {
        return Byte.toUnsignedInt(readByte());
    }

    @Override
    public int readUnsignedShort() throws JMSException {
        return Short.toUnsignedInt(readShort());
    }

    @Override
    public short readShort() throws JMSException {
        return input(Short.BYTES).getShort();
    }

    @Override
    public char readChar() throws JMSException {
        return input(Character.BYTES).getChar();
    }

    @Override
    public int readInt() throws JMSException {
        return input(Integer.BYTES).getInt();
    }

    @Override
    public long readLong() throws JMSException {
        return input(Long.BYTES).getLong();
    }

    @Override
    public float readFloat() throws JMSException {
        return input(Float.BYTES).getFloat();
    }

    @Override
    public double readDouble() throws JMSException {
        return input(Double.BYTES).getDouble();
    }

    @Override
    public String readUTF() throws JMSException {
        ByteArrayInputStream rest =
                new ByteArrayInputStream(input(0).array(), buffer.position(), buffer.remaining());
        try {
            String text = new DataInputStream(rest).readUTF();
            buffer.position(buffer.limit() - rest.available());
            return text;
        } catch (EOFException e) {
            throw JmsErrors.endOfBody();
        } catch (IOException e) {
            throw JmsErrors.messageFormat(
                    "the next bytes were not written by writeUTF; read them with readBytes", e);
        }
    }

    @Override
    public int readBytes(byte[] value) throws JMSException {
        checkReadable();
        return readBytes(value, value.length);
    }

    @Override
    public int readBytes(byte[] value, int length) throws JMSException {
        checkReadable();
        Objects.checkFromIndexSize(0, length, value.length);
        if (!buffer.hasRemaining()) {
            return -1;
        }
        int count = Math.min(length, buffer.remaining());
        buffer.get(value, 0, count);
        return count;
    }

    @Override
    public void writeBoolean(boolean value) throws JMSException {
        output(1).put((byte) (value ? 1 : 0));
    }

    @Override
    public void writeByte(byte value) throws JMSException {
        output(1).put(value);
    }

    @Override
    public void writeShort(short value) throws JMSException {
        output(Short.BYTES).putShort(value);
    }

    @Override
    public void writeChar(char value) throws JMSException {
        output(Character.BYTES).putChar(value);
    }

    @Override
    public void writeInt(int value) throws JMSException {
        output(Integer.BYTES).putInt(value);
    }

    @Override
    public void writeLong(long value) throws JMSException {
        output(Long.BYTES).putLong(value);
    }

    @Override
    public void writeFloat(float value) throws JMSException {
        output(Float.BYTES).putFloat(value);
    }

    @Override
    public void writeDouble(double value) throws JMSException {
        output(Double.BYTES).putDouble(value);
    }

    @Override
    public void writeUTF(String value) throws JMSException {
        checkWriteable();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            new DataOutputStream(bytes).writeUTF(value);
        } catch (IOException e) {
            throw JmsErrors.messageFormat(
                    "writeUTF takes at most 65535 bytes; write longer text with writeBytes", e);
        }
        writeBytes(bytes.toByteArray());
    }

    @Override
    public void writeBytes(byte[] value) throws JMSException {
        checkWriteable();
        writeBytes(value, 0, value.length);
    }

    @Override
    public void writeBytes(byte[] value, int offset, int length) throws JMSException {
        checkWriteable();
        Objects.checkFromIndexSize(offset, length, value.length);
        output(length).put(value, offset, length);
    }

    @Override
    public void writeObject(Object value) throws JMSException {
        checkWriteable();
        Objects.requireNonNull(value, "a BytesMessage cannot hold null");
        switch (ItemType.of(value)) {
            case BOOLEAN -> writeBoolean(Conversions.toBoolean(value));
            case BYTE -> writeByte(Conversions.toByte(value));
            case SHORT -> writeShort(Conversions.toShort(value));
            case INT -> writeInt(Conversions.toInt(value));
            case LONG -> writeLong(Conversions.toLong(value));
            case FLOAT -> writeFloat(Conversions.toFloat(value));
            case DOUBLE -> writeDouble(Conversions.toDouble(value));
            case CHAR -> writeChar(Conversions.toChar(value));
            case STRING -> writeUTF(value.toString());
            case BYTES -> writeBytes(Objects.requireNonNull(Conversions.toBytes(value)));
        }
    }
}
