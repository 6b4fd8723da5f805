package io.mpreg.engine.cluster.spi;

import io.mpreg.engine.memory.MemoryAccount;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The bound of a {@code MemberOutbox}, and what follows when it is exceeded.
 *
 * @param memory the account of the waiting bytes
 * @param limit the waiting bytes at which the outbox drops what is added
 * @param granted the bytes that may wait even while the node is short of memory
 * @param dropped the user's own count of drops, beside that of the cluster
 * @param repair makes up for the drops to a member; null if the receiver or a timeout does
 */
public record OutboxPolicy(
        MemoryAccount memory,
        long limit,
        long granted,
        LongAdder dropped,
        @Nullable Consumer<Member> repair) {

    /** Memory is normally short on a node with full caches. */
    private static final int GRANTED_BYTES = 1 << 20;

    /** Returns the policy that drops nothing, for a user whose window or credit is the bound. */
    public static OutboxPolicy keepAll(MemoryAccount memory) {
        return new OutboxPolicy(memory, Long.MAX_VALUE, Long.MAX_VALUE, new LongAdder(), null);
    }

    /** Returns the policy that drops beyond a limit, or beyond 1 MiB if memory has run out. */
    public static OutboxPolicy dropBeyond(long limit, MemoryAccount memory) {
        return new OutboxPolicy(
                memory, limit, Math.min(limit, GRANTED_BYTES), new LongAdder(), null);
    }

    /** Returns a copy that counts its drops in a counter of the user. */
    public OutboxPolicy countedIn(LongAdder counter) {
        return new OutboxPolicy(memory, limit, granted, counter, repair);
    }

    /**
     * Returns a copy that goes on dropping after the first drop until no bytes wait, and then calls
     * a repair. So the member misses one range, and the repair finds room.
     */
    public OutboxPolicy repairedBy(Consumer<Member> action) {
        return new OutboxPolicy(memory, limit, granted, dropped, action);
    }
}
