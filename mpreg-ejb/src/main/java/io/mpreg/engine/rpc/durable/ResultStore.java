package io.mpreg.engine.rpc.durable;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.api.queue.WaitingMessage;
import io.mpreg.api.rpc.Command;
import io.mpreg.engine.gate.CallRights;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.queue.spi.client.NodeQueueClient;
import io.mpreg.engine.queue.spi.client.QueuePage;
import io.mpreg.engine.rpc.run.OpenRequest;
import io.mpreg.engine.rpc.spi.DurableSettings;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.Deadlines;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The results of durable requests. They stay in a durable queue without consumers until they
 * expire, or until the queue is full and they are the oldest. Memory holds the most recently used
 * results, and an index of all ids with the page of the queue on which each result is.
 *
 * <p>A result is <em>pinned</em> until its request has left its own queue. Without the result, the
 * next delivery would run the request again.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class ResultStore {

    private static final String DIGEST = "mpreg-digest";
    private static final String REQUEST = "mpreg-request";
    private static final String OWNER = "mpreg-owner";
    private static final String FUNCTIONS = "mpreg-functions";
    private static final int MAX_FUNCTIONS_LENGTH = 1024;
    private static final long MAX_BYTES = 16 << 20;

    /** The number of results on a page, which one lookup reads at most. */
    private static final int PAGE = 16;

    /** The approximate heap size of an index entry without its texts. */
    private static final int ENTRY_BYTES = 320;

    private final CallServices services;
    private final String queue;
    private final NodeQueueClient queues;
    private final DurableSettings settings;
    private final Clock clock;
    private final LinkedHashMap<String, IndexEntry> index = new LinkedHashMap<>();
    private final LinkedHashMap<String, Payload> cache = new LinkedHashMap<>(16, 0.75f, true);

    /** The message ids of the pinned results, by request id. */
    private final Map<String, Ulid> pinned = new HashMap<>();

    private final MemoryAccount account;
    private long bytes;

    /** The last page that was read. The index knows the page of every result before it. */
    private QueuePage lastPage;

    /**
     * A stored result.
     *
     * @param page the request for its page; null until a read has passed it, because a receipt
     *     names no position
     */
    private record IndexEntry(
            Ulid messageId,
            String digest,
            String owner,
            String functions,
            long since,
            @Nullable QueuePage page) {

        IndexEntry on(QueuePage found) {
            return new IndexEntry(messageId, digest, owner, functions, since, found);
        }

        long bytes(String requestId) {
            return (long) ENTRY_BYTES
                    + requestId.length()
                    + digest.length()
                    + owner.length()
                    + functions.length();
        }
    }

    ResultStore(CallServices services, String queue, String account) {
        this.services = services;
        this.queue = queue;
        this.lastPage = QueuePage.first(queue, PAGE);
        this.queues = services.queues();
        this.settings = services.host().settings().durable();
        this.clock = services.host().platform().clock();
        this.account = services.host().memory().account(account, this::reclaim);
    }

    /** Indexes the results in the queue, which another node may have changed. */
    void open() {
        synchronized (this) {
            List.copyOf(index.keySet()).forEach(this::remove);
            pinned.clear();
            lastPage = QueuePage.first(queue, PAGE);
        }
        readPages(
                QueuePage.first(queue, PAGE),
                true,
                (id, result) -> {
                    note(
                            id,
                            result.messageId(),
                            result.headers(),
                            result.timestamp().toEpochMilli());
                    return false;
                });
    }

    private synchronized void note(String requestId, Ulid messageId, Headers headers, long since) {
        IndexEntry entry =
                new IndexEntry(
                        messageId,
                        headers.get(DIGEST).orElse(""),
                        headers.get(OWNER).orElse(""),
                        headers.get(FUNCTIONS).orElse(""),
                        since,
                        null);
        IndexEntry replaced = index.put(requestId, entry);
        account.add(entry.bytes(requestId));
        if (replaced != null) {
            account.release(replaced.bytes(requestId));
        }
    }

    /* Guarded by this. */
    private void remove(String requestId) {
        account.release(Objects.requireNonNull(index.remove(requestId)).bytes(requestId));
        uncache(requestId);
    }

    /** Returns the owner of a result; empty if it has none. */
    synchronized String owner(String requestId) {
        return Optional.ofNullable(index.get(requestId)).map(IndexEntry::owner).orElse("");
    }

    /** Finds a result for a reader, who must be allowed to see it. */
    Optional<Payload> find(String requestId, Permissions reader) {
        IndexEntry entry;
        synchronized (this) {
            entry = digest(requestId).isEmpty() ? null : index.get(requestId);
        }
        if (entry == null) {
            return Optional.empty();
        }
        CallRights.authorizeResult(
                reader,
                requestId,
                entry.owner,
                entry.functions.isEmpty() ? List.of() : List.of(entry.functions.split(" ")));
        return find(requestId);
    }

    /** Returns the request's digest if its result is stored. */
    synchronized Optional<String> digest(String requestId) {
        long oldest = clock.millis() - Deadlines.millis(settings.resultTime());
        while (!index.isEmpty()) {
            Map.Entry<String, IndexEntry> first = index.entrySet().iterator().next();
            if (first.getValue().since() > oldest) {
                break;
            }
            unpin(first.getKey());
            remove(first.getKey());
        }
        return Optional.ofNullable(index.get(requestId)).map(IndexEntry::digest);
    }

    /** Pins the stored result of a request; returns false if it has none. */
    synchronized boolean pin(String requestId) {
        boolean stored = digest(requestId).isPresent();
        if (stored) {
            pinned.put(requestId, Objects.requireNonNull(index.get(requestId)).messageId());
        }
        return stored;
    }

    synchronized void unpin(String requestId) {
        pinned.remove(requestId);
    }

    /** Stores and pins a result; it is durable when the stage completes. */
    CompletionStage<SendReceipt> put(StoredCall call, Payload result) {
        String id = call.requestId();
        String functions =
                call.request().commands().stream()
                        .map(Command::function)
                        .distinct()
                        .collect(Collectors.joining(" "));
        Headers headers =
                new Headers(
                        Map.of(
                                REQUEST,
                                id,
                                DIGEST,
                                call.digest(),
                                OWNER,
                                call.caller().owner(),
                                FUNCTIONS,
                                functions.length() <= MAX_FUNCTIONS_LENGTH ? functions : ""));
        Ulid messageId;
        synchronized (this) {
            messageId = pinned.computeIfAbsent(id, first -> services.host().ulids().next());
        }
        CompletableFuture<SendReceipt> stored = new CompletableFuture<>();
        send(
                QueueMessage.of(result)
                        .messageId(messageId)
                        .headers(headers)
                        .correlationId(call.correlationId()),
                stored);
        return stored.thenApply(
                receipt -> {
                    synchronized (this) {
                        note(id, messageId, headers, clock.millis());
                        cache(id, result);
                    }
                    return receipt;
                });
    }

    private void send(QueueMessage result, CompletableFuture<SendReceipt> stored) {
        var unused =
                queues.sendAsync(queue, result)
                        .whenComplete(
                                (receipt, failure) -> {
                                    if (failure == null) {
                                        stored.complete(receipt);
                                    } else if (isFull(OpenRequest.failure(failure))) {
                                        sendInPlaceOfOldest(result, stored, failure);
                                    } else {
                                        stored.completeExceptionally(failure);
                                    }
                                });
    }

    /* A shortage of memory or disk names no queue, and is no reason to give up results. */
    private static boolean isFull(MpregException refusal) {
        return refusal.code() == ErrorCode.LIMIT_REACHED && refusal.details().containsKey("queue");
    }

    /* A large result may replace thousands of small ones, so each round begins on a worker. */
    private void sendInPlaceOfOldest(
            QueueMessage result, CompletableFuture<SendReceipt> stored, Throwable refusal) {
        var unused =
                CompletableFuture.completedFuture(queue)
                        .thenComposeAsync(
                                full -> queues.dropOldest(full, pinnedIds()),
                                services.host().platform().workers())
                        .thenAccept(
                                dropped -> {
                                    if (dropped.isEmpty()) {
                                        stored.completeExceptionally(refusal);
                                    } else {
                                        forget(dropped.get());
                                        send(result, stored);
                                    }
                                })
                        .exceptionally(
                                failure -> {
                                    stored.completeExceptionally(failure);
                                    return null;
                                });
    }

    private synchronized List<Ulid> pinnedIds() {
        return List.copyOf(pinned.values());
    }

    private synchronized void forget(Ulid messageId) {
        services.dropped().increment();
        index.entrySet().stream()
                .filter(entry -> entry.getValue().messageId().equals(messageId))
                .map(Map.Entry::getKey)
                .findFirst()
                .ifPresent(this::remove);
    }

    /** Finds the result of a request in memory or in the queue. */
    Optional<Payload> find(String requestId) {
        if (digest(requestId).isEmpty()) {
            return Optional.empty();
        }
        synchronized (this) {
            Payload ready = cache.get(requestId);
            if (ready != null) {
                return Optional.of(ready);
            }
        }
        Optional<Payload> read = read(requestId);
        synchronized (this) {
            read.ifPresent(payload -> cache(requestId, payload));
        }
        return read;
    }

    private Optional<Payload> read(String requestId) {
        QueuePage known;
        QueuePage from;
        synchronized (this) {
            known = Optional.ofNullable(index.get(requestId)).map(IndexEntry::page).orElse(null);
            from = known == null ? lastPage : known;
        }
        BiPredicate<String, WaitingMessage> wanted = (id, result) -> id.equals(requestId);
        // Positions change when a queue is rebuilt, so only a search from the start proves a loss.
        return readPages(from, known == null, wanted)
                .or(
                        () ->
                                from.after().isEmpty()
                                        ? Optional.empty()
                                        : readPages(QueuePage.first(queue, PAGE), true, wanted));
    }

    /**
     * Reads results until one is wanted, and notes the page of each.
     *
     * @param advances true if the pages of all earlier results are known
     */
    private Optional<Payload> readPages(
            QueuePage first, boolean advances, BiPredicate<String, WaitingMessage> wanted) {
        List<Payload> found = new ArrayList<>(1);
        Optional<String> cursor = first.after();
        do {
            QueuePage page = new QueuePage(queue, PAGE, cursor);
            cursor =
                    queues.browse(
                            page,
                            result -> {
                                String id = result.headers().get(REQUEST).orElse(null);
                                if (id != null) {
                                    if (wanted.test(id, result)) {
                                        found.add(result.payload());
                                    }
                                    located(id, page, advances);
                                }
                                return found.isEmpty();
                            });
        } while (found.isEmpty() && cursor.isPresent());
        return found.stream().findFirst();
    }

    private synchronized void located(String requestId, QueuePage page, boolean advances) {
        index.computeIfPresent(requestId, (id, entry) -> entry.on(page));
        if (advances) {
            lastPage = page;
        }
    }

    /* Guarded by this. */
    private void cache(String requestId, Payload result) {
        uncache(requestId);
        if (!account.reserve(result.size())) {
            return;
        }
        cache.put(requestId, result);
        bytes += result.size();
        shrink(MAX_BYTES);
    }

    private synchronized void reclaim(long wanted) {
        shrink(Math.max(0, bytes - wanted));
    }

    private void shrink(long limit) {
        Iterator<Payload> leastUsed = cache.values().iterator();
        while (bytes > limit && leastUsed.hasNext()) {
            release(leastUsed.next());
            leastUsed.remove();
        }
    }

    private void uncache(String requestId) {
        Payload gone = cache.remove(requestId);
        if (gone != null) {
            release(gone);
        }
    }

    private void release(Payload gone) {
        bytes -= gone.size();
        account.release(gone.size());
    }
}
