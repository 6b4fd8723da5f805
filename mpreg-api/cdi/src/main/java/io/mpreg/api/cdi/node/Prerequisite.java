package io.mpreg.api.cdi.node;

import io.mpreg.api.MpregException;
import io.mpreg.client.Receiver;
import io.mpreg.wire.name.SegmentMatcher;
import io.mpreg.wire.transaction.EarlyDeclaration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * One of an application's {@link Prerequisites}. The node makes a durable one without the
 * application's beans. Any other needs the registration of its receiver, which exists only once the
 * application has started.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class Prerequisite {

    final String description;

    /** The queue of a consumer or its group. */
    final Optional<String> queue;

    final Optional<String> function;
    final boolean durable;
    private final List<String> patterns;
    private volatile @Nullable Receiver receiver;
    volatile @Nullable TrackedRegistration<?> registration;

    /** The group of a consumer; null for any other kind. */
    private volatile @Nullable Prerequisite group;

    /** The attempt to open a message-driven bean, which only its first message waits for. */
    volatile @Nullable Runnable opening;

    private volatile boolean settled;
    final AtomicBoolean retrying = new AtomicBoolean();

    /** The time at which a row first waited for its receiver to start. */
    final AtomicLong waitingSince = new AtomicLong(Long.MAX_VALUE);

    /** The reason why the node could not make it; null before such a failure. */
    volatile @Nullable String postponement;

    /** The failure of its last attempt, if that has not found a stream that others define. */
    volatile @Nullable MpregException missingStream;

    Prerequisite(
            String description,
            Optional<String> queue,
            Optional<String> function,
            List<String> patterns,
            @Nullable TrackedRegistration<?> declaration) {
        this.description = description;
        this.queue = queue;
        this.function = function;
        this.patterns = patterns;
        this.durable = declaration != null;
        this.registration = declaration;
    }

    /** Returns the prerequisite of the messages that a declaration receives. */
    static Prerequisite of(EarlyDeclaration declaration, @Nullable TrackedRegistration<?> making) {
        return new Prerequisite(
                making == null ? declaration.description() : making.description(),
                declaration.queue().filter(any -> declaration.patterns().isEmpty()),
                Optional.empty(),
                declaration.patterns(),
                making);
    }

    /** Returns the attachment of a consumer to this group. */
    Prerequisite consumer() {
        Prerequisite consumer =
                new Prerequisite(
                        "the registration of a consumer of queue " + queue.orElseThrow(),
                        queue,
                        Optional.empty(),
                        List.of(),
                        null);
        consumer.group = this;
        return consumer;
    }

    boolean isConsumer() {
        return group != null;
    }

    /** Notes the receiver whose own registration meets it too. */
    public void metBy(Receiver shown) {
        receiver = shown;
        Prerequisite joined = group;
        if (joined != null) {
            joined.metBy(shown);
        }
    }

    /** Notes the receiver, and the registration that a sender may make for it. */
    public void metBy(Receiver shown, TrackedRegistration<?> tracked) {
        metBy(shown);
        if (!durable) {
            registration = tracked;
        }
    }

    /** Returns whether a sender can register its receiver, and none has failed at that. */
    boolean isUntried() {
        return opening != null || (registration != null && postponement == null);
    }

    boolean hasReceiver() {
        return receiver != null;
    }

    /** Lets the messages go without it. */
    void settle() {
        settled = true;
    }

    boolean isMet() {
        Receiver shown = receiver;
        TrackedRegistration<?> tracked = registration;
        return settled
                || (shown != null && shown.wasAnswered())
                || (tracked != null && tracked.wasRegistered());
    }

    boolean hears(String topic) {
        return patterns.stream().anyMatch(pattern -> SegmentMatcher.matches(pattern, topic));
    }
}
