package io.mpreg.engine.queue.cluster.send;

import io.mpreg.engine.queue.live.QueueSend;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.OwnerSettings;
import io.mpreg.engine.topic.QueueKind;
import io.mpreg.wire.bin.BinaryReader;

/**
 * The send inside a message of a parking queue or a holding queue, with the queue that it is for.
 */
public final class WrappedSend {

    private final String queue;
    private final SendBatch.Item item;

    /** Creates a send that no attempt has stored yet. */
    public WrappedSend(String queue, QueueSend send) {
        this(queue, new SendBatch.Item(send, false));
    }

    private WrappedSend(String queue, SendBatch.Item item) {
        this.queue = queue;
        this.item = item;
    }

    /** Reads a message of a parking queue or a holding queue. */
    public static WrappedSend in(String waitingQueue, MessageContent content) {
        BinaryReader in = BinaryReader.record(content.payload().bytes());
        return new WrappedSend(
                QueueKind.of(waitingQueue) == QueueKind.PARKED
                        ? waitingQueue.substring(OwnerSettings.PARKED.length())
                        : in.text(),
                SendBatch.Item.read(in, 0).readStamp(in));
    }

    public String queue() {
        return queue;
    }

    public QueueSend send() {
        return item.send();
    }

    SendBatch.Item item() {
        return item;
    }
}
