package io.mpreg.engine.queue.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.queue.Diagnosis;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.spi.BrowsePosition;
import io.mpreg.engine.queue.spi.ConsumerName;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import io.mpreg.engine.queue.spi.client.Standstill;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Checks that a queue's counters equal its contents, and that every copy is in one place. */
public final class QueueValidator {

    private final IdentityHashMap<Copy, String> places = new IdentityHashMap<>();
    private final Set<Long> waiting = new HashSet<>();
    private final Set<Long> held = new HashSet<>();

    private final int[] streamed = new int[Long.SIZE];

    private QueueValidator() {}

    public static void check(LiveQueue queue) {
        queue.run(state -> check(queue.name(), state, queue.load()));
    }

    static void check(String name, QueueState state, long load) {
        new QueueValidator().validate(name, state, load);
    }

    @SuppressWarnings("ReferenceEquality") // the same instance
    private void validate(String name, QueueState state, long load) {
        List<ReadyCopies> lines = new ArrayList<>();
        state.groups.forEachReady(lines::add);
        for (ReadyCopies ready : lines) {
            List<Copy> all = ready.all();
            assertThat(all).as("size of a line of %s", name).hasSize(ready.size());
            all.forEach(copy -> place(copy, "line"));
        }
        state.copies.schedule.allDelayed().forEach(copy -> place(copy, "schedule"));
        assertThat(state.copies.schedule.allDelayed()).hasSize(state.copies.schedule.delayed());
        state.copies.unclaimed.forEach(copy -> place(copy, "set of unclaimed originals"));
        absent(state);
        waiting.addAll(held);
        listing(state);
        for (Copy copy : state.repairs().withdrawn()) {
            assertThat(copy.state).isEqualTo(Copy.State.WITHDRAWN);
            assertThat(places.put(copy, "withdrawn")).isNull();
            hold(copy);
        }
        assertThat(state.copies.notes.failing()).noneMatch(copy -> copy.state.hasEnded());
        assertThat(state.copies.dead.all()).hasSize(state.copies.dead.size());
        assertThat(state.copies.notes.moving())
                .noneMatch(copy -> copy.state.hasEnded() || copy.state == Copy.State.READY);
        int[] inFlight = {0};
        state.deliveries()
                .inFlight
                .forEach(
                        delivery -> {
                            inFlight[0]++;
                            assertThat(delivery.settled).isFalse();
                            Copy copy = delivery.copy();
                            assertThat(copy.state).isEqualTo(Copy.State.DELIVERED);
                            assertThat(places.put(copy, "in flight")).isNull();
                            if (!copy.terms.isDirected() || !copy.fanOut().hasEnded()) {
                                hold(copy);
                            }
                        });
        assertThat(state.deliveries().inFlight.size())
                .as("in flight of %s", name)
                .isEqualTo(inFlight[0]);
        List<Lease> leases = leases(state);
        assertThat(state.holds().all()).hasSize(state.holds().size());
        for (HeldCopies.Entry entry : state.holds().all()) {
            assertThat(entry.copy().state).isEqualTo(Copy.State.HELD);
            assertThat(places.put(entry.copy(), "held")).isNull();
            assertThat(state.groups.at(entry.copy().group)).isNotNull();
            hold(entry.copy());
        }
        assertThat(state.copies.depth()).as("waiting in %s", name).isEqualTo(waiting.size());
        assertThat(load)
                .as("held by %s", name)
                .isEqualTo(held.size() + IntStream.of(streamed).sum());
        state.copies
                .dead
                .all()
                .forEach(
                        dead -> {
                            assertThat(dead.copy().state).isEqualTo(Copy.State.DEAD);
                            assertThat(places.put(dead.copy(), "dead")).isNull();
                        });
        for (ConsumerGroup group : state.groups.all()) {
            for (ConsumerState consumer : group.consumers) {
                int[] unsettled = {0};
                state.deliveries()
                        .inFlight
                        .forEach(d -> unsettled[0] += d.consumer() == consumer ? 1 : 0);
                for (Lease lease : leases) {
                    unsettled[0] += lease.consumer == consumer ? lease.open.cardinality() : 0;
                }
                assertThat(consumer.unsettled).isEqualTo(unsettled[0]);
                if (consumer.activity == ConsumerState.Activity.IDLE && !state.groups.isPaused()) {
                    assertThat(consumer.hasOwnWork() && consumer.unreadable.isEmpty())
                            .as("own copies of an idle consumer")
                            .isFalse();
                    if (consumer.skips && !state.groups.hasTooManyUnreadable(consumer)) {
                        assertThat(consumer.next(state.groups.isActive(consumer)))
                                .as("the next copy of an idle consumer with a selector")
                                .isNull();
                    }
                    assertThat(consumer.isDraining() && !state.groups.isUndecided(consumer))
                            .as("an idle consumer owes the answer to a drain")
                            .isFalse();
                }
                if (consumer.keys != null) {
                    List<CopyPosition> positions = new ArrayList<>();
                    consumer.keys.line.visit(
                            CopyPosition.START,
                            CopyPosition.END,
                            one -> positions.add(one.position()));
                    List<Copy> listed = positions.stream().map(consumer.keys.line::at).toList();
                    assertThat(listed).hasSize(consumer.keyed()).allMatch(places::containsKey);
                    assertThat(listed.stream().map(copy -> copy.terms.orderingKey()))
                            .doesNotHaveDuplicates();
                }
                boolean idle = group.idle.contains(consumer);
                if (idle) {
                    assertThat(consumer.activity).isEqualTo(ConsumerState.Activity.IDLE);
                }
            }
            assertThat((long) state.unfinished(group.bit))
                    .isEqualTo(
                            places.keySet().stream()
                                    .filter(
                                            copy ->
                                                    copy.group == group.bit
                                                            && !copy.state.hasEnded())
                                    .count());
            if (group.feed != null) {
                assertThat(group.feed.window())
                        .as("the window of %s", group.name)
                        .isBetween(streamed[group.bit], GroupFeed.WIDE_WINDOW);
            }
            boolean atWork =
                    group.consumers.stream()
                            .filter(c -> !c.skips)
                            .anyMatch(c -> c.activity == ConsumerState.Activity.BUSY);
            if (!state.groups.isPaused() && !group.idle.isEmpty() && !atWork) {
                assertThat(group.ready.deliverable())
                        .as("deliverable in %s while all are idle", name)
                        .isZero();
                assertThat(group.hasWork()).as("work in %s while all are idle", name).isFalse();
            }
        }
    }

    /** Checks the leases, counts their messages and returns them. */
    private List<Lease> leases(QueueState state) {
        if (state.copies.leases == null) {
            return List.of();
        }
        List<Lease> all = List.copyOf(state.copies.leases.all);
        assertThat(all)
                .noneMatch(lease -> lease.open.isEmpty() || lease.consumer.gone)
                .isSortedAccordingTo(Comparator.comparingLong(lease -> lease.deadline));
        assertThat(state.copies.leases.openMessages())
                .isEqualTo(all.stream().mapToInt(lease -> lease.open.cardinality()).sum());
        for (ConsumerGroup group : state.groups.all()) {
            Map<String, Long> keys = new HashMap<>();
            all.stream()
                    .filter(lease -> lease.consumer.group.bit == group.bit)
                    .forEach(lease -> openMessages(lease, keys));
            assertThat(group.leasedKeys).isEqualTo(keys);
            assertThat(group.ready.all())
                    .as("no copy waits for the key of a lease")
                    .noneMatch(
                            copy -> copy.terms.orderingKey().filter(keys::containsKey).isPresent());
        }
        return all;
    }

    private void openMessages(Lease lease, Map<String, Long> keys) {
        assertThat(lease.feed).isSameAs(lease.consumer.group.feed);
        for (int place : lease.open.stream().toArray()) {
            streamed[lease.consumer.group.bit]++;
            Optional<String> key = lease.block().head(place).terms().orderingKey();
            if (key.isPresent()) {
                assertThat(keys.put(key.get(), lease.offset + place)).isNull();
            }
        }
    }

    /*
     * No copy awaits an attached consumer, and each expected addressee has one copy.
     */
    private void absent(QueueState state) {
        Set<ConsumerName> there = new HashSet<>();
        IdentityHashMap<FanOutState, List<ConsumerName>> copies = new IdentityHashMap<>();
        for (ConsumerGroup group : state.groups.all()) {
            for (ConsumerState consumer : group.consumers) {
                there.add(consumer.name);
                for (Copy.Directed copy : consumer.copies) {
                    List<ConsumerName> known =
                            copies.computeIfAbsent(copy.fanOut(), s -> new ArrayList<>());
                    if (copy.addressee != null) {
                        known.add(copy.addressee.name());
                    }
                }
            }
        }
        // A closed consumer keeps its deliveries until they are settled.
        state.deliveries()
                .inFlight
                .forEach(
                        delivery -> {
                            if (delivery.copy() instanceof Copy.Directed copy
                                    && copy.target.gone
                                    && copy.addressee != null) {
                                copies.computeIfAbsent(copy.fanOut(), s -> new ArrayList<>())
                                        .add(copy.addressee.name());
                            }
                        });
        for (Copy away : state.copies.away.all()) {
            Copy.Awaited copy = (Copy.Awaited) away;
            place(copy, "absence");
            assertThat(copy.state).isEqualTo(Copy.State.AWAY);
            assertThat(there).as("who is there").doesNotContain(copy.addressee.name());
            FanOutState share = copy.fanOut();
            assertThat(share.awaited).contains(copy);
            copies.computeIfAbsent(share, s -> new ArrayList<>()).add(copy.addressee.name());
        }
        copies.forEach(
                (share, who) -> {
                    if (!share.hasEnded()) {
                        assertThat(who)
                                .containsExactlyInAnyOrderElementsOf(share.expected.keySet());
                    }
                });
    }

    /* An operator's walk meets every waiting message, and the diagnosis knows whether any waits. */
    private void listing(QueueState state) {
        Set<Long> listed = new HashSet<>();
        for (BrowsePosition start : List.of(BrowsePosition.START, BrowsePosition.DELAYED)) {
            for (Optional<BrowsePosition> at = Optional.of(start); at.isPresent(); ) {
                CopyChunk<QueueReadings.Listed> chunk =
                        QueueReadings.waiting(state, at.get(), copy -> !copy.isStreamed());
                chunk.copies().values().forEach(one -> listed.add(one.copy().ref));
                at = chunk.end();
            }
        }
        assertThat(listed.equals(waiting))
                .as("the listed messages %s are %s", listed, waiting)
                .isTrue();
        if (state.copies.leases != null && state.copies.leases.openMessages() > 0) {
            // A diagnosis would expand them, and so hide them from the rest of a test.
            return;
        }
        Standstill why =
                new Diagnosis(
                                QueueReadings.flow(state),
                                QueueEngineSettings.defaults().queue(),
                                true,
                                true,
                                Instant.EPOCH)
                        .standstill();
        assertThat(why.reason() == Standstill.Reason.EMPTY && !waiting.isEmpty()).isFalse();
    }

    private void place(Copy copy, String where) {
        assertThat(copy.isWaiting()).as("%s is in a %s", copy.state, where).isTrue();
        assertThat(places.put(copy, where)).as("also in a %s", where).isNull();
        hold(copy);
    }

    private void hold(Copy copy) {
        if (copy.isStreamed()) {
            streamed[copy.group]++;
        } else {
            held.add(copy.ref);
        }
    }
}
