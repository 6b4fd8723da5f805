package io.mpreg.client.queue;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.DeadLetter;
import io.mpreg.api.queue.DeliveryListener;
import io.mpreg.api.queue.ExceptionText;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueClient;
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
import io.mpreg.api.spi.RefusedStage;
import io.mpreg.api.stream.StreamPage;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.api.stream.StreamStart;
import io.mpreg.client.connection.Connection;
import io.mpreg.client.connection.RegistrationIds;
import io.mpreg.client.request.BinaryReplies;
import io.mpreg.client.request.ClientFailures;
import io.mpreg.client.request.Request;
import io.mpreg.wire.Fields;
import io.mpreg.wire.bin.Feature;
import io.mpreg.wire.bin.QueueCodec;
import io.mpreg.wire.form.Nothing;
import io.mpreg.wire.form.Operation;
import io.mpreg.wire.queue.DeadLetterSearch;
import io.mpreg.wire.queue.MessageForms;
import io.mpreg.wire.queue.MessageForms.Listing;
import io.mpreg.wire.queue.MessageForms.Page;
import io.mpreg.wire.queue.NeverDue;
import io.mpreg.wire.queue.QueueForms;
import io.mpreg.wire.queue.StreamForms;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Queues over a connection. */
public final class RemoteQueues implements QueueClient {

    private static final System.Logger LOG = System.getLogger(RemoteQueues.class.getName());
    private static final Duration SLOW = Duration.ofDays(1);

    private final Connection connection;
    private final ValueCodec codec;
    private final RetryAdvice advice;
    private final NewerOptions newer;
    private final RemoteTemporaries temporaries;
    private final RemoteConsumers consumers;

    public RemoteQueues(Connection connection, ValueCodec codec, RegistrationIds ids) {
        this.advice = new RetryAdvice(connection.threads());
        this.connection = connection;
        this.codec = codec;
        this.newer = new NewerOptions(connection);
        this.consumers = new RemoteConsumers(connection, codec, ids, newer);
        this.temporaries = new RemoteTemporaries(connection);
    }

    @Override
    public QueueSettings configure(QueueSpec spec) {
        return define(QueueForms.CONFIGURE, spec);
    }

    @Override
    public boolean create(QueueSpec spec) {
        QueueForms.Creation reply = define(QueueForms.CREATE, spec);
        if (spec.replicas().orElse(1) != 1 && reply.replicas().isEmpty()) {
            throw MpregRequestException.field(
                    "replicas",
                    "the node is too old for it, so queue '"
                            + spec.name()
                            + "' exists without replicas; delete the queue and upgrade the node");
        }

        if (!reply.differs().isEmpty()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "queue ''{0}'' exists, with other settings than asked for: {1}; QueueClient.configure changes them",
                    spec.name(),
                    reply.differs());
        }
        return reply.created();
    }

    private <R> R define(Operation<QueueSpec, R> operation, QueueSpec spec) {
        Request request = newer.checked(Request.of(operation, spec), spec);
        return operation
                .reply()
                .read(
                        ClientFailures.awaitNewOperation(
                                operation.name(), connection.request(request)));
    }

    @Override
    public TemporaryQueue createTemporary(QueueType type) {
        return temporaries.create(type);
    }

    /** Handles a {@code temporary.ended} push. */
    public void temporaryEnded(Fields push) {
        temporaries.ended(push);
    }

    @Override
    public boolean delete(String queue) {
        boolean deleted = connection.call(QueueForms.DELETE, queue);
        temporaries.deleted(queue);
        return deleted;
    }

    @Override
    public long purge(String queue) {
        return connection.call(QueueForms.PURGE, queue);
    }

    @Override
    public List<Ulid> remove(String queue, List<Ulid> messageIds) {
        return messageIds.isEmpty()
                ? List.of()
                : connection.call(MessageForms.REMOVE, new MessageForms.Named(queue, messageIds));
    }

    @Override
    public void pause(String queue) {
        connection.call(QueueForms.PAUSE, queue);
    }

    @Override
    public void resume(String queue) {
        connection.call(QueueForms.RESUME, queue);
    }

    @Override
    public List<String> list() {
        return connection.call(QueueForms.LIST, Nothing.VALUE);
    }

    @Override
    public Optional<QueueInfo> info(String queue) {
        try {
            return Optional.of(connection.call(QueueForms.INFO, queue));
        } catch (MpregException e) {
            if (e.code() == ErrorCode.NOT_FOUND) {
                return Optional.empty();
            }
            throw e;
        }
    }

    @Override
    public void bind(QueueBinding binding) {
        Request request = Request.of(QueueForms.BIND, binding);
        if (binding.selector().isPresent()) {
            request.withCopiesField("selector");
        }
        QueueForms.Bound confirmed = QueueForms.BIND.reply().read(connection.await(request));
        boolean lacksAll = binding.all() && !confirmed.all();
        if (lacksAll || (binding.guarantee().isPresent() && confirmed.guarantee().isEmpty())) {
            throw MpregRequestException.field(
                    lacksAll ? "all" : "guarantee",
                    "the node is too old for it, so queue '"
                            + binding.queue()
                            + "' is bound without it; upgrade the node");
        }
    }

    @Override
    public int unbind(String queue, List<String> patterns) {
        return connection.call(QueueForms.UNBIND, new QueueForms.Unbinding(queue, patterns));
    }

    @Override
    public SendReceipt send(String queue, QueueMessage message) {
        RefusedStage<SendReceipt> refusal = advice.refusal(queue);
        if (refusal != null) {
            throw ClientFailures.withCallSite(refusal.refusal());
        }
        SendReceipt receipt = sent(connection.await(sending(queue, message)));
        advice.accepted(queue);
        return receipt;
    }

    @Override
    public CompletionStage<SendReceipt> sendAsync(String queue, QueueMessage message) {
        if (advice.isIdle()) {
            return connection.ask(sending(queue, message), RemoteQueues::sent);
        }
        RefusedStage<SendReceipt> refusal = advice.refusal(queue);
        if (refusal != null) {
            return refusal;
        }
        return connection.ask(
                sending(queue, message),
                reply -> {
                    advice.accepted(queue);
                    return sent(reply);
                });
    }

    private Request sending(String queue, QueueMessage given) {
        QueueMessage message = Request.correlated(given);
        Request request =
                Request.op("queue.send").whenRefused(failure -> advice.refused(queue, failure));
        if (!QueueCodec.fits(message)) {
            NeverDue.checkOwnTimes(queue, message, codec.edition());
            if (NeverDue.isStrict(message, codec.edition())) {
                request.with("strict", true);
            }
            return message(request.with("queue", queue), message);
        }
        Payload payload = codec.encode(message.payload());
        QueueCodec.Addressed addressed = new QueueCodec.Addressed(queue, message, payload);
        return request.compact(
                (out, id) -> QueueCodec.send(out, id, addressed),
                () -> QueueJson.message(request.with("queue", queue), message, payload),
                message.orderingKey().isPresent() ? Feature.KEYED_SENDS : "");
    }

    private static SendReceipt sent(Fields reply) {
        SendReceipt compact = BinaryReplies.value(reply, SendReceipt.class);
        return compact != null ? compact : QueueJson.receipt(reply);
    }

    @Override
    public RoutedReceipt sendVia(String topic, @Nullable Object payload) {
        return sendMessageVia(topic, QueueMessage.of(payload));
    }

    @Override
    public RoutedReceipt sendMessageVia(String topic, QueueMessage message) {
        return routed(via(topic, message));
    }

    @Override
    public RoutedReceipt sendVia(String topic, QueueMessage message, SendStrategy strategy) {
        return routed(via(topic, message, strategy));
    }

    @Override
    public CompletionStage<RoutedReceipt> sendViaAsync(
            String topic, QueueMessage message, SendStrategy strategy) {
        return connection.ask(via(topic, message, strategy), MessageForms.ROUTED::read);
    }

    private Request via(String topic, QueueMessage message, SendStrategy strategy) {
        return via(topic, message).with("strategy", strategy.name());
    }

    private Request via(String topic, QueueMessage message) {
        return message(Request.op("queue.sendVia"), Request.correlated(message))
                .with("topic", topic);
    }

    private RoutedReceipt routed(Request request) {
        return MessageForms.ROUTED.read(connection.await(request));
    }

    private Request message(Request request, QueueMessage message) {
        return QueueJson.message(request, message, codec.encode(message.payload()));
    }

    @Override
    public <T> Consumer consume(ConsumerSpec spec, Type type, DeliveryListener<T> listener) {
        return consumers.consume(spec, type, listener);
    }

    @Override
    public <T> PullConsumer<T> openPull(ConsumerSpec spec, Type type) {
        return consumers.openPull(spec, type);
    }

    /** Returns the receiver of the pushes about consumers. */
    public RemoteConsumers consumers() {
        return consumers;
    }

    /** Sends all batched acknowledgements before the client closes. */
    public void closing() {
        consumers.flush();
    }

    /** Ends all consumers because the client is closed. */
    public void closed() {
        consumers.closed();
        temporaries.closed();
    }

    @Override
    public List<WaitingMessage> browse(String queue, int limit) {
        return pages(MessageForms.BROWSE, queue, limit);
    }

    @Override
    public BrowsePage browse(BrowseSpec spec) {
        Listing listing =
                new Listing(
                        spec.queue(),
                        Optional.empty(),
                        spec.limit(),
                        spec.after(),
                        spec.selector(),
                        spec.delayed());
        Request request = newer.checked(Request.of(MessageForms.BROWSE, listing), spec);
        Page<WaitingMessage> page = MessageForms.BROWSE.reply().read(connection.await(request));
        return new BrowsePage(page.messages(), page.cursor());
    }

    @Override
    public List<DeadLetter> deadLetters(String queue, int limit) {
        return pages(MessageForms.LIST_DEAD, queue, limit);
    }

    @Override
    public List<DeadLetter> deadLetters(String queue, Map<String, String> carried, int limit) {
        DeadLetterSearch search = new DeadLetterSearch(carried, limit);
        Optional<String> cursor = Optional.empty();
        do {
            Page<DeadLetter> page =
                    connection.call(
                            MessageForms.LIST_DEAD,
                            new Listing(queue, Optional.empty(), DeadLetterSearch.PAGE, cursor));
            page.messages().forEach(search::offer);
            cursor = page.cursor();
        } while (cursor.isPresent() && !search.isComplete());
        return search.found();
    }

    /*
     * Fetches page by page, because a reply must fit into one frame.
     */
    private <M> List<M> pages(Operation<Listing, Page<M>> operation, String queue, int limit) {
        List<M> messages = new ArrayList<>();
        Optional<String> cursor = Optional.empty();
        do {
            Page<M> page =
                    connection.call(
                            operation,
                            new Listing(queue, Optional.empty(), limit - messages.size(), cursor));
            messages.addAll(page.messages());
            cursor = page.cursor();
        } while (cursor.isPresent() && messages.size() < limit);
        return List.copyOf(messages);
    }

    @Override
    public Optional<DeadLetter> deadLetter(String queue, Ulid messageId) {
        Listing one = new Listing(queue, Optional.of(List.of(messageId)), 1, Optional.empty());
        return connection.call(MessageForms.LIST_DEAD, one).messages().stream().findFirst();
    }

    @Override
    public Optional<ExceptionText> deadLetterException(String queue, Ulid messageId) {
        Request request =
                Request.of(MessageForms.EXCEPTION, new MessageForms.One(queue, messageId));
        return MessageForms.EXCEPTION
                .reply()
                .read(
                        ClientFailures.awaitNewOperation(
                                MessageForms.EXCEPTION.name(), connection.request(request)));
    }

    @Override
    public int redrive(String queue, RedriveSpec spec) {
        Fields reply =
                ClientFailures.await(connection.request(redriving(queue, spec), timeout(spec)));
        return MessageForms.REDRIVE.reply().read(reply);
    }

    @Override
    public CompletionStage<Integer> redriveAsync(String queue, RedriveSpec spec) {
        return connection.ask(
                redriving(queue, spec), timeout(spec), MessageForms.REDRIVE.reply()::read);
    }

    private static Request redriving(String queue, RedriveSpec spec) {
        return Request.of(MessageForms.REDRIVE, new MessageForms.Redrive(queue, spec));
    }

    /* Only the node knows how long a redrive takes at a limited rate. */
    private Duration timeout(RedriveSpec spec) {
        return spec.ratePerSecond().isPresent() ? SLOW : connection.timeout();
    }

    @Override
    public long purgeDeadLetters(String queue) {
        return connection.call(QueueForms.PURGE_DEAD, queue);
    }

    @Override
    public StreamStart seek(String queue, String group, StreamPosition from) {
        return connection.call(StreamForms.SEEK, new StreamForms.Seek(queue, group, from));
    }

    @Override
    public StreamPage read(String queue, StreamPosition from, int limit) {
        return read(new StreamForms.Read(queue, from, limit, Optional.empty()));
    }

    @Override
    public StreamPage read(String queue, StreamPosition from, int limit, String pattern) {
        return read(new StreamForms.Read(queue, from, limit, Optional.of(pattern)));
    }

    private StreamPage read(StreamForms.Read read) {
        Request request = Request.of(StreamForms.READ, read);
        Fields reply = ClientFailures.awaitNewOperation(request.op(), connection.request(request));
        StreamPage binary = BinaryReplies.value(reply, StreamPage.class);
        return binary != null ? binary : StreamForms.READ.reply().read(reply);
    }

    @Override
    public boolean deleteGroup(String queue, String group) {
        return connection.call(StreamForms.DELETE_GROUP, new StreamForms.GroupName(queue, group));
    }
}
