package io.mpreg.engine.queue;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.DeadLetter;
import io.mpreg.api.queue.DeliveryListener;
import io.mpreg.api.queue.ExceptionText;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueInfo;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.QueueType;
import io.mpreg.api.queue.RedriveSpec;
import io.mpreg.api.queue.RoutedReceipt;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.api.queue.WaitingMessage;
import io.mpreg.api.queue.pull.BrowsePage;
import io.mpreg.api.queue.pull.BrowseSpec;
import io.mpreg.api.queue.pull.PullConsumer;
import io.mpreg.api.queue.temporary.TemporaryQueue;
import io.mpreg.api.spi.TemporaryTopics;
import io.mpreg.api.stream.StreamPage;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.api.stream.StreamStart;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.queue.cluster.send.SendOptions;
import io.mpreg.engine.queue.host.QueueEditor;
import io.mpreg.engine.queue.host.ServedQueues;
import io.mpreg.engine.queue.host.TemporaryQueues;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.PageBlocks;
import io.mpreg.engine.queue.live.QueueArguments;
import io.mpreg.engine.queue.live.QueueContext;
import io.mpreg.engine.queue.live.QueueSend;
import io.mpreg.engine.queue.live.RecordTable;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import io.mpreg.engine.queue.spi.client.DeliverySink;
import io.mpreg.engine.queue.spi.client.NameStanding;
import io.mpreg.engine.queue.spi.client.NodeConsumer;
import io.mpreg.engine.queue.spi.client.NodeDelivery;
import io.mpreg.engine.queue.spi.client.NodeQueueClient;
import io.mpreg.engine.queue.spi.client.NodeTakes;
import io.mpreg.engine.queue.spi.client.PageSink;
import io.mpreg.engine.queue.spi.client.QueuePage;
import io.mpreg.engine.queue.spi.client.RecordQueue;
import io.mpreg.engine.queue.spi.client.SessionQueue;
import io.mpreg.engine.topic.QueueKind;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.wire.form.Nothing;
import io.mpreg.wire.queue.DeadLetterSearch;
import io.mpreg.wire.queue.StreamForms;
import java.lang.System.Logger;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The queue API for one client of this node. Definitions change through a {@link QueueEditor},
 * sends go through {@link ClientSends}, and other operations through {@link OwnerCalls}. Consumer
 * ids are scoped to the client.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class LocalQueues implements NodeQueueClient {

    private static final Logger LOG = System.getLogger(LocalQueues.class.getName());
    private final QueuePlacement placement;
    private final QueueContext shared;
    private final ClientContext context;
    private final Permissions permissions;
    private final ClientSends sends;
    private final OwnerCalls owner;
    private final ClientConsumers consumers;
    private final TemporaryQueues.Scope temporaries;

    LocalQueues(
            QueuePlacement placement,
            ClientContext client,
            ClientSends sends,
            TemporaryQueues.Scope temporaries,
            Supplier<NameStanding> standing) {
        this.temporaries = temporaries;
        this.placement = placement;
        this.shared = placement.served().shared();
        this.permissions = client.permissions().withTemporaries(temporaries::has);
        this.context =
                new ClientContext(
                        client.caller(),
                        client.codec(),
                        client.gate(),
                        client.callbacks(),
                        permissions,
                        client.traffic());
        this.sends = sends;
        this.owner =
                new OwnerCalls(placement, permissions, new QueueAdministration(placement, context));
        this.consumers =
                new ClientConsumers(
                        shared,
                        context,
                        sends.completions,
                        this::admit,
                        placement.newConsumerScope()::attach,
                        standing);
    }

    @Override
    public boolean create(QueueSpec spec) {
        context.gate().admitQueue(context.caller(), spec.name());
        if (!permissions.usesQueue(spec.name())) {
            permissions.authorize(Action.ADMINISTER, spec.name());
        }
        if (placement.create(spec, permissions)) {
            announce();
            return true;
        }
        // The queue exists, possibly with other settings. Warn for local callers only, because a
        // remote client compares the settings itself.
        if (context.caller().origin() != Caller.Origin.REMOTE) {
            warn(spec);
        }
        return false;
    }

    @Override
    public TemporaryQueue createTemporary(QueueType type) {
        return announced(temporaries.create(type));
    }

    @Override
    public SessionQueue createForSession(QueueType type) {
        return announced(temporaries.createForSession(type));
    }

    private <Q extends TemporaryQueue> Q announced(Q queue) {
        try {
            placement.announceTemporaries();
        } catch (RuntimeException e) {
            queue.close();
            throw e;
        }
        return queue;
    }

    @Override
    public SessionQueue takeOver(String queue, String key) {
        QueueArguments.check(queue);
        return temporaries.takeOver(queue, key);
    }

    @Override
    public QueueSettings configure(QueueSpec spec) {
        placement.awaitCreation(spec.name());
        admit(spec.name());
        return edit(spec.name()).configure(spec);
    }

    /*
     * Federated clusters send only to receivers that they know. So after a client has created a
     * queue or binding, wait a limited time for them to learn of it. Otherwise a message sent there
     * just after the client's call returns could miss the new receiver.
     */
    private void announce() {
        if (context.caller().origin() != Caller.Origin.NODE) {
            shared.router.otherClusters().ifPresent(others -> others.await(others.announceAll()));
        }
    }

    private void warn(QueueSpec spec) {
        Map<String, QueueSpec.Difference> other =
                placement.settings(spec.name()).map(spec::differences).orElse(Map.of());
        if (!other.isEmpty()) {
            LOG.log(
                    Logger.Level.WARNING,
                    "queue ''{0}'' exists, with other settings than asked for: {1}; QueueClient.configure changes them",
                    spec.name(),
                    other);
        }
    }

    @Override
    public boolean delete(String queue) {
        placement.awaitCreation(queue);
        QueueArguments.check(queue);
        if (TemporaryQueue.isTemporary(queue)) {
            return temporaries.delete(queue)
                    || owner.run(OwnerOperation.DELETE_TEMPORARY, queue, Nothing.VALUE);
        }
        return editor(queue).map(QueueEditor::delete).orElse(false);
    }

    @Override
    public long purge(String queue) {
        return owner.run(OwnerOperation.PURGE, queue, Nothing.VALUE);
    }

    @Override
    public List<Ulid> remove(String queue, List<Ulid> messageIds) {
        return owner.run(OwnerOperation.REMOVE, queue, List.copyOf(messageIds));
    }

    @Override
    public void pause(String queue) {
        owner.run(OwnerOperation.PAUSE, queue, true);
    }

    @Override
    public void resume(String queue) {
        owner.run(OwnerOperation.PAUSE, queue, false);
    }

    @Override
    public List<String> list() {
        permissions.authorize(Action.MONITOR, "queue.list");
        return placement.names().filter(permissions::seesQueue).sorted().toList();
    }

    @Override
    public Optional<QueueInfo> info(String queue) {
        return owner.run(OwnerOperation.INFO, queue, Nothing.VALUE).queue();
    }

    @Override
    public void bind(QueueBinding given) {
        Optional<String> foreign = TemporaryTopics.unproven(given);
        if (foreign.isPresent()) {
            throw permissions.deny(
                    Action.SUBSCRIBE,
                    foreign.get(),
                    "only the connection that has created a temporary topic consumes from it");
        }
        QueueBinding binding = TemporaryTopics.withoutProofs(given);
        placement.awaitCreation(binding.queue());
        binding.patterns().stream()
                .map(TopicPattern::of)
                .forEach(permissions::authorizeSubscription);
        // Applications that share a queue each declare the same binding. Repeating an existing
        // binding changes nothing, so the right to use the queue is enough for it.
        admit(binding.queue());
        boolean changes =
                placement
                        .editor(binding.queue())
                        .filter(
                                known ->
                                        permissions.usesQueue(binding.queue())
                                                && known.has(binding))
                        .orElseGet(() -> editBindings(binding.queue()))
                        .bind(binding);
        if (TemporaryQueue.isTemporary(binding.queue())) {
            temporaries.confirm(binding.queue());
            placement.announceTemporaries();
        } else if (!placement.isShared(binding.queue())) {
            shared.router.awaitAnnounced();
        }
        if (changes) {
            announce();
            shared.events.bound(binding, context.caller());
        }
    }

    /* Each message in the queue of a scheduled method runs that method, and a publisher needs no right to do so. */
    private QueueEditor editBindings(String queue) {
        if (QueueKind.of(queue) == QueueKind.SCHEDULE) {
            ClientSends.authorize(context, queue);
        }
        return edit(queue);
    }

    @Override
    public void checkRoom(String queue, QueueMessage copy) {
        sends.checkRoom(queue, copy);
    }

    @Override
    public void refuseIfNeverDue(String queue, QueueMessage message) {
        sends.refuseIfNeverDue(queue, message);
    }

    @Override
    public CompletableFuture<SendReceipt> sendCopy(
            String queue, QueueMessage copy, boolean admitted, boolean waits) {
        return sends.sendCopy(queue, copy, admitted, waits);
    }

    @Override
    public CompletableFuture<SendReceipt> bury(
            Headers headers, Payload payload, String reason, String key) {
        return placement.send(
                QueueEngineSettings.UNROUTABLE,
                QueueSend.deadOnce(
                        shared.ulids.next(),
                        new MessageContent(Optional.empty(), headers, payload),
                        reason,
                        key),
                new SendOptions(true, null, true),
                false);
    }

    @Override
    public int unbind(String queue, List<String> patterns) {
        placement.awaitCreation(queue);
        boolean temporary = TemporaryQueue.isTemporary(queue);
        if (temporary || QueueKind.of(queue).isSubscription()) {
            admit(queue);
        }
        if (QueueKind.of(queue) == QueueKind.JMS_SUBSCRIPTION) {
            permissions.authorizeUnbinding(queue);
        }
        List<String> removed = edit(queue).unbind(patterns.stream().map(TopicPattern::of).toList());
        if (temporary) {
            placement.announceTemporaries();
        }
        if (!removed.isEmpty()) {
            shared.events.unbound(queue, removed, context.caller());
        }
        return removed.size();
    }

    @Override
    public SendReceipt send(String queue, QueueMessage message) {
        return sends.send(queue, message);
    }

    @Override
    public CompletionStage<SendReceipt> sendAsync(String queue, QueueMessage message) {
        return sends.sendAsync(queue, message);
    }

    @Override
    public RoutedReceipt sendVia(String topic, @Nullable Object payload) {
        return sendMessageVia(topic, QueueMessage.of(payload));
    }

    @Override
    public RoutedReceipt sendMessageVia(String topic, QueueMessage message) {
        return sendVia(topic, message, shared.settings.sends().strategy());
    }

    @Override
    public RoutedReceipt sendVia(String topic, QueueMessage message, SendStrategy strategy) {
        return sends.sendVia(topic, message, strategy);
    }

    @Override
    public CompletionStage<RoutedReceipt> sendViaAsync(
            String topic, QueueMessage message, SendStrategy strategy) {
        return sends.sendViaAsync(topic, message, strategy);
    }

    @Override
    public <T> Consumer consume(ConsumerSpec spec, Type type, DeliveryListener<T> listener) {
        return consumers.consume(spec, type, listener);
    }

    @Override
    public <T> PullConsumer<T> openPull(ConsumerSpec spec, Type type) {
        return consumers.openPull(spec, type);
    }

    @Override
    public NodeConsumer attach(
            ConsumerSpec spec, boolean longRetries, DeliverySink<NodeDelivery> listener) {
        return consumers.attach(spec, longRetries, listener);
    }

    @Override
    public NodeTakes attachPull(
            ConsumerSpec spec, boolean longRetries, DeliverySink<NodeDelivery> listener) {
        return consumers.attachPull(spec, longRetries, Long.MAX_VALUE, listener);
    }

    @Override
    public NodeTakes attachShared(
            ConsumerSpec spec,
            boolean longRetries,
            long maxBytes,
            DeliverySink<NodeDelivery> listener) {
        String queue = spec.queue();
        permissions.authorizeRead(Action.CONSUME, queue);
        admit(queue);
        placement.awaitKnown(queue);
        if (placement.settings(queue).filter(QueueSettings::singleActive).isPresent()) {
            throw MpregException.of(
                    ErrorCode.CONFLICT,
                    "queue '"
                            + queue
                            + "' is singleActive, which needs consumers with a connection; for"
                            + " workers over HTTP, use a queue with ordering keys or maxInFlight",
                    Map.of("queue", queue));
        }
        return consumers.attachPull(spec, longRetries, maxBytes, listener);
    }

    @Override
    public boolean isOrphan(String queue, String group) {
        return consumers.standing().get().isOrphan(queue, group);
    }

    @Override
    public List<WaitingMessage> browse(String queue, int limit) {
        List<WaitingMessage> all = new ArrayList<>();
        browse(QueuePage.first(queue, limit), all::add);
        return all;
    }

    @Override
    public BrowsePage browse(BrowseSpec spec) {
        List<WaitingMessage> found = new ArrayList<>();
        QueuePage page =
                new QueuePage(
                        spec.queue(), spec.limit(), spec.after(), spec.selector(), spec.delayed());
        Optional<String> next = browse(page, found::add);
        return new BrowsePage(found, next);
    }

    @Override
    public Optional<String> browse(QueuePage page, Predicate<WaitingMessage> sink) {
        return owner.browse(page, sink);
    }

    @Override
    public Optional<RecordQueue> records(String queue) {
        ServedQueues served = placement.served();
        return Optional.ofNullable(served.replication().find(queue))
                .or(() -> Optional.ofNullable(served.own().find(queue)))
                .filter(any -> context.caller().origin() == Caller.Origin.NODE)
                .flatMap(LiveQueue::records)
                .flatMap(RecordTable::period);
    }

    @Override
    public CompletionStage<Optional<Ulid>> dropOldest(String queue, List<Ulid> spared) {
        return owner.begin(OwnerOperation.DROP_OLDEST, queue, spared)
                .thenApply(dropped -> dropped.stream().findAny());
    }

    @Override
    public Optional<String> deadLetters(
            QueuePage page, Collection<Ulid> ids, Predicate<DeadLetter> sink) {
        return owner.deadLetters(page, ids, sink);
    }

    @Override
    public List<DeadLetter> deadLetters(String queue, int limit) {
        return letters(queue, limit, List.of());
    }

    @Override
    public List<DeadLetter> deadLetters(String queue, Map<String, String> carried, int limit) {
        DeadLetterSearch search = new DeadLetterSearch(carried, limit);
        Optional<String> cursor = Optional.empty();
        do {
            cursor =
                    deadLetters(
                            new QueuePage(queue, DeadLetterSearch.PAGE, cursor),
                            List.of(),
                            search::offer);
        } while (cursor.isPresent() && !search.isComplete());
        return search.found();
    }

    @Override
    public Optional<DeadLetter> deadLetter(String queue, Ulid messageId) {
        return letters(queue, 1, List.of(messageId)).stream().findFirst();
    }

    @Override
    public Optional<ExceptionText> deadLetterException(String queue, Ulid messageId) {
        var one = new OwnerOperation.Selection(QueuePage.first(queue, 1), true, List.of(messageId));
        return owner.run(OwnerOperation.LIST, queue, one).exception();
    }

    private List<DeadLetter> letters(String queue, int limit, List<Ulid> ids) {
        List<DeadLetter> all = new ArrayList<>();
        deadLetters(QueuePage.first(queue, limit), ids, all::add);
        return all;
    }

    @Override
    public int redrive(String queue, RedriveSpec spec) {
        return owner.redrive(queue, spec);
    }

    @Override
    public CompletionStage<Integer> redriveAsync(String queue, RedriveSpec spec) {
        try {
            return sends.completions.forApplication(
                    owner.begin(OwnerOperation.REDRIVE, queue, spec));
        } catch (MpregException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public long purgeDeadLetters(String queue) {
        return owner.run(OwnerOperation.PURGE_DEAD, queue, Nothing.VALUE);
    }

    @Override
    public StreamStart seek(String queue, String group, StreamPosition from) {
        ClientConsumers.checkGroup(group);
        return owner.run(OwnerOperation.SEEK, queue, new OwnerOperation.Move(group, from));
    }

    @Override
    public StreamPage read(String queue, StreamPosition from, int limit) {
        return read(queue, new OwnerOperation.Reading(from, limit, Optional.empty()));
    }

    @Override
    public StreamPage read(String queue, StreamPosition from, int limit, String pattern) {
        return read(queue, new OwnerOperation.Reading(from, limit, Optional.of(pattern)));
    }

    @Override
    public byte[] readInBlocks(StreamForms.Read read, PageSink sink) {
        try (PageBlocks blocks = new PageBlocks(placement.served().shared(), sink)) {
            return new PageInBlocks(owner, read, blocks).read();
        }
    }

    private StreamPage read(String queue, OwnerOperation.Reading page) {
        return owner.run(OwnerOperation.READ, queue, page);
    }

    @Override
    public boolean deleteGroup(String queue, String group) {
        ClientConsumers.checkGroup(group);
        return owner.run(OwnerOperation.DELETE_GROUP, queue, group);
    }

    /*
     * Checks that the client may use a queue. Its own temporary queues need no check. Any other
     * temporary queue is reported as ended unless this node serves it. Finally, admitQueue refuses
     * applications the node's reserved queues, which include temporary queues of other clients.
     */
    private void admit(String queue) {
        if (temporaries.has(queue)) {
            return;
        }
        if (TemporaryQueue.isTemporary(queue) && placement.served().find(queue) == null) {
            QueueArguments.check(queue);
            throw TemporaryQueues.ended(queue);
        }
        context.gate().admitQueue(context.caller(), queue);
    }

    private QueueEditor edit(String queue) {
        return editor(queue)
                .orElseThrow(
                        () -> {
                            QueueArguments.check(queue);
                            return MpregRequestException.notFound("queue", queue);
                        });
    }

    private Optional<QueueEditor> editor(String queue) {
        Optional<QueueEditor> known = placement.editor(queue);
        owner.here().authorizeChange(queue, known.map(QueueEditor::maker).orElse(""));
        return known;
    }
}
