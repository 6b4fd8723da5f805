package io.mpreg.api.cdi.transaction;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.spi.Identity;
import io.mpreg.api.transaction.CommitTimes;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.EarlyOperations;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The operations of a transaction without an outbox. The node checks each at once, and stores them
 * together just before the commit, so most rollbacks cost it nothing.
 */
final class PreparedWork implements JoinedWork {
    private static final System.Logger LOG = System.getLogger(PreparedWork.class.getName());

    // Beyond these bounds, the collected operations are prepared early.
    private static final int MAX_OPERATIONS = 200;
    private static final int MAX_BYTES = 256 * 1024;

    /** The bound of the operations that wait for an unfinished one. */
    private static final int MAX_HELD_BYTES = 64 << 20;

    private final Ulid id;
    private final Identity caller;
    private final NodeTracker node;
    private final OutcomeReports reports;
    private final Runnable markForRollback;
    private final Map<Ulid, DeferredOperation> collected = new LinkedHashMap<>();
    private final Set<Ulid> unfinished = new HashSet<>();
    private long bytes;
    private boolean committing;

    /** The node that got the first operations; null before that. */
    private volatile @Nullable String holder;

    private volatile boolean early;
    private volatile boolean split;
    private volatile boolean ended;
    private volatile boolean rolledBack;

    PreparedWork(
            Ulid id,
            Identity caller,
            NodeTracker node,
            OutcomeReports reports,
            Runnable markForRollback) {
        this.id = id;
        this.caller = caller;
        this.node = node;
        this.reports = reports;
        this.markForRollback = markForRollback;
    }

    @Override
    public void add(DeferredOperation operation) {
        collect(operation);
        prepareIfCommitting();
    }

    private void collect(DeferredOperation given) {
        DeferredOperation operation =
                node.early().checked(given, node.clientOf(caller).transactions());
        if (EarlyOperations.isMarked(operation)) {
            early = true;
        }
        int size = operation.toBytes().length;
        if (unfinished.isEmpty()
                ? collected.size() >= MAX_OPERATIONS || bytes + size > MAX_BYTES
                : bytes + size > MAX_HELD_BYTES) {
            prepareOrRollBack();
        }
        collected.put(operation.id(), operation);
        bytes += size;
    }

    private void prepareIfCommitting() {
        if (committing && unfinished.isEmpty()) {
            prepareOrRollBack();
        }
    }

    private void prepareOrRollBack() {
        try {
            prepare();
        } catch (MpregException e) {
            // The node may hold some of the operations.
            markForRollback.run();
            throw e;
        }
    }

    @Override
    public Entry addChangeable(DeferredOperation operation, boolean isUnfinished) {
        collect(operation);
        if (isUnfinished) {
            unfinished.add(operation.id());
        }
        prepareIfCommitting();
        return new Collected(operation.id());
    }

    @Override
    public boolean allowsChanges() {
        return true;
    }

    private final class Collected implements Entry {
        private final Ulid key;

        Collected(Ulid key) {
            this.key = key;
        }

        @Override
        public boolean isWithdrawable() {
            return collected.containsKey(key);
        }

        @Override
        public boolean withdraw() {
            if (ended) {
                return false;
            }
            DeferredOperation gone = collected.remove(key);
            if (gone == null) {
                markForRollback.run();
                throw MpregException.of(
                        ErrorCode.CONFLICT,
                        "the transaction is so large that the node has its messages already; use an outbox, or send outside of @Retry");
            }
            bytes -= gone.toBytes().length;
            unfinished.remove(key);
            prepareIfCommitting();
            return true;
        }

        @Override
        public boolean finish(Optional<Payload> payload) {
            if (!unfinished.remove(key)) {
                return payload.isEmpty();
            }
            payload.ifPresent(
                    last ->
                            collected.computeIfPresent(
                                    key,
                                    (same, draft) -> DeferredOperation.of(draft.fields(), last)));
            prepareIfCommitting();
            return true;
        }
    }

    @Override
    public void beforeCommit() {
        committing = true;
        if (unfinished.isEmpty()) {
            prepare();
        }
    }

    /** Prepares the collected operations, in parts within the bounds. */
    private void prepare() {
        unfinished.clear();
        while (!collected.isEmpty()) {
            List<DeferredOperation> part = new ArrayList<>();
            long size = 0;
            for (DeferredOperation next : collected.values()) {
                size += next.payload().size();
                if (!part.isEmpty() && (part.size() == MAX_OPERATIONS || size > MAX_BYTES)) {
                    break;
                }
                part.add(next);
            }
            prepare(part);
            part.forEach(prepared -> collected.remove(prepared.id()));
        }
        bytes = 0;
    }

    private void prepare(List<DeferredOperation> part) {
        MpregClient client = node.clientOf(caller);
        if (holder == null) {
            holder = client.node().node();
        }
        try {
            client.transactions()
                    .prepare(
                            id,
                            node.application()
                                            .settings()
                                            .edition()
                                            .has(EditionOption.TIMES_FROM_SEND)
                                    ? part
                                    : part.stream().map(CommitTimes::mark).toList());
            requireHolder(client.node().node());
        } finally {
            // A time-out's rollback may have overtaken the request.
            if (rolledBack) {
                reports.report(id, caller, Outcome.ROLLED_BACK, split);
            }
        }
    }

    /** Fails after a failover, because one commit cannot cover parts on two nodes. */
    private void requireHolder(String current) {
        if (!current.equals(holder)) {
            split = true;
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE,
                    "the client moved from node '"
                            + holder
                            + "' to node '"
                            + current
                            + "' while it prepared transaction "
                            + id
                            + "; repeat the transaction");
        }
    }

    @Override
    public void ended(Outcome outcome) {
        ended = true;
        rolledBack = outcome == Outcome.ROLLED_BACK;
        if (!rolledBack) {
            prepareRest();
        }
        if (holder != null) {
            reports.report(id, caller, outcome, split);
        }
        if (early) {
            node.early().noteStored();
        }
    }

    /**
     * Prepares work that joined during the commit, for which a server need not call {@link
     * #beforeCommit}.
     */
    private void prepareRest() {
        try {
            prepare();
        } catch (MpregException e) {
            // The server would swallow the exception.
            LOG.log(
                    System.Logger.Level.ERROR,
                    "transaction {0} has ended, but its {1} operations that joined during the commit may be lost; an outbox prevents that: {2}",
                    id,
                    collected.size(),
                    e.toString());
        }
    }
}
