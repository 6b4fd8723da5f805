package io.mpreg.jms.message;

import io.mpreg.jms.error.JmsErrors;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The properties of a message, or those that a producer gives to its messages.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
public final class MessageProperties {

    private final Map<String, @Nullable Object> values = new LinkedHashMap<>();

    /**
     * Sets a property.
     *
     * @param value null, a string or a boxed primitive other than a {@code Character}
     * @throws IllegalArgumentException if the name is null or empty
     */
    public void set(@Nullable String name, @Nullable Object value) throws JMSException {
        if (name == null || name.isEmpty()) {
            throw new IllegalArgumentException("the name of a property must not be null or empty");
        }
        if (value != null && !isPropertyValue(value)) {
            throw JmsErrors.messageFormat(
                    "the property '"
                            + name
                            + "' cannot hold a "
                            + value.getClass().getTypeName()
                            + "; use a Boolean, Byte, Short, Integer, Long, Float, Double or String");
        }
        values.put(name, value);
    }

    private static boolean isPropertyValue(Object value) {
        return value instanceof String
                || value instanceof Integer
                || value instanceof Long
                || value instanceof Boolean
                || value instanceof Double
                || value instanceof Float
                || value instanceof Short
                || value instanceof Byte;
    }

    /** Returns the properties themselves, for values that need no check. */
    Map<String, @Nullable Object> values() {
        return values;
    }

    public boolean getBoolean(String name) throws JMSException {
        return Conversions.toBoolean(values.get(name));
    }

    public byte getByte(String name) throws JMSException {
        return Conversions.toByte(values.get(name));
    }

    public short getShort(String name) throws JMSException {
        return Conversions.toShort(values.get(name));
    }

    public int getInt(String name) throws JMSException {
        return Conversions.toInt(values.get(name));
    }

    public long getLong(String name) throws JMSException {
        return Conversions.toLong(values.get(name));
    }

    public float getFloat(String name) throws JMSException {
        return Conversions.toFloat(values.get(name));
    }

    public double getDouble(String name) throws JMSException {
        return Conversions.toDouble(values.get(name));
    }

    public @Nullable String getString(String name) throws JMSException {
        return Conversions.toText(values.get(name));
    }

    public @Nullable Object getObject(String name) {
        return values.get(name);
    }

    public boolean exists(String name) {
        return values.containsKey(name);
    }

    /** Returns a view of the names, which cannot be changed. */
    public Set<String> names() {
        return Collections.unmodifiableSet(values.keySet());
    }

    public void clear() {
        values.clear();
    }

    /** Sets each property on a message, of any provider. */
    public void copyTo(Message message) throws JMSException {
        for (Map.Entry<String, @Nullable Object> property : values.entrySet()) {
            message.setObjectProperty(property.getKey(), property.getValue());
        }
    }
}
