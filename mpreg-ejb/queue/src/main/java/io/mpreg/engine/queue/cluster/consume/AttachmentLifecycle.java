package io.mpreg.engine.queue.cluster.consume;

import static io.mpreg.concurrent.TransitionTable.on;

import io.mpreg.concurrent.TransitionTable;
import io.mpreg.concurrent.TransitionTable.Transition;
import io.mpreg.engine.queue.spi.client.ConsumerEnd;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The state of a {@link RoamingConsumer}, with its present attachment and the credit that each new
 * one gets. Events of the consumer's loop race with those of its client, so an event without a row
 * is late, and changes nothing.
 *
 * <p><b>Threads.</b> Thread-safe. It calls attachments outside its lock.
 */
final class AttachmentLifecycle {

    enum State {
        SEEKING,
        ATTACHED,
        /** Detached while a replacement asks for the consumer's place. */
        SUSPENDED,
        /** Ended for good. The attachment stays, so that the listener can settle its deliveries. */
        ENDED
    }

    enum Event {
        ATTACH,
        /** The owner has changed, or has ended the attachment. */
        LOSE,
        SUSPEND,
        RESUME,
        END
    }

    private enum Action {
        /** Makes the new attachment the present one, and gives it the credit. */
        KEEP,
        /** Ends the new attachment. */
        REJECT,
        /** Forgets the present attachment. */
        FORGET,
        /** Forgets and ends the present attachment, so that the owner takes its deliveries back. */
        RELEASE
    }

    private static final TransitionTable<State, Event, Action> TABLE =
            new TransitionTable<>(
                    List.<Transition<State, Event, Action>>of(
                            on(State.SEEKING, Event.ATTACH, State.ATTACHED, Action.KEEP),
                            on(State.SEEKING, Event.SUSPEND, State.SUSPENDED),
                            on(State.SEEKING, Event.END, State.ENDED),
                            on(State.ATTACHED, Event.LOSE, State.SEEKING, Action.FORGET),
                            on(State.ATTACHED, Event.SUSPEND, State.SUSPENDED, Action.RELEASE),
                            on(State.ATTACHED, Event.END, State.ENDED),
                            on(State.SUSPENDED, Event.ATTACH, State.SUSPENDED, Action.REJECT),
                            on(State.SUSPENDED, Event.RESUME, State.SEEKING),
                            on(State.SUSPENDED, Event.END, State.ENDED),
                            on(State.ENDED, Event.ATTACH, State.ENDED, Action.REJECT),
                            on(State.ENDED, Event.LOSE, State.ENDED, Action.FORGET),
                            on(State.ENDED, Event.SUSPEND, State.ENDED, Action.RELEASE)));

    // Changed under the lock.
    private volatile State state = State.SEEKING;
    private volatile @Nullable OwnerAttachment present;
    private int credit;

    State state() {
        return state;
    }

    /** Returns the present attachment; null if there is none. */
    @Nullable OwnerAttachment present() {
        return present;
    }

    /** Adds credit to the present attachment and to all later ones. */
    void request(int deliveries) {
        OwnerAttachment at;
        synchronized (this) {
            credit = (int) Math.min(Integer.MAX_VALUE, (long) credit + deliveries);
            at = present;
        }
        if (at != null) {
            at.request(deliveries);
        }
    }

    /** Takes one delivery from the credit of later attachments. */
    synchronized void spend() {
        credit = Math.max(0, credit - 1);
    }

    void attach(OwnerAttachment made) {
        fire(Event.ATTACH, made);
    }

    /** Applies an event other than {@code ATTACH}, and returns the attachment that it has found. */
    @Nullable OwnerAttachment fire(Event event) {
        return fire(event, null);
    }

    private @Nullable OwnerAttachment fire(Event event, @Nullable OwnerAttachment made) {
        Transition<State, Event, Action> row;
        OwnerAttachment found;
        int granted;
        synchronized (this) {
            row = TABLE.getOrStay(state, event);
            found = present;
            granted = credit;
            state = row.to();
            for (Action action : row.actions()) {
                present =
                        switch (action) {
                            case KEEP -> made;
                            case REJECT -> found;
                            case FORGET, RELEASE -> null;
                        };
            }
        }
        for (Action action : row.actions()) {
            if (action == Action.KEEP && granted > 0) {
                Objects.requireNonNull(made).request(granted);
            } else if (action == Action.REJECT) {
                Objects.requireNonNull(made).end(ConsumerEnd.LOST);
            } else if (action == Action.RELEASE && found != null) {
                found.end(ConsumerEnd.LOST);
            }
        }
        return found;
    }
}
