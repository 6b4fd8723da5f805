package io.mpreg.engine.session.topic;

import static io.mpreg.engine.gate.Action.PUBLISH;
import static io.mpreg.engine.gate.Action.SUBSCRIBE;
import static io.mpreg.engine.session.core.BreakerRule.UNLESS_FORCED;
import static io.mpreg.engine.session.core.Threading.READER;
import static io.mpreg.engine.session.core.Threading.WORKER;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.Priority;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.PublishReceipt;
import io.mpreg.api.topic.Subscription;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.memory.IdIndex;
import io.mpreg.engine.pubsub.spi.LocalSubscription;
import io.mpreg.engine.session.core.OperationRows;
import io.mpreg.engine.session.core.PendingReply;
import io.mpreg.engine.session.core.SessionCore;
import io.mpreg.wire.Fields;
import io.mpreg.wire.topic.TopicForms;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The pub/sub operations of one session, with its subscriptions. */
public final class TopicOperations {

    private final SessionCore session;
    private final TopicClient topics;
    private final IdIndex<SubscriptionFeed> feeds = new IdIndex<>(SubscriptionFeed::id);

    // Requests start one at a time.
    private @Nullable ReadProofs proofs;

    /** Whether the client has had a subscription whose messages it acknowledges. */
    private boolean acknowledges;

    /**
     * The names whose subscriptions were replaced by others without that name. The outbox has then
     * discarded single messages, which an acknowledgement of later ones must not end. Each has its
     * last mark.
     */
    private final Map<String, Long> abandoned = new HashMap<>(0);

    public TopicOperations(SessionCore session) {
        this.session = session;
        this.topics = session.client().topics();
    }

    public static void operations(OperationRows<TopicOperations> rows) {
        rows.addByHand("publish", PUBLISH, READER, TopicOperations::publish);
        // A durable name may be a queue, whose changes block.
        rows.addByHand(
                TopicForms.SUBSCRIBE,
                SUBSCRIBE,
                (context, request) -> request.has("durable"),
                TopicOperations::subscribe);
        rows.breaker(UNLESS_FORCED)
                .add(TopicForms.UNSUBSCRIBE, SUBSCRIBE, READER, TopicOperations::unsubscribe);
        rows.breaker(UNLESS_FORCED)
                .add(TopicForms.ACK, SUBSCRIBE, READER, TopicOperations::acknowledge);
        rows.addVoid(TopicForms.DENY, SUBSCRIBE, READER, TopicOperations::deny);
        rows.add(
                TopicForms.LATEST,
                SUBSCRIBE,
                WORKER,
                (own, of) -> own.topics.latest(of.pattern(), of.limit()));
    }

    private void publish(Fields fields, PendingReply answer) {
        Publication publication = publication(fields);
        Guarantee guarantee = publication.guarantee();
        answer.okWhenDone(
                topics.publishAsync(session.principalHeader().stamp(publication)),
                receipt -> reply(guarantee, receipt));
    }

    /** Reads a request to publish. */
    public static Publication publication(Fields fields) {
        return new Publication(
                fields.text("topic"),
                fields.payload("payload"),
                fields.correlatedHeaders(),
                fields.optionalUlid("messageId"),
                fields.choice("guarantee", Guarantee.class, Guarantee.FIRE_AND_FORGET),
                fields.choice("priority", Priority.class, Priority.NORMAL),
                fields.optionalMillis("ttlMs"),
                fields.integer("requiredAcks", 1, 1));
    }

    /** Returns the fields of the reply to a publication. */
    public static Object[] reply(Guarantee guarantee, PublishReceipt receipt) {
        return guarantee == Guarantee.FIRE_AND_FORGET ? fields(receipt) : keptFields(receipt);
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
        TopicForms.Subscribe request = TopicForms.SUBSCRIBE.request().read(fields);
        if (request.longRetries() && !(request.spec().persistent() && request.acks())) {
            throw MpregRequestException.field(
                    "longRetries",
                    "only a persistent name repeats a rejected message; set persistent and acks");
        }
        if (request.setAside() && !request.longRetries()) {
            throw MpregRequestException.field("setAside", "it ends long retries; set longRetries");
        }
        String id = request.spec().id().orElseGet(() -> session.host().ulids().next().toString());
        SubscriptionFeed feed =
                new SubscriptionFeed(
                        session,
                        feeds,
                        id,
                        request,
                        request.spec().persistent() && !request.acks() ? proofs() : null);
        SubscriptionSpec spec = request.spec().id(id).credit(0);
        spec.group().ifPresent(session.permissions()::authorizeChosenGroup);
        session.admission()
                .checkRegistrationLimit("subscriptions", feeds.size(), feeds.get(id) != null);
        Subscription subscription = topics.subscribe(spec, Payload.class, feed);
        // Before the feed is listed, because the session may close on another thread.
        feed.subscribed(subscription);
        acknowledges |= request.acks() && spec.persistent();
        SubscriptionFeed before = feeds.put(feed);
        if (before != null) {
            before.replaced(feed, subscription);
            if (before.acknowledges()) {
                abandoned.put(before.durable(), before.lastMark());
            }
        }
        abandoned.remove(feed.durable());
        Runnable confirm =
                () -> {
                    boolean provisional =
                            spec.persistent()
                                    && spec.durable()
                                            .filter(session.client()::isProvisionalName)
                                            .isPresent();
                    TopicForms.Subscribed reply =
                            new TopicForms.Subscribed(
                                    id, subscription.replayed(), subscription.truncated());
                    answer.announcesReceiver();
                    answer.ok(PendingReply.fields(TopicForms.SUBSCRIBE, reply, provisional));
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

    private ReadProofs proofs() {
        if (proofs == null) {
            proofs = new ReadProofs(session);
        }
        return proofs;
    }

    /* It goes by the name, because a listener may return after its subscription has ended. */
    private TopicForms.Acknowledged acknowledge(TopicForms.Acknowledgement ack) {
        if (!acknowledges) {
            throw MpregRequestException.field(
                    "mark",
                    "this connection has got none; subscribe under a persistent name with acks first");
        }
        if (!abandoned.containsKey(ack.durable())) {
            if (ack.rejected().isPresent()) {
                return new TopicForms.Acknowledged(
                        session.client().reject(ack.durable(), ack.mark(), ack.rejected().get()));
            }
            ack.unreadable()
                    .ifPresent(
                            error -> session.client().unreadable(ack.durable(), ack.mark(), error));
            session.client().acknowledge(ack.durable(), ack.mark());
        }
        return new TopicForms.Acknowledged(
                ack.rejected().isPresent() ? abandoned.getOrDefault(ack.durable(), 0L) : 0);
    }

    private boolean unsubscribe(String id) {
        SubscriptionFeed feed = feeds.remove(id);
        return feed != null && feed.unsubscribe();
    }

    /* The node cannot verify the sender, so a remote client reports under its own name. */
    private void deny(TopicForms.Denial denial) {
        if (feeds.get(denial.subscription()) == null) {
            throw MpregRequestException.notFound("subscription", denial.subscription());
        }
        Caller caller = session.caller();
        String user =
                caller.origin() == Caller.Origin.REMOTE
                        ? caller.principal()
                        : denial.user().orElse("");
        session.permissions().recordWithheld(user, PUBLISH, denial.topic(), denial.reason());
    }

    public void credit(String subscription, int n) {
        SubscriptionFeed feed = feeds.get(subscription);
        if (feed == null) {
            throw MpregRequestException.notFound("subscription", subscription);
        }
        feed.allow(n);
    }

    public void close() {
        feeds.removeIf(SubscriptionFeed::unsubscribeQuietly);
    }
}
