package io.mpreg.engine.transaction;

import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.TransactionWork;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.queue.DeferredSends;
import io.mpreg.engine.topic.QueueKind;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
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

    /** A message in the form in which it waits for a queue. */
    record Copy(String queue, QueueMessage message) {
        Ulid id() {
            return message.messageId().orElseThrow();
        }
    }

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
        List<Copy> left =
                replicated.stream()
                        .filter(send -> parked.contains(send.messageId()))
                        .map(send -> new Copy(send.name(), send.message()))
                        .toList();
        return Optional.of(
                of(
                        id,
                        committed.sender,
                        committed.since,
                        services.members().self(),
                        left,
                        services));
    }

    /**
     * Returns some parked messages as a transaction.
     *
     * @param since the time from which they age, and by which a takeover orders transactions
     * @param node the node in whose name they are sent
     */
    static ParkedCommits of(
            Ulid id,
            Caller sender,
            long since,
            String node,
            List<Copy> parked,
            TransactionServices services) {
        Map<QueueMessage, List<String>> copies =
                parked.stream()
                        .collect(
                                Collectors.groupingBy(
                                        Copy::message,
                                        LinkedHashMap::new,
                                        Collectors.mapping(Copy::queue, Collectors.toList())));
        List<DeferredOperation> sends = new ArrayList<>();
        List<byte[]> notes = new ArrayList<>();
        Map<Ulid, Integer> forms = new HashMap<>();
        copies.forEach(
                (message, queues) -> {
                    // Names and bound queues store one publication in different forms. The first
                    // has the message's id, by which Takeovers finds it parked.
                    Ulid first = message.messageId().orElseThrow();
                    long form = forms.merge(first, 1, Integer::sum) - 1L;
                    DeferredOperation send =
                            new DeferredOperation.Send(
                                    new Ulid(first.high(), first.low() ^ (form << Integer.SIZE)),
                                    queues.get(0),
                                    message);
                    sends.add(send);
                    notes.add(
                            TransactionNotes.prepared(
                                    new TransactionNotes.Prepared(
                                            id, sender, since, send, queues)));
                });
        TransactionHead head =
                TransactionHead.of(
                        id,
                        sender,
                        since,
                        node,
                        Optional.empty(),
                        new TransactionWork(sends, List.of()));
        notes.addAll(0, TransactionNotes.head(head, List.of(), false));
        return new ParkedCommits(id, notes, forms.keySet(), services);
    }

    /**
     * Returns the part of a deposit that is still parked here, unless that is all or nothing. The
     * replicas forget the messages that have left, so a takeover must not repeat those.
     */
    static Optional<ParkedCommits> rest(List<byte[]> notes, TransactionServices services) {
        TransactionHead head = TransactionNotes.readHead(ByteBuffer.wrap(notes.get(0)));
        List<TransactionNotes.Prepared> operations = TransactionNotes.operations(notes).toList();
        List<Copy> all = new ArrayList<>();
        for (TransactionNotes.Prepared note : operations) {
            for (String queue : note.queues()) {
                all.add(new Copy(queue, services.runner().message(queue, note.operation())));
            }
        }
        Map<String, Set<Ulid>> waiting = new HashMap<>();
        all.forEach(
                copy -> waiting.computeIfAbsent(copy.queue, any -> new HashSet<>()).add(copy.id()));
        waiting.replaceAll(services.store()::waiting);
        List<Copy> left =
                all.stream()
                        .filter(
                                copy ->
                                        waiting.getOrDefault(copy.queue, Set.of())
                                                .contains(copy.id()))
                        .toList();
        boolean unchanged =
                left.size() == all.size()
                        && operations.stream()
                                .allMatch(note -> OperationRunner.isSend(note.operation()));
        if (unchanged
                || left.isEmpty()
                || !left.stream().allMatch(copy -> QueueKind.of(copy.queue).isShared())) {
            return Optional.empty();
        }
        // The new id sorts before those of later commits in the same millisecond.
        Ulid id = new Ulid(head.id().high() - 2, head.id().low());
        return Optional.of(of(id, head.sender(), head.since(), head.node(), left, services));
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
            // A review removes a deposit whose parts are slow to arrive.
            boolean committed =
                    deposits.store(id, notes)
                            .filter(Deposit::isWhole)
                            .flatMap(whole -> deposits.claim(id, Deposit.Decision.COMMIT))
                            .filter(claimed -> claimed.decision() == Deposit.Decision.COMMIT)
                            .isPresent();
            return committed ? Optional.empty() : Optional.of(TransactionMessages.underWay(id));
        } catch (MpregException e) {
            return Optional.of(e);
        }
    }
}
