package io.mpreg.sample.desk;

import static java.util.Objects.requireNonNull;

import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.Registration;
import io.mpreg.api.declaration.DurableReceiver;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;

/**
 * The earthquake desk: receives each earthquake, enriches it, and raises an alert for a strong one.
 *
 * <p>It uses all four systems: the topics {@code quake.#} with a stream that keeps them, a graph of
 * three functions, a durable queue for alerts, and a cache behind one of the functions.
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
    @Inject Archive archive;
    @Inject Ledger ledger;

    /**
     * Provides the functions, then consumes alerts, then earthquakes. It can be repeated after a
     * failure.
     */
    void open() {
        mpreg.queues().create(QueueSpec.named(ALERTS));
        try {
            register();
        } catch (MpregException e) {
            close();
            throw e;
        }
    }

    private void register() {
        open.push(
                mpreg.rpc()
                        .register(
                                FunctionSpec.named("geo.nearest-airport")
                                        .resources("airports")
                                        .idempotent(true)
                                        .exported(true)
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
        mpreg.declarations().declare(DurableReceiver.group(ALERTS, ""));
        open.push(mpreg.queues().consume(ALERTS, Quake.class, this::alert));
        open.push(mpreg.queues().consume(archive.fromTheStart(), Quake.class, this::receive));
    }

    /* Each move of the group begins an epoch, whether the button, the console or a command moved it. */
    private void receive(Delivery<Quake> delivery) {
        ledger.turnTo(delivery.epoch());
        Quake quake = requireNonNull(delivery.body());
        if (!ledger.has(quake.id())) {
            enter(quake);
        }
        delivery.ack();
    }

    private void enter(Quake quake) {
        RpcResult found = mpreg.rpc().execute(question(quake));
        EnrichedQuake enriched =
                new EnrichedQuake(
                        quake,
                        requireNonNull(found.result("airport").as(NearestAirport.class)),
                        requireNonNull(found.result("energy").as(Double.class)),
                        requireNonNull(found.result("severity").as(Severity.class)));
        if (quake.magnitude() >= ALERT_MAGNITUDE && !ledger.hasAlerted(quake.id())) {
            mpreg.queues()
                    .send(
                            ALERTS,
                            QueueMessage.of(quake)
                                    .topic(quake.topic())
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
