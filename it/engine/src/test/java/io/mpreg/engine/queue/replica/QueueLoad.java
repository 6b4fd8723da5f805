package io.mpreg.engine.queue.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.QueueStats;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.engine.node.AuditedLoad;
import io.mpreg.history.QueueAudit;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;

/**
 * Senders and consumers of a replicated queue. No confirmed message may be lost, come back or
 * overtake.
 */
public class QueueLoad implements AuditedLoad {

    final QueueAudit audit = new QueueAudit();
    final ReplicaSteps lab;
    final String queue;
    private final Predicate<String> asleep;
    private final Map<MpregClient, Consumer> consumers = new HashMap<>();

    /** The start of the latest send that was confirmed. */
    private long confirmedAt;

    /** The time of the latest delivery whose acknowledgement has counted. */
    private long deliveredAt;

    /** Creates the queue. */
    public QueueLoad(ReplicaSteps lab, QueueSpec.Builder builder, Predicate<String> asleep) {
        this(lab, builder.replicas(3).maxRetries(1_000).backoff(Duration.ZERO).build(), asleep);
    }

    QueueLoad(ReplicaSteps lab, QueueSpec spec, Predicate<String> asleep) {
        this.lab = lab;
        this.asleep = asleep;
        queue = spec.name();
        lab.queues("a").create(spec);
    }

    @Override
    public void step(List<String> awake) {
        awake.stream().filter(id -> lab.random.nextBoolean()).forEach(this::send);
    }

    @Override
    public boolean hasServedSince(long nanos) {
        return hasConfirmedSince(nanos) && deliveredAt > nanos;
    }

    public boolean hasConfirmedSince(long nanos) {
        return confirmedAt > nanos;
    }

    @Override
    public void attach(String id) {
        consumers.keySet().retainAll(lab.running().stream().map(lab::application).toList());
        consumers.computeIfAbsent(
                lab.application(id),
                client ->
                        client.queues()
                                .consume(queue, Integer.class, delivery -> receive(id, delivery)));
    }

    void detach(String id) {
        Optional.ofNullable(consumers.remove(lab.application(id))).ifPresent(Consumer::close);
    }

    @Override
    public final void check(ObjLongConsumer<String> report) {
        QueueAudit.Totals totals = drain();
        judge(totals, report);
        assertThat(totals.confirmed()).isPositive();
        report.accept("confirmed", totals.confirmed());
        report.accept("unconfirmed", totals.sent() - totals.confirmed());
        report.accept("redelivered", totals.redelivered());
    }

    void judge(QueueAudit.Totals totals, ObjLongConsumer<String> report) {
        assertThat(List.of(totals.missing(), totals.back(), totals.outOfOrder()))
                .as("%s", totals)
                .containsOnly(0L);
        assertThat(audit.violations()).isEmpty();
    }

    QueueAudit.Totals drain() {
        lab.pass(5_000);
        lab.until(
                "the end of " + queue,
                60,
                () -> {
                    QueueStats stats = lab.queues(lab.leader()).info(queue).orElseThrow().stats();
                    return stats.depth() + stats.inFlight() == 0;
                });
        return audit.totals();
    }

    void send(String id) {
        if (!lab.running().contains(id) || asleep.test(id)) {
            return;
        }
        String key = "k" + lab.random.nextInt(3);
        int number = audit.sending(id, key);
        long began = lab.network().time().nanos();
        var unused =
                lab.queues(id)
                        .sendAsync(queue, message(number).orderingKey(key))
                        .thenAccept(
                                receipt -> {
                                    confirmedAt = Math.max(confirmedAt, began);
                                    confirmed(number, receipt);
                                });
    }

    QueueMessage message(int number) {
        return QueueMessage.of(number);
    }

    void confirmed(int number, SendReceipt receipt) {
        audit.confirmed(number);
    }

    void delivered(Delivery<Integer> delivery) {
        audit.delivered(delivery.body());
    }

    private void receive(String id, Delivery<Integer> delivery) {
        if (asleep.test(id)) {
            // The delivery may have left the queue before the pause.
            lab.network()
                    .time()
                    .schedule(Duration.ofMillis(20), () -> delivery.nack(Refusal.release()));
            return;
        }
        int number = delivery.body();
        long began = lab.network().time().nanos();
        delivered(delivery);
        var unused =
                delivery.ack()
                        .thenAccept(
                                settled -> {
                                    if (settled) {
                                        audit.acknowledged(number);
                                        deliveredAt = Math.max(deliveredAt, began);
                                    }
                                });
    }
}
