package io.mpreg.api.cdi.method;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.cdi.bean.CallsInFlight;
import io.mpreg.api.cdi.config.ApplicationSettings;
import io.mpreg.api.cdi.fake.Partial;
import io.mpreg.api.cdi.node.Application;
import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.cdi.receiver.FailedDeliveries;
import io.mpreg.api.cdi.transaction.InboxShare;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.spi.DistantConsumer;
import io.mpreg.client.ClientThreads;
import io.mpreg.client.DeliveryLeases;
import io.mpreg.client.FailureRule;
import io.mpreg.client.Receiver;
import io.mpreg.client.Receivers;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.IntPredicate;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A consumer method whose queue is a round trip away, on a virtual clock. */
@SuppressWarnings("UnusedMethod") // called by reflection through Partial
class ConsumerDispatchTest {

    private static final long MICRO = 1_000;
    private static final long MILLI = 1_000 * MICRO;
    private static final long ONE_WAY = 500 * MICRO;

    private interface Distant extends Consumer, DistantConsumer {}

    private interface Sent extends Delivery<Object>, DistantConsumer.Delivered {}

    private record Event(long at, long number, Runnable action) {}

    private final PriorityQueue<Event> events =
            new PriorityQueue<>(
                    Comparator.comparingLong(Event::at).thenComparingLong(Event::number));
    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    private long now = 1;
    private long numbers;

    // The queue at its owner.
    private final TreeSet<Integer> ready = new TreeSet<>();
    private int unsettled;
    private int mostUnsettled;
    private int ahead;

    // The method.
    private final List<Integer> processed = new ArrayList<>();
    private IntToLongFunction work = message -> 10 * MICRO;
    private IntPredicate outage = message -> false;

    private final ClientThreads threads = Partial.of(ClientThreads.class, this);
    private final NodeTracker node =
            new NodeTracker(
                    () ->
                            new Application(
                                    "shop",
                                    ApplicationSettings.read(key -> Optional.empty()),
                                    threads,
                                    Runnable::run,
                                    Codecs.standard(getClass().getClassLoader())));
    private final CallsInFlight running = new CallsInFlight();
    private final Receiver receiver = new Receivers().add(Receiver.Kind.CONSUMER, "bill");
    private final FailedDeliveries failed =
            new FailedDeliveries(
                    receiver,
                    new FailureRule(receiver, Edition.DEFAULT, () -> 0, null, "its messages"),
                    running,
                    threads,
                    any -> false);
    private final DeliveryLeases leases =
            new DeliveryLeases("bill", Duration.ofMinutes(30), "", threads);
    private final ConsumerDispatch dispatch =
            new ConsumerDispatch(
                    node, List.of(Partial.of(ConsumerDispatch.Method.class, this)), any -> 0);

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void aQuickMethodTakesManyMessagesInEachRoundTripAndKeepsTheirOrder() {
        consume(5_000);

        assertThat(processed).isEqualTo(upTo(5_000));
        assertThat(now / (2 * ONE_WAY)).as("round trips").isLessThan(100);
    }

    @Test
    void aSlowMethodLeavesTheWaitingMessagesToOthers() {
        work = message -> 5 * MILLI;

        consume(200);

        assertThat(mostUnsettled).isOne();
    }

    @Test
    void aMethodThatTurnsSlowGivesBackWhatItHasAskedFor() {
        List<Integer> heldDuringTheSlowCall = new ArrayList<>();
        work =
                message -> {
                    if (message != 2_000) {
                        return 10 * MICRO;
                    }
                    at(2 * ONE_WAY, () -> heldDuringTheSlowCall.add(unsettled));
                    at(900 * MILLI, () -> heldDuringTheSlowCall.add(unsettled));
                    return 1_000 * MILLI;
                };

        consume(4_000);

        assertThat(heldDuringTheSlowCall.get(0)).isGreaterThan(50);
        assertThat(heldDuringTheSlowCall.get(1)).isOne();
        assertThat(processed).isEqualTo(upTo(4_000));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void outagesAndStallsKeepTheOrder(long seed) {
        Random random = new Random(seed);
        work = message -> random.nextInt(700) == 0 ? 400 * MILLI : random.nextInt(20) * MICRO;
        outage = message -> random.nextInt(failed.isPostponing() ? 2 : 500) == 0;

        consume(6_000);

        assertThat(processed).isEqualTo(upTo(6_000));
        assertThat(mostUnsettled).isGreaterThan(10);
    }

    private static List<Integer> upTo(int end) {
        return IntStream.range(0, end).boxed().toList();
    }

    private void consume(int messages) {
        dispatch.attach(Partial.of(Distant.class, this));
        ready.addAll(upTo(messages));
        offer();
        while (processed.size() < messages) {
            if (tasks.isEmpty()) {
                assertThat(events).as("the work after %d messages", processed.size()).isNotEmpty();
                passUntil(events.element().at());
            } else {
                tasks.remove().run();
            }
        }
    }

    private void at(long delay, Runnable action) {
        events.add(new Event(now + delay, numbers++, action));
    }

    private void passUntil(long end) {
        while (!events.isEmpty() && events.element().at() <= end) {
            Event next = events.remove();
            now = next.at();
            next.action().run();
        }
        now = end;
    }

    private void offer() {
        while (unsettled <= ahead && !ready.isEmpty()) {
            Sent delivery = Partial.of(Sent.class, new Attempt(ready.first()));
            ready.remove(ready.first());
            mostUnsettled = Math.max(mostUnsettled, ++unsettled);
            at(ONE_WAY, () -> assertDoesNotThrow(() -> dispatch.onDelivery(delivery)));
        }
    }

    private CompletionStage<Boolean> tellOwner(Runnable change) {
        CompletableFuture<Boolean> answer = new CompletableFuture<>();
        at(
                ONE_WAY,
                () -> {
                    change.run();
                    offer();
                    at(ONE_WAY, () -> answer.complete(true));
                });
        return answer;
    }

    // The parts of the consumer.

    boolean isDistant() {
        return true;
    }

    CompletionStage<Boolean> readAhead(int deliveries) {
        return tellOwner(() -> ahead = deliveries);
    }

    // The parts of the method.

    int concurrency() {
        return 1;
    }

    DeliveryLeases leases() {
        return leases;
    }

    InboxShare.Place awaitDatabase() {
        return InboxShare.Place.NONE;
    }

    void process(Delivery<Object> delivery, Runnable handedBack, Runnable ended) {
        int message = (Integer) delivery.body();
        passUntil(now + work.applyAsLong(message));
        if (outage.test(message)) {
            failed.postpone(delivery, "the database is away");
        } else {
            failed.succeeded();
            processed.add(message);
            var unused = delivery.ack();
        }
        ended.run();
    }

    Standby standby() {
        return new Standby(Optional::empty, receiver, node);
    }

    CallsInFlight running() {
        return running;
    }

    FailedDeliveries failed() {
        return failed;
    }

    // The parts of the threads.

    Executor callbacks() {
        return tasks::add;
    }

    Runnable after(Duration delay, Runnable action) {
        Event event = new Event(now + delay.toNanos(), numbers++, action);
        events.add(event);
        return () -> events.remove(event);
    }

    long nanos() {
        return now;
    }

    long millis() {
        return now / MILLI;
    }

    void close() {}

    private final class Attempt {
        private final int message;

        Attempt(int message) {
            this.message = message;
        }

        Object body() {
            return message;
        }

        Payload payload() {
            return Payload.json("" + message);
        }

        Ulid messageId() {
            return new Ulid(1, message);
        }

        String queue() {
            return "orders";
        }

        boolean isKept() {
            return true;
        }

        boolean isTakenBack() {
            return false;
        }

        CompletionStage<Boolean> keepAlive(Duration unusedTime) {
            return CompletableFuture.completedFuture(true);
        }

        CompletionStage<Boolean> ack() {
            return tellOwner(() -> unsettled--);
        }

        CompletionStage<Boolean> nack(Refusal refusal) {
            assertThat(refusal).isEqualTo(Refusal.release());
            return tellOwner(
                    () -> {
                        unsettled--;
                        ready.add(message);
                    });
        }
    }
}
