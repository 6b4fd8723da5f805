package io.mpreg.engine.queue.repair;

import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.spi.BrowsePosition;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.client.MessageState;
import io.mpreg.engine.queue.state.Copy;
import io.mpreg.engine.queue.state.CopyChunk;
import io.mpreg.engine.queue.state.QueueReadings;
import io.mpreg.engine.queue.state.QueueReadings.Listed;
import java.util.Collections;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A walk over the copies of a queue in one state. Each chunk is one short step, so senders and
 * consumers go on meanwhile. A copy that keeps its place throughout is met exactly once.
 *
 * <p><b>Threads.</b> Used by one thread at a time.
 */
final class CopyIterator {
    private final LiveQueue queue;
    private final MessageState state;
    private final Predicate<Copy> wanted;
    private Optional<BrowsePosition> next;
    private Iterator<Map.Entry<BrowsePosition, Listed>> chunk = Collections.emptyIterator();

    /** Creates a walk behind a position, with a test that runs under the queue's lock. */
    CopyIterator(
            LiveQueue queue, MessageState state, BrowsePosition after, Predicate<Copy> wanted) {
        this.queue = queue;
        this.state = state;
        this.wanted = wanted;
        boolean early = state == MessageState.DELAYED && !after.delayed();
        boolean late = state == MessageState.READY ? after.delayed() : after.isInStream();
        this.next = late ? Optional.empty() : Optional.of(early ? BrowsePosition.DELAYED : after);
    }

    /** Returns the test for some ids; for all if there are none. */
    static Predicate<Copy> among(Set<Ulid> ids) {
        return copy -> ids.isEmpty() || ids.contains(copy.id());
    }

    /** Returns the next copy with its position; null at the end. */
    Map.@Nullable Entry<BrowsePosition, Listed> next() {
        while (!chunk.hasNext() && next.isPresent()) {
            BrowsePosition after = next.get();
            CopyChunk<Listed> found =
                    queue.call(
                            at ->
                                    state == MessageState.UNACKED
                                            ? QueueReadings.unacknowledged(at, after, wanted)
                                            : QueueReadings.waiting(at, after, wanted));
            chunk = found.copies().entrySet().iterator();
            next = found.end();
        }
        return chunk.hasNext() ? chunk.next() : null;
    }

    /** Passes the remaining copies to a sink. */
    void forEach(Consumer<Copy> sink) {
        for (var found = next(); found != null; found = next()) {
            sink.accept(found.getValue().copy());
        }
    }

    /** Reads the content of a listed copy; empty if the message has left the queue since. */
    static Optional<MessageContent> content(LiveQueue queue, Copy copy) {
        try {
            return Optional.of(
                    Objects.requireNonNullElseGet(copy.cached(), () -> queue.read(copy.ref())));
        } catch (MpregException unreadable) {
            if (!copy.isStreamed() && queue.call(at -> at.repairs().has(copy))) {
                throw unreadable;
            }
            return Optional.empty();
        }
    }
}
