package io.mpreg.client;

import io.mpreg.api.Message;
import io.mpreg.api.Payload;
import java.util.ArrayList;
import java.util.List;

/**
 * Consecutive messages for the same subscriptions.
 *
 * <p><b>Threads.</b> Filled by one thread, then only read.
 */
final class Bundle {

    private final List<String> subscriptions;
    private final List<Message<Payload>> messages = new ArrayList<>();

    /** Creates an empty batch for the given subscription ids. */
    Bundle(List<String> subscriptions) {
        this.subscriptions = subscriptions;
    }

    List<String> subscriptions() {
        return subscriptions;
    }

    List<Message<Payload>> messages() {
        return messages;
    }
}
