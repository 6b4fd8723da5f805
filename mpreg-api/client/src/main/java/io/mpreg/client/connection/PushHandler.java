package io.mpreg.client.connection;

import io.mpreg.wire.Fields;
import io.mpreg.wire.bin.BlockCodec;
import io.mpreg.wire.bin.InvokeCodec;
import io.mpreg.wire.bin.QueueCodec;
import java.util.List;

/**
 * The receiver of pushes: messages that the node sends without a request.
 *
 * <p><b>Threads.</b> Called on the reader thread; must not block.
 */
public interface PushHandler {

    /** Ignores all pushes. */
    PushHandler NONE =
            new PushHandler() {
                @Override
                public void push(String op, Fields frame) {}

                @Override
                public void messages(List<MessageBatch> messages) {}

                @Override
                public void delivery(QueueCodec.Pushed delivery) {}

                @Override
                public void block(BlockCodec.Block block) {}

                @Override
                public void invocation(InvokeCodec.Invoked invoked) {}
            };

    /** Receives a JSON push. */
    void push(String op, Fields frame);

    /** Receives messages for subscriptions. */
    void messages(List<MessageBatch> messages);

    /** Receives a delivery for a consumer. */
    void delivery(QueueCodec.Pushed delivery);

    /** Receives a block of deliveries for a consumer. */
    void block(BlockCodec.Block block);

    /** Receives an invocation of a function. */
    void invocation(InvokeCodec.Invoked invoked);
}
