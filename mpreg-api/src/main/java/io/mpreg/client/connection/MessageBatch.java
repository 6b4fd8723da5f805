package io.mpreg.client.connection;

import io.mpreg.api.Message;
import io.mpreg.api.Payload;
import java.util.ArrayList;
import java.util.List;

/**
 * Consecutive messages for the same subscriptions.
 *
 * <p><b>Threads.</b> Filled by one thread, then only read.
 */
public final class MessageBatch {

    private final List<String> subscriptions;
    private final List<Message<Payload>> messages = new ArrayList<>();

    /** Creates an empty batch for the given subscription ids. */
    MessageBatch(List<String> subscriptions) {
        this.subscriptions = subscriptions;
    }

    public List<String> subscriptions() {
        return subscriptions;
    }

    public List<Message<Payload>> messages() {
        return messages;
    }
}
