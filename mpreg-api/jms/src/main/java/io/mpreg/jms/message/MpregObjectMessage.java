package io.mpreg.jms.message;

import io.mpreg.api.Payload;
import io.mpreg.jms.error.JmsErrors;
import jakarta.jms.JMSException;
import jakarta.jms.ObjectMessage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/**
 * A message whose body is a serialized object. Only {@link #getObject} and {@link #getBody}
 * deserialize it, with the thread's context class loader. A body that was received must pass an
 * {@link ObjectFilter}.
 */
public final class MpregObjectMessage extends MpregMessage implements ObjectMessage {

    static final String SERIALIZED = "application/x-java-serialized-object";

    private static final byte[] NO_OBJECT = {};

    private final ObjectFilter filter;
    private byte[] bytes;
    private boolean received;

    /** Creates a message whose object is null. */
    public MpregObjectMessage(ObjectFilter filter) {
        this.filter = filter;
        this.bytes = NO_OBJECT;
    }

    MpregObjectMessage(ObjectFilter filter, byte[] bytes) {
        this.filter = filter;
        this.bytes = bytes;
        this.received = true;
    }

    @Override
    public void setObject(@Nullable Serializable object) throws JMSException {
        checkWriteable();
        if (object == null) {
            dropBody();
            return;
        }
        ByteArrayOutputStream serialized = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(serialized)) {
            out.writeObject(object);
        } catch (IOException | RuntimeException e) {
            throw JmsErrors.messageFormat(
                    "a "
                            + object.getClass().getName()
                            + " cannot be serialized ("
                            + e
                            + "); make each of its fields Serializable or transient",
                    e);
        }
        bytes = serialized.toByteArray();
    }

    @Override
    public @Nullable Serializable getObject() throws JMSException {
        if (bytes.length == 0) {
            return null;
        }
        return received ? ObjectReader.read(bytes, filter) : ObjectReader.readOwn(bytes);
    }

    @Override
    @Nullable Object body() throws JMSException {
        return getObject();
    }

    @Override
    void dropBody() {
        bytes = NO_OBJECT;
        received = false;
    }

    @Override
    EncodedBody encode() {
        return new EncodedBody(BodyKind.OBJECT, new Payload(SERIALIZED, bytes));
    }
}
