package io.mpreg.jms.context;

import io.mpreg.jms.error.JmsAction;
import io.mpreg.jms.error.JmsErrors;
import io.mpreg.jms.message.MessageProperties;
import io.mpreg.jms.message.MpregMessage;
import jakarta.jms.BytesMessage;
import jakarta.jms.CompletionListener;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.io.Serializable;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A producer of the simplified API: the options, fields and properties for its sends. */
final class ContextProducer implements JMSProducer {

    private final Session session;
    private final MessageProducer producer;
    private final MessageProperties properties = new MessageProperties();
    private @Nullable CompletionListener listener;
    private @Nullable String correlationId;
    private @Nullable String type;
    private @Nullable Destination replyTo;

    ContextProducer(Session session) throws JMSException {
        this.session = session;
        this.producer = session.createProducer(null);
    }

    private JMSProducer after(JmsAction action) {
        JmsErrors.runUnchecked(action);
        return this;
    }

    private void transmit(Destination to, @Nullable Message message) throws JMSException {
        if (message == null) {
            throw JmsErrors.messageFormat("the message is null; create one with the context");
        }
        properties.copyTo(message);
        if (correlationId != null) {
            message.setJMSCorrelationID(correlationId);
        }
        if (type != null) {
            message.setJMSType(type);
        }
        if (replyTo != null) {
            message.setJMSReplyTo(replyTo);
        }
        if (listener == null) {
            producer.send(to, message);
        } else {
            producer.send(to, message, listener);
        }
    }

    private Message mapOf(@Nullable Map<String, Object> body) throws JMSException {
        MapMessage message = session.createMapMessage();
        if (body != null) {
            for (Map.Entry<String, Object> entry : body.entrySet()) {
                message.setObject(entry.getKey(), entry.getValue());
            }
        }
        return message;
    }

    private Message bytesOf(byte @Nullable [] body) throws JMSException {
        BytesMessage message = session.createBytesMessage();
        if (body != null) {
            message.writeBytes(body);
        }
        return message;
    }

    @Override
    public JMSProducer send(Destination to, @Nullable Message message) {
        return after(() -> transmit(to, message));
    }

    @Override
    public JMSProducer send(Destination to, @Nullable String body) {
        return after(() -> transmit(to, session.createTextMessage(body)));
    }

    @Override
    public JMSProducer send(Destination to, @Nullable Map<String, Object> body) {
        return after(() -> transmit(to, mapOf(body)));
    }

    @Override
    public JMSProducer send(Destination to, byte @Nullable [] body) {
        return after(() -> transmit(to, bytesOf(body)));
    }

    @Override
    public JMSProducer send(Destination to, @Nullable Serializable body) {
        return after(() -> transmit(to, session.createObjectMessage(body)));
    }

    @Override
    public JMSProducer setDisableMessageID(boolean value) {
        return after(() -> producer.setDisableMessageID(value));
    }

    @Override
    public boolean getDisableMessageID() {
        return JmsErrors.callUnchecked(producer::getDisableMessageID);
    }

    @Override
    public JMSProducer setDisableMessageTimestamp(boolean value) {
        return after(() -> producer.setDisableMessageTimestamp(value));
    }

    @Override
    public boolean getDisableMessageTimestamp() {
        return JmsErrors.callUnchecked(producer::getDisableMessageTimestamp);
    }

    @Override
    public JMSProducer setDeliveryMode(int value) {
        return after(() -> producer.setDeliveryMode(value));
    }

    @Override
    public int getDeliveryMode() {
        return JmsErrors.callUnchecked(producer::getDeliveryMode);
    }

    @Override
    public JMSProducer setPriority(int value) {
        return after(() -> producer.setPriority(value));
    }

    @Override
    public int getPriority() {
        return JmsErrors.callUnchecked(producer::getPriority);
    }

    @Override
    public JMSProducer setTimeToLive(long value) {
        return after(() -> producer.setTimeToLive(value));
    }

    @Override
    public long getTimeToLive() {
        return JmsErrors.callUnchecked(producer::getTimeToLive);
    }

    @Override
    public JMSProducer setDeliveryDelay(long value) {
        return after(() -> producer.setDeliveryDelay(value));
    }

    @Override
    public long getDeliveryDelay() {
        return JmsErrors.callUnchecked(producer::getDeliveryDelay);
    }

    @Override
    public JMSProducer setAsync(@Nullable CompletionListener value) {
        listener = value;
        return this;
    }

    @Override
    public @Nullable CompletionListener getAsync() {
        return listener;
    }

    @Override
    public JMSProducer setJMSCorrelationID(@Nullable String value) {
        correlationId = value;
        return this;
    }

    @Override
    public @Nullable String getJMSCorrelationID() {
        return correlationId;
    }

    @Override
    public JMSProducer setJMSType(@Nullable String value) {
        type = value;
        return this;
    }

    @Override
    public @Nullable String getJMSType() {
        return type;
    }

    @Override
    public JMSProducer setJMSReplyTo(@Nullable Destination value) {
        replyTo = value;
        return this;
    }

    @Override
    public @Nullable Destination getJMSReplyTo() {
        return replyTo;
    }

    @Override
    public JMSProducer setJMSCorrelationIDAsBytes(byte @Nullable [] value) {
        return setJMSCorrelationID(value == null ? null : MpregMessage.correlationId(value));
    }

    @Override
    public byte @Nullable [] getJMSCorrelationIDAsBytes() {
        return correlationId == null ? null : MpregMessage.correlationIdBytes(correlationId);
    }

    @Override
    public JMSProducer setProperty(String name, boolean value) {
        return after(() -> properties.set(name, value));
    }

    @Override
    public JMSProducer setProperty(String name, byte value) {
        return after(() -> properties.set(name, value));
    }

    @Override
    public JMSProducer setProperty(String name, short value) {
        return after(() -> properties.set(name, value));
    }

    @Override
    public JMSProducer setProperty(String name, int value) {
        return after(() -> properties.set(name, value));
    }

    @Override
    public JMSProducer setProperty(String name, long value) {
        return after(() -> properties.set(name, value));
    }

    @Override
    public JMSProducer setProperty(String name, float value) {
        return after(() -> properties.set(name, value));
    }

    @Override
    public JMSProducer setProperty(String name, double value) {
        return after(() -> properties.set(name, value));
    }

    @Override
    public JMSProducer setProperty(String name, @Nullable String value) {
        return after(() -> properties.set(name, value));
    }

    @Override
    public JMSProducer setProperty(String name, @Nullable Object value) {
        return after(() -> properties.set(name, value));
    }

    @Override
    public boolean getBooleanProperty(String name) {
        return JmsErrors.callUnchecked(() -> properties.getBoolean(name));
    }

    @Override
    public byte getByteProperty(String name) {
        return JmsErrors.callUnchecked(() -> properties.getByte(name));
    }

    @Override
    public short getShortProperty(String name) {
        return JmsErrors.callUnchecked(() -> properties.getShort(name));
    }

    @Override
    public int getIntProperty(String name) {
        return JmsErrors.callUnchecked(() -> properties.getInt(name));
    }

    @Override
    public long getLongProperty(String name) {
        return JmsErrors.callUnchecked(() -> properties.getLong(name));
    }

    @Override
    public float getFloatProperty(String name) {
        return JmsErrors.callUnchecked(() -> properties.getFloat(name));
    }

    @Override
    public double getDoubleProperty(String name) {
        return JmsErrors.callUnchecked(() -> properties.getDouble(name));
    }

    @Override
    public @Nullable String getStringProperty(String name) {
        return NullableCall.unchecked(() -> properties.getString(name));
    }

    @Override
    public @Nullable Object getObjectProperty(String name) {
        return NullableCall.unchecked(() -> properties.getObject(name));
    }

    @Override
    public JMSProducer clearProperties() {
        return after(properties::clear);
    }

    @Override
    public boolean propertyExists(String name) {
        return JmsErrors.callUnchecked(() -> properties.exists(name));
    }

    @Override
    public Set<String> getPropertyNames() {
        return Collections.unmodifiableSet(properties.names());
    }
}
