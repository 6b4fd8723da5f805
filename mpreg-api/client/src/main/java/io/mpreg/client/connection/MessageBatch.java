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
public record MessageBatch(List<String> subscriptions, List<Message<Payload>> messages) {
    MessageBatch(List<String> subscriptions) {
        this(subscriptions, new ArrayList<>());
    }
}
