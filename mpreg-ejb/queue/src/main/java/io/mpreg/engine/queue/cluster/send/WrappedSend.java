package io.mpreg.engine.queue.cluster.send;

import io.mpreg.engine.queue.live.QueueSend;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.OwnerSettings;
import io.mpreg.engine.topic.QueueKind;
import io.mpreg.wire.bin.BinaryReader;

/**
 * The send inside a message of a parking queue or a holding queue, with the queue that it is for.
 */
public record WrappedSend(String queue, QueueSend send) {

    /** Reads a message of a parking queue or a holding queue. */
    public static WrappedSend in(String waitingQueue, MessageContent content) {
        BinaryReader in = BinaryReader.record(content.payload().bytes());
        return new WrappedSend(
                QueueKind.of(waitingQueue) == QueueKind.PARKED
                        ? waitingQueue.substring(OwnerSettings.PARKED.length())
                        : in.text(),
                SendBatch.Item.read(in, 0).send());
    }
}
