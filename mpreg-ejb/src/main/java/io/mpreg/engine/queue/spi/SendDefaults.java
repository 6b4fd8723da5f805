package io.mpreg.engine.queue.spi;

import io.mpreg.api.Guarantee;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.SendStrategy;

/** The options of a send that names none. */
public record SendDefaults(Guarantee guarantee, SendStrategy strategy) {
    /** The defaults of a node without configuration. */
    public static final SendDefaults PRESET =
            new SendDefaults(Guarantee.AT_LEAST_ONCE, SendStrategy.FANOUT_ALL);

    /** Gives a message the default guarantee, unless it has its own. */
    public QueueMessage applyTo(QueueMessage message) {
        return message.guaranteeSet() || message.guarantee() == guarantee
                ? message
                : message.guarantee(guarantee);
    }
}
