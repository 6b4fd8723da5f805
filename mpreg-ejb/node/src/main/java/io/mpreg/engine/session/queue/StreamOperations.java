package io.mpreg.engine.session.queue;

import static io.mpreg.engine.gate.Action.ADMINISTER;
import static io.mpreg.engine.gate.Action.BROWSE;
import static io.mpreg.engine.session.core.Threading.WORKER;

import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.stream.StreamMessage;
import io.mpreg.api.stream.StreamPage;
import io.mpreg.engine.queue.spi.client.PageSink;
import io.mpreg.engine.session.core.OperationContext;
import io.mpreg.engine.session.core.OperationRows;
import io.mpreg.engine.session.core.PendingReply;
import io.mpreg.engine.session.core.SessionCore;
import io.mpreg.wire.Fields;
import io.mpreg.wire.bin.Feature;
import io.mpreg.wire.bin.PageCodec;
import io.mpreg.wire.queue.StreamForms;
import java.util.Optional;

/** The operations that read a stream, and move and remove its groups. */
public final class StreamOperations {

    private StreamOperations() {}

    public static void operations(OperationRows<OperationContext> rows) {
        rows.addByHand(StreamForms.READ, BROWSE, WORKER, StreamOperations::read);

        // Like a purge, these take messages from every consumer of the group, whoever runs it.
        OperationRows<QueueClient> queues = rows.on(context -> context.client().queues());
        queues.add(
                StreamForms.SEEK,
                ADMINISTER,
                WORKER,
                (on, q) -> on.seek(q.queue(), q.group(), q.from()));
        queues.add(
                StreamForms.DELETE_GROUP,
                ADMINISTER,
                WORKER,
                (on, q) -> on.deleteGroup(q.queue(), q.group()));
    }

    private static void read(OperationContext context, Fields fields, PendingReply answer) {
        StreamForms.Read read = StreamForms.READ.request().read(fields);
        Optional<SessionCore> binary = context.session().filter(SessionCore::isBinary);
        if (binary.isPresent() && binary.get().supports(Feature.BLOCKS)) {
            PageSink sink = new PageSink(answer.id(), answer::offerAhead);
            answer.ready(context.client().queues().readInBlocks(read, sink));
            return;
        }
        QueueClient queues = context.client().queues();
        StreamPage page =
                read.pattern().isPresent()
                        ? queues.read(read.queue(), read.from(), read.limit(), read.pattern().get())
                        : queues.read(read.queue(), read.from(), read.limit());
        if (binary.isPresent() && binary.get().supports(Feature.STREAMS)) {
            answer.page(fitted(page, PageBuffer.forReply(PageCodec::size, context)));
        } else {
            answer.okWith(
                    StreamForms.READ,
                    fitted(page, PageBuffer.forReply(StreamForms.MESSAGE, context)));
        }
    }

    private static StreamPage fitted(StreamPage page, PageBuffer<StreamMessage> reply) {
        for (StreamMessage message : page.messages()) {
            if (!reply.add(message)) {
                return new StreamPage(reply.items(), message.offset(), page.adjusted());
            }
        }
        return page;
    }
}
