package io.mpreg.engine.rpc.provider;

import io.mpreg.api.Payload;
import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.time.Clock;
import io.mpreg.wire.Sha256;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * A provider's recent idempotency keys, which make a repeated call run only once.
 *
 * <p>The window holds calls in flight and returned values, but no failures. The same key with
 * different arguments, or of another run, is a different call.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class IdempotencyWindow {

    private static final long MAX_BYTES = 4 << 20;

    private final Clock clock;
    private final int maxKeys;
    private final long keepNanos;
    private final LinkedHashMap<String, Entry> entries = new LinkedHashMap<>();
    private final MemoryAccount account;
    private long bytes;
    private boolean closed;

    /** Creates a window whose values count against the given memory account. */
    IdempotencyWindow(Clock clock, int maxKeys, Duration keep, MemoryAccount account) {
        this.account = account;
        this.clock = clock;
        this.maxKeys = maxKeys;
        this.keepNanos = keep.toNanos();
    }

    /** A call's claim on a key; only the first claim runs the function. */
    record Claim(String key, boolean first, CompletableFuture<AttemptEnd> end) {}

    Claim claim(Invocation invocation) {
        byte[] digest = digest(invocation);
        // Users choose request ids, and must not get the results of each other.
        String key = invocation.principal() + '\n' + invocation.key();
        synchronized (this) {
            expire();
            Entry known = entries.get(key);
            if (known != null && MessageDigest.isEqual(known.digest, digest)) {
                return new Claim(key, false, known.end);
            }
            Entry fresh = new Entry(digest, clock.nanos(), new CompletableFuture<>());
            drop(key);
            entries.put(key, fresh);
            return new Claim(key, true, fresh.end);
        }
    }

    /** Records the end of the first claim and passes it to later claims. */
    @SuppressWarnings("ReferenceEquality") // the same instance
    void ended(Claim claim, AttemptEnd end) {
        synchronized (this) {
            Entry entry = entries.get(claim.key());
            if (entry != null && entry.end == claim.end()) {
                if (end instanceof AttemptEnd.Returned returned && !closed) {
                    entry.size = returned.value().size();
                    bytes += entry.size;
                    account.add(entry.size);
                    expire();
                } else {
                    drop(claim.key());
                }
            }
        }
        claim.end().complete(end);
    }

    private void expire() {
        long now = clock.nanos();
        Iterator<Map.Entry<String, Entry>> oldest = entries.entrySet().iterator();
        while (oldest.hasNext()) {
            Entry entry = oldest.next().getValue();
            if (entries.size() <= maxKeys && bytes <= MAX_BYTES && now - entry.since < keepNanos) {
                return;
            }
            release(entry);
            oldest.remove();
        }
    }

    private void drop(String key) {
        Entry gone = entries.remove(key);
        if (gone != null) {
            release(gone);
        }
    }

    private void release(Entry gone) {
        if (gone.size > 0) {
            bytes -= gone.size;
            account.release(gone.size);
        }
    }

    /** Removes expired entries. */
    synchronized void sweep() {
        expire();
    }

    /** Removes all entries; calls in flight still end normally. */
    synchronized void close() {
        closed = true;
        entries.values().forEach(this::release);
        entries.clear();
    }

    private static byte[] digest(Invocation invocation) {
        MessageDigest sha = Sha256.digest();
        // A user who repeats the request id of another must not get that result.
        add(sha, invocation.principal(), Payload.NULL);
        invocation.terms().ifPresent(terms -> add(sha, terms.run(), Payload.NULL));
        for (Payload arg : invocation.args()) {
            add(sha, "", arg);
        }
        invocation.kwargs().forEach((name, arg) -> add(sha, name, arg));
        return sha.digest();
    }

    private static void add(MessageDigest sha, String name, Payload arg) {
        String head = name.length() + ":" + name + arg.contentType() + ":" + arg.size() + ":";
        sha.update(head.getBytes(StandardCharsets.UTF_8));
        sha.update(arg.bytes());
    }

    private static final class Entry {
        private final byte[] digest;
        private final long since;
        private final CompletableFuture<AttemptEnd> end;
        private int size;

        Entry(byte[] digest, long since, CompletableFuture<AttemptEnd> end) {
            this.digest = digest;
            this.since = since;
            this.end = end;
        }
    }
}
