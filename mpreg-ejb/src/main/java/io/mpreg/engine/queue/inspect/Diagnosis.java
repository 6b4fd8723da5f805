package io.mpreg.engine.queue.inspect;

import io.mpreg.api.queue.QueueSettings;
import io.mpreg.engine.queue.inspect.FlowReading.Group;
import io.mpreg.engine.queue.inspect.FlowReading.Some;
import io.mpreg.engine.queue.inspect.FlowReading.Taker;
import io.mpreg.engine.queue.inspect.FlowReading.Wait;
import io.mpreg.engine.queue.spi.message.CopyView;
import io.mpreg.engine.queue.spi.message.MessageState;
import io.mpreg.engine.queue.spi.message.Standstill;
import io.mpreg.engine.queue.spi.message.Standstill.Reason;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The reason for which a queue stands, as one sentence.
 *
 * @param readable false to leave out the messages, their keys and their errors
 * @param now the time of the reading
 */
public record Diagnosis(FlowReading flow, QueueSettings settings, boolean readable, Instant now) {
    /** The age from which a delivery or a hold counts as stuck, rather than as work. */
    private static final long STUCK_MS = 10_000;

    private static final Comparator<Standstill> WORST_FIRST =
            Comparator.comparing((Standstill one) -> !one.stands())
                    .thenComparing(Standstill::reason);

    /** Returns the reason. Of several groups, the one that is worst off counts. */
    public Standstill standstill() {
        if (flow.paused()) {
            return of(Reason.PAUSED, true, "", Optional.empty(), "The queue is paused; resume it");
        }
        if (flow.interrupted().count() > 0) {
            Optional<CopyView> first = flow.interrupted().first();
            return of(
                    Reason.MOVE_INTERRUPTED,
                    true,
                    "",
                    first,
                    "A move to queue '"
                            + first.flatMap(CopyView::movingTo).orElseThrow()
                            + "' was interrupted, and "
                            + messages(flow.interrupted(), "is", "are")
                            + " set aside because that queue may have "
                            + (flow.interrupted().count() == 1 ? "it" : "them")
                            + " too; if this lasts, look there, then remove or release each");
        }
        return Stream.concat(
                        flow.groups().stream()
                                .filter(group -> group.ready().count() > 0)
                                .map(this::ofGroup),
                        ofRest())
                .min(WORST_FIRST)
                .orElseGet(this::empty);
    }

    private Standstill ofGroup(Group group) {
        if (flow.callingRoll() && group.consumers().stream().noneMatch(Taker::active)) {
            return rollCall(group.name(), group.ready());
        }
        if (group.consumers().isEmpty()) {
            return noConsumer(group.name(), group.ready());
        }
        List<Taker> able =
                group.consumers().stream()
                        .filter(one -> one.hasOwnWork() || (one.active() && group.hasWork()))
                        .toList();
        Stream<Standstill> found = group.keyHolders().stream().map(holder -> ofKey(group, holder));
        if (!able.isEmpty()) {
            found =
                    Stream.concat(
                            found.filter(Standstill::stands), Stream.of(ofConsumers(group, able)));
        } else if (group.windowFull()) {
            found = Stream.concat(found, Stream.of(window(group)));
        }
        return found.min(WORST_FIRST).orElseGet(() -> flowing(group));
    }

    private Standstill ofKey(Group group, CopyView holder) {
        String held =
                (readable
                                ? "Ordering key '" + holder.orderingKey().orElseThrow() + "'"
                                : "An ordering key")
                        + ofGroup(group.name())
                        + " is held by "
                        + name(holder);
        Optional<CopyView> message = Optional.of(holder);
        if (holder.unsettled().flatMap(CopyView.Unsettled::transaction).isPresent()) {
            return of(
                    Reason.HELD,
                    isStuck(message),
                    group.name(),
                    message,
                    held + ", " + heldBy(holder));
        }
        if (holder.attempts() > 0 || holder.state() == MessageState.DELAYED) {
            return of(
                    Reason.KEY_FAILING,
                    true,
                    group.name(),
                    message,
                    held
                            + ", which "
                            + failed(holder)
                            + " and "
                            + nextTry(holder)
                            + "; "
                            + (settings.isStream()
                                    ? "release it, or seek beyond it"
                                    : "edit, release or remove it"));
        }
        return of(
                Reason.KEY_IN_FLIGHT,
                isStuck(message),
                group.name(),
                message,
                held + ", which " + inFlight(holder));
    }

    private Standstill ofConsumers(Group group, List<Taker> able) {
        Set<Wait> waits = EnumSet.noneOf(Wait.class);
        able.forEach(one -> waits.add(one.waitsFor()));
        String name = group.name();
        Optional<CopyView> next = group.ready().first();
        if (waits.contains(Wait.TURN)) {
            return throttled(group);
        }
        if (waits.contains(Wait.NOTHING)) {
            return flowing(group);
        }
        if (waits.contains(Wait.THREAD)) {
            return of(
                    Reason.NO_THREAD,
                    true,
                    name,
                    next,
                    "The consumers"
                            + ofGroup(name)
                            + " get no thread from their executor"
                            + (settings.replicas() > 1
                                    ? ", or the leader reaches no majority of the replicas"
                                    : ""));
        }
        long standby = group.consumers().stream().filter(one -> !one.active()).count();
        String single =
                standby == 0
                        ? ""
                        : ", while "
                                + count(standby, "other")
                                + (standby == 1 ? " stands" : " stand")
                                + " by";
        if (waits.contains(Wait.CREDIT)) {
            Optional<CopyView> oldest = group.inFlight().first();
            String who =
                    standby > 0
                            ? "The single active consumer '"
                                    + able.get(0).id()
                                    + "'"
                                    + ofGroup(name)
                                    + " is"
                            : "All consumers"
                                    + ofGroup(name)
                                    + (waits.size() > 1 || able.size() < group.consumers().size()
                                            ? " that could take a message"
                                            : "")
                                    + " are";
            return of(
                    standby > 0 ? Reason.SINGLE_ACTIVE : Reason.CONSUMERS_FULL,
                    isStuck(oldest),
                    name,
                    oldest,
                    who
                            + " full with "
                            + count(group.inFlight().count(), "unacknowledged message")
                            + single
                            + oldest(oldest));
        }
        if (waits.contains(Wait.TAKE)) {
            boolean old =
                    next.filter(one -> now.toEpochMilli() - one.sentAt() >= STUCK_MS).isPresent();
            return of(
                    Reason.NO_TAKE,
                    old,
                    name,
                    next,
                    messages(group.ready(), "waits", "wait")
                            + " for a pull consumer"
                            + ofGroup(name)
                            + " to take, and none asks now"
                            + single);
        }
        return of(
                Reason.SELECTORS,
                true,
                name,
                next,
                messages(group.ready(), "waits", "wait")
                        + ", and the selector of "
                        + (standby > 0 ? "the single active consumer" : "each consumer")
                        + ofGroup(name)
                        + " skips the next ones"
                        + single);
    }

    private Standstill throttled(Group group) {
        OptionalDouble rate = settings.ratePerSecond();
        int max = settings.maxInFlight().orElse(Integer.MAX_VALUE);
        if (rate.isPresent() && flow.inFlight().count() < max) {
            return of(
                    Reason.RATE,
                    false,
                    group.name(),
                    group.ready().first(),
                    messages(group.ready(), "waits", "wait")
                            + " for the queue's ratePerSecond of "
                            + BigDecimal.valueOf(rate.getAsDouble())
                                    .stripTrailingZeros()
                                    .toPlainString());
        }
        Optional<CopyView> oldest = flow.inFlight().first();
        return of(
                Reason.MAX_IN_FLIGHT,
                isStuck(oldest),
                group.name(),
                oldest,
                messages(group.ready(), "waits", "wait")
                        + " for the queue's maxInFlight of "
                        + max
                        + oldest(oldest));
    }

    private Standstill window(Group group) {
        Optional<CopyView> oldest = group.inFlight().first().or(flow.delayed()::first);
        return of(
                Reason.STREAM_WINDOW,
                true,
                group.name(),
                oldest,
                "The window"
                        + ofGroup(group.name())
                        + " is full of messages that are delayed or unacknowledged, so it reads no further; release them, or seek beyond them");
    }

    private Standstill flowing(Group group) {
        return of(
                Reason.FLOWING,
                false,
                group.name(),
                Optional.empty(),
                "The queue delivers, and " + messages(group.ready(), "is", "are") + " ready");
    }

    private Standstill rollCall(String group, Some waiting) {
        return of(
                Reason.ROLL_CALL,
                false,
                group,
                waiting.first(),
                "The queue has a new owner, which waits for the consumers of the former one");
    }

    private Standstill noConsumer(String group, Some waiting) {
        return of(
                Reason.NO_CONSUMER,
                true,
                group,
                waiting.first(),
                messages(waiting, "waits", "wait")
                        + ", and "
                        + (group.isEmpty()
                                ? (flow.groups().size() == 1 ? "the queue" : "the default group")
                                : "group '" + group + "'")
                        + " has no consumer");
    }

    /* The copies that are in no group's line. */
    private Stream<Standstill> ofRest() {
        List<Standstill> found = new ArrayList<>();
        if (flow.parked().count() > 0) {
            found.add(parked());
        }
        flow.held()
                .first()
                .ifPresent(
                        oldest ->
                                found.add(
                                        of(
                                                Reason.HELD,
                                                isStuck(Optional.of(oldest)),
                                                "",
                                                Optional.of(oldest),
                                                messages(flow.held(), "is", "are")
                                                        + " held; the oldest is "
                                                        + name(oldest)
                                                        + ", "
                                                        + heldBy(oldest))));
        if (flow.groups().stream().allMatch(group -> group.ready().count() == 0)) {
            Optional<CopyView> oldest = flow.inFlight().first();
            oldest.ifPresent(
                    any ->
                            found.add(
                                    of(
                                            Reason.IN_FLIGHT,
                                            isStuck(oldest),
                                            "",
                                            oldest,
                                            "Nothing is ready, and "
                                                    + messages(flow.inFlight(), "is", "are")
                                                    + " unacknowledged"
                                                    + oldest(oldest))));
            flow.delayed()
                    .first()
                    .ifPresent(
                            next ->
                                    found.add(
                                            of(
                                                    Reason.DELAYED,
                                                    false,
                                                    "",
                                                    Optional.of(next),
                                                    "Nothing is ready, and "
                                                            + messages(flow.delayed(), "is", "are")
                                                            + " delayed; the next is "
                                                            + name(next)
                                                            + ", which "
                                                            + (next.attempts() > 0
                                                                    ? failed(next) + " and "
                                                                    : "")
                                                            + nextTry(next))));
        }
        return found.stream();
    }

    private Standstill parked() {
        if (flow.callingRoll()) {
            return rollCall("", flow.parked());
        }
        boolean none = flow.groups().stream().allMatch(group -> group.consumers().isEmpty());
        return of(
                none ? Reason.NO_CONSUMER : Reason.ADDRESSEES,
                true,
                "",
                flow.parked().first(),
                messages(flow.parked(), "waits", "wait")
                        + " as a BROADCAST or QUORUM"
                        + (none
                                ? ", and the queue has no consumer"
                                : " for consumers that are away, or for further ones"));
    }

    private Standstill empty() {
        return of(
                Reason.EMPTY,
                false,
                "",
                Optional.empty(),
                "Nothing waits"
                        + (flow.dead() == 0
                                ? ""
                                : ", apart from " + count(flow.dead(), "dead letter")));
    }

    private Standstill of(
            Reason reason, boolean stands, String group, Optional<CopyView> message, String text) {
        return new Standstill(
                reason,
                stands,
                text + ".",
                Optional.of(group).filter(name -> !name.isEmpty()),
                message.filter(any -> readable));
    }

    private static boolean isStuck(Optional<CopyView> message) {
        return message.flatMap(CopyView::unsettled)
                .filter(one -> one.ageMs() >= STUCK_MS)
                .isPresent();
    }

    // Parts of sentences

    private String name(CopyView copy) {
        return readable ? "message " + copy.id() : "a message";
    }

    private static String ofGroup(String group) {
        return group.isEmpty() ? "" : " of group '" + group + "'";
    }

    private String failed(CopyView copy) {
        if (copy.attempts() == 0) {
            return "was put off";
        }
        return "has failed "
                + (copy.attempts() == 1 ? "once" : copy.attempts() + " times")
                + (readable && !copy.lastError().isEmpty() ? " (" + copy.lastError() + ")" : "");
    }

    private String nextTry(CopyView copy) {
        if (copy.state() != MessageState.DELAYED) {
            return inFlight(copy);
        }
        return copy.dueAt()
                .map(due -> "is due in " + time(due - now.toEpochMilli()))
                .orElse("is never due");
    }

    private String oldest(Optional<CopyView> oldest) {
        return oldest.map(copy -> "; the oldest is " + name(copy) + ", which " + inFlight(copy))
                .orElse("");
    }

    private static String inFlight(CopyView copy) {
        CopyView.Unsettled delivery = copy.unsettled().orElseThrow();
        return "consumer '"
                + delivery.consumer().orElseThrow()
                + "' has had for "
                + time(delivery.ageMs());
    }

    private static String heldBy(CopyView copy) {
        CopyView.Unsettled hold = copy.unsettled().orElseThrow();
        return "whose acknowledgement has waited "
                + time(hold.ageMs())
                + " for transaction "
                + hold.transaction().orElseThrow();
    }

    private static String messages(Some some, String singular, String plural) {
        return count(some.count(), "message") + " " + (some.count() == 1 ? singular : plural);
    }

    private static String count(long count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }

    private static String time(long millis) {
        Duration time = Duration.ofMillis(Math.max(0, millis));
        if (time.toMinutes() < 2) {
            return time.toSeconds() + " s";
        }
        if (time.toHours() < 2) {
            return time.toMinutes() + " min";
        }
        return time.toDays() < 2 ? time.toHours() + " h" : time.toDays() + " days";
    }
}
