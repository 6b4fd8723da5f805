package io.mpreg.sample.desk;

import static java.util.Objects.requireNonNull;

import io.mpreg.api.Message;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.Registration;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.topic.SlowConsumerPolicy;
import io.mpreg.api.topic.Subscription;
import io.mpreg.api.topic.SubscriptionSpec;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;

/**
 * The earthquake desk: receives each earthquake, enriches it, and raises an alert for a strong one.
 *
 * <p>It uses all four systems: a subscription to {@code quake.#}, a graph of three functions, a
 * durable queue for alerts, and a cache behind one of the functions.
 */
@ApplicationScoped
public class Desk {

    /** The queue of alerts. */
    static final String ALERTS = "alerts";

    /** The magnitude from which an earthquake is an alert. */
    static final double ALERT_MAGNITUDE = 4.5;

    /** The header of an alert with the topic on which its desk wants to hear that it is handled. */
    private static final String REPLY_TO = "replyTo";

    private final Deque<Registration> open = new ConcurrentLinkedDeque<>();

    @Inject MpregClient mpreg;
    @Inject QuakeFunctions functions;
    @Inject Ledger ledger;

    /**
     * Provides the functions, then consumes alerts, then subscribes to earthquakes. It can be
     * repeated after a failure.
     *
     * @return the number of earthquakes that other desks have published before
     */
    int open() {
        mpreg.queues().create(QueueSpec.named(ALERTS));
        try {
            return register();
        } catch (MpregException e) {
            close();
            throw e;
        }
    }

    private int register() {
        open.push(
                mpreg.rpc()
                        .register(
                                FunctionSpec.named("geo.nearest-airport")
                                        .resources("airports")
                                        .idempotent(true)
                                        .description("the airport nearest to a place"),
                                call ->
                                        functions.nearestAirport(
                                                requireNonNull(call.arg(0, Double.class)),
                                                requireNonNull(call.arg(1, Double.class)))));
        open.push(
                mpreg.rpc()
                        .register(
                                FunctionSpec.named("quake.energy").idempotent(true),
                                call ->
                                        functions.energy(
                                                requireNonNull(call.arg(0, Double.class)))));
        open.push(
                mpreg.rpc()
                        .register(
                                FunctionSpec.named("quake.severity").idempotent(true),
                                call ->
                                        Severity.of(
                                                requireNonNull(call.kwarg("joules", Double.class)),
                                                requireNonNull(call.kwarg("depthKm", Double.class)),
                                                requireNonNull(
                                                        call.kwarg("airportKm", Double.class)))));
        open.push(
                mpreg.topics()
                        .subscribe(
                                replyTopic(),
                                String.class,
                                reply -> ledger.alertAcknowledged(requireNonNull(reply.body()))));
        open.push(mpreg.queues().consume(ALERTS, Quake.class, this::alert));
        Subscription quakes =
                mpreg.topics()
                        .subscribe(
                                SubscriptionSpec.of("quake.#")
                                        .backlog(Duration.ofHours(1))
                                        .onSlow(SlowConsumerPolicy.BLOCK),
                                Quake.class,
                                this::quake);
        open.push(quakes);
        return quakes.replayed();
    }

    private void quake(Message<Quake> message) {
        Quake quake = requireNonNull(message.body());
        if (ledger.has(quake.id())) {
            return;
        }

        RpcResult found = mpreg.rpc().execute(question(quake));
        EnrichedQuake enriched =
                new EnrichedQuake(
                        quake,
                        requireNonNull(found.result("airport").as(NearestAirport.class)),
                        requireNonNull(found.result("energy").as(Double.class)),
                        requireNonNull(found.result("severity").as(Severity.class)));
        if (quake.magnitude() >= ALERT_MAGNITUDE) {
            mpreg.queues()
                    .send(
                            ALERTS,
                            QueueMessage.of(quake)
                                    .topic(message.topic())
                                    .header(REPLY_TO, replyTopic()));
            ledger.alertSent(quake.id());
        }
        ledger.enter(enriched, found.correlationId());
    }

    /** Builds the graph: airport and energy run in parallel, and severity depends on both. */
    static RpcRequest question(Quake quake) {
        return RpcRequest.of(
                Command.of("airport", "geo.nearest-airport", quake.latitude(), quake.longitude())
                        .resources("airports"),
                Command.of("energy", "quake.energy", quake.magnitude()),
                Command.of("severity", "quake.severity")
                        .kwarg("joules", Ref.to("energy"))
                        .kwarg("depthKm", quake.depthKm())
                        .kwarg("airportKm", Ref.to("airport").field("distanceKm")));
    }

    /* The desks of a cluster share the queue, so an alert may be that of another desk. */
    private void alert(Delivery<Quake> delivery) {
        String id = requireNonNull(delivery.body()).id();
        String replyTo = delivery.headers().get(REPLY_TO).orElse(replyTopic());
        if (replyTo.equals(replyTopic())) {
            delivery.ack().thenAccept(first -> ledger.alertAcknowledged(id));
        } else {
            mpreg.topics().publish(replyTo, id);
            delivery.ack();
        }
    }

    private String replyTopic() {
        return "desk." + mpreg.node().node() + ".handled";
    }

    @PreDestroy
    void close() {
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }
}
