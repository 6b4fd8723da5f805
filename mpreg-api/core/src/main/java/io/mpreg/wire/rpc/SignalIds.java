package io.mpreg.wire.rpc;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.rpc.RpcContext;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.wire.Fields;
import io.mpreg.wire.Sha256;
import io.mpreg.wire.json.Json;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The default ids of the signals that one receiver sends. An id is made of the receiver, its
 * message, and the number of the signal among those that the call has sent to the same workflow
 * with the same name. So a repeated call repeats its ids, while two signals of one call, or of two
 * receivers of one message, are two.
 *
 * <p><b>Threads.</b> Immutable. Each thread has its own call.
 */
public final class SignalIds {
    /** The field of an id in requests. */
    public static final String FIELD = "signalId";

    /** The ids of a receiver whose signals have none by default. */
    public static final SignalIds NONE = new SignalIds(List.of());

    private static final int DIGITS = 32;
    private static final Object BATCH = new Object();
    private static final ThreadLocal<@Nullable Call> RUNNING = new ThreadLocal<>();

    private final List<String> receiver;

    /** One call of a receiver, on one thread. */
    public static final class Call {
        private final SignalIds ids;
        private final Object message;
        private final @Nullable Call outer = RUNNING.get();

        /** The number of its signals by workflow and name; null before the first. */
        private @Nullable Map<List<String>, Integer> sent;

        private Call(SignalIds ids, Object message) {
            this.ids = ids;
            this.message = message;
        }
    }

    private SignalIds(List<String> receiver) {
        this.receiver = receiver;
    }

    private static SignalIds named(Edition edition, String kind, String name, String group) {
        return edition.has(EditionOption.SIGNAL_IDS)
                ? new SignalIds(List.of(kind, name, group))
                : NONE;
    }

    /** Returns the ids that the consumers of a queue and group share. */
    public static SignalIds of(Edition edition, ConsumerSpec consumer) {
        return named(edition, "queue", consumer.queue(), consumer.group().orElse(""));
    }

    /**
     * Returns the ids of a subscriber.
     *
     * @param unnamed the name of one that has neither a durable name nor a group
     */
    public static SignalIds of(
            Edition edition, SubscriptionSpec subscriber, String application, String unnamed) {
        return named(
                edition,
                "topic",
                application,
                subscriber.durable().or(subscriber::group).orElse(unnamed));
    }

    /**
     * Begins the call of a function, whose message is its idempotency key within the run of its
     * workflow. {@link #leave} must follow.
     */
    public static @Nullable Call enter(Edition edition, RpcContext call, Optional<StepTry> terms) {
        SignalIds ids = named(edition, "function", call.function(), "");
        return ids.receiver.isEmpty()
                ? null
                : ids.enter(terms.map(step -> step.run() + " ").orElse("") + call.idempotencyKey());
    }

    /** Begins a call for the message of an id on this thread. {@link #leave} must follow. */
    public @Nullable Call enter(Object message) {
        if (receiver.isEmpty()) {
            return null;
        }
        Call call = new Call(this, message);
        RUNNING.set(call);
        return call;
    }

    /**
     * Begins a call for several messages, in which a signal needs an id of its own: a repetition
     * may have other messages beside them. {@link #leave} must follow.
     */
    public @Nullable Call enterBatch() {
        return enter(BATCH);
    }

    /** Returns this thread's call, for {@link #resume}. */
    public static @Nullable Call capture() {
        return RUNNING.get();
    }

    /**
     * Begins a call that a listener has put off or passed to this thread. {@link #leave} must
     * follow.
     */
    public static @Nullable Call resume(@Nullable Call captured) {
        return captured == null ? null : captured.ids.enter(captured.message);
    }

    /** Ends a call. */
    public static void leave(@Nullable Call call) {
        if (call != null) {
            RUNNING.set(call.outer);
        }
    }

    /**
     * Returns an action after which this thread's call repeats the ids that it gives from now on.
     */
    public static Runnable rewinder() {
        Call call = RUNNING.get();
        if (call == null) {
            return () -> {};
        }
        Map<List<String>, Integer> before = call.sent == null ? null : new HashMap<>(call.sent);
        return () -> call.sent = before;
    }

    /**
     * Sends a signal with its default id, if it has one. A send that fails leaves its id to the
     * next, which is taken for its repetition.
     */
    public static boolean send(String workflow, String signal, Predicate<Optional<String>> sender) {
        Call call = RUNNING.get();
        if (call == null) {
            return sender.test(Optional.empty());
        }
        if (call.message.equals(BATCH)) {
            throw MpregRequestException.field(
                    FIELD, "a signal from a batch has no default id; give it one from its message");
        }
        Map<List<String>, Integer> sent = Objects.requireNonNullElseGet(call.sent, HashMap::new);
        call.sent = sent;
        List<String> line = List.of(workflow, signal);
        int number = sent.getOrDefault(line, 0) + 1;
        String source = Sha256.hex(Json.write(List.of(call.ids.receiver, call.message.toString())));
        boolean taken = sender.test(Optional.of(source.substring(0, DIGITS) + "-" + number));
        sent.put(line, number);
        return taken;
    }

    /** Returns an id that a sender has chosen, or refuses it. */
    public static String checked(String id) {
        if (id.isBlank() || id.length() > Fields.MAX_ID_LENGTH) {
            throw MpregRequestException.field(
                    FIELD,
                    "it must have 1 to "
                            + Fields.MAX_ID_LENGTH
                            + " characters, and not only blanks");
        }
        return id;
    }
}
