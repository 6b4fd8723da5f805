package io.mpreg.engine.queue.cluster.directory;

import io.mpreg.api.MpregException;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.QueueRecovery;
import io.mpreg.engine.queue.live.WriteResult;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.state.QueueContents;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Gives a consumer group copies of the messages that waited before a queue had it. It blocks. */
record GroupInheritance(OwnerContext context, LiveQueue queue) {
    private static final int BATCH_BYTES = 1 << 20;
    private static final Duration WRITES = Duration.ofSeconds(5);

    /** Joins a group, and gives it the unfinished messages that were sent since a time. */
    void join(String group, long since) {
        if (!queue.definition().groupNames().contains(group)) {
            // Sends that are still being stored (they pin the queue) do not include the new group.
            // Wait a limited time for them, so that their messages are copied to the group below.
            // No new send begins meanwhile: the directory admits none until the queue has its new
            // definition.
            context.awaitDone(
                    context.workers().until(() -> !queue.pins().isPinned(), WRITES), WRITES);
        }
        queue.stream()
                .ifPresent(
                        stream ->
                                stream.reserve(
                                        group,
                                        new StreamPosition(StreamPosition.Kind.TIME, since)));
        List<QueueContents.Message> lacking =
                queue.call(state -> QueueContents.lacking(state, queue.number(), group, since));
        Map<QueueContents.Message, WriteResult> batch = new LinkedHashMap<>();
        long bytes = 0;
        for (QueueContents.Message message : lacking) {
            content(message)
                    .ifPresent(
                            content -> {
                                WriteResult written = new WriteResult();
                                queue.shared()
                                        .store
                                        .put(
                                                new StoredMessage(message.head(), content),
                                                queue.settings().durability(),
                                                written);
                                batch.put(message, written);
                            });
            bytes += message.size();
            if (bytes >= BATCH_BYTES) {
                accept(batch);
                bytes = 0;
            }
        }
        accept(batch);
    }

    private Optional<MessageContent> content(QueueContents.Message message) {
        try {
            return Optional.of(queue.read(message.ref()));
        } catch (MpregException e) {
            if (queue.call(state -> QueueContents.refs(state, Set.of(message.head().id())))
                    .isEmpty()) {
                // The read failed because the other groups have just finished the message. The new
                // group inherits only waiting messages, so skip it.
                return Optional.empty();
            }
            throw e;
        }
    }

    private void accept(Map<QueueContents.Message, WriteResult> batch) {
        queue.shared().store.drive();
        QueueRecovery recovery = QueueRecovery.into(queue);
        batch.forEach(
                (message, written) ->
                        recovery.newMessage(
                                context.await(written), message.head(), message.size()));
        batch.clear();
    }
}
