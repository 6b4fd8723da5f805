package io.mpreg.engine.session.queue;

import static io.mpreg.engine.gate.Action.ADMINISTER;
import static io.mpreg.engine.gate.Action.BROWSE;
import static io.mpreg.engine.session.core.Threading.WORKER;

import io.mpreg.api.Ulid;
import io.mpreg.api.queue.DeadLetter;
import io.mpreg.api.queue.WaitingMessage;
import io.mpreg.engine.queue.spi.client.QueuePage;
import io.mpreg.engine.session.core.OperationContext;
import io.mpreg.engine.session.core.OperationRows;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.queue.MessageForms;
import io.mpreg.wire.queue.MessageForms.Listing;
import io.mpreg.wire.queue.MessageForms.Page;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** The operations that list, remove and redrive the messages of a queue. */
public final class MessageOperations {

    private MessageOperations() {}

    public static void operations(OperationRows<OperationContext> rows) {
        rows.add(MessageForms.BROWSE, BROWSE, WORKER, MessageOperations::browse);
        rows.add(MessageForms.LIST_DEAD, BROWSE, WORKER, MessageOperations::deadLetters);
        rows.add(
                MessageForms.EXCEPTION,
                BROWSE,
                WORKER,
                (on, q) -> on.client().queues().deadLetterException(q.queue(), q.messageId()));
        rows.add(
                MessageForms.REMOVE,
                ADMINISTER,
                WORKER,
                (on, q) -> on.client().queues().remove(q.queue(), q.messageIds()));
        rows.addAsync(
                MessageForms.REDRIVE,
                ADMINISTER,
                WORKER,
                (on, q) -> on.client().queues().redriveAsync(q.queue(), q.spec()));
    }

    private static Page<WaitingMessage> browse(OperationContext context, Listing listing) {
        return fill(
                context,
                MessageForms.WAITING,
                sink -> context.client().queues().browse(page(listing), sink));
    }

    private static Page<DeadLetter> deadLetters(OperationContext context, Listing listing) {
        List<Ulid> ids = listing.messageIds().orElse(List.of());
        if (ids.isEmpty() && listing.messageIds().isPresent()) {
            return new Page<>(List.of(), Optional.empty());
        }
        return fill(
                context,
                MessageForms.DEAD,
                sink -> context.client().queues().deadLetters(page(listing), ids, sink));
    }

    private static QueuePage page(Listing listing) {
        return new QueuePage(
                listing.queue(),
                listing.limit(),
                listing.cursor(),
                listing.selector(),
                listing.delayed());
    }

    /** Takes messages from a source, which returns its cursor, until the reply is full. */
    private static <M> Page<M> fill(
            OperationContext context,
            Form<M> form,
            Function<Predicate<M>, Optional<String>> source) {
        PageBuffer<M> page = PageBuffer.forReply(form, context);
        Optional<String> cursor = source.apply(page::add);
        return new Page<>(page.items(), cursor);
    }
}
