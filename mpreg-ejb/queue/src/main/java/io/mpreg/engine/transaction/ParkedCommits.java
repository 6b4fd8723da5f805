package io.mpreg.engine.transaction;

import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.TransactionWork;
import io.mpreg.engine.queue.DeferredSends;
import io.mpreg.engine.topic.QueueKind;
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
    private final Ulid id;
    private final List<byte[]> notes;
    private final Set<Ulid> messages;
    private final TransactionServices services;

    private ParkedCommits(
            Ulid id, List<byte[]> notes, Set<Ulid> messages, TransactionServices services) {
        this.id = id;
        this.notes = notes;
        this.messages = messages;
        this.services = services;
    }

    /** Returns the parked messages of a commit, if it has any. */
    static Optional<ParkedCommits> of(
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
            return Optional.empty();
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
        if (parked.isEmpty()) {
            return Optional.empty();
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
        return Optional.of(new ParkedCommits(id, notes, parked, services));
    }

    /** Deposits the messages unless they have left, and returns the failure that needs a retry. */
    Optional<MpregException> deposit() {
        if (services.store().unconfirmed(() -> messages, Set::of).isEmpty()) {
            return Optional.empty();
        }
        Deposits deposits = services.deposits().orElseThrow();
        if (!deposits.hasLeader()) {
            return Optional.of(deposits.lackOfLeader());
        }
        try {
            deposits.store(id, notes)
                    .ifPresent(stored -> deposits.claim(id, Deposit.Decision.COMMIT));
            return Optional.empty();
        } catch (MpregException e) {
            return Optional.of(e);
        }
    }
}
