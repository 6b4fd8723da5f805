package io.mpreg.jms.destination;

import io.mpreg.jms.error.JmsAction;
import io.mpreg.jms.error.JmsErrors;
import jakarta.jms.JMSException;
import org.jspecify.annotations.Nullable;

/** A destination that only its creator can delete. Serializing it keeps its name alone. */
public abstract sealed class TemporaryDestination extends MpregDestination
        permits MpregTemporaryQueue, MpregTemporaryTopic {

    private static final long serialVersionUID = 1L;

    private final transient @Nullable JmsAction delete;

    TemporaryDestination(String nativeName, boolean topic, @Nullable JmsAction delete) {
        super(nativeName, topic);
        this.delete = delete;
    }

    @Override
    public final boolean isTemporary() {
        return true;
    }

    /** Deletes the destination. */
    public final void delete() throws JMSException {
        if (delete == null) {
            throw JmsErrors.illegalState(
                    "only its creator can delete the temporary destination '"
                            + name()
                            + "'; use the object that the session returned");
        }
        JmsErrors.run(delete);
    }
}
