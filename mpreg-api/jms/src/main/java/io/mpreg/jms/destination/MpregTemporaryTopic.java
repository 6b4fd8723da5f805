package io.mpreg.jms.destination;

import io.mpreg.jms.error.JmsAction;
import jakarta.jms.TemporaryTopic;
import org.jspecify.annotations.Nullable;

/** A topic that ends with the connection that created it. */
public final class MpregTemporaryTopic extends TemporaryDestination implements TemporaryTopic {

    private static final long serialVersionUID = 1L;

    /**
     * Creates the topic's handle.
     *
     * @param delete deletes the topic; null if the handle is not its creator's
     */
    public MpregTemporaryTopic(String nativeName, @Nullable JmsAction delete) {
        super(nativeName, true, delete);
    }

    @Override
    public String getTopicName() {
        return name();
    }
}
