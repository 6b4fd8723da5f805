package io.mpreg.engine.pubsub.durable;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.engine.pubsub.buffer.PersistentMessages;
import io.mpreg.engine.pubsub.deliver.ExchangeContext;
import io.mpreg.engine.pubsub.spi.DurableStore;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.time.Deadlines;
import java.lang.System.Logger;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the messages of one durable name in a {@link DurableStore}. A message that the store
 * refuses stays in memory only, and is counted.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class StoredMessages implements PersistentMessages {

    private static final Logger LOG = System.getLogger(StoredMessages.class.getName());

    private final ExchangeContext shared;
    private final DurableStore store;
    private final String name;
    private final IdentityHashMap<UnifiedMessage, DurableStore.Ticket> tickets =
            new IdentityHashMap<>();

    /** Timestamps of recovered EXACTLY_ONCE messages; written only before the exchange opens. */
    private final Map<Ulid, Long> recovered = new HashMap<>();

    /** Size of the spilled payloads; guarded by tickets. */
    private long spilledBytes;

    StoredMessages(ExchangeContext shared, DurableStore store, String name) {
        this.shared = shared;
        this.store = store;
        this.name = name;
    }

    /** Adopts a message that was in the store when the node started. */
    void recover(UnifiedMessage message, DurableStore.Ticket ticket) {
        adopt(message, ticket);
        if (message.guarantee() == Guarantee.EXACTLY_ONCE && isInWindow(message.timestamp())) {
            recovered.put(message.id(), message.timestamp());
        }
    }

    @Override
    public boolean repeatsRecovered(UnifiedMessage message) {
        Long timestamp = recovered.get(message.id());
        return timestamp != null
                && message.guarantee() == Guarantee.EXACTLY_ONCE
                && isInWindow(timestamp);
    }

    private boolean isInWindow(long timestamp) {
        return shared.platform.clock().millis()
                < Deadlines.after(timestamp, shared.settings.dedupeWindow());
    }

    @Override
    public void adopt(UnifiedMessage message, DurableStore.Ticket ticket) {
        synchronized (tickets) {
            tickets.put(message, ticket);
            spilledBytes += DurableStore.isSpilled(message) ? ticket.bytes() : 0;
        }
    }

    @Override
    public boolean has(UnifiedMessage message) {
        synchronized (tickets) {
            return tickets.containsKey(message);
        }
    }

    @Override
    public UnifiedMessage spill(UnifiedMessage message) {
        if (message.payload().weight() < DurableStore.MIN_SPILL_BYTES) {
            return message;
        }
        UnifiedMessage without = message.withPayload(DurableStore.SPILLED);
        synchronized (tickets) {
            DurableStore.Ticket ticket = tickets.get(message);
            if (ticket == null || ticket.bytes() == 0) {
                return message;
            }
            tickets.remove(message);
            tickets.put(without, ticket);
            spilledBytes += ticket.bytes();
        }
        return without;
    }

    @Override
    public UnifiedMessage fetch(UnifiedMessage message) {
        DurableStore.@Nullable Ticket ticket;
        synchronized (tickets) {
            ticket = tickets.get(message);
        }
        if (ticket == null) {
            throw MpregException.of(
                    ErrorCode.STORAGE, "message " + message.id() + " is not in the store any more");
        }
        UnifiedMessage whole = message.withPayload(ticket.read());
        synchronized (tickets) {
            if (tickets.remove(message, ticket)) {
                tickets.put(whole, ticket);
                spilledBytes -= ticket.bytes();
            }
        }
        return whole;
    }

    @Override
    public Optional<UnifiedMessage> peek(UnifiedMessage message) {
        if (!DurableStore.isSpilled(message)) {
            return Optional.of(message);
        }
        Optional<DurableStore.Ticket> ticket;
        synchronized (tickets) {
            ticket = Optional.ofNullable(tickets.get(message));
        }
        return ticket.map(found -> message.withPayload(found.read()));
    }

    @Override
    public long spilledBytes() {
        synchronized (tickets) {
            return spilledBytes;
        }
    }

    @Override
    public String name() {
        return DurableNames.plain(name);
    }

    @Override
    public Write save(UnifiedMessage message) {
        CompletableFuture<Void> saved = new CompletableFuture<>();
        return new Write(store.append(name, message, saved), saved);
    }

    @Override
    public void keep(UnifiedMessage message) {
        try {
            DurableStore.Ticket ticket = store.append(name, message);
            synchronized (tickets) {
                tickets.put(message, ticket);
            }
        } catch (MpregException e) {
            shared.events.unsaved.increment();
            if (shared.events.warnings.allows()) {
                LOG.log(
                        Logger.Level.WARNING,
                        "a message on '"
                                + message.topic()
                                + "' waits in memory only for a durable name, because it could not"
                                + " be kept on disk; "
                                + shared.events.unsaved.sum()
                                + " such messages on this node so far",
                        e);
            }
        }
    }

    @Override
    public void release(UnifiedMessage message) {
        DurableStore.@Nullable Ticket ticket;
        synchronized (tickets) {
            ticket = tickets.remove(message);
            if (ticket != null && DurableStore.isSpilled(message)) {
                spilledBytes -= ticket.bytes();
            }
        }
        if (ticket != null) {
            ticket.release();
        }
    }
}
