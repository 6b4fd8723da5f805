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
 * @param longPauses true if they follow {@link RedeliveryPolicy#withLongPauses}
 */
public record DispatchOptions(
        MessageSelector selector,
        boolean keyAffinity,
        boolean pulls,
        boolean longRetries,
        boolean longPauses) {

    /** Returns the options of a specification, or refuses its selector. */
    public static DispatchOptions of(
            ConsumerSpec spec, boolean pulls, boolean longRetries, boolean longPauses) {
        return new DispatchOptions(
                MessageSelector.parse("selector", spec.selector()),
                spec.keyAffinity(),
                pulls,
                longRetries,
                longPauses);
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
