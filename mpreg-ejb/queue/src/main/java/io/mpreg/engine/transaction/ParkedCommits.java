package io.mpreg.engine.transaction;

import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.TransactionWork;
import io.mpreg.engine.queue.DeferredSends;
import io.mpreg.engine.topic.QueueKind;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Deposits what a commit without a deposit has left parked for replicated queues, as when one is
 * full. These messages become a committed transaction of their own, which {@link Takeovers} carries
 * out as repetitions unless this node still has them.
 */
final class ParkedCommits {
    private static final Logger LOG = System.getLogger(ParkedCommits.class.getName());

    private ParkedCommits() {}

    /** Blocks if there is anything to deposit. The commit stands, whatever happens here. */
    static void deposit(
            PreparedTransaction committed,
            Stream<DeferredSends.Reservation> sent,
            TransactionServices services) {
        List<DeferredSends.Reservation> replicated =
                sent.filter(
                                send ->
                                        services.store().isReplicated(send.name())
                                                && QueueKind.of(send.name()).isShared())
                        .toList();
        if (replicated.isEmpty()) {
            return;
        }
        Set<Ulid> parked =
                services.store()
                        .unconfirmed(
                                () ->
                                        replicated.stream()
                                                .map(DeferredSends.Reservation::messageId)
                                                .collect(Collectors.toSet()),
                                Set::of)
                        .keySet();
        if (parked.isEmpty() || !committed.deposit.isPossible()) {
            return;
        }
        // The parked messages, which wait on this node because their queue cannot take them yet,
        // are stored in the cluster registry as a transaction of their own. That needs an id other
        // than the commit's. Flipping this bit leaves the id's timestamp unchanged, so the new id
        // sorts beside the commit's.
        Ulid id = new Ulid(committed.id.high() ^ 1, committed.id.low());
        Map<QueueMessage, List<DeferredSends.Reservation>> copies =
                replicated.stream()
                        .filter(send -> parked.contains(send.messageId()))
                        .collect(
                                Collectors.groupingBy(
                                        DeferredSends.Reservation::message,
                                        LinkedHashMap::new,
                                        Collectors.toList()));
        List<DeferredOperation> sends = new ArrayList<>();
        List<byte[]> notes = new ArrayList<>();
        Map<Ulid, Integer> forms = new HashMap<>();
        copies.forEach(
                (message, all) -> {
                    // Names and bound queues store one publication in different forms. The first
                    // has the message's id, by which Takeovers finds it parked.
                    Ulid first = all.get(0).messageId();
                    long form = forms.merge(first, 1, Integer::sum) - 1L;
                    DeferredOperation send =
                            new DeferredOperation.Send(
                                    new Ulid(first.high(), first.low() ^ (form << Integer.SIZE)),
                                    all.get(0).name(),
                                    message);
                    sends.add(send);
                    notes.add(
                            TransactionNotes.prepared(
                                    new TransactionNotes.Prepared(
                                            id,
                                            committed.sender,
                                            committed.since,
                                            send,
                                            all.stream()
                                                    .map(DeferredSends.Reservation::name)
                                                    .toList())));
                });
        TransactionHead head =
                TransactionHead.of(
                        id,
                        committed.sender,
                        committed.since,
                        services.members().self(),
                        Optional.empty(),
                        new TransactionWork(sends, List.of()));
        notes.addAll(0, TransactionNotes.head(head, List.of(), false));
        Deposits deposits = services.deposits().orElseThrow();
        try {
            deposits.store(id, notes)
                    .ifPresent(stored -> deposits.claim(id, Deposit.Decision.COMMIT));
        } catch (MpregException e) {
            LOG.log(
                    Logger.Level.WARNING,
                    "the parked messages of transaction {0} are on this node''s disk only: {1}",
                    committed.id,
                    LogText.of(e.getMessage()));
        }
    }
}
