package io.mpreg.jms.message;

import io.mpreg.jms.error.JmsErrors;
import jakarta.jms.JMSException;
import jakarta.jms.StreamMessage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A message whose body is a sequence of items. It travels as a JSON array. A read that fails leaves
 * the position unchanged.
 */
public final class MpregStreamMessage extends MpregMessage implements StreamMessage {

    private static final int NOT_BEGUN = -1;

    private final List<@Nullable Object> items;
    private int position;

    /** The number of bytes that {@link #readBytes} has taken from the item at the position. */
    private int taken = NOT_BEGUN;

    /** Creates an empty message that is write-only. */
    public MpregStreamMessage() {
        this(new ArrayList<>());
    }

    MpregStreamMessage(List<@Nullable Object> items) {
        this.items = items;
    }

    @Override
    EncodedBody encode() throws JMSException {
        return ItemCodec.encodeStream(items);
    }

    @Override
    Object body() throws JMSException {
        throw JmsErrors.messageFormat(
                "a StreamMessage has no body as a whole; read its items one by one");
    }

    @Override
    void dropBody() {
        items.clear();
        moveTo(0);
    }

    @Override
    public void reset() {
        makeBodyReadOnly();
        moveTo(0);
    }

    private void moveTo(int index) {
        position = index;
        taken = NOT_BEGUN;
    }

    private @Nullable Object current() throws JMSException {
        checkReadable();
        if (position == items.size()) {
            throw JmsErrors.endOfBody();
        }
        return items.get(position);
    }

    /** Returns the item that a read of a whole item gets. */
    private @Nullable Object peek() throws JMSException {
        if (taken != NOT_BEGUN && current() instanceof byte[] bytes) {
            if (taken < bytes.length) {
                throw JmsErrors.messageFormat(
                        "a byte[] is partly read; call readBytes until it is at its end");
            }
            moveTo(position + 1);
        }
        return current();
    }

    /** Moves past an item whose conversion has succeeded. */
    private <T> T consumed(T value) {
        moveTo(position + 1);
        return value;
    }

    @Override
    public boolean readBoolean() throws JMSException {
        return consumed(Conversions.toBoolean(peek()));
    }

    @Override
    public byte readByte() throws JMSException {
        return consumed(Conversions.toByte(peek()));
    }

    @Override
    public short readShort() throws JMSException {
        return consumed(Conversions.toShort(peek()));
    }

    @Override
    public int readInt() throws JMSException {
        return consumed(Conversions.toInt(peek()));
    }

    @Override
    public long readLong() throws JMSException {
        return consumed(Conversions.toLong(peek()));
    }

    @Override
    public float readFloat() throws JMSException {
        return consumed(Conversions.toFloat(peek()));
    }

    @Override
    public double readDouble() throws JMSException {
        return consumed(Conversions.toDouble(peek()));
    }

    @Override
    public char readChar() throws JMSException {
        return consumed(Conversions.toChar(peek()));
    }

    @Override
    public @Nullable String readString() throws JMSException {
        String text = Conversions.toText(peek());
        moveTo(position + 1);
        return text;
    }

    @Override
    public @Nullable Object readObject() throws JMSException {
        Object item = Conversions.detached(peek());
        moveTo(position + 1);
        return item;
    }

    @Override
    public int readBytes(byte[] buffer) throws JMSException {
        byte[] bytes = Conversions.toBytes(current());
        if (bytes == null || taken == bytes.length) {
            return consumed(-1);
        }
        int from = Math.max(taken, 0);
        int count = Math.min(buffer.length, bytes.length - from);
        System.arraycopy(bytes, from, buffer, 0, count);
        taken = from + count;
        // After a full buffer the caller must ask again, and is then told of the end.
        return count < buffer.length ? consumed(count) : count;
    }

    @Override
    public void writeBoolean(boolean value) throws JMSException {
        writeObject(value);
    }

    @Override
    public void writeByte(byte value) throws JMSException {
        writeObject(value);
    }

    @Override
    public void writeShort(short value) throws JMSException {
        writeObject(value);
    }

    @Override
    public void writeInt(int value) throws JMSException {
        writeObject(value);
    }

    @Override
    public void writeLong(long value) throws JMSException {
        writeObject(value);
    }

    @Override
    public void writeFloat(float value) throws JMSException {
        writeObject(value);
    }

    @Override
    public void writeDouble(double value) throws JMSException {
        writeObject(value);
    }

    @Override
    public void writeChar(char value) throws JMSException {
        writeObject(value);
    }

    @Override
    public void writeString(@Nullable String value) throws JMSException {
        writeObject(value);
    }

    @Override
    public void writeBytes(byte @Nullable [] value) throws JMSException {
        writeObject(value);
    }

    @Override
    public void writeBytes(byte[] value, int offset, int length) throws JMSException {
        checkWriteable();
        Objects.checkFromIndexSize(offset, length, value.length);
        items.add(Arrays.copyOfRange(value, offset, offset + length));
    }

    @Override
    public void writeObject(@Nullable Object value) throws JMSException {
        checkWriteable();
        items.add(ItemType.checked(value));
    }
}
