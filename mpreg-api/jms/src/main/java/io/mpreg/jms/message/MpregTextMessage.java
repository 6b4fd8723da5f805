package io.mpreg.jms.message;

import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.codec.Codecs;
import io.mpreg.jms.error.JmsErrors;
import jakarta.jms.JMSException;
import jakarta.jms.TextMessage;
import org.jspecify.annotations.Nullable;

/** A message whose body is a string. It travels as a JSON string, or as the JSON that it is. */
public final class MpregTextMessage extends MpregMessage implements TextMessage {

    private @Nullable String text;

    /** Whether the text arrived as a JSON document, which it stays when it is sent on. */
    private boolean document;

    /** Creates a message whose text is null. */
    public MpregTextMessage() {}

    MpregTextMessage(@Nullable String text, boolean document) {
        this.text = text;
        this.document = document;
    }

    @Override
    public void setText(@Nullable String text) throws JMSException {
        checkWriteable();
        this.text = text;
    }

    @Override
    public @Nullable String getText() {
        return text;
    }

    @Override
    @Nullable Object body() {
        return text;
    }

    @Override
    void dropBody() {
        text = null;
        document = false;
    }

    @Override
    EncodedBody encode() {
        return document && text != null
                ? new EncodedBody(BodyKind.JSON, Payload.json(text))
                : new EncodedBody(BodyKind.TEXT, Codecs.plain().encode(text));
    }

    /** Returns the body for a destination whose texts are JSON documents. */
    EncodedBody encodeAsDocument() throws JMSException {
        if (text == null) {
            return encode();
        }
        Payload payload = Payload.json(text);
        try {
            Object unused = Codecs.plain().decode(payload, Object.class);
        } catch (MpregException e) {
            throw JmsErrors.messageFormat(
                    "the text is no JSON ("
                            + e.details().get("reason")
                            + "); correct it, or turn off the destination's property 'json'",
                    e);
        }
        return new EncodedBody(BodyKind.JSON, payload);
    }
}
