package io.mpreg.jms.message;

import io.mpreg.api.Payload;
import io.mpreg.jms.error.JmsAction;
import io.mpreg.jms.error.JmsErrors;
import jakarta.jms.JMSException;
import jakarta.jms.MessageFormatException;
import jakarta.jms.MessageNotWriteableException;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A message without a body, and the base of those that have one. Body and properties of a received
 * message are read-only until they are cleared.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
public sealed class MpregMessage extends HeaderFields
        permits MpregTextMessage,
                MpregBytesMessage,
                MpregMapMessage,
                MpregStreamMessage,
                MpregObjectMessage {

    /** The names of the specification's optional properties that the provider supports. */
    public static final List<String> JMSX_PROPERTIES =
            List.of(
                    JmsHeaders.GROUP_ID,
                    JmsHeaders.GROUP_SEQUENCE,
                    JmsHeaders.DELIVERY_COUNT,
                    JmsHeaders.USER_ID);

    private final MessageProperties properties = new MessageProperties();
    private boolean propertiesReadOnly;
    private boolean bodyReadOnly;
    private JmsAction acknowledgement = () -> {};

    /** Returns the body as it is now, and leaves the message's state unchanged. */
    EncodedBody encode() throws JMSException {
        return new EncodedBody(BodyKind.NONE, Payload.NULL);
    }

    /** Returns the body for {@link #getBody}; null if there is none. */
    @Nullable Object body() throws JMSException {
        return null;
    }

    /** Returns the class that {@link #getBody} must accept for a body. */
    Class<?> typeOf(Object body) {
        return body.getClass();
    }

    void dropBody() {}

    final MessageProperties properties() {
        return properties;
    }

    final void makeReadOnly() {
        propertiesReadOnly = true;
        makeBodyReadOnly();
    }

    final void makeBodyReadOnly() {
        bodyReadOnly = true;
    }

    final void checkWriteable() throws MessageNotWriteableException {
        if (bodyReadOnly) {
            throw JmsErrors.notWriteable("the body is read-only; call clearBody() first");
        }
    }

    /** Checks that a body that is read in sequence is no longer being written. */
    final void checkReadable() throws JMSException {
        if (!bodyReadOnly) {
            throw JmsErrors.notReadable();
        }
    }

    /** Sets the action of {@link #acknowledge}, which otherwise does nothing. */
    public final void onAcknowledge(JmsAction action) {
        acknowledgement = action;
    }

    @Override
    public final void acknowledge() throws JMSException {
        JmsErrors.run(acknowledgement);
    }

    @Override
    public final void clearBody() {
        bodyReadOnly = false;
        dropBody();
    }

    @Override
    public final <T> @Nullable T getBody(Class<T> type) throws JMSException {
        Object body = body();
        if (body != null && !type.isAssignableFrom(typeOf(body))) {
            throw JmsErrors.messageFormat(
                    "the body cannot be read as "
                            + type.getTypeName()
                            + "; ask for "
                            + typeOf(body).getTypeName());
        }
        return type.cast(body);
    }

    @Override
    @SuppressWarnings("rawtypes") // the interface declares it so
    public boolean isBodyAssignableTo(Class type) throws JMSException {
        Class<?> wanted = type;
        try {
            Object body = body();
            return body == null || wanted.isAssignableFrom(typeOf(body));
        } catch (MessageFormatException e) {
            return false;
        }
    }

    @Override
    public final void clearProperties() {
        propertiesReadOnly = false;
        properties.clear();
    }

    @Override
    public final boolean propertyExists(String name) {
        return properties.exists(name);
    }

    @Override
    public final Enumeration<String> getPropertyNames() {
        return Collections.enumeration(List.copyOf(properties.names()));
    }

    @Override
    public final boolean getBooleanProperty(String name) throws JMSException {
        ForeignProperties.checkRead(name);
        return properties.getBoolean(name);
    }

    @Override
    public final byte getByteProperty(String name) throws JMSException {
        return properties.getByte(name);
    }

    @Override
    public final short getShortProperty(String name) throws JMSException {
        return properties.getShort(name);
    }

    @Override
    public final int getIntProperty(String name) throws JMSException {
        return properties.getInt(name);
    }

    @Override
    public final long getLongProperty(String name) throws JMSException {
        return properties.getLong(name);
    }

    @Override
    public final float getFloatProperty(String name) throws JMSException {
        return properties.getFloat(name);
    }

    @Override
    public final double getDoubleProperty(String name) throws JMSException {
        return properties.getDouble(name);
    }

    @Override
    public final @Nullable String getStringProperty(String name) throws JMSException {
        return properties.getString(name);
    }

    @Override
    public final @Nullable Object getObjectProperty(String name) {
        return properties.getObject(name);
    }

    @Override
    public final void setBooleanProperty(String name, boolean value) throws JMSException {
        setObjectProperty(name, value);
    }

    @Override
    public final void setByteProperty(String name, byte value) throws JMSException {
        setObjectProperty(name, value);
    }

    @Override
    public final void setShortProperty(String name, short value) throws JMSException {
        setObjectProperty(name, value);
    }

    @Override
    public final void setIntProperty(String name, int value) throws JMSException {
        setObjectProperty(name, value);
    }

    @Override
    public final void setLongProperty(String name, long value) throws JMSException {
        setObjectProperty(name, value);
    }

    @Override
    public final void setFloatProperty(String name, float value) throws JMSException {
        setObjectProperty(name, value);
    }

    @Override
    public final void setDoubleProperty(String name, double value) throws JMSException {
        setObjectProperty(name, value);
    }

    @Override
    public final void setStringProperty(String name, @Nullable String value) throws JMSException {
        setObjectProperty(name, value);
    }

    @Override
    public final void setObjectProperty(String name, @Nullable Object value) throws JMSException {
        if (propertiesReadOnly) {
            throw JmsErrors.notWriteable(
                    "the properties of a received message are read-only; call clearProperties() first");
        }
        properties.set(name, value);
    }

    /** Returns the kind, id and destination, and nothing of the content. */
    @Override
    public final String toString() {
        return getClass().getSimpleName()
                + "["
                + getJMSMessageID()
                + ", "
                + getJMSDestination()
                + "]";
    }
}
