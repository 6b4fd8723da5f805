package io.mpreg.engine.transaction;

import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.queue.spi.client.InheritedSend;
import io.mpreg.engine.topic.QueueKind;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Deposits the messages that transactions have parked for replicated queues before this node's
 * start. It reads them from the parking queues, because the notes of a transaction may be gone, and
 * do not tell which messages have left.
 *
 * <p><b>Threads.</b> Used by the review of {@link Takeovers}.
 */
final class InheritedCommits {
    /** The weight at which a deposit ends. */
    private static final int FULL_BYTES = 128 << 10;

    private final String self;
    private final TransactionTable table;
    private final TransactionServices services;

    /** The lower half of the next id. It rises, so deposits of the same time keep their order. */
    private long next;

    InheritedCommits(Member self, TransactionTable table, TransactionServices services) {
        this.self = self.node();
        this.table = table;
        this.services = services;
        this.next = self.incarnation() >>> 2;
    }

    /** Deposits those for one queue that have no deposit of their own. Repeat it if it throws. */
    void deposit(String queue) {
        services.store().awaitFolderCheck();
        if (services.store().isReplicated(queue) && services.store().inherited().contains(queue)) {
            services.store().takeInherited(queue, parked -> depositMissing(queue, parked));
        }
    }

    private void depositMissing(String queue, Iterator<InheritedSend> parked) {
        if (!QueueKind.of(queue).isShared()) {
            return;
        }
        Set<Ulid> deposited = deposited(queue);
        List<InheritedSend> run = new ArrayList<>();
        long bytes = 0;
        while (parked.hasNext()) {
            InheritedSend one = parked.next();
            boolean missing = !deposited.contains(one.id());
            if (!run.isEmpty()
                    && (!missing
                            || bytes >= FULL_BYTES
                            || !one.firstSender().equals(run.get(0).firstSender()))) {
                store(queue, run);
                run.clear();
                bytes = 0;
            }
            if (missing) {
                run.add(one);
                bytes += TransactionMemory.weight(one.content().size());
            }
        }
        if (!run.isEmpty()) {
            store(queue, run);
        }
    }

    /* The deposit of a whole transaction does not count, because it goes when this work is done. */
    private Set<Ulid> deposited(String queue) {
        Deposits deposits = services.deposits().orElseThrow();
        return deposits.known().entrySet().stream()
                .filter(
                        one ->
                                one.getValue().holder().equals(self)
                                        && one.getValue().isWhole()
                                        && one.getValue().decision() == Deposit.Decision.COMMIT
                                        && table.find(one.getKey()).isEmpty()
                                        && !services.executed().contains(one.getKey()))
                .flatMap(one -> deposits.notes(one.getKey(), one.getValue()).stream())
                .flatMap(TransactionNotes::operations)
                .filter(note -> note.queues().contains(queue))
                .map(
                        note ->
                                note.operation() instanceof DeferredOperation.Send send
                                        ? send.message().messageId()
                                        : Optional.<Ulid>empty())
                .flatMap(Optional::stream)
                .collect(Collectors.toSet());
    }

    private void store(String queue, List<InheritedSend> run) {
        long since = run.get(0).since();
        List<ParkedCommits.Copy> copies =
                run.stream()
                        .map(one -> new ParkedCommits.Copy(queue, one.messageAt(since)))
                        .toList();
        Ulid id = new Ulid(since << Short.SIZE, next++);
        String node = run.get(0).firstSender().orElse(self);
        Optional<MpregException> failure =
                ParkedCommits.of(id, Caller.NODE, since, node, copies, services).deposit();
        if (failure.isPresent()) {
            throw failure.get();
        }
    }
}
