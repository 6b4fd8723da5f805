package io.mpreg.jms.message;

import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import java.util.Arrays;
import java.util.Collections;
import java.util.Enumeration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A message whose body is a set of named items. It travels as a JSON object. */
public final class MpregMapMessage extends MpregMessage implements MapMessage {

    private final Map<String, @Nullable Object> items;

    /** Creates a message without items. */
    public MpregMapMessage() {
        this(new LinkedHashMap<>());
    }

    MpregMapMessage(Map<String, @Nullable Object> items) {
        this.items = items;
    }

    @Override
    EncodedBody encode() throws JMSException {
        return ItemCodec.encodeMap(items);
    }

    @Override
    @Nullable Object body() {
        Map<String, @Nullable Object> copy = new LinkedHashMap<>();
        items.forEach((name, value) -> copy.put(name, Conversions.detached(value)));
        return copy.isEmpty() ? null : copy;
    }

    @Override
    Class<?> typeOf(Object body) {
        return Map.class;
    }

    @Override
    void dropBody() {
        items.clear();
    }

    @Override
    public Enumeration<String> getMapNames() {
        return Collections.enumeration(List.copyOf(items.keySet()));
    }

    @Override
    public boolean itemExists(String name) {
        return items.containsKey(name);
    }

    @Override
    public boolean getBoolean(String name) throws JMSException {
        return Conversions.toBoolean(items.get(name));
    }

    @Override
    public byte getByte(String name) throws JMSException {
        return Conversions.toByte(items.get(name));
    }

    @Override
    public short getShort(String name) throws JMSException {
        return Conversions.toShort(items.get(name));
    }

    @Override
    public int getInt(String name) throws JMSException {
        return Conversions.toInt(items.get(name));
    }

    @Override
    public long getLong(String name) throws JMSException {
        return Conversions.toLong(items.get(name));
    }

    @Override
    public float getFloat(String name) throws JMSException {
        return Conversions.toFloat(items.get(name));
    }

    @Override
    public double getDouble(String name) throws JMSException {
        return Conversions.toDouble(items.get(name));
    }

    @Override
    public char getChar(String name) throws JMSException {
        return Conversions.toChar(items.get(name));
    }

    @Override
    public @Nullable String getString(String name) throws JMSException {
        return Conversions.toText(items.get(name));
    }

    @Override
    public byte @Nullable [] getBytes(String name) throws JMSException {
        return Conversions.toBytes(getObject(name));
    }

    @Override
    public @Nullable Object getObject(String name) {
        return Conversions.detached(items.get(name));
    }

    @Override
    public void setBoolean(String name, boolean value) throws JMSException {
        setObject(name, value);
    }

    @Override
    public void setByte(String name, byte value) throws JMSException {
        setObject(name, value);
    }

    @Override
    public void setShort(String name, short value) throws JMSException {
        setObject(name, value);
    }

    @Override
    public void setInt(String name, int value) throws JMSException {
        setObject(name, value);
    }

    @Override
    public void setLong(String name, long value) throws JMSException {
        setObject(name, value);
    }

    @Override
    public void setFloat(String name, float value) throws JMSException {
        setObject(name, value);
    }

    @Override
    public void setDouble(String name, double value) throws JMSException {
        setObject(name, value);
    }

    @Override
    public void setChar(String name, char value) throws JMSException {
        setObject(name, value);
    }

    @Override
    public void setString(String name, @Nullable String value) throws JMSException {
        setObject(name, value);
    }

    @Override
    public void setBytes(String name, byte @Nullable [] value) throws JMSException {
        setObject(name, value);
    }

    @Override
    public void setBytes(String name, byte[] value, int offset, int length) throws JMSException {
        checkWriteable();
        Objects.checkFromIndexSize(offset, length, value.length);
        setObject(name, Arrays.copyOfRange(value, offset, offset + length));
    }

    @Override
    public void setObject(@Nullable String name, @Nullable Object value) throws JMSException {
        checkWriteable();
        if (name == null || name.isEmpty()) {
            throw new IllegalArgumentException("the name of an item must not be null or empty");
        }
        items.put(name, ItemType.checked(value));
    }
}
