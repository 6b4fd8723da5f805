package io.mpreg.engine.transaction;

import io.mpreg.api.MpregLimitException;
import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.memory.MemoryBudget;
import java.util.HashMap;
import java.util.Map;

/**
 * The heap of prepared operations. One owner may use a quarter of the node's memory, so abandoned
 * transactions cannot fill the node.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class TransactionMemory {
    private static final int OWNER_PART = 4;

    /** The approximate heap size of a note's content beyond its stored form. */
    private static final int NOTE_BYTES = 512;

    private final MemoryBudget budget;
    private final MemoryAccount account;
    private final Map<String, Long> byOwner = new HashMap<>();
    private long refused;

    TransactionMemory(MemoryBudget budget, MemoryAccount account) {
        this.budget = budget;
        this.account = account;
    }

    /** Returns the bytes that are booked for a note of a size. */
    static long weight(int size) {
        return (long) size + NOTE_BYTES;
    }

    synchronized void reserve(String owner, long bytes) {
        long share = budget.limit() / OWNER_PART;
        if (byOwner.getOrDefault(owner, 0L) + bytes > share) {
            refused++;
            throw MpregLimitException.of(
                    "the prepared messages of this client would take more than "
                            + share
                            + " bytes, a quarter of mpreg.node.memory; use smaller transactions or an outbox, or decide the undecided transactions",
                    share);
        }
        if (!account.reserve(bytes)) {
            refused++;
            throw budget.refusal("the transaction");
        }
        byOwner.merge(owner, bytes, Long::sum);
    }

    /** Books recovered operations, even beyond the limits. */
    synchronized void add(String owner, long bytes) {
        account.add(bytes);
        byOwner.merge(owner, bytes, Long::sum);
    }

    synchronized void release(String owner, long bytes) {
        account.release(bytes);
        byOwner.computeIfPresent(owner, (name, used) -> used == bytes ? null : used - bytes);
    }

    synchronized long refused() {
        return refused;
    }
}
