package io.mpreg.engine.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.Payload;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.gate.Caller;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The members and their catalog, as a client of one node sees them. */
class ClusterOperationsTest {
    private final SimulatedNodes nodes =
            new SimulatedNodes(1, Path.of("unused")).inMemory().start("a", "b");
    private final WirePeer peer = new WirePeer();

    @BeforeEach
    void connect() {
        peer.open(
                nodes.node("a")
                        .sessions()
                        .open(new Caller("peer", "", Set.of(), Caller.Origin.REMOTE), peer));
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    private List<String> rows(String op, String fields, String list, String column) {
        nodes.advance(Duration.ofMillis(100));
        String id = peer.ask(op, fields);
        nodes.advance(Duration.ofMillis(10));
        return ((List<?>) peer.ok(id).get(list))
                .stream()
                        .map(
                                row ->
                                        ((Map<?, ?>) row).get("node")
                                                + " "
                                                + ((Map<?, ?>) row).get(column))
                        .toList();
    }

    private List<String> catalog(String fields) {
        return rows("cluster.catalog", fields, "entries", "name");
    }

    @Test
    void theCatalogNamesTheNodeOfEachEntryUntilItIsGone() {
        MpregClient other = nodes.client("b");
        other.rpc().register(FunctionSpec.named("price"), call -> 1);
        other.queues().create(QueueSpec.named("invoices"));
        other.cache("rates").put("k", 1);
        other.topics().subscribe(SubscriptionSpec.of("orders.*"), String.class, message -> {});
        nodes.client("a").queues().create(QueueSpec.named("mail"));
        assertThat(catalog(""))
                .contains("b price", "b invoices", "b rates", "a mail")
                .doesNotContain("a price", "b orders.*");
        assertThat(catalog("'kind':'interest'")).contains("b orders.*");

        other.queues().delete("invoices");
        assertThat(catalog("'kind':'queue'")).containsExactly("a mail");
        nodes.stop("b");
        assertThat(catalog("")).isNotEmpty().allMatch(row -> row.startsWith("a "));
    }

    @Test
    void changesOfTheViewAreListedAndPublishedOnce() {
        List<String> events = new ArrayList<>();
        nodes.client("a")
                .topics()
                .subscribe(
                        SubscriptionSpec.of("mpreg.gossip.membership.#"),
                        Payload.class,
                        message -> events.add(message.topic()));
        nodes.start("c").stop("b");
        assertThat(rows("cluster.members", "", "members", "state"))
                .containsExactly("a ALIVE", "c ALIVE");
        assertThat(events)
                .containsExactly(
                        "mpreg.gossip.membership.joined.c", "mpreg.gossip.membership.left.b");
    }
}
