package io.mpreg.engine.admin.resource;

import io.mpreg.api.MpregRequestException;
import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.RouteTable;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.node.NodeDeparture;
import io.mpreg.engine.session.spi.ClusterForms;
import io.mpreg.engine.time.Platform;
import io.mpreg.wire.replica.ReplicaForms;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** The drain of a node. Each request runs on that node. */
final class DrainResource {

    private static final long MAX_WAIT_MS = 20_000;
    private static final Duration POLL = Duration.ofMillis(200);
    private static final int MAX_NAMED = 10;

    private final Platform platform;

    private DrainResource(Platform platform) {
        this.platform = platform;
    }

    /** Adds the routes. */
    static void addTo(RouteTable table, Platform platform) {
        Function<Inquiry, String> node = in -> in.text("node");
        table.addAt("GET /nodes/{node}/drain", node, DrainResource::get);
        table.addAt("POST /nodes/{node}/drain", node, new DrainResource(platform)::begin);
        table.addAt("DELETE /nodes/{node}/drain", node, DrainResource::end);
    }

    private static Row get(Inquiry in) {
        in.authorize(ReplicaForms.GROUPS);
        return status(in);
    }

    private Row begin(Inquiry in) {
        in.permissions().authorize(Action.TRANSPORT, ClusterForms.DRAIN);
        double waitMs = in.given().number("waitMs");
        if (waitMs < 0 || waitMs > MAX_WAIT_MS) {
            throw MpregRequestException.field(
                    "waitMs",
                    "it must be 0 to " + MAX_WAIT_MS + "; repeat the request to wait longer");
        }
        NodeDeparture departure = in.node().departure();
        departure.drain();
        long end = platform.clock().nanos() + Duration.ofMillis((long) waitMs).toNanos();
        while (platform.clock().nanos() - end < 0
                && departure.isDraining()
                && !waitsFor(in, departure.remains()).isEmpty()) {
            in.await(in.node().cluster().orElseThrow().workers().pause(POLL));
        }
        return status(in);
    }

    private static Row end(Inquiry in) {
        in.permissions().authorize(Action.TRANSPORT, ClusterForms.DRAIN);
        in.node().departure().resume();
        in.node().queues().ownership().releaseHeldBack();
        return status(in);
    }

    private static Row status(Inquiry in) {
        boolean draining = in.node().departure().isDraining();
        NodeDeparture.Remains remains = in.node().departure().remains();
        List<String> waits = draining ? waitsFor(in, remains) : List.of();
        return new Row()
                .with("node", in.nodeId())
                .with("draining", draining)
                .with("safe", draining && waits.isEmpty())
                .with("waitsFor", waits)
                .with(
                        "stays",
                        remains.ownQueues().stream().filter(in.permissions()::seesQueue).toList());
    }

    private static List<String> waitsFor(Inquiry in, NodeDeparture.Remains remains) {
        List<String> waits = new ArrayList<>();
        if (remains.clients() > 0) {
            waits.add("clients that are still connected: " + remains.clients());
        }
        List<String> named =
                remains.queues().entrySet().stream()
                        .filter(queue -> in.permissions().seesQueue(queue.getKey()))
                        .limit(MAX_NAMED)
                        .map(
                                queue ->
                                        "queue '"
                                                + queue.getKey()
                                                + "' has not moved"
                                                + (queue.getValue().isEmpty()
                                                        ? " yet"
                                                        : ": " + queue.getValue()))
                        .toList();
        waits.addAll(named);
        if (named.size() < remains.queues().size()) {
            waits.add(
                    "further queues that have not moved: "
                            + (remains.queues().size() - named.size()));
        }
        if (remains.workflows() > 0) {
            waits.add(
                    "workflows that have not moved, because a call runs, their end is not announced or no node has room: "
                            + remains.workflows());
        }
        if (remains.transactions() > 0) {
            waits.add(
                    "transactions that have not ended, see 'mpreg branch ls' and 'mpreg transaction ls': "
                            + remains.transactions());
        }
        if (!remains.inTransit().isEmpty()) {
            waits.add(
                    "confirmed messages that only this node has, until their link is up, or their queue exists and has an owner and room. A restart keeps them: "
                            + remains.inTransit().stream()
                                    .filter(in.permissions()::seesQueue)
                                    .limit(MAX_NAMED)
                                    .toList());
        }
        remains.groups().forEach(group -> waits.add("it still leads group " + group));
        if (remains.leadsRegistry()) {
            waits.add("it still leads the registry");
        }
        if (waits.isEmpty() && remains.handingOver()) {
            waits.add("it is handing over its durable names and its vote");
        }
        waits.addAll(in.client().clusterAdministration().reasonsToStay(in.nodeId()));
        return waits;
    }
}
