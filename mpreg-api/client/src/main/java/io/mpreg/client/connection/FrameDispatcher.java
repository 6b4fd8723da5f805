package io.mpreg.client.connection;

import io.mpreg.api.MpregException;
import io.mpreg.client.request.BinaryReplies;
import io.mpreg.client.request.ClientFailures;
import io.mpreg.wire.Fields;
import io.mpreg.wire.bin.BinaryException;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BlockCodec;
import io.mpreg.wire.bin.InvokeCodec;
import io.mpreg.wire.bin.MessageType;
import io.mpreg.wire.bin.PackCodec;
import io.mpreg.wire.bin.PartAssembler;
import io.mpreg.wire.bin.PartCodec;
import io.mpreg.wire.bin.PublishCodec;
import io.mpreg.wire.bin.QueueCodec;
import io.mpreg.wire.bin.StringCache;
import io.mpreg.wire.form.ErrorForms;
import io.mpreg.wire.json.BatchSplitter;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.JsonException;
import io.mpreg.wire.json.RawPaths;
import io.mpreg.wire.rpc.ResultForm;
import io.mpreg.wire.text.LogText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the frames of one link, and passes replies to their requests and pushes to the push
 * handler.
 *
 * <p><b>Threads.</b> One frame at a time.
 */
final class FrameDispatcher {

    private static final System.Logger LOG = System.getLogger(FrameDispatcher.class.getName());

    /** A payload of 64 MiB plus its envelope. */
    private static final long MAX_ASSEMBLED_BYTES = 96L << 20;

    /** The places of payloads and values in replies and pushes. */
    private static final RawPaths PAYLOADS =
            ResultForm.VALUES.and(
                    "payload",
                    "messages.payload",
                    "operations.payload",
                    "value",
                    "values.*",
                    "oldValue",
                    "newValue",
                    "result",
                    "args.*",
                    "kwargs.*");

    private final PendingRequests pending;
    private final UnconfirmedRequests unconfirmed;
    private final PushHandler pushes;
    private final LeaderFollower leader;
    private final InlineEligibility eligibility = new InlineEligibility();
    private final String target;
    private final BooleanSupplier isOpen;
    private final PartAssembler parts = new PartAssembler(MAX_ASSEMBLED_BYTES);
    private final PageAssembler pages = new PageAssembler();
    private final StringCache texts = new StringCache();

    /** Replies of the current frame that a callback thread has to complete. */
    private @Nullable ReplyBatch replies;

    /**
     * Creates the dispatcher of a link.
     *
     * @param isOpen false once pushes are to be ignored
     */
    FrameDispatcher(
            PendingRequests pending,
            UnconfirmedRequests unconfirmed,
            PushHandler pushes,
            LeaderFollower leader,
            String target,
            BooleanSupplier isOpen) {
        this.pending = pending;
        this.unconfirmed = unconfirmed;
        this.pushes = pushes;
        this.leader = leader;
        this.target = target;
        this.isOpen = isOpen;
    }

    /** Handles a JSON frame: one object or an array of objects. */
    void frame(byte[] utf8) {
        text(utf8);
        completeReplies();
    }

    private void text(byte[] utf8) {
        Object tree;
        try {
            tree = Json.message(utf8, PAYLOADS);
        } catch (JsonException e) {
            BatchSplitter.of(utf8).forEach(this::piece);
            return;
        }
        if (tree instanceof List<?> batch) {
            batch.forEach(this::one);
        } else {
            one(tree);
        }
    }

    /*
     * Handles one element of an unreadable frame. An unreadable reply fails only its own request.
     */
    private void piece(byte[] utf8) {
        try {
            one(Json.message(utf8, PAYLOADS));
        } catch (JsonException e) {
            PendingRequests.Entry entry =
                    BatchSplitter.text(utf8, "id").map(id -> take(number(id))).orElse(null);
            if (entry == null) {
                logUnhandled(e);
            } else {
                collect(entry.arrived(ClientFailures.unreadable(e)));
            }
        }
    }

    /** Handles a binary frame. */
    void binary(byte[] array, int from, int to) {
        List<MessageBatch> messages = new ArrayList<>(0);
        try {
            messages(new BinaryReader(array, from, to, texts), messages);
        } catch (BinaryException e) {
            logUnhandled(e);
        }
        flushMessages(messages);
        completeReplies();
    }

    private void messages(BinaryReader in, List<MessageBatch> messages) {
        int type;
        while ((type = in.next()) >= 0) {
            try {
                message(type, in, messages);
            } catch (BinaryException | MpregException e) {
                logUnhandled(e);
            }
        }
    }

    private void message(int type, BinaryReader in, List<MessageBatch> messages) {
        switch (type) {
            case MessageType.JSON -> {
                flushMessages(messages);
                text(in.rest());
            }
            case MessageType.PUBLISHED,
                    MessageType.SENT,
                    MessageType.ACKED,
                    MessageType.ALL_ACKED,
                    MessageType.RESULT ->
                    replied(in.number(), in, type);
            case MessageType.PAGE -> replied(number(in.text()), in, type);
            case MessageType.PAGE_BLOCK -> pageBlock(number(in.text()), in);
            case MessageType.PUBLISHED_RANGE -> published(in);
            case MessageType.DELIVERY -> {
                flushMessages(messages);
                QueueCodec.Pushed delivery = QueueCodec.pushed(in);
                ifOpen(() -> pushes.delivery(delivery));
            }
            case MessageType.BLOCK -> {
                flushMessages(messages);
                BlockCodec.Block block = BlockCodec.block(in);
                ifOpen(() -> pushes.block(block));
            }
            case MessageType.MESSAGE, MessageType.MESSAGES ->
                    add(PublishCodec.shared(in, type), messages);
            case MessageType.INVOKE -> {
                flushMessages(messages);
                invoked(InvokeCodec.invoked(in));
            }
            case MessageType.PACKED ->
                    messages(
                            new BinaryReader(
                                    PackCodec.unpack(PackCodec.read(in), MAX_ASSEMBLED_BYTES),
                                    texts),
                            messages);
            case MessageType.PART -> {
                byte[] whole = parts.take(PartCodec.part(in));
                if (whole != null) {
                    messages(new BinaryReader(whole, texts), messages);
                }
            }
            default -> LOG.log(System.Logger.Level.DEBUG, "ignoring a message {0}", type);
        }
    }

    private static void add(PublishCodec.Shared shared, List<MessageBatch> messages) {
        MessageBatch last = messages.isEmpty() ? null : messages.get(messages.size() - 1);
        if (last == null || !last.subscriptions().equals(shared.subscriptions())) {
            last = new MessageBatch(shared.subscriptions());
            messages.add(last);
        }
        last.messages().add(shared.message());
    }

    /*
     * Completes all replies of a frame in one callback.
     */
    private void completeReplies() {
        ReplyBatch batch = replies;
        if (batch == null) {
            return;
        }
        replies = null;
        try {
            leader.run(batch, eligibility);
        } catch (RejectedExecutionException e) {
            batch.run();
        }
    }

    private void replied(long id, BinaryReader in, int type) {
        PendingRequests.Entry entry = take(id);
        Object reply;
        try {
            reply = BinaryReplies.read(type, in);
        } catch (BinaryException | MpregException e) {
            reply = ClientFailures.unreadable(e);
        }
        if (entry != null) {
            collect(entry.arrived(reply));
        }
    }

    private void pageBlock(long id, BinaryReader in) {
        Optional<?> reply;
        try {
            reply = pages.add(id, in);
        } catch (BinaryException | MpregException e) {
            reply = Optional.of(ClientFailures.unreadable(e));
        }
        PendingRequests.Entry entry = reply.isPresent() ? take(id) : null;
        if (entry != null) {
            collect(entry.arrived(reply.orElseThrow()));
        }
    }

    private void published(BinaryReader in) {
        PublishCodec.ReceiptRange range = PublishCodec.receipts(in);
        if (UnconfirmedRequests.owns(range.id())) {
            unconfirmed.ended(range.count());
            return;
        }
        var entries = pending.take(range.id(), range.count());
        for (int i = 0; i < entries.length; i++) {
            PendingRequests.Entry entry = entries[i];
            if (entry != null) {
                collect(entry.arrived(range.receipt(i)));
            }
        }
    }

    /* Ends a request, and returns its entry if it has one. */
    private PendingRequests.@Nullable Entry take(long id) {
        if (UnconfirmedRequests.owns(id)) {
            unconfirmed.ended(1);
            return null;
        }
        pages.forget(id);
        return pending.take(id);
    }

    /* Returns 0, which no request has, for an id that is not the client's. */
    private static long number(String id) {
        try {
            return Long.parseLong(id, Character.MAX_RADIX);
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    private void collect(@Nullable Reply waiting) {
        if (waiting != null) {
            ReplyBatch batch = replies;
            if (batch == null) {
                batch = new ReplyBatch();
                replies = batch;
            }
            batch.add(waiting);
        }
    }

    private void invoked(InvokeCodec.Invoked invoked) {
        try {
            if (isOpen.getAsBoolean()) {
                pushes.invocation(invoked);
            }
        } catch (MpregException | RejectedExecutionException e) {
            logUnhandled(e);
        }
    }

    private void ifOpen(Runnable push) {
        try {
            if (isOpen.getAsBoolean()) {
                push.run();
            }
        } catch (MpregException | RejectedExecutionException e) {
            logUnhandled(e);
        }
    }

    /*
     * Called before any other push, so that pushes keep their order.
     */
    private void flushMessages(List<MessageBatch> messages) {
        if (messages.isEmpty()) {
            return;
        }
        List<MessageBatch> batch = List.copyOf(messages);
        messages.clear();
        try {
            if (isOpen.getAsBoolean()) {
                pushes.messages(batch);
            }
        } catch (MpregException | RejectedExecutionException e) {
            logUnhandled(e);
        }
    }

    private void one(@Nullable Object tree) {
        try {
            Fields frame = Fields.of(tree);
            if (frame.has("id")) {
                long id = number(frame.text("id"));
                PendingRequests.Entry entry = take(id);
                if (entry != null) {
                    collect(entry.answered(frame));
                } else if (UnconfirmedRequests.owns(id) && frame.text("op").equals("error")) {
                    unconfirmed.refused(ErrorForms.ERROR.read(frame));
                }
            } else if (isOpen.getAsBoolean()) {
                pushes.push(frame.text("op"), frame);
            }
        } catch (MpregException | RejectedExecutionException e) {
            logUnhandled(e);
        }
    }

    private void logUnhandled(RuntimeException e) {
        LOG.log(
                System.Logger.Level.WARNING,
                "a message from {0} could not be handled: {1}",
                target,
                LogText.of(e).toString());
    }
}
