package io.mpreg.jms.message;

import jakarta.jms.BytesMessage;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.MessageEOFException;
import jakarta.jms.ObjectMessage;
import jakarta.jms.StreamMessage;
import jakarta.jms.TextMessage;
import java.util.Enumeration;

/** The copying of another provider's messages. A body that is read in sequence is left reset. */
final class ForeignMessages {

    private static final int CHUNK = 8192;

    private ForeignMessages() {}

    /** Copies the body, the properties and the header fields that an application sets. */
    static MpregMessage copy(Message foreign) throws JMSException {
        MpregMessage copy = body(foreign);
        Enumeration<?> names = foreign.getPropertyNames();
        while (names.hasMoreElements()) {
            String name = String.valueOf(names.nextElement());
            copy.setObjectProperty(name, foreign.getObjectProperty(name));
        }
        copy.setJMSCorrelationID(foreign.getJMSCorrelationID());
        copy.setJMSReplyTo(foreign.getJMSReplyTo());
        copy.setJMSType(foreign.getJMSType());
        return copy;
    }

    private static MpregMessage body(Message foreign) throws JMSException {
        if (foreign instanceof TextMessage text) {
            return new MpregTextMessage(text.getText(), false);
        }
        if (foreign instanceof BytesMessage bytes) {
            return bytes(bytes);
        }
        if (foreign instanceof MapMessage map) {
            return map(map);
        }
        if (foreign instanceof StreamMessage stream) {
            return stream(stream);
        }
        if (foreign instanceof ObjectMessage object) {
            MpregObjectMessage copy = new MpregObjectMessage(ObjectFilter.DEFAULT);
            copy.setObject(object.getObject());
            return copy;
        }
        return new MpregMessage();
    }

    private static MpregMessage bytes(BytesMessage foreign) throws JMSException {
        MpregBytesMessage copy = new MpregBytesMessage();
        byte[] chunk = new byte[CHUNK];
        foreign.reset();
        int count;
        do {
            count = foreign.readBytes(chunk);
            copy.writeBytes(chunk, 0, Math.max(count, 0));
        } while (count == CHUNK);
        foreign.reset();
        return copy;
    }

    private static MpregMessage map(MapMessage foreign) throws JMSException {
        MpregMapMessage copy = new MpregMapMessage();
        Enumeration<?> names = foreign.getMapNames();
        while (names.hasMoreElements()) {
            String name = String.valueOf(names.nextElement());
            copy.setObject(name, foreign.getObject(name));
        }
        return copy;
    }

    private static MpregMessage stream(StreamMessage foreign) throws JMSException {
        MpregStreamMessage copy = new MpregStreamMessage();
        foreign.reset();
        try {
            while (true) {
                copy.writeObject(foreign.readObject());
            }
        } catch (MessageEOFException end) {
            // The interface has no other way to find the end.
            foreign.reset();
            return copy;
        }
    }
}
