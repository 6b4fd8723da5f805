package io.mpreg.engine.queue.cluster.send;

import io.mpreg.api.queue.SendReceipt;
import io.mpreg.engine.queue.live.QueueSend;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A send that its node keeps until it is confirmed, refused or parked. */
final class OpenSend {
    /** The approximate heap size without the content. */
    private static final int OVERHEAD = 256;

    final QueueSend send;
    final SendOptions options;
    final int bytes;

    /** The monotonic time of the send. */
    final long since;

    final CompletableFuture<SendReceipt> outcome = new CompletableFuture<>();

    /** True once an attempt may have stored the message. */
    boolean uncertain;

    OpenSend(QueueSend send, SendOptions options, long since) {
        this.send = send;
        this.options = options;
        this.since = since;
        this.bytes = OVERHEAD + send.content().size();
    }

    /** Returns the send for a batch; an admitted copy is forced if it may exceed a limit. */
    SendBatch.Item item(boolean mayExceed) {
        return new SendBatch.Item(
                send, uncertain, Optional.empty(), mayExceed && options.admitted());
    }
}
