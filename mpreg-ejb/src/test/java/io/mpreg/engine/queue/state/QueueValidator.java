package io.mpreg.engine.queue.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.queue.QueueInspector;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.LocalConsumer;
import io.mpreg.engine.queue.spi.ConsumerName;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks that a queue's counters equal its contents, and that every copy is in one place. */
public final class QueueValidator {

    private final Map<Copy, String> places = new IdentityHashMap<>();
    private final Set<Long> waiting = new HashSet<>();
    private final Set<Long> held = new HashSet<>();

    private QueueValidator() {}

    public static void check(LiveQueue queue) {
        queue.with(
                (stock, after) -> {
                    new QueueValidator().check(queue, stock);
                    return true;
                });
    }

    private void check(LiveQueue queue, QueueState stock) {
        String name = queue.name();
        List<ReadyCopies> lines = new ArrayList<>();
        QueueInspector.eachLine(stock, lines::add);
        for (ReadyCopies line : lines) {
            List<Copy> all = line.all();
            assertThat(all).as("size of a line of %s", name).hasSize(line.size());
            all.forEach(entry -> place(entry, "line"));
        }
        stock.agenda.allDelayed().forEach(entry -> place(entry, "agenda"));
        assertThat(stock.agenda.allDelayed()).hasSize(stock.agenda.delayed());
        stock.homeless.forEach(entry -> place(entry, "homeless"));
        absent(stock);
        waiting.addAll(held);
        int[] inFlight = {0};
        stock.timeouts.forEach(
                delivery -> {
                    inFlight[0]++;
                    assertThat(delivery.settled).isFalse();
                    Copy entry = delivery.copy();
                    assertThat(entry.state).isEqualTo(Copy.Place.IN_FLIGHT);
                    assertThat(places.put(entry, "in flight")).isNull();
                    if (entry.share == null || !entry.share.over) {
                        held.add(entry.ref);
                    }
                });
        assertThat(stock.timeouts.size()).as("in flight of %s", name).isEqualTo(inFlight[0]);
        assertThat(stock.ledger.waiting).as("waiting in %s", name).isEqualTo(waiting.size());
        assertThat(stock.ledger.messages.taken()).as("held by %s", name).isEqualTo(held.size());
        stock.dead
                .select(dead -> true, Integer.MAX_VALUE)
                .forEach(
                        dead -> {
                            assertThat(dead.copy().state).isEqualTo(Copy.Place.DEAD);
                            assertThat(places.put(dead.copy(), "dead")).isNull();
                        });
        for (ConsumerGroup group : stock.groups.all()) {
            for (LocalConsumer consumer : group.consumers) {
                int[] unsettled = {0};
                stock.timeouts.forEach(d -> unsettled[0] += d.consumer == consumer ? 1 : 0);
                assertThat(consumer.unsettled).isEqualTo(unsettled[0]);
                boolean idle = group.idle.contains(consumer);
                if (idle) {
                    assertThat(consumer.activity).isEqualTo(LocalConsumer.Activity.IDLE);
                }
            }
            boolean atWork =
                    group.consumers.stream()
                            .anyMatch(c -> c.activity == LocalConsumer.Activity.BUSY);
            if (!stock.paused && !group.idle.isEmpty() && !atWork) {
                assertThat(group.line.deliverable())
                        .as("deliverable in %s while all are idle", name)
                        .isZero();
            }
        }
    }

    /* Nobody who is there is waited for, and everyone who is expected has one copy. */
    private void absent(QueueState stock) {
        Set<ConsumerName> there = new HashSet<>();
        Map<FanOutState, List<ConsumerName>> copies = new IdentityHashMap<>();
        for (ConsumerGroup group : stock.groups.all()) {
            for (LocalConsumer consumer : group.consumers) {
                there.add(consumer.receiver());
                for (Copy.Directed copy : consumer.copies) {
                    List<ConsumerName> known =
                            copies.computeIfAbsent(FanOutRules.share(copy), s -> new ArrayList<>());
                    if (copy.addressee != null) {
                        known.add(copy.addressee.name());
                    }
                }
            }
        }
        // A consumer that was closed has what it got until that is settled.
        stock.timeouts.forEach(
                delivery -> {
                    if (delivery.copy() instanceof Copy.Directed copy
                            && copy.target.gone
                            && copy.addressee != null) {
                        copies.computeIfAbsent(FanOutRules.share(copy), s -> new ArrayList<>())
                                .add(copy.addressee.name());
                    }
                });
        for (Copy entry : stock.absent.all()) {
            Copy.Awaited copy = (Copy.Awaited) entry;
            place(copy, "absence");
            assertThat(copy.state).isEqualTo(Copy.Place.AWAY);
            assertThat(there).as("who is there").doesNotContain(copy.addressee.name());
            FanOutState share = FanOutRules.share(copy);
            assertThat(share.awaited).contains(copy);
            copies.computeIfAbsent(share, s -> new ArrayList<>()).add(copy.addressee.name());
        }
        copies.forEach(
                (share, who) -> {
                    if (!share.over) {
                        assertThat(who)
                                .containsExactlyInAnyOrderElementsOf(share.expected.keySet());
                    }
                });
    }

    private void place(Copy entry, String where) {
        assertThat(entry.isWaiting()).as("%s is in a %s", entry.state, where).isTrue();
        assertThat(places.put(entry, where)).as("also in a %s", where).isNull();
        held.add(entry.ref);
    }
}
