package io.mpreg.engine.queue.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.queue.QueueEngine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The queue {@code q} among three nodes. It starts on node a, and moves in either way. */
public final class MovingQueue extends OwnerSteps {

    public static final ConsumerSpec SPEC = ConsumerSpec.of("q");

    public enum Move {
        HAND_OVER,
        NEW_LEADER
    }

    /** A consumer that settles nothing. */
    public record Holder(Consumer consumer, List<Delivery<Integer>> deliveries) {
        Delivery<Integer> last() {
            return deliveries.get(deliveries.size() - 1);
        }

        List<String> attempts() {
            return deliveries.stream().map(one -> one.body() + "/" + one.attempt()).toList();
        }
    }

    private final Move move;

    public MovingQueue(Move move, QueueSpec.Builder spec, String... keys) {
        super(1, keys);
        this.move = move;
        at("a").create(
                        spec.ackTimeout(Duration.ofHours(1))
                                .replicas(move == Move.NEW_LEADER ? 3 : 1)
                                .build());
        if (move == Move.NEW_LEADER) {
            pass(1_000);
            lead("a");
        }
    }

    public MovingQueue(Move move) {
        this(move, QueueSpec.builder("q"));
    }

    /** Moves the queue to another node. No node stops, and no connection breaks. */
    public void move() {
        String before = owner("c", "q");
        if (move == Move.NEW_LEADER) {
            lead(IDS.get((IDS.indexOf(before) + 1) % IDS.size()));
        } else {
            QueueEngine engine = node(before).queues();
            engine.ownership().handOver();
            engine.ownership().stay();
            pass(1_000);
        }
        assertThat(owner("c", "q")).isNotEqualTo(before);
    }

    /** Moves the queue from a to b, and returns while node c cannot reach b yet. */
    public void moveBehindTheBackOfC() {
        if (move == Move.NEW_LEADER) {
            client("b").replicas().place("q", IDS, Optional.of("b"));
            delay("c", "b", 2_500);
        } else {
            node("c").queues().ownership().announceLeaving();
            pass(100);
            node("a").queues().ownership().handOver();
            delay("c", "b", 2_500);
        }
        while (!node("b").queues().gauges().containsKey("q")) {
            pass(1);
        }
    }

    /** Holds the frames of one direction back, too briefly for a change of the view. */
    public void delay(String from, String to, long millis) {
        network().cutOneWay(from, to);
        repeat(1, millis, network()::heal);
    }

    private void lead(String id) {
        client(id).replicas().place("q", IDS, Optional.of(id));
        pass(3_000);
        for (int i = 0; i < 30 && !owner("c", "q").equals(id); i++) {
            pass(1_000);
        }
    }

    public Holder hold(String id, ConsumerSpec spec) {
        List<Delivery<Integer>> deliveries = new ArrayList<>();
        Consumer consumer = at(id).<Integer>consume(spec, Integer.class, deliveries::add);
        pass(50);
        return new Holder(consumer, deliveries);
    }

    /** Runs a task a number of times while the time passes. */
    public void repeat(int times, long millis, Runnable task) {
        for (int i = 1; i <= times; i++) {
            network().time().schedule(Duration.ofMillis(i * millis), task);
        }
    }
}
