package io.mpreg.client.topic;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Message;
import io.mpreg.api.MpregTimeoutException;
import io.mpreg.api.Payload;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.topic.MessageListener;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.PublishReceipt;
import io.mpreg.api.topic.Subscription;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.client.connection.Connection;
import io.mpreg.client.connection.MessageBatch;
import io.mpreg.client.connection.RegistrationIds;
import io.mpreg.client.request.BinaryReplies;
import io.mpreg.client.request.ClientFailures;
import io.mpreg.client.request.Request;
import io.mpreg.wire.Fields;
import io.mpreg.wire.form.ErrorForms;
import io.mpreg.wire.topic.TopicForms;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;

/** Topics over a connection. */
public final class RemoteTopics implements TopicClient {

    private final Connection connection;
    private final ValueCodec codec;
    private final RegistrationIds ids;
    private final int window;
    private final DenialReports denials;
    private final MarkAcks acks;

    /**
     * The mark of each subscription's next message. By id, because a replacement may come between.
     */
    private final Map<String, Notice> marks = new ConcurrentHashMap<>();

    private record Notice(long link, long mark) {}

    private final AtomicLong tags = new AtomicLong();
    private final Map<String, RemoteSubscription<?>> live = new ConcurrentHashMap<>();

    public RemoteTopics(Connection connection, ValueCodec codec, RegistrationIds ids, int window) {
        this.connection = connection;
        this.codec = codec;
        this.ids = ids;
        this.window = window;
        this.denials = new DenialReports(connection);
        this.acks = new MarkAcks(connection);
    }

    @Override
    public PublishReceipt publish(Publication publication) {
        return receipt(connection.await(request(publication)));
    }

    @Override
    public CompletionStage<PublishReceipt> publishAsync(Publication publication) {
        return connection.askDecoded(
                request(publication),
                reply -> reply instanceof PublishReceipt binary ? binary : receipt((Fields) reply));
    }

    @Override
    public void publishUnconfirmed(Publication publication) {
        Payload payload = codec.encode(publication.payload());
        Publication encoded = publication.payload(payload);
        if (publication.guarantee() != Guarantee.FIRE_AND_FORGET
                || connection.isBridged()
                || !connection.sendUnconfirmed(Request.publish(encoded), payload.weight())) {
            TopicClient.super.publishUnconfirmed(encoded);
        }
    }

    private Request request(Publication publication) {
        return Request.publish(publication.payload(codec.encode(publication.payload())));
    }

    private static PublishReceipt receipt(Fields fields) {
        PublishReceipt compact = BinaryReplies.value(fields, PublishReceipt.class);
        return compact != null
                ? compact
                : new PublishReceipt(
                                fields.ulid("messageId"),
                                fields.text("correlationId", ""),
                                fields.integer("matched"))
                        .keptBy(
                                fields.texts("queues"),
                                fields.texts("durables"),
                                fields.flag("duplicate"));
    }

    @Override
    public <T> Subscription subscribe(
            SubscriptionSpec spec, Type type, MessageListener<T> listener) {
        TopicListener<T> typed = new TopicListener<>(codec, type, listener);
        UnaryOperator<Request> bound = new OptionCheck(connection, spec, typed.retries(spec)).now();
        String id = ids.of(spec.id(), "c");
        RemoteSubscription<T> made =
                new RemoteSubscription<>(id, spec, typed, connection, window, this);
        acks.flush();
        // In one step, or a message could reach it before it queues behind the former one.
        live.compute(
                id,
                (key, former) -> {
                    made.follows(former);
                    return made;
                });
        RemoteSubscription<?> before = made.former();
        try {
            ClientFailures.await(made.begin(bound));
        } catch (RuntimeException e) {
            if (before == null || !live.replace(id, made, before)) {
                live.remove(id, made);
            } else if (!before.isOpen()) {
                live.remove(id, before);
            }
            if (e instanceof MpregTimeoutException && !live.containsKey(id)) {
                // The node may yet make the subscription, which would hold its name unheard.
                var unused =
                        connection.request(
                                Request.of(TopicForms.UNSUBSCRIBE, id).onLink(connection.epoch()));
            }
            throw e;
        }
        connection.registrations().add(made);
        if (!made.isOpen()) {
            connection.registrations().remove(made);
        }
        made.follows(null);
        if (before != null) {
            before.replaceWith(made);
        }
        return made;
    }

    /**
     * Returns a new tag, which distinguishes subscriptions with the same id when the node ends one.
     */
    String nextTag() {
        return Long.toString(tags.incrementAndGet(), Character.MAX_RADIX);
    }

    DenialReports denials() {
        return denials;
    }

    MarkAcks acks() {
        return acks;
    }

    void forget(RemoteSubscription<?> subscription) {
        connection.registrations().remove(subscription);
        if (live.remove(subscription.id(), subscription)) {
            marks.remove(subscription.id());
        }
    }

    /** Handles a {@code subscription.ended} push. */
    public void ended(Fields push) {
        RemoteSubscription<?> of = live.get(push.text("subscription"));
        String tag = push.text("tag", "");
        while (of != null && !of.isTagged(tag)) {
            of = of.former();
        }
        if (of != null) {
            of.endedBy(ErrorForms.ERROR.read(push));
        }
    }

    /** Handles a {@code subscription.mark} push. */
    public void mark(Fields push) {
        String id = push.text("subscription");
        if (live.containsKey(id)) {
            marks.put(id, new Notice(connection.epoch(), push.whole("mark")));
        }
    }

    /** Sends the waiting acknowledgements, because the client is about to close. */
    public void closing() {
        acks.flush();
    }

    /** Ends all subscriptions because the client is closed. */
    public void closed() {
        live.values().forEach(RemoteSubscription::leave);
    }

    /** Passes messages on, in one list for each subscription. */
    public void messages(List<MessageBatch> come) {
        if (come.size() == 1) {
            MessageBatch all = come.get(0);
            all.subscriptions().forEach(id -> messages(id, all.messages()));
            return;
        }
        Map<String, List<Message<Payload>>> each = new LinkedHashMap<>();
        for (MessageBatch bundle : come) {
            for (String id : bundle.subscriptions()) {
                each.computeIfAbsent(id, any -> new ArrayList<>()).addAll(bundle.messages());
            }
        }
        each.forEach(this::messages);
    }

    private void messages(String id, List<Message<Payload>> come) {
        RemoteSubscription<?> subscription = live.get(id);
        if (subscription == null) {
            return;
        }
        RemoteSubscription<?> receiver = subscription.receiver();
        Notice notice = marks.isEmpty() ? null : marks.remove(id);
        if (notice == null) {
            receiver.messages(come, null);
        } else {
            receiver.messages(come.subList(0, 1), receiver.mark(notice.link, notice.mark));
            receiver.messages(come.subList(1, come.size()), null);
        }
    }

    public void message(Fields push) {
        messages(push.text("subscription"), List.of(TopicForms.MESSAGE.read(push)));
    }

    @Override
    public List<Message<Payload>> latest(String pattern, int limit) {
        return connection.call(TopicForms.LATEST, new TopicForms.Latest(pattern, limit));
    }

    boolean namesYield() {
        return codec.edition().has(EditionOption.NAMES_YIELD);
    }
}
