package io.mpreg.engine.queue;

import io.mpreg.api.queue.QueueSettings;
import io.mpreg.engine.queue.spi.client.CopyView;
import io.mpreg.engine.queue.spi.client.MessageState;
import io.mpreg.engine.queue.spi.client.Standstill;
import io.mpreg.engine.queue.spi.client.Standstill.Reason;
import io.mpreg.engine.queue.state.FlowReading;
import io.mpreg.engine.queue.state.FlowReading.Group;
import io.mpreg.engine.queue.state.FlowReading.Some;
import io.mpreg.engine.queue.state.FlowReading.Taker;
import io.mpreg.engine.queue.state.FlowReading.Wait;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/**
 * The reason for which a queue stands, as one sentence.
 *
 * @param editable false for a queue of the node, such as that of a name or a function
 * @param readable false to leave out the messages, their keys and their errors
 * @param now the time of the reading
 */
public record Diagnosis(
        FlowReading flow, QueueSettings settings, boolean editable, boolean readable, Instant now) {
    /** The age from which a delivery or a hold counts as stuck, rather than as work. */
    private static final long STUCK_MS = 10_000;

    private static final String ROLL_CALL =
            "The queue has a new owner, which waits for the consumers of the former one.";

    private static final Comparator<Standstill> WORST_FIRST =
            Comparator.comparing((Standstill one) -> !one.stands())
                    .thenComparing(Standstill::reason);

    /**
     * A reason before it has its sentence. By default it names no message, and the queue goes on.
     */
    private record Finding(
            Reason reason, String group, Optional<CopyView> message, boolean stands) {
        Finding about(Optional<CopyView> concerned) {
            return new Finding(reason, group, concerned, stands);
        }

        Finding standsIf(boolean condition) {
            return new Finding(reason, group, message, condition);
        }

        /** Names a message at which the queue stands. */
        Finding at(Optional<CopyView> concerned) {
            return about(concerned).standsIf(true);
        }

        /** Names a delivery or a hold, at which the queue stands if it is old. */
        Finding awaiting(Optional<CopyView> open) {
            long age = open.flatMap(CopyView::unsettled).map(CopyView.Unsettled::ageMs).orElse(0L);
            return about(open).standsIf(age >= STUCK_MS);
        }

        /** Adds the sentence, in which {@code %s} stands for each part. */
        @SuppressWarnings("AnnotateFormatMethod") // The annotation is no dependency of the engine.
        Standstill says(String sentence, Object... parts) {
            return new Standstill(
                    reason,
                    stands,
                    sentence.formatted(parts),
                    Optional.of(group).filter(name -> !name.isEmpty()),
                    message);
        }
    }

    private static Finding found(Reason reason) {
        return new Finding(reason, "", Optional.empty(), false);
    }

    private static Finding found(Reason reason, Group group) {
        return new Finding(reason, group.name(), Optional.empty(), false);
    }

    /** Returns the reason. Of several groups, the one that is worst off counts. */
    public Standstill standstill() {
        Standstill worst = worst();
        return readable
                ? worst
                : new Standstill(
                        worst.reason(),
                        worst.stands(),
                        worst.text(),
                        worst.group(),
                        Optional.empty());
    }

    private Standstill worst() {
        if (flow.paused()) {
            return found(Reason.PAUSED).standsIf(true).says("The queue is paused; resume it.");
        }
        if (flow.interrupted().count() > 0) {
            return interrupted(flow.interrupted());
        }
        List<Standstill> all = new ArrayList<>();
        flow.groups().stream()
                .filter(one -> one.ready().count() > 0)
                .forEach(one -> all.add(ofGroup(one)));
        if (all.isEmpty()) {
            flow.inFlight().first().map(this::onlyInFlight).ifPresent(all::add);
            flow.delayed().first().map(this::onlyDelayed).ifPresent(all::add);
        }
        if (flow.parked().count() > 0) {
            all.add(parked(flow.parked()));
        }
        flow.held().first().map(this::held).ifPresent(all::add);
        return all.stream().min(WORST_FIRST).orElseGet(this::empty);
    }

    // Why a group gets no deliveries although it has ready messages

    private Standstill ofGroup(Group group) {
        if (flow.callingRoll() && group.consumers().stream().noneMatch(Taker::active)) {
            return found(Reason.ROLL_CALL, group).about(group.ready().first()).says(ROLL_CALL);
        }
        if (group.consumers().isEmpty()) {
            return noConsumer(group);
        }
        List<Taker> able =
                group.consumers().stream()
                        .filter(one -> one.hasOwnWork() || (one.active() && group.hasWork()))
                        .toList();
        Stream<Standstill> all = group.keyHolders().stream().map(holder -> ofKey(group, holder));
        if (!able.isEmpty()) {
            all =
                    Stream.concat(
                            all.filter(Standstill::stands), Stream.of(ofConsumers(group, able)));
        } else if (group.windowFull()) {
            all = Stream.concat(all, Stream.of(window(group)));
        }
        return all.min(WORST_FIRST).orElseGet(() -> flowing(group));
    }

    private Standstill noConsumer(Group group) {
        String unnamed = flow.groups().size() == 1 ? "the queue" : "the default group";
        String who = group.name().isEmpty() ? unnamed : "group '" + group.name() + "'";
        return found(Reason.NO_CONSUMER, group)
                .at(group.ready().first())
                .says("%s, and %s has no consumer.", waiting(group.ready()), who);
    }

    private Standstill ofKey(Group group, CopyView holder) {
        String key =
                holder.orderingKey()
                        .map(one -> readable ? "Ordering key '" + one + "'" : "An ordering key")
                        .orElse("The whole queue");
        String held = key + of(group) + " is held by " + name(holder);
        Optional<CopyView> message = Optional.of(holder);
        if (holder.unsettled().flatMap(CopyView.Unsettled::transaction).isPresent()) {
            return found(Reason.HELD, group)
                    .awaiting(message)
                    .says("%s, %s.", held, heldBy(holder));
        }
        if (holder.attempts() > 0 || holder.state() == MessageState.DELAYED) {
            String remedy =
                    settings.isStream()
                            ? "release it, or seek beyond it"
                            : (editable ? "edit, " : "reject, ") + "release or remove it";
            if (holder.attempts() == 0 && !settings.isStream()) {
                // Nothing speaks against the message, which may wait for a lock in the database.
                remedy = "see 'mpreg check' for a cause, or release it";
            }
            return found(Reason.KEY_FAILING, group)
                    .at(message)
                    .says(
                            "%s, which %s and %s; %s.",
                            held, failed(holder), nextTry(holder), remedy);
        }
        return found(Reason.KEY_IN_FLIGHT, group)
                .awaiting(message)
                .says("%s, which %s.", held, inFlight(holder));
    }

    private Standstill ofConsumers(Group group, List<Taker> able) {
        return switch (able.stream()
                .map(Taker::waitsFor)
                .min(Comparator.naturalOrder())
                .orElseThrow()) {
            case TURN -> throttled(group);
            case NOTHING -> flowing(group);
            case THREAD -> noThread(group);
            case CREDIT -> full(group, able);
            case TAKE -> noTake(group);
            case READABLE -> unreadable(group);
            case MATCH -> skipped(group);
        };
    }

    private Standstill noThread(Group group) {
        String or =
                settings.replicas() > 1
                        ? ", or the leader reaches no majority of the replicas"
                        : "";
        return found(Reason.NO_THREAD, group)
                .at(group.ready().first())
                .says("The consumers%s get no thread from their executor%s.", of(group), or);
    }

    private Standstill full(Group group, List<Taker> able) {
        Optional<CopyView> oldest = group.inFlight().first();
        String load =
                count(group.inFlight().count(), "unacknowledged message")
                        + standby(group)
                        + oldest(oldest);
        if (!standby(group).isEmpty()) {
            return found(Reason.SINGLE_ACTIVE, group)
                    .awaiting(oldest)
                    .says(
                            "The single active consumer '%s'%s is full with %s.",
                            able.get(0).id(), of(group), load);
        }
        long full = able.stream().filter(one -> one.waitsFor() == Wait.CREDIT).count();
        String which = full < group.consumers().size() ? " that could take a message" : "";
        return found(Reason.CONSUMERS_FULL, group)
                .awaiting(oldest)
                .says("All consumers%s%s are full with %s.", of(group), which, load);
    }

    private Standstill noTake(Group group) {
        Optional<CopyView> next = group.ready().first();
        long age = next.map(one -> now.toEpochMilli() - one.sentAt()).orElse(0L);
        return found(Reason.NO_TAKE, group)
                .about(next)
                .standsIf(age >= STUCK_MS)
                .says(
                        "%s for a pull consumer%s to take, and none asks now%s.",
                        waiting(group.ready()), of(group), standby(group));
    }

    private Standstill unreadable(Group group) {
        return found(Reason.UNREADABLE, group)
                .at(group.ready().first())
                .says(
                        "%s, and the consumers%s cannot decode the next ones; deploy a version that can, or edit, move or remove them.",
                        waiting(group.ready()), of(group));
    }

    private Standstill skipped(Group group) {
        String who = standby(group).isEmpty() ? "each consumer" : "the single active consumer";
        return found(Reason.SELECTORS, group)
                .at(group.ready().first())
                .says(
                        "%s, and the selector of %s%s skips the next ones%s.",
                        waiting(group.ready()), who, of(group), standby(group));
    }

    private Standstill throttled(Group group) {
        String waiting = waiting(group.ready());
        OptionalDouble rate = settings.ratePerSecond();
        int max = settings.maxInFlight().orElse(Integer.MAX_VALUE);
        if (rate.isPresent() && flow.inFlight().count() < max) {
            BigDecimal shown = BigDecimal.valueOf(rate.getAsDouble()).stripTrailingZeros();
            return found(Reason.RATE, group)
                    .about(group.ready().first())
                    .says(
                            "%s for the queue's ratePerSecond of %s.",
                            waiting, shown.toPlainString());
        }
        Optional<CopyView> oldest = flow.inFlight().first();
        return found(Reason.MAX_IN_FLIGHT, group)
                .awaiting(oldest)
                .says("%s for the queue's maxInFlight of %s%s.", waiting, max, oldest(oldest));
    }

    private Standstill window(Group group) {
        return found(Reason.STREAM_WINDOW, group)
                .at(group.inFlight().first().or(flow.delayed()::first))
                .says(
                        "The window%s is full of messages that are delayed or unacknowledged, so it reads no further; release them, or seek beyond them.",
                        of(group));
    }

    private Standstill flowing(Group group) {
        return found(Reason.FLOWING, group)
                .says("The queue delivers, and %s ready.", are(group.ready()));
    }

    // Why messages wait without being ready for any group

    private Standstill interrupted(Some aside) {
        String target = "queue '" + aside.first().flatMap(CopyView::movingTo).orElseThrow() + "'";
        return found(Reason.MOVE_INTERRUPTED)
                .at(aside.first())
                .says(
                        "A move to %s was interrupted, and %s set aside because that queue may have %s too; if this lasts, look there, then remove or release each.",
                        readable ? target : "another queue",
                        are(aside),
                        aside.count() == 1 ? "it" : "them");
    }

    private Standstill held(CopyView oldest) {
        return found(Reason.HELD)
                .awaiting(Optional.of(oldest))
                .says(
                        "%s held; the oldest is %s, %s.",
                        are(flow.held()), name(oldest), heldBy(oldest));
    }

    private Standstill onlyInFlight(CopyView first) {
        Optional<CopyView> oldest = Optional.of(first);
        return found(Reason.IN_FLIGHT)
                .awaiting(oldest)
                .says(
                        "Nothing is ready, and %s unacknowledged%s.",
                        are(flow.inFlight()), oldest(oldest));
    }

    private Standstill onlyDelayed(CopyView next) {
        String state = (next.attempts() > 0 ? failed(next) + " and " : "") + nextTry(next);
        return found(Reason.DELAYED)
                .about(Optional.of(next))
                .says(
                        "Nothing is ready, and %s delayed; the next is %s, which %s.",
                        are(flow.delayed()), name(next), state);
    }

    private Standstill parked(Some parked) {
        if (flow.callingRoll()) {
            return found(Reason.ROLL_CALL).about(parked.first()).says(ROLL_CALL);
        }
        String waiting = waiting(parked) + " as a BROADCAST or QUORUM";
        return flow.groups().stream().allMatch(group -> group.consumers().isEmpty())
                ? found(Reason.NO_CONSUMER)
                        .at(parked.first())
                        .says("%s, and the queue has no consumer.", waiting)
                : found(Reason.ADDRESSEES)
                        .at(parked.first())
                        .says("%s for consumers that are away, or for further ones.", waiting);
    }

    private Standstill empty() {
        String dead = flow.dead() == 0 ? "" : ", apart from " + count(flow.dead(), "dead letter");
        return found(Reason.EMPTY).says("Nothing waits%s.", dead);
    }

    // Parts of sentences

    private String name(CopyView copy) {
        return readable ? "message " + copy.id() : "a message";
    }

    private static String of(Group group) {
        return group.name().isEmpty() ? "" : " of group '" + group.name() + "'";
    }

    private static String standby(Group group) {
        long others = group.consumers().stream().filter(one -> !one.active()).count();
        String verb = others == 1 ? " stands by" : " stand by";
        return others == 0 ? "" : ", while " + count(others, "other") + verb;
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

    private static String waiting(Some some) {
        return some.count() == 1 ? "1 message waits" : some.count() + " messages wait";
    }

    private static String are(Some some) {
        return some.count() == 1 ? "1 message is" : some.count() + " messages are";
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
