package io.mpreg.engine.session.topic;

import static io.mpreg.engine.gate.Action.PUBLISH;
import static io.mpreg.engine.gate.Action.SUBSCRIBE;
import static io.mpreg.engine.session.core.BreakerRule.UNLESS_FORCED;
import static io.mpreg.engine.session.core.Threading.READER;
import static io.mpreg.engine.session.core.Threading.WORKER;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Message;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.Priority;
import io.mpreg.api.topic.GroupChoice;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.PublishReceipt;
import io.mpreg.api.topic.SlowConsumerPolicy;
import io.mpreg.api.topic.Subscription;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.memory.IdIndex;
import io.mpreg.engine.pubsub.spi.LocalSubscription;
import io.mpreg.engine.session.core.OperationRows;
import io.mpreg.engine.session.core.PendingReply;
import io.mpreg.engine.session.core.SessionCore;
import io.mpreg.engine.session.core.WireValues;
import io.mpreg.wire.Fields;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/** The pub/sub operations of one session, with its subscriptions. */
public final class TopicOperations {

    private static final int LATEST = 100;
    private static final double MILLIS = 1000;
    private static final double MAX_BACKLOG_SECONDS = 3_155_760_000.0;

    private final SessionCore session;
    private final TopicClient topics;
    private final IdIndex<SubscriptionFeed> feeds = new IdIndex<>(SubscriptionFeed::id);

    public TopicOperations(SessionCore session) {
        this.session = session;
        this.topics = session.client().topics();
    }

    public static void operations(OperationRows<TopicOperations> rows) {
        rows.addByHand("publish", PUBLISH, READER, TopicOperations::publish);
        rows.addByHand("subscribe", SUBSCRIBE, READER, TopicOperations::subscribe);
        rows.breaker(UNLESS_FORCED)
                .addByHand("unsubscribe", SUBSCRIBE, READER, TopicOperations::unsubscribe);
        rows.addByHand("subscription.deny", SUBSCRIBE, READER, TopicOperations::deny);
        rows.addByHand("latest", SUBSCRIBE, WORKER, TopicOperations::latest);
    }

    private void publish(Fields fields, PendingReply answer) {
        Publication publication =
                new Publication(
                        fields.text("topic"),
                        fields.payload("payload"),
                        fields.correlatedHeaders(),
                        fields.optionalUlid("messageId"),
                        fields.choice("guarantee", Guarantee.class, Guarantee.FIRE_AND_FORGET),
                        fields.choice("priority", Priority.class, Priority.NORMAL),
                        fields.optionalMillis("ttlMs"),
                        fields.integer("requiredAcks", 1, 1));
        boolean kept = publication.guarantee() != Guarantee.FIRE_AND_FORGET;
        answer.okWhenDone(
                topics.publishAsync(session.principalHeader().stamp(publication)),
                receipt -> kept ? keptFields(receipt) : fields(receipt));
    }

    private static Object[] fields(PublishReceipt receipt) {
        return new Object[] {
            "messageId", receipt.messageId(),
            "correlationId", receipt.correlationId(),
            "matched", receipt.matched()
        };
    }

    private static Object[] keptFields(PublishReceipt receipt) {
        return new Object[] {
            "messageId", receipt.messageId(),
            "correlationId", receipt.correlationId(),
            "matched", receipt.matched(),
            "queues", receipt.queues(),
            "durables", receipt.durables(),
            "duplicate", receipt.duplicate()
        };
    }

    /** Handles a compact publication. */
    public static void publish(SessionCore session, long number, Publication publication) {
        long started = session.host().platform().clock().nanos();
        session.runInOrder(
                () -> publish(session, number, publication, started),
                refusal -> session.refuse(number, "publish", started, refusal));
    }

    private static void publish(
            SessionCore session, long number, Publication publication, long started) {
        session.client()
                .topics()
                .publishAsync(session.principalHeader().stamp(publication))
                .whenComplete(
                        (receipt, failure) -> {
                            if (failure != null) {
                                session.refuse(number, "publish", started, failure);
                            } else {
                                session.requests().completed("publish", 1, started);
                                session.send(new PublishReply(number, receipt, 1), true);
                            }
                        });
    }

    private void subscribe(Fields fields, PendingReply answer) {
        String id =
                fields.optionalText("subscription")
                        .orElseGet(() -> session.host().ulids().next().toString());
        OptionalInt credit =
                fields.has("credit")
                        ? OptionalInt.of(fields.integer("credit", 0))
                        : OptionalInt.empty();
        SubscriptionFeed feed =
                new SubscriptionFeed(
                        session,
                        feeds,
                        id,
                        fields.text("tag", ""),
                        credit,
                        fields.flag("joined", false));
        SubscriptionSpec spec =
                new SubscriptionSpec(
                        Optional.of(id),
                        fields.patterns("patterns"),
                        fields.optionalText("group"),
                        fields.choice("choice", GroupChoice.class, GroupChoice.ROUND_ROBIN),
                        fields.strings("filter"),
                        backlog(fields),
                        fields.optionalUlid("sinceMessageId"),
                        fields.optionalText("durable"),
                        fields.flag("persistent", false),
                        OptionalInt.of(0),
                        fields.choice("onSlow", SlowConsumerPolicy.class),
                        fields.optionalText("keyHeader"));
        spec.group().ifPresent(session.permissions()::authorizeChosenGroup);
        session.admission()
                .checkRegistrationLimit("subscriptions", feeds.size(), feeds.get(id) != null);
        Subscription subscription = topics.subscribe(spec, Payload.class, feed);
        SubscriptionFeed before = feeds.put(feed);
        if (before != null) {
            before.replaced(feed, subscription);
        }
        feed.subscribed(subscription);
        Runnable confirm =
                () -> {
                    boolean provisional =
                            spec.persistent()
                                    && spec.durable()
                                            .filter(session.client()::isProvisionalName)
                                            .isPresent();
                    answer.ok(
                            PendingReply.marked(
                                    provisional,
                                    "subscription",
                                    id,
                                    "replayed",
                                    subscription.replayed()));
                    feed.open();
                };
        if (subscription instanceof LocalSubscription local && local.pending().isPresent()) {
            local.pending()
                    .get()
                    .whenComplete(
                            (done, failure) -> {
                                if (failure == null) {
                                    confirm.run();
                                } else {
                                    feeds.removeValue(feed);
                                    answer.fail(Futures.unwrap(failure));
                                }
                            });
        } else {
            confirm.run();
        }
        if (session.isClosed()) {
            close();
        }
    }

    private static Duration backlog(Fields fields) {
        if (!fields.has("backlogSeconds")) {
            return Duration.ZERO;
        }
        double seconds = fields.number("backlogSeconds");
        if (!(seconds >= 0)) {
            throw fields.invalid("backlogSeconds", "it must not be negative");
        }
        return Duration.ofMillis((long) (Math.min(seconds, MAX_BACKLOG_SECONDS) * MILLIS));
    }

    private void unsubscribe(Fields fields, PendingReply answer) {
        SubscriptionFeed feed = feeds.remove(fields.text("subscription"));
        answer.ok("removed", feed != null && feed.unsubscribe());
    }

    /* The node cannot verify the sender, so a remote client reports under its own name. */
    private void deny(Fields fields, PendingReply answer) {
        String user = fields.text("user", "");
        String topic = fields.text("topic");
        String reason = fields.text("reason");
        String id = fields.text("subscription");
        if (feeds.get(id) == null) {
            throw MpregRequestException.notFound("subscription", id);
        }
        Caller caller = session.caller();
        session.permissions()
                .recordWithheld(
                        caller.origin() == Caller.Origin.REMOTE ? caller.principal() : user,
                        Action.PUBLISH,
                        topic,
                        reason);
        answer.ok();
    }

    public void credit(String subscription, int n) {
        SubscriptionFeed feed = feeds.get(subscription);
        if (feed == null) {
            throw MpregRequestException.notFound("subscription", subscription);
        }
        feed.allow(n);
    }

    private void latest(Fields fields, PendingReply answer) {
        answer.ok(
                "messages",
                topics.latest(fields.text("pattern"), fields.integer("limit", LATEST, 1)).stream()
                        .map(this::message)
                        .toList());
    }

    private Map<String, Object> message(Message<Payload> message) {
        return WireValues.object(
                "topic", message.topic(),
                "payload", message.payload(),
                "headers", message.headers().values(),
                "messageId", message.id().toString(),
                "timestamp", session.host().timestamps().text(message.timestamp()),
                "replayed", message.replayed());
    }

    public void close() {
        feeds.removeIf(SubscriptionFeed::unsubscribeQuietly);
    }
}
