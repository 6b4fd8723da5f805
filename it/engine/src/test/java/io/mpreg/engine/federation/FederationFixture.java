package io.mpreg.engine.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.federation.FederationMode;
import io.mpreg.api.federation.FederationRule;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.topic.Publication;
import io.mpreg.engine.federation.spi.FederationSettings;
import io.mpreg.engine.federation.spi.NeighbourSettings;
import io.mpreg.engine.node.SimulatedFederation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;

/** The clusters and shorthands of the tests of federation. */
public abstract class FederationFixture {

    protected static final FederationRule QUAKES = FederationRule.of("quakes", "quakes.#");

    protected final SimulatedFederation world = new SimulatedFederation(1);

    @AfterEach
    protected void stopNodes() {
        world.close();
    }

    protected MpregClient start(String node, String gateways, FederationRule... rules) {
        return world.start(node, SimulatedFederation.linked(gateways, rules));
    }

    /** Starts a node that only accepts a link from cluster a. */
    protected MpregClient accepting(String node, NeighbourSettings terms) {
        return world.start(node, FederationSettings.of(Map.of("a", terms), List.of()));
    }

    /** Starts a, b and c, of which a and c meet only through b. */
    protected MpregClient chain(FederationRule... rulesOfA) {
        start("b", "a c");
        start("c", "b");
        MpregClient a = start("a", "b", rulesOfA);
        world.advance(100);
        return a;
    }

    protected static FederationSettings with(
            FederationSettings base, FederationMode mode, boolean gateway, int depth, long buffer) {
        return new FederationSettings(
                mode,
                gateway,
                base.links(),
                base.others(),
                base.rules(),
                base.heartbeat(),
                base.silence(),
                depth,
                buffer);
    }

    protected List<Integer> subscribe(String node, String pattern) {
        List<Integer> got = new ArrayList<>();
        world.client(node)
                .topics()
                .subscribe(pattern, Integer.class, message -> got.add(message.body()));
        world.advance(100);
        return got;
    }

    protected List<Integer> waiting(String node, String queue) {
        return world.client(node).queues().browse(queue, 100_000).stream()
                .map(message -> Integer.valueOf(message.payload().text()))
                .toList();
    }

    protected void bind(String node, String queue, String pattern) {
        world.client(node).queues().create(QueueSpec.named(queue));
        world.client(node).queues().bind(QueueBinding.of(queue, pattern));
        world.advance(100);
    }

    /** Consumes a queue, and returns the list that its messages join. */
    protected List<Integer> consume(String node, String queue) {
        List<Integer> got = new ArrayList<>();
        world.client(node)
                .queues()
                .consume(
                        queue,
                        Integer.class,
                        delivery -> {
                            got.add(delivery.body());
                            delivery.ack();
                        });
        return got;
    }

    protected long queued(String node, String target) {
        return world.port(node).status().queued().get(target);
    }

    protected static Publication sure(int number) {
        return Publication.on("quakes.strong").payload(number).guarantee(Guarantee.AT_LEAST_ONCE);
    }

    protected static List<Integer> upTo(int count) {
        return IntStream.range(0, count).boxed().toList();
    }

    protected static void assertFails(ErrorCode code, String text, Runnable action) {
        assertThatThrownBy(action::run)
                .hasMessageContaining(text)
                .isInstanceOfSatisfying(
                        MpregException.class, e -> assertThat(e.code()).isEqualTo(code));
    }
}
