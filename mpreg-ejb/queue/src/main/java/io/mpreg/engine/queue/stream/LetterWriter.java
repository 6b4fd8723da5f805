package io.mpreg.engine.queue.stream;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.QueueStore.Progress;
import io.mpreg.engine.queue.spi.StoredHead;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.state.DyingCopy;
import io.mpreg.engine.queue.state.LoadedMessage;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Stores the dead letters of a stream as ordinary messages, so that they outlive the retention.
 *
 * <p>Three writes follow each other: the message, its cause, and the cursor. The message is for no
 * group, so a start drops it unless it finds the cause. Until the third write the offset is open,
 * and a crash delivers the message again. If it dies again, it keeps its first dead letter. The
 * windows bound the letters that wait here.
 *
 * <p><b>Threads.</b> Thread-safe. One worker at a time reads and writes.
 */
final class LetterWriter {

    private static final Logger LOG = System.getLogger(LetterWriter.class.getName());
    private static final Duration RETRY = Duration.ofSeconds(1);

    private final StreamContext context;
    private final StreamHost queue;
    private final StreamReader reader;
    private final AtomicInteger unfinished = new AtomicInteger();

    // Guarded by this.
    private final ArrayDeque<Letter> waiting = new ArrayDeque<>(0);
    private boolean scheduled;
    private boolean refused;

    /** A dying message, and the caller that waits for the end of its three writes. */
    private record Letter(DyingCopy dying, Progress caller) {}

    LetterWriter(StreamContext context, StreamReader reader) {
        this.context = context;
        this.queue = context.queue();
        this.reader = reader;
    }

    /**
     * Stores a dead letter. If the store refuses it, the caller is told, and the attempts go on.
     */
    void write(DyingCopy dying, Progress caller) {
        unfinished.incrementAndGet();
        if (add(new Letter(dying, caller))) {
            context.workers().execute(this::writeWaiting);
        }
    }

    boolean isAtWork() {
        return unfinished.get() > 0;
    }

    private synchronized boolean add(Letter letter) {
        waiting.addLast(letter);
        boolean starts = !scheduled;
        scheduled = true;
        return starts;
    }

    private synchronized @Nullable Letter poll() {
        scheduled = !waiting.isEmpty();
        return waiting.pollFirst();
    }

    private void writeWaiting() {
        Letter letter;
        while ((letter = poll()) != null) {
            try {
                queue.checkOpen();
                put(letter);
            } catch (MpregException e) {
                pause(letter, e);
                return;
            }
        }
    }

    /*
     * The store has refused a dead letter, and would refuse the waiting ones too. So all of them
     * are retried after a pause.
     */
    private void pause(Letter first, MpregException why) {
        List<Letter> all;
        synchronized (this) {
            waiting.addFirst(first);
            all = List.copyOf(waiting);
            waiting.clear();
            scheduled = !queue.isClosed();
            if (scheduled) {
                all.forEach(one -> waiting.addLast(new Letter(one.dying, Progress.IGNORED)));
                context.workers().after(RETRY, this::writeWaiting);
                warnOnce(why);
            }
        }
        all.forEach(one -> one.caller.failed(why));
    }

    private synchronized void warnOnce(MpregException why) {
        if (!refused) {
            LOG.log(
                    Logger.Level.WARNING,
                    "the dead letters of stream ''{0}'' wait until they can be stored: {1}",
                    queue.name(),
                    LogText.of(why.getMessage()));
        }
        refused = true;
    }

    private void put(Letter letter) {
        Optional<LoadedMessage> found = reader.find(letter.dying.copy().offset());
        if (found.isEmpty()) {
            end(letter, false);
            return;
        }
        MessageContent content = found.get().content();
        String epoch = Long.toString(letter.dying.copy().epoch());
        Headers headers = content.headers().with(Headers.EPOCH, epoch);
        try {
            put(
                    letter,
                    found.get().head(),
                    new MessageContent(content.topic(), headers, content.payload()));
        } catch (MpregException e) {
            if (e.code() != ErrorCode.PAYLOAD_TOO_LARGE) {
                throw e;
            }
            // The epoch header makes the dead letter too large. Store it without that header,
            // because retrying for ever would block all later dead letters.
            put(letter, found.get().head(), content);
        }
    }

    /* The content has the epoch, so a message that dies again after a seek is not taken for it. */
    private boolean hasContent(long ref, MessageContent content) {
        try {
            return context.queues().read(ref).equals(content);
        } catch (MpregException e) {
            // That letter is damaged or has just been removed, so a new one is needed.
            return false;
        }
    }

    private void put(Letter letter, StoredHead head, MessageContent content) {
        if (queue.call(state -> state.streamFeeds().earlierLetters(letter.dying)).stream()
                .anyMatch(ref -> hasContent(ref, content))) {
            end(letter, true);
            return;
        }
        StoredMessage message =
                new StoredMessage(
                        new StoredHead(head.queue(), head.id(), head.sentAt(), head.terms(), 0),
                        content);
        context.queues()
                .put(
                        message,
                        queue.settings().durability(),
                        new Continuation(ref -> list(letter, ref, message), e -> retry(letter, e)));
    }

    private void retry(Letter letter, MpregException why) {
        letter.caller.failed(why);
        if (add(new Letter(letter.dying, Progress.IGNORED))) {
            context.workers().after(RETRY, this::writeWaiting);
        }
    }

    /*
     * Registers a stored message as a dead letter and stores its cause. That fails only if the
     * store has closed. The offset then stays unsettled, and the node that next opens the stream
     * delivers the message again.
     */
    private void list(Letter letter, long ref, StoredMessage message) {
        synchronized (this) {
            refused = false;
        }
        queue.call(
                new Continuation(any -> end(letter, true), letter.caller::failed),
                state -> {
                    state.streamFeeds().bury(letter.dying, ref, message);
                    return true;
                });
    }

    private void end(Letter letter, boolean lettered) {
        queue.call(
                letter.caller,
                state -> {
                    state.streamFeeds().died(letter.dying, lettered);
                    return true;
                });
        unfinished.decrementAndGet();
    }
}
