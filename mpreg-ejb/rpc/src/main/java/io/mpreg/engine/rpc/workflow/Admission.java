package io.mpreg.engine.rpc.workflow;

import io.mpreg.api.MpregLimitException;
import io.mpreg.engine.gate.UserLimits;
import io.mpreg.engine.rpc.archive.Shares;
import io.mpreg.engine.rpc.history.StoredCall;
import io.mpreg.wire.text.LogText;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The open workflows of one store by id, within the limits of their number, their bytes and the
 * heap. Their kinds have {@link Shares} of each.
 *
 * <p>A triggered function keeps its place here until the calls that its own messages trigger are
 * stored. If these were refused at the limit, a full store could never drain. So such chained calls
 * have a reserve beyond the limits, and do not count against a user's share. While the reserve is
 * in use, no new chain begins.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class Admission {

    /**
     * Requests, their outcomes and results share one half. The other is for queues and compaction.
     */
    private static final int JOURNAL_PART = 4;

    private static final int SIGNALS_PART = 10;

    /** The reserve of chained calls: this number, and half of the limit of bytes. */
    private static final int CHAINED_CALLS = 100_000;

    private final WorkflowStore store;
    private final ResultIndex results;
    private final WorkflowServices services;
    private final Map<String, WorkflowHandle> open = new ConcurrentHashMap<>();
    private final Shares count = new Shares();
    private final Shares bytes = new Shares();
    private final Shares signalCount = new Shares();
    final KeptSignals signals = new KeptSignals();

    Admission(WorkflowStore store, ResultIndex results) {
        this.results = results;
        this.store = store;
        this.services = store.services;
    }

    @Nullable WorkflowHandle find(String id) {
        return open.get(id);
    }

    Collection<WorkflowHandle> all() {
        return open.values();
    }

    /** Refuses a further workflow as its submission would. */
    void check(StoredCall call) {
        checkResult(call);
        check(call.origin().share(), call.payload().size(), false);
    }

    /** Refuses a new workflow whose result could not be kept. */
    void checkResult(StoredCall call) {
        if (call.keepsResult()) {
            results.archive.requireRoom(call.origin().share());
        }
    }

    private void check(String share, int size, boolean chained) {
        int limit = services.settings().maxCalls();
        if (count.charge(share) - (chained ? CHAINED_CALLS : 0) >= limit) {
            throw MpregLimitException.of(
                    "the open workflows '"
                            + LogText.of(share)
                            + "' have used up their share of the limit of "
                            + limit
                            + " (mpreg.rpc.durable-calls); try again later",
                    limit);
        }
        long capacity =
                Math.min(
                        store.records.capacity(),
                        Math.max(
                                0,
                                store.records.journalBytes() / JOURNAL_PART
                                        - results.bytes.charge(share) / 2));
        if (bytes.charge(share) + size - (chained ? capacity / 2 : 0) > capacity) {
            throw MpregLimitException.of(
                    "the open workflows would have more than "
                            + capacity
                            + " bytes, which is the limit (mpreg.queue.max-bytes, or a quarter of the journal, less what kept results take of mpreg.journal.max-bytes or of the disk); try again later",
                    capacity);
        }
    }

    private int maxSignals() {
        return Math.max(1, services.settings().maxCalls() / SIGNALS_PART);
    }

    /**
     * Returns the cancellations that a new request displaces. They keep their room until their next
     * try, so this begins an eighth below the limit. Two go for each new one, so that a share
     * regains that margin after other shares have grown.
     */
    List<WorkflowHandle> displacedBy(WorkflowHandle resident) {
        CarriedSignal signal = resident.signal;
        return signal != null && signalCount.charge(signal.share()) >= maxSignals() * 7L / 8
                ? signals.displace(signal.share(), 2)
                : List.of();
    }

    /**
     * Adds a new request, or refuses it. Guarded by the lock of submissions.
     *
     * @param extra the heap that it needs besides, and that others book
     */
    void admit(WorkflowHandle resident, long extra, UserLimits limits) {
        check(resident.origin.share(), resident.size, resident.chained);
        int maxSignals = maxSignals();
        if (resident.signal != null && signalCount.charge(resident.signal.share()) >= maxSignals) {
            throw MpregLimitException.of(
                    maxSignals
                            + " signals or cancellations wait for their workflows, which is the limit (a tenth of mpreg.rpc.durable-calls); see 'mpreg workflow ls --kind "
                            + resident.origin.kind()
                            + "'",
                    maxSignals);
        }
        if (!services.heap().hasRoom(resident.origin.share(), resident.bytes() + extra)) {
            throw services.host()
                    .memory()
                    .refusal(
                            "workflow '"
                                    + resident.id
                                    + "' of the kind '"
                                    + LogText.of(resident.origin.share())
                                    + "'");
        }
        if (limits.apply() && !resident.chained) {
            limits.acquire(UserLimits.Resource.DURABLE_CALLS, services.settings().maxCalls());
            resident.limits = limits;
        }
        add(resident);
    }

    /** Adds a request that is stored already, whatever the limits. */
    void add(WorkflowHandle resident) {

        book(resident, 1);
        if (resident.signal != null) {
            signals.add(resident.signal, resident);
        }
        open.put(resident.id, resident);
    }

    private void book(WorkflowHandle resident, long sign) {
        count.add(resident.origin.share(), sign);
        services.heap().book(resident.origin.share(), sign * resident.bytes());
        bytes.add(resident.origin.share(), sign * resident.size);
        if (resident.signal != null) {
            signalCount.add(resident.signal.share(), sign);
        }
    }

    void remove(WorkflowHandle resident) {
        if (open.remove(resident.id, resident)) {

            book(resident, -1);
            if (resident.signal != null) {
                signals.remove(resident.signal, resident);
            }
            services.expectations().forget(resident);
            store.guard.forget(resident);
            resident.removeFrom(services.fit().remaining());
            services.counts().mark(resident, Optional.empty());
            if (resident.limits != null) {
                resident.limits.release(UserLimits.Resource.DURABLE_CALLS);
            }
        }
    }

    /** Returns a request for which this store answers. */
    @Nullable WorkflowHandle findOwn(String id) {
        WorkflowHandle resident = find(id);
        return resident == null || resident.offered ? null : resident;
    }
}
