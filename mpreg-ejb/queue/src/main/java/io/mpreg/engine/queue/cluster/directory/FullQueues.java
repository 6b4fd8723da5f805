package io.mpreg.engine.queue.cluster.directory;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.engine.cluster.spi.Catalog;
import io.mpreg.engine.cluster.spi.ErrorCodec;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.QueueSend;
import io.mpreg.engine.queue.live.QueueWriter;
import io.mpreg.engine.queue.spi.DeliveryTerms;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.QueueSubscription;
import io.mpreg.engine.queue.state.CallLimits;
import io.mpreg.engine.topic.QueueKind;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * The full queues on other nodes, which their owners announce with their refusals. An admitted copy
 * of a fan-out exceeds its queue's limit, so these announcements bound the excess: to the copies
 * that the other nodes have admitted before they hear of it.
 *
 * <p><b>Threads.</b> Thread-safe. Its lock is taken before that of a queue, and not by senders.
 */
public final class FullQueues {

    private static final String KIND = "queue-full";

    /** The time from the release of a message to the review, which gathers further releases. */
    private static final Duration AFTER_RELEASE = Duration.ofMillis(5);

    private static final QueueSend PLAIN = probe(Headers.NONE);
    private static final QueueSend CHAINED = probe(Headers.of(Headers.CHAIN, "probe"));

    private final OwnerContext context;
    private final QueueDirectory directory;
    private final Catalog catalog;
    private final Map<Place, Verdict> others = new ConcurrentHashMap<>();
    private final Map<String, Verdict> own = new ConcurrentHashMap<>();

    private record Place(Member owner, String queue) {}

    /**
     * The refusal of a queue.
     *
     * @param takesChains whether it still has a reserve for messages of a chain
     * @param users the users whose shares of a function are full; empty if it refuses everybody
     * @param chainUsers the users whose shares of the reserve are full too
     */
    private record Verdict(
            MpregException refusal,
            boolean takesChains,
            Set<String> users,
            Set<String> chainUsers) {

        static Verdict read(byte[] bytes) {
            BinaryReader in = BinaryReader.record(bytes);
            return new Verdict(
                    ErrorCodec.read(in),
                    in.flag(),
                    Set.copyOf(in.list(BinaryReader::text)),
                    Set.copyOf(in.list(BinaryReader::text)));
        }

        void write(BinaryWriter out) {
            ErrorCodec.write(out, refusal);
            out.flag(takesChains);
            out.texts(users);
            out.texts(chainUsers);
        }

        /** Returns whether the queue has only orphans, so that it refuses no fan-out. */
        boolean isOrphaned() {
            return refusal.details().containsKey(QueueWriter.ORPHANED);
        }

        boolean refuses(Headers headers) {
            Optional<String> user = CallLimits.user(headers);
            return headers.get(Headers.CHAIN).isPresent()
                    ? !takesChains || user.filter(chainUsers::contains).isPresent()
                    : users.isEmpty() || user.filter(users::contains).isPresent();
        }
    }

    public FullQueues(OwnerContext context, QueueDirectory directory) {
        this.context = context;
        this.directory = directory;
        this.catalog = context.cluster().catalog();
        catalog.watch(
                KIND,
                (owner, name, value) -> {
                    if (value == null) {
                        others.remove(new Place(owner, name));
                    } else {
                        others.put(new Place(owner, name), Verdict.read(value));
                    }
                });
        directory.watch(
                name -> {
                    if (own.containsKey(name)) {
                        context.workers().execute(() -> review(name));
                    }
                });
    }

    private static QueueSend probe(Headers headers) {
        return new QueueSend(
                new Ulid(0, 0),
                new MessageContent(Optional.empty(), headers, new Payload("", new byte[1])),
                DeliveryTerms.PLAIN,
                true);
    }

    /** Throws the refusal that another node has announced for a send to its queue. */
    public void check(Member owner, String queue, Supplier<QueueSend> lazy) {
        Verdict verdict = others.isEmpty() ? null : others.get(new Place(owner, queue));
        if (verdict == null || verdict.isOrphaned()) {
            return;
        }
        QueueSend send = lazy.get();
        if (send.terms().guarantee() != Guarantee.FIRE_AND_FORGET
                && verdict.refuses(send.content().headers())) {
            throw verdict.refusal;
        }
    }

    /** Throws if a queue is known to have only orphans, which are full. */
    public void checkOrphans(String queue) {
        Member owner = own.isEmpty() && others.isEmpty() ? null : directory.locate(queue).owner();
        if (owner != null) {
            Verdict verdict =
                    context.isSelf(owner) ? own.get(queue) : others.get(new Place(owner, queue));
            if (verdict != null && verdict.isOrphaned()) {
                throw verdict.refusal;
            }
        }
    }

    /** Reviews the announced queues, full orphans, and all that a fan-out can reach. */
    public void reviewAll() {
        own.keySet().forEach(this::review);
        context.host()
                .all()
                .filter(
                        queue ->
                                !queue.definition().bindings().isEmpty()
                                        || queue.definition().subscription().isPresent()
                                        || queue.writer().isFullOfOrphans()
                                        || QueueKind.of(queue.name()) == QueueKind.LINK)
                .forEach(queue -> review(queue.name()));
    }

    /** Announces or withdraws the refusal of a queue, and returns whether there is a new one. */
    public boolean review(String name) {
        LiveQueue queue = directory.served(name);
        boolean hasRoom =
                queue == null
                        || (queue.writer().hasRoom(PLAIN.content().size())
                                && !queue.writer().isFullOfOrphans());
        return (!hasRoom || own.containsKey(name)) && announce(name);
    }

    private synchronized boolean announce(String name) {
        LiveQueue queue = directory.served(name);
        if (queue != null && verdict(queue).isPresent()) {
            queue.writer()
                    .onNextRelease(
                            () -> context.workers().after(AFTER_RELEASE, () -> review(name)));
        }
        // The queue is asked again, because its last release may have come before that action.
        Verdict verdict = queue == null ? null : verdict(queue).orElse(null);
        if (verdict == null) {
            own.remove(name);
            catalog.remove(KIND, name);
            return false;
        }

        Verdict before = own.put(name, verdict);
        boolean isNew =
                before == null
                        || before.isOrphaned() != verdict.isOrphaned()
                        || before.takesChains != verdict.takesChains
                        || !before.users.equals(verdict.users)
                        || !before.chainUsers.equals(verdict.chainUsers)
                        || !Objects.equals(
                                before.refusal.details().get("limit"),
                                verdict.refusal.details().get("limit"));
        if (isNew) {
            catalog.put(KIND, name, BinaryWriter.record(verdict::write));
        }
        return isNew;
    }

    private static Optional<Verdict> verdict(LiveQueue queue) {
        return refusal(queue, PLAIN)
                .map(
                        why ->
                                new Verdict(
                                        why,
                                        refusal(queue, CHAINED).isEmpty(),
                                        Set.of(),
                                        usersAtLimit(queue, true)))
                .or(() -> ofShares(queue));
    }

    private static Set<String> usersAtLimit(LiveQueue queue, boolean chained) {
        return queue.definition()
                .subscription()
                .filter(QueueSubscription::ofFunction)
                .map(
                        function ->
                                queue.call(
                                        state ->
                                                state.subscription()
                                                        .calls()
                                                        .usersAtLimit(function, chained)))
                .orElse(Set.of());
    }

    private static Optional<Verdict> ofShares(LiveQueue queue) {
        Set<String> users = usersAtLimit(queue, false);
        return users.stream()
                .flatMap(
                        user -> refusal(queue, probe(Headers.of(Headers.PRINCIPAL, user))).stream())
                .findAny()
                .map(why -> new Verdict(why, true, users, usersAtLimit(queue, true)));
    }

    private static Optional<MpregException> refusal(LiveQueue queue, QueueSend probe) {
        try {
            queue.writer().checkRoom(probe);
            queue.writer().checkOrphans(probe.content().size());
            return Optional.empty();
        } catch (MpregException e) {
            return Optional.of(e).filter(any -> e.code() == ErrorCode.LIMIT_REACHED);
        }
    }
}
