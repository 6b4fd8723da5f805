package io.mpreg.engine.queue;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.DeadLetter;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueInfo;
import io.mpreg.api.queue.RedriveSpec;
import io.mpreg.api.queue.WaitingMessage;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.queue.host.OwnQueueEditor;
import io.mpreg.engine.queue.host.ServedQueues;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.LocalConsumer;
import io.mpreg.engine.queue.live.QueueArguments;
import io.mpreg.engine.queue.repair.Redrive;
import io.mpreg.engine.queue.spi.BrowsePosition;
import io.mpreg.engine.queue.spi.ConsumerGauges;
import io.mpreg.engine.queue.spi.DeadLetterCause;
import io.mpreg.engine.queue.spi.QueueGauges;
import io.mpreg.engine.queue.spi.QueueSubscription;
import io.mpreg.engine.queue.spi.client.MessageJob;
import io.mpreg.engine.queue.spi.client.MessageState;
import io.mpreg.engine.queue.spi.client.QueuePage;
import io.mpreg.engine.queue.state.QueueState;
import io.mpreg.engine.topic.QueueKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One caller's access to the queues that this node owns or leads: the work of an {@link
 * OwnerOperation}, and an operator's requests beyond the public API. Changes and dead letters are
 * checked against the caller's permissions.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class QueueAdministration {
    /**
     * A consumer.
     *
     * @param key unique in the queue; the id, unless several clients have chosen it
     */
    public record Attached(
            String key,
            String id,
            Caller caller,
            Optional<String> otherNode,
            ConsumerGauges gauges) {}

    /** A dead letter without its content. */
    public record Letter(
            Ulid id, DeadLetterCause cause, int priority, Optional<String> orderingKey) {}

    private final QueuePlacement placement;
    private final ServedQueues served;
    private final ClientContext context;
    private final Permissions permissions;

    QueueAdministration(QueuePlacement placement, ClientContext context) {
        this.placement = placement;
        this.served = placement.served();
        this.context = context;
        this.permissions = context.permissions();
    }

    Caller caller() {
        return context.caller();
    }

    Optional<QueueInfo> info(String queue) {
        if (!permissions.seesQueue(queue)) {
            permissions.authorize(Action.BROWSE, queue);
        }
        return Optional.ofNullable(served.findAsOwner(queue))
                .map(found -> new QueueInspector(found).info(placement.node()));
    }

    OptionalLong pastConsumers(String queue) {
        LiveQueue live = served.findAsOwner(queue);
        return live == null ? OptionalLong.empty() : live.call(QueueState::pastConsumers);
    }

    long purge(String queue, Function<QueueState, Long> removal) {
        return new DeadLetterAdmin(placement, own(queue)).purge(removal);
    }

    /** Deletes the temporary queue of another client; returns false if there is none. */
    boolean deleteTemporary(String queue) {
        LiveQueue live = served.find(queue);
        return live != null && new OwnQueueEditor(served.own(), own(queue)).delete();
    }

    /** Lists a page of waiting messages and returns the next cursor. */
    Optional<String> browse(QueuePage page, Predicate<WaitingMessage> sink) {
        return messages()
                .list(
                        page,
                        page.delayed()
                                ? List.of(MessageState.READY, MessageState.DELAYED)
                                : List.of(MessageState.READY),
                        Set.of(),
                        message -> sink.test(message.toWaiting()));
    }

    /** Returns the same caller's access to single messages. */
    public MessageAdministration messages() {
        return new MessageAdministration(placement, context, this);
    }

    /** Lists a page of dead letters and returns the next cursor. */
    Optional<String> listDeadLetters(
            QueuePage page, Collection<Ulid> ids, Predicate<DeadLetter> sink) {
        long after = page.after().map(BrowsePosition::number).orElse(-1L);
        return new DeadLetterAdmin(placement, readable(page.queue()))
                .list(new HashSet<>(ids), limit(page), after, sink)
                .map(String::valueOf);
    }

    private static int limit(QueuePage page) {
        return QueueArguments.atLeastOne("limit", page.limit());
    }

    public QueueGauges gauges(String queue) {
        return served.get(queue).gauges();
    }

    /** Returns the user or application that made a queue; empty if there is none. */
    public String maker(String queue) {
        LiveQueue live = served.find(queue);
        return live == null ? "" : live.owner();
    }

    /** Returns the patterns to which a queue is bound. */
    public List<String> patterns(String queue) {
        LiveQueue live = served.get(queue);
        return Stream.concat(
                        live.bindings().all().stream().map(QueueBinding::patterns),
                        live.definition().subscription().stream().map(QueueSubscription::patterns))
                .flatMap(List::stream)
                .toList();
    }

    /** Returns the selectors of a queue's bindings, by pattern. */
    public Map<String, String> selectors(String queue) {
        Map<String, String> all = new TreeMap<>();
        for (QueueBinding binding : served.get(queue).bindings().all()) {
            binding.selector().ifPresent(text -> all.put(binding.patterns().get(0), text));
        }
        return all;
    }

    /** Returns the consumers of a queue; none if it is gone. */
    public List<Attached> consumers(String queue) {
        LiveQueue live = served.find(queue);
        List<Attached> all = new ArrayList<>();
        if (live != null) {
            byKey(live)
                    .forEach(
                            (key, consumer) ->
                                    all.add(
                                            new Attached(
                                                    key,
                                                    consumer.id(),
                                                    consumer.caller(),
                                                    consumer.otherNode(),
                                                    live.call(
                                                            state ->
                                                                    consumer.gauges(
                                                                            state.now())))));
        }
        return all;
    }

    /** Ends a consumer, and makes its unsettled deliveries ready. */
    public void disconnect(String queue, String key) {
        LocalConsumer found =
                byKey(own(queue)).entrySet().stream()
                        .filter(
                                one ->
                                        one.getKey().equals(key)
                                                || longKey(one.getValue()).equals(key))
                        .findFirst()
                        .orElseThrow(() -> MpregRequestException.notFound("consumer", key))
                        .getValue();
        found.disconnect();
    }

    private static Map<String, LocalConsumer> byKey(LiveQueue queue) {
        Map<String, LocalConsumer> all = new TreeMap<>();
        queue.consumers().stream()
                .collect(Collectors.groupingBy(LocalConsumer::id))
                .forEach(
                        (id, same) ->
                                same.forEach(
                                        one -> all.put(same.size() == 1 ? id : longKey(one), one)));
        return all;
    }

    private static String longKey(LocalConsumer consumer) {
        return consumer.id() + "~" + Integer.toHexString(System.identityHashCode(consumer));
    }

    /** Lists all dead letters without reading from the store. */
    public List<Letter> deadLetters(String queue) {
        return readable(queue).call(state -> state.deadLetters().all()).stream()
                .map(
                        dead ->
                                new Letter(
                                        dead.copy().id(),
                                        dead.cause(),
                                        dead.copy().terms().priority(),
                                        dead.copy().terms().orderingKey()))
                .toList();
    }

    /** Selects dead letters for a redrive. */
    public MessageJob redrive(String queue, RedriveSpec spec, Predicate<DeadLetterCause> causes) {
        return redriving(queue, spec, causes);
    }

    /** Selects dead letters for removal. */
    public MessageJob discard(String queue, RedriveSpec spec, Predicate<DeadLetterCause> causes) {
        return redriving(queue, spec, causes).discarding();
    }

    /**
     * Gives a group of a stream some messages again, at whichever node has the stream.
     *
     * @return the outcomes of the first messages, at least one
     */
    public List<StreamRedelivery.Outcome> redeliver(
            String stream, String group, List<StreamRedelivery.Wanted> messages) {
        return new OwnerCalls(placement, permissions, this)
                .run(
                        OwnerOperation.REDELIVER,
                        stream,
                        new StreamRedelivery.Request(group, messages));
    }

    /**
     * Returns the first of the messages from a position on that a group of a stream has settled.
     */
    public StreamRedelivery.Page settled(String stream, String group, StreamPosition from) {
        return new OwnerCalls(placement, permissions, this)
                .run(OwnerOperation.SETTLED, stream, new StreamRedelivery.Range(group, from));
    }

    StreamRedelivery redelivery(String stream) {
        return new StreamRedelivery(placement, own(stream));
    }

    /** Returns the queues whose owner is away, or whose replicas have no leader. */
    public List<String> leaderless() {
        return placement.ownerless();
    }

    Redrive redriving(String queue, RedriveSpec spec, Predicate<DeadLetterCause> causes) {
        if (spec.to().isPresent()) {
            // Whoever reads the target queue will see these dead letters. So the caller needs the
            // right to browse this queue, as well as to send to that one.
            ClientSends.authorize(context, spec.to().get());
            permissions.authorizeRead(Action.BROWSE, queue);
        }
        return new DeadLetterAdmin(placement, own(queue)).redrive(spec, causes);
    }

    /** Returns a queue after checking that the caller may change it and consume from it. */
    LiveQueue own(String queue) {
        authorizeChange(queue, maker(queue));
        return served.get(queue);
    }

    void authorizeChange(String queue, String maker) {
        if (QueueKind.of(queue).isOperated() || isAbandoned(queue)) {
            permissions.authorize(Action.ADMINISTER, queue);
            return;
        }
        context.gate().admitQueue(context.caller(), queue);
        permissions.authorizeOwned(Action.ADMINISTER, queue, maker, permissions.usesQueue(queue));
    }

    /** Returns a queue after checking that the caller may see its messages. */
    LiveQueue readable(String queue) {
        permissions.authorizeRead(Action.BROWSE, queue);
        return served.get(queue);
    }

    /**
     * Returns whether a queue collects for a node that is away. The replicated requests have a new
     * leader then.
     */
    private boolean isAbandoned(String queue) {
        return QueueKind.of(queue) == QueueKind.AWAITED_EVENTS
                && placement
                        .subscription(queue)
                        .filter(
                                name ->
                                        !name.name().equals(QueueSubscription.OF_CLUSTER)
                                                && !placement.isPresent(name.node()))
                        .isPresent();
    }
}
