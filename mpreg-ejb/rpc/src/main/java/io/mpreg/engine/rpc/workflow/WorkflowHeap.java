package io.mpreg.engine.rpc.workflow;

import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.rpc.archive.Shares;

/**
 * The heap of a node's open workflows and their waits, in {@link Shares} by kind. One kind alone
 * can fill the node's budget. The room that the others then have extends the budget itself, because
 * their calls, signals and connections need some too.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class WorkflowHeap {
    private final MemoryAccount memory;
    private final Shares shares = new Shares();

    public WorkflowHeap(MemoryAccount memory) {
        this.memory = memory;
    }

    /** Books bytes whatever the limit, or releases a negative number. */
    void book(String share, long bytes) {
        long extension;
        synchronized (this) {
            long before = shares.spare();
            shares.add(share, bytes);
            extension = shares.spare() - before;
        }
        memory.extendBudget(extension);
        if (bytes > 0) {
            memory.add(bytes);
        } else {
            memory.release(-bytes);
        }
    }

    boolean hasRoom(String share, long bytes) {
        long ownExtension;
        synchronized (this) {
            ownExtension = shares.spare() - (shares.total() - shares.charge(share));
        }
        return memory.hasRoom(bytes, ownExtension);
    }
}
