package io.mpreg.engine.queue.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.Dedupe;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.QueueType;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.queue.QueueTestSettings;
import io.mpreg.engine.queue.capacity.QueueCapacity;
import io.mpreg.engine.queue.capacity.QueueMemory;
import io.mpreg.engine.queue.spi.BrowsePosition;
import io.mpreg.engine.queue.spi.ConsumerIdKind;
import io.mpreg.engine.queue.spi.ConsumerName;
import io.mpreg.engine.queue.spi.DeliveryTerms;
import io.mpreg.engine.queue.spi.HoldId;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.StoredCopies;
import io.mpreg.engine.queue.spi.StoredHead;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.spi.client.ConsumerEnd;
import io.mpreg.engine.queue.spi.client.HoldOutcome;
import io.mpreg.engine.queue.state.Candidate.Verdict;
import io.mpreg.engine.queue.state.ConsumerState.Seat;
import io.mpreg.engine.selector.MessageSelector;
import io.mpreg.engine.time.Deadlines;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Runs random commands on a bare state machine, validates it after each one and records its
 * outputs.
 */
final class RandomHistory {

    private static final long EPOCH = 1_700_000_000_000L;
    private static final List<Guarantee> GUARANTEES =
            List.of(
                    Guarantee.AT_LEAST_ONCE,
                    Guarantee.EXACTLY_ONCE,
                    Guarantee.BROADCAST,
                    Guarantee.QUORUM);

    private static final List<ConsumerEnd> ENDS =
            List.of(ConsumerEnd.CLOSED, ConsumerEnd.LOST, ConsumerEnd.CRASHED);

    /** Only its presence counts: each member gives its own verdicts. */
    private static final MessageSelector SOME = MessageSelector.parse("selector", "a = 1");

    final QueueState state;
    private final Random random;
    private final String salt;
    private final QueueCapacity capacity;
    private final List<String> outputs = new ArrayList<>();
    private final List<Member> members = new ArrayList<>();
    private final List<Member> awake = new ArrayList<>();
    private final List<DeliveryState> open = new ArrayList<>();
    private final List<Copy> listed = new ArrayList<>();
    private final List<Repairs.Withdrawal> moving = new ArrayList<>();
    private final List<Repairs.Editing> editing = new ArrayList<>();
    private final QueueStore store =
            (QueueStore)
                    Proxy.newProxyInstance(
                            getClass().getClassLoader(),
                            new Class<?>[] {QueueStore.class},
                            (proxy, method, arguments) -> {
                                outputs.add(
                                        method.getName()
                                                + Arrays.stream(arguments)
                                                        .map(RandomHistory::shown)
                                                        .toList());
                                return null;
                            });
    private long now;
    private long nextTick = Deadlines.NEVER;
    private long refs;

    /** True if consumers have selectors, key affinity or one-shot credit. */
    private final boolean choosy;

    RandomHistory(long history, long seed, String salt) {
        this.random = new Random(history);
        this.salt = salt;
        QueueSettings settings =
                new QueueSettings(
                        random.nextInt(3) == 0 ? QueueType.PRIORITY : QueueType.FIFO,
                        1000,
                        random.nextInt(3),
                        Duration.ofSeconds(5),
                        Optional.empty(),
                        Duration.ofSeconds(1),
                        Dedupe.OFF,
                        Duration.ofMinutes(1),
                        random.nextInt(4) > 0,
                        Durability.DISK,
                        random.nextInt(4) == 0);
        choosy = history % 3 > 0;
        if (choosy && random.nextInt(4) == 0) {
            settings = settings.withThrottle(OptionalDouble.empty(), OptionalInt.of(3));
        }
        StoredQueue queue =
                new StoredQueue(
                        1,
                        "q",
                        settings,
                        false,
                        List.of(new StoredQueue.StoredGroup(0, Optional.empty())),
                        List.of(),
                        "");
        capacity =
                new QueueCapacity(
                        new QueueMemory(MemoryBudget.unlimited().account("queues"), 4096),
                        1000,
                        1 << 20);
        state = new QueueState(queue, QueueTestSettings.limits(1, 1 << 20, 5), capacity, 0, seed);
    }

    List<String> run() {
        for (int i = 0; i < 300; i++) {
            now += random.nextInt(80) == 0 ? Duration.ofHours(25).toMillis() : random.nextInt(100);
            if (nextTick <= now) {
                nextTick = Deadlines.NEVER;
                step(state::tick);
            }
            step(this::command);
            if (random.nextInt(6) == 0) {
                step(this::holdOrSettle);
            }
            if (random.nextInt(4) == 0) {
                step(this::repair);
            }
            if (random.nextInt(8) == 0) {
                step(
                        () ->
                                removeAny(open)
                                        .ifPresent(
                                                delivery ->
                                                        state.deliveries()
                                                                .unreadable(
                                                                        delivery, "what", 3000)));
            }
        }
        outputs.add(QueueReadings.stats(state, 0).toString());
        return outputs.stream().map(line -> line.replace(salt, "")).toList();
    }

    private void step(Runnable command) {
        state.begin(now, EPOCH + now);
        command.run();
        QueueEffects effects = state.end();
        effects.writeTo(store, Durability.DISK, QueueStore.Progress.IGNORED);
        effects.failures()
                .forEach(
                        failure ->
                                outputs.add(failure.delivery().copy().ref + " " + failure.error()));
        effects.wakeAll();
        nextTick = Math.min(nextTick, effects.nextTick());
        outputs.add("tick by " + nextTick + ", save " + effects.savesQueue());
        QueueValidator.check("q", state, capacity.messages().taken());
        members.forEach(member -> member.oracle.afterStep());
        assertThat(nextTick)
                .isLessThanOrEqualTo(
                        Math.min(state.deliveries().inFlight.next(), state.copies.schedule.next()));
    }

    private void command() {
        switch (random.nextInt(choosy ? 36 : 17)) {
            case 0, 1, 2 -> send();
            case 3 -> attach();
            case 4 ->
                    removeAny(members)
                            .ifPresent(
                                    member ->
                                            state.detach(
                                                    member, ENDS.get(random.nextInt(ENDS.size()))));
            case 5, 6 ->
                    removeAny(open)
                            .ifPresent(
                                    delivery ->
                                            state.deliveries()
                                                    .acknowledge(delivery, now * 1_000_000));
            case 7, 8 ->
                    removeAny(open)
                            .ifPresent(
                                    delivery ->
                                            state.deliveries()
                                                    .fail(
                                                            delivery,
                                                            "no",
                                                            random.nextBoolean()
                                                                    ? 0
                                                                    : Deliveries.DEFAULT_PAUSE,
                                                            null));
            case 9 -> removeAny(open).ifPresent(this::giveBackOrPostpone);
            case 10 -> {
                if (random.nextInt(8) == 0) {
                    outputs.add("purged " + state.purge());
                } else {
                    state.groups().pause(random.nextInt(5) == 0);
                }
            }
            case 11 -> rollCall();
            case 33, 34, 35 -> pull();
            case 31, 32 -> send();
            default -> removeAny(awake).ifPresent(this::work);
        }
    }

    private void giveBackOrPostpone(DeliveryState delivery) {
        if (delivery.number() % 2 == 0) {
            state.deliveries().giveBack(delivery);
        } else {
            state.deliveries().postpone(delivery, 500, "later");
        }
    }

    private void holdOrSettle() {
        HeldCopies holds = state.holds();
        if (random.nextBoolean()) {
            removeAny(new ArrayList<>(holds.all()))
                    .map(held -> holds.settlement(held, HoldOutcome.values()[random.nextInt(2)]))
                    .ifPresent(settlement -> holds.apply(settlement, now * 1_000_000));
            return;
        }
        removeAny(open)
                .filter(delivery -> !delivery.settled && !delivery.copy().terms.isDirected())
                .ifPresent(
                        delivery ->
                                holds.hold(
                                        new HoldId(new Ulid(2, random.nextInt(3)), salt),
                                        Set.of(
                                                new HeldCopies.Claim(
                                                        delivery.number, delivery.copy().id())),
                                        any -> true));
    }

    /* An operator acts on what an earlier step has listed, and ends a move or an edit in a later one. */
    private void repair() {
        Repairs repairs = state.repairs();
        switch (random.nextInt(10)) {
            case 0 ->
                    removeAny(listed)
                            .ifPresent(copy -> outputs.add("removed " + repairs.remove(copy)));
            case 1 ->
                    removeAny(listed)
                            .ifPresent(copy -> outputs.add("released " + repairs.release(copy)));
            case 2, 3 -> removeAny(listed).flatMap(repairs::withdraw).ifPresent(moving::add);
            case 4 -> removeAny(listed).flatMap(repairs::beginEdit).ifPresent(editing::add);
            case 5 -> removeAny(editing).ifPresent(repairs::endEdit);
            case 6, 7 -> removeAny(moving).ifPresent(this::endMove);
            default -> {
                listed.clear();
                for (BrowsePosition start : List.of(BrowsePosition.START, BrowsePosition.DELAYED)) {
                    QueueReadings.waiting(state, start, any -> true)
                            .copies()
                            .values()
                            .forEach(one -> listed.add(one.copy()));
                }
                state.deadLetters().all().forEach(dead -> listed.add(dead.copy()));
            }
        }
    }

    private void endMove(Repairs.Withdrawal message) {
        int outcome = random.nextInt(4);
        if (outcome == 0) {
            state.repairs().moved(message);
            return;
        }
        if (outcome == 1) {
            state.repairs()
                    .note(
                            message,
                            Optional.of(
                                    state.repairs().newMove(message, "other", new Ulid(3, now))));
        }
        state.repairs().restore(message);
    }

    private void rollCall() {
        if (state.groups.ranks.isCallingRoll()) {
            state.endRollCall();
        } else if (random.nextInt(3) == 0) {
            state.beginRollCall();
        }
    }

    private <T> Optional<T> removeAny(List<T> from) {
        return from.isEmpty()
                ? Optional.empty()
                : Optional.of(from.remove(random.nextInt(from.size())));
    }

    private void send() {
        long millis = EPOCH + now;
        DeliveryTerms terms =
                new DeliveryTerms(
                        GUARANTEES.get(random.nextInt(choosy && random.nextBoolean() ? 2 : 4)),
                        random.nextInt(3),
                        random.nextInt(4) == 0 ? millis + 500 : 0,
                        random.nextInt(3) == 0
                                ? millis + random.nextInt(2000)
                                : DeliveryTerms.NEVER,
                        random.nextBoolean()
                                ? Optional.of(random.nextInt(3) + salt)
                                : Optional.empty(),
                        Optional.empty(),
                        2);
        PendingAddressees addressees = terms.isDirected() ? state.intake().address() : null;
        refs++;
        StoredHead head =
                new StoredHead(
                        1,
                        new Ulid(1, refs),
                        millis,
                        terms,
                        state.groups().mask(),
                        addressees == null ? List.of() : addressees.all());
        capacity.force(100);
        state.intake()
                .accept(
                        refs,
                        new StoredMessage(
                                head,
                                new MessageContent(
                                        Optional.empty(), Headers.NONE, Payload.json("1"))),
                        100,
                        now,
                        addressees);
    }

    private void attach() {
        Member member =
                new Member(
                        new ConsumerName(
                                random.nextInt(choosy ? 2 : 3) + salt, random.nextInt(3) + salt),
                        new DispatchOptions(
                                choosy && random.nextBoolean() ? SOME : MessageSelector.ALL,
                                choosy && random.nextBoolean(),
                                choosy && random.nextInt(3) == 0,
                                members.size() % 2 == 1,
                                false));
        members.add(member);
        state.attach(
                member,
                new Seat(random.nextInt(8) + salt, 1 + random.nextInt(5), random.nextInt(5_000)));
    }

    private void pull() {
        List<Member> pulling = new ArrayList<>(members);
        pulling.removeIf(member -> member.grant == null);
        Member member = removeAny(pulling).orElse(null);
        if (member != null && !member.grant.isOpen()) {
            member.granted = 1 + random.nextInt(4);
            state.dispatcher().grant(member, member.granted, Long.MAX_VALUE);
        }
        if (member != null && !member.isDraining() && random.nextBoolean()) {
            member.oracle.lookAgain();
            state.dispatcher().drain(member);
        }
    }

    /* Other commands come between the two halves of a scan. */
    private void work(Member member) {
        List<Candidate> scanned = member.scanning;
        if (scanned == null) {
            take(member);
            return;
        }
        member.scanning = null;
        List<Verdict> verdicts =
                scanned.stream()
                        .map(copy -> member.wants(copy.ref()) ? Verdict.MATCHES : Verdict.SKIPPED)
                        .toList();
        state.dispatcher().endScan(member, scanned, verdicts);
        awake.add(member);
    }

    private void take(Member member) {
        DeliveryState[] batch = new DeliveryState[3];
        boolean unserved = member.grant != null && !member.grant.hasServed();
        member.oracle.beforeTake();
        int count = state.dispatcher().take(member, batch);
        member.oracle.afterTake(
                batch,
                count,
                count == Dispatcher.GRANT_ENDED && unserved && state.deliveries().throttle == null);
        if (count == Dispatcher.SCAN) {
            member.scanning = state.dispatcher().beginScan(member);
            outputs.add(member.name + " scans " + member.scanning.size());
            awake.add(member);
        } else if (count == Dispatcher.GRANT_ENDED) {
            member.granted = 0;
            outputs.add(member.name + " has ended its grant");
        } else if (member.grant != null) {
            member.granted -= count;
            assertThat(member.granted).as("the rest of the grant").isNotNegative();
        }
        for (int i = 0; i < count; i++) {
            batch[i].handed(now * 1_000_000);
            open.add(batch[i]);
            outputs.add(member.name + " takes " + batch[i].copy().ref);
        }
        if (count > 0) {
            awake.add(member);
        }
    }

    /* A change of a message's progress is compared by its result. */
    @SuppressWarnings("unchecked") // The store takes no other operator.
    private static Object shown(Object argument) {
        return argument instanceof UnaryOperator<?> change
                ? ((UnaryOperator<StoredCopies>) change).apply(StoredCopies.FRESH)
                : argument;
    }

    private final class Member extends ConsumerState {
        final DispatchOracle oracle =
                new DispatchOracle(state, this, ref -> wants(ref) && !unreadable.contains(ref));
        final int unwanted = random.nextInt(3);
        List<Candidate> scanning;
        int granted;

        Member(ConsumerName name, DispatchOptions options) {
            super(
                    state.groups().join(name.group()),
                    name,
                    ConsumerIdKind.values()[random.nextInt(3)],
                    false,
                    4,
                    options);
        }

        boolean wants(long ref) {
            return !options.selects() || ref % 3 != unwanted;
        }

        @Override
        protected DeliveryState newDelivery(Copy copy, long number) {
            return new DeliveryState(copy, number) {
                @Override
                protected ConsumerState consumer() {
                    return Member.this;
                }

                @Override
                protected int heapBytes() {
                    return 0;
                }
            };
        }

        @Override
        protected DeliveryState newUrgentDelivery(StoredMessage message, long number, long since) {
            throw new AssertionError("this history has no urgent messages");
        }

        @Override
        protected void wake() {
            outputs.add("wake " + name);
            assertThat(gone || !awake.contains(this)).as("a consumer has one task").isTrue();
            awake.add(this);
        }
    }
}
