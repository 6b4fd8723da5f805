package io.mpreg.engine.session;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.Refusal;
import io.mpreg.engine.queue.Acknowledgements;
import io.mpreg.wire.bin.Feature;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The consumers of one session, and their deliveries that are not settled. */
final class ConsumerDesk {

    private final SessionCore session;
    private final Map<String, Intake> consumers = new ConcurrentHashMap<>();
    private final Map<String, Intake> deliveries = new ConcurrentHashMap<>();

    /** Those that are cancelled, with deliveries that the client may still settle. */
    private final ArrayDeque<Intake> leaving = new ArrayDeque<>(0);

    ConsumerDesk(SessionCore session) {
        this.session = session;
    }

    static void operations(OperationRegistry<ConsumerDesk> registry) {
        registry.blocking("queue.consume", ConsumerDesk::consume)
                .blocking("queue.cancel", ConsumerDesk::cancel)
                .nonBlocking("queue.ack", ConsumerDesk::ack)
                .nonBlocking("queue.nack", ConsumerDesk::nack)
                .nonBlocking("queue.extend", ConsumerDesk::extend);
    }

    private void consume(Fields fields, Answer answer) {
        String id =
                fields.optionalText("consumer")
                        .orElseGet(() -> session.host().ulids().next().toString());
        session.admission().registers("consumers", consumers, id);
        int prefetch = Math.min(fields.whole("prefetch", 0, 1), ConsumerSpec.MOST_PREFETCH);
        Intake intake =
                new Intake(session, id, fields.flag("autoAck", false), consumers, deliveries);
        ConsumerSpec spec =
                new ConsumerSpec(
                        fields.text("queue"),
                        Optional.of(id),
                        fields.optionalText("group"),
                        prefetch,
                        false,
                        fields.flag("exclusive", false));
        Intake before = consumers.remove(id);
        if (before != null) {
            before.lose();
        }
        Consumer consumer = session.client().queues().<Payload>consume(spec, Payload.class, intake);
        intake.takes(consumer, prefetch);
        consumers.put(id, intake);
        if (prefetch > 0) {
            answer.ok("consumer", id, "prefetch", prefetch);
        } else {
            answer.ok("consumer", id);
        }
        intake.open();
        if (session.isOver()) {
            close();
        }
    }

    private void cancel(Fields fields, Answer answer) {
        String id = fields.text("consumer");
        Intake intake = consumers.remove(id);
        if (intake == null) {
            throw MpregRequestException.notFound("consumer", id);
        }
        if (session.isBinary() && !session.knows(Feature.RELEASE)) {
            // A client library of before returns nothing by itself.
            intake.close();
            intake.lose();
        } else {
            intake.close();
            leaves(intake);
        }
        answer.ok();
    }

    private void leaves(Intake intake) {
        synchronized (leaving) {
            leaving.addLast(intake);
            // They are through about in the order in which they went.
            Intake first;
            while ((first = leaving.peekFirst()) != null && first.isSettled()) {
                leaving.pollFirst();
                first.forget();
            }
        }
    }

    void credit(String id, int n) {
        Intake intake = consumers.get(id);
        if (intake == null) {
            throw MpregRequestException.notFound("consumer", id);
        }
        intake.allow(n);
    }

    private void ack(Fields fields, Answer answer) {
        List<String> ids = new ArrayList<>(fields.texts("deliveries"));
        fields.optionalText("delivery").ifPresent(ids::add);
        if (ids.isEmpty() && !fields.has("deliveries")) {
            throw fields.wrong("delivery", "it is missing, and so are deliveries");
        }
        List<CompletableFuture<Boolean>> acks = new ArrayList<>(ids.size());
        for (String id : ids) {
            Delivery<Payload> delivery = taken(id);
            if (delivery != null) {
                acks.add(delivery.ack().toCompletableFuture());
            }
        }
        CompletableFuture<Void> all =
                CompletableFuture.allOf(acks.toArray(CompletableFuture<?>[]::new));
        answer.later(
                all,
                done -> {
                    long count = acks.stream().filter(CompletableFuture::join).count();
                    return new Object[] {"acknowledged", count};
                });
    }

    /** An acknowledgement in its compact form. */
    void ack(long number, String id) {
        long started = session.host().platform().clock().nanos();
        session.inOrder(
                () -> ack(number, id, started),
                refusal -> session.refuse(number, "queue.ack", started, refusal));
    }

    private void ack(long number, String id, long started) {
        Delivery<Payload> delivery = taken(id);
        CompletionStage<Boolean> outcome =
                delivery == null ? CompletableFuture.completedFuture(false) : delivery.ack();
        outcome.whenComplete(
                (acknowledged, failure) -> {
                    if (failure != null) {
                        session.refuse(number, "queue.ack", started, failure);
                    } else {
                        session.requests().completed(true, started);
                        session.send(new Acknowledged(number, acknowledged ? 1 : 0), true);
                    }
                });
    }

    /** Several acknowledgements in their compact form. */
    void ack(long number, List<String> ids) {
        long started = session.host().platform().clock().nanos();
        session.inOrder(
                () -> ack(number, ids, started),
                refusal -> session.refuse(number, "queue.ack", started, refusal));
    }

    private void ack(long number, List<String> ids, long started) {
        BitSet failed = new BitSet(ids.size());
        List<Delivery<Payload>> found = new ArrayList<>(ids.size());
        int[] places = new int[ids.size()];
        for (int place = 0; place < places.length; place++) {
            Delivery<Payload> delivery = taken(ids.get(place));
            if (delivery == null) {
                failed.set(place);
            } else {
                places[found.size()] = place;
                found.add(delivery);
            }
        }
        Acknowledgements.of(found)
                .whenComplete(
                        (done, failure) -> {
                            if (failure != null) {
                                session.refuse(number, "queue.ack", started, failure);
                                return;
                            }
                            for (int i = done.nextClearBit(0); i < found.size(); ) {
                                failed.set(places[i]);
                                i = done.nextClearBit(i + 1);
                            }
                            session.requests().completed(true, started);
                            session.send(new AllAcknowledged(number, places.length, failed), true);
                        });
    }

    private void nack(Fields fields, Answer answer) {
        Refusal refusal =
                new Refusal(
                        fields.choice("action", Refusal.Action.class, Refusal.Action.REQUEUE),
                        fields.millis("delayMs", Duration.ZERO),
                        fields.text("reason", ""));
        String id = fields.text("delivery");
        // One that is refused itself leaves the delivery to be settled.
        CompletionStage<Boolean> outcome = found(id).nack(refusal);
        taken(id);
        answer.later(outcome, settled -> new Object[] {"settled", settled});
    }

    private void extend(Fields fields, Answer answer) {
        String id = fields.text("delivery");
        Duration time = fields.millis("ms").orElseThrow(() -> fields.wrong("ms", "it is missing"));
        answer.later(
                found(id).extend(time),
                extended -> {
                    if (!extended) {
                        throw MpregRequestException.notFound("delivery", id);
                    }
                    return new Object[0];
                });
    }

    private Delivery<Payload> found(String id) {
        Intake intake = deliveries.get(id);
        Delivery<Payload> delivery = intake == null ? null : intake.find(id);
        if (delivery == null) {
            throw MpregRequestException.notFound("delivery", id);
        }
        return delivery;
    }

    private @Nullable Delivery<Payload> taken(String id) {
        Intake intake = deliveries.remove(id);
        return intake == null ? null : intake.take(id);
    }

    void close() {
        consumers.values().removeIf(Intake::loseQuietly);
        List<Intake> cancelled;
        synchronized (leaving) {
            cancelled = List.copyOf(leaving);
            leaving.clear();
        }
        cancelled.forEach(Intake::loseQuietly);
        deliveries.clear();
    }
}
