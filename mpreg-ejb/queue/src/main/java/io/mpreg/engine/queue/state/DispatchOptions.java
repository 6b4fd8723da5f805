package io.mpreg.engine.queue.state;

import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.engine.queue.spi.StoredHead;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.selector.MessageSelector;

/**
 * The options of a consumer that decide which copies it gets, and when.
 *
 * @param pulls true if it has only {@link OneShotCredit}
 * @param longRetries true if its failures follow {@link RedeliveryPolicy#lengthened}
 */
public record DispatchOptions(
        MessageSelector selector, boolean keyAffinity, boolean pulls, boolean longRetries) {

    /** Returns the options of a specification, or refuses its selector. */
    public static DispatchOptions of(ConsumerSpec spec, boolean pulls, boolean longRetries) {
        return new DispatchOptions(
                MessageSelector.parse("selector", spec.selector()),
                spec.keyAffinity(),
                pulls,
                longRetries);
    }

    public boolean selects() {
        return !selector.isAll();
    }

    public boolean matches(StoredMessage message) {
        StoredHead head = message.head();
        return selector.matches(
                head.id(), head.sentAt(), head.terms().priority(), message.content().headers());
    }
}
