package io.mpreg.engine.session.poll;

import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.session.core.SessionHost;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A quarter of the node's memory, of which each user gets a share. A booking may exceed both, so
 * its caller asks for room first.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class UserQuota {
    private static final int PART = 4;
    private static final long RETRY_AFTER_MS = 1_000;

    private final MemoryAccount account;
    private final long limit;
    private final String contents;

    // Guarded by this.
    private final Map<String, Long> byUser = new HashMap<>();
    private long used;

    /**
     * Creates an empty quota.
     *
     * @param contents the things that fill it, for the refusal
     */
    UserQuota(SessionHost host, String contents) {
        this.account = host.connectionMemory();
        this.limit = host.memory().limit() / PART;
        this.contents = contents;
    }

    /** Returns the refusal of a user for whom there is no room. */
    synchronized Optional<MpregException> refusal(Permissions user) {
        long share = (long) (limit * user.settings().userShare());
        if (used >= limit) {
            return Optional.of(refusal("a quarter of mpreg.node.memory", limit));
        }
        return user.limits().apply() && byUser.getOrDefault(name(user), 0L) >= share
                ? Optional.of(
                        refusal(
                                "this user's share (mpreg.security.user-share) of a quarter of mpreg.node.memory",
                                share))
                : Optional.empty();
    }

    private MpregException refusal(String room, long bytes) {
        return MpregLimitException.refusal(
                contents + " fill " + room + "; try again", bytes, RETRY_AFTER_MS);
    }

    void add(Permissions user, long bytes) {
        book(user, bytes);
        account.add(bytes);
    }

    void release(Permissions user, long bytes) {
        book(user, -bytes);
        account.release(bytes);
    }

    private synchronized void book(Permissions user, long bytes) {
        used += bytes;
        if (byUser.merge(name(user), bytes, Long::sum) == 0) {
            byUser.remove(name(user));
        }
    }

    private static String name(Permissions user) {
        return Caller.folded(user.caller().principal());
    }
}
