package io.mpreg.api.cdi.carrier;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Headers;
import io.mpreg.api.Message;
import io.mpreg.api.MpregException;
import io.mpreg.api.cdi.bean.RequestScope;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.rpc.RpcContext;
import io.mpreg.wire.rpc.UnreadableArguments;
import io.mpreg.wire.text.LogText;
import io.mpreg.wire.trace.CarriedValues;
import io.mpreg.wire.trace.ThreadScope;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * The carried values around the calls of one receiver. Each {@code around} returns work that checks
 * the values, restores them in a request scope, and clears them again. Without carriers it returns
 * the given work.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class ReceiverValues {

    private static final System.Logger LOG = System.getLogger(ReceiverValues.class.getName());

    /** The detail that marks the failure for a missing, invalid or denied value. */
    private static final String UNFIT = "unfitValue";

    /** The instance for a receiver that gets no values. */
    public static final ReceiverValues NONE = new ReceiverValues(new Carriers(), true);

    private static final Optional<Map<String, String>> NO_VALUES = Optional.of(Map.of());

    private final List<CarrierBean> carriers;
    private final RequestScope.Around request;
    private final boolean shared;

    /** The headers of a message or call, and its sender. */
    private record Sent(Headers headers, Optional<String> user, Set<String> roles) {
        Sent(Headers headers) {
            this(headers, headers.principal(), headers.roles());
        }
    }

    /**
     * Creates those of an annotated method.
     *
     * @param request runs work in the request scope of the method's calls
     * @param shared whether it runs without the required values too
     */
    public ReceiverValues(Carriers carriers, RequestScope.Around request, boolean shared) {
        this.carriers = carriers.all();
        this.request = request;
        this.shared = shared;
    }

    /** Creates those of code that otherwise has no request scope. */
    public ReceiverValues(Carriers carriers, boolean shared) {
        this(carriers, work -> carriers.requests().call(work), shared);
    }

    /**
     * Returns whether a failure is the refusal of a call for a missing, invalid or denied value.
     */
    public static boolean isUnfit(Throwable failure) {
        return failure instanceof MpregException typed && typed.details().containsKey(UNFIT);
    }

    public Callable<?> around(Delivery<?> delivery, Callable<?> work) {
        return carriers.isEmpty() ? work : around(new Sent(delivery.headers()), shared, work);
    }

    /** The node's own events need no values. */
    public Callable<?> around(Message<?> message, Callable<?> work) {
        return carriers.isEmpty()
                ? work
                : around(
                        new Sent(message.headers()),
                        shared || message.topic().startsWith("mpreg."),
                        work);
    }

    public Callable<?> around(RpcContext call, Callable<?> work) {
        return carriers.isEmpty()
                ? work
                : around(new Sent(call.headers(), call.principal(), call.roles()), shared, work);
    }

    /** Returns work that runs with values which another thread has captured. */
    public Callable<?> around(Map<String, String> captured, Callable<?> work) {
        return () -> request.call(() -> restored(captured, work));
    }

    /** Returns the work for a batch of one message, or of some with equal {@link #ofBatch}. */
    public Callable<?> aroundBatch(List<? extends Delivery<?>> batch, Callable<?> work) {
        if (carriers.isEmpty()) {
            return work;
        }
        return () ->
                request.call(
                        () -> {
                            Map<String, String> values = Map.of();
                            for (Delivery<?> delivery : batch) {
                                values = admit(new Sent(delivery.headers()), shared);
                            }
                            return restored(required(values), work);
                        });
    }

    /**
     * Returns the values that a message must share with the others of its batch; empty if it lacks
     * one, and so has to run alone.
     */
    public Optional<Map<String, String>> ofBatch(Delivery<?> delivery) {
        if (carriers.isEmpty() || shared) {
            return NO_VALUES;
        }
        Map<String, String> values = required(delivery.headers().carried());
        return Optional.of(values)
                .filter(
                        any ->
                                carriers.stream()
                                        .allMatch(
                                                one ->
                                                        !one.required
                                                                || values.containsKey(one.name)));
    }

    private Map<String, String> required(Map<String, String> values) {
        Map<String, String> required = new HashMap<>();
        for (CarrierBean carrier : carriers) {
            String value = values.get(carrier.name);
            if (carrier.required && !shared && value != null) {
                required.put(carrier.name, value);
            }
        }
        return required;
    }

    private Callable<?> around(Sent sent, boolean optional, Callable<?> work) {
        return () -> request.call(() -> restored(admit(sent, optional), work));
    }

    /** Returns the values with which a message or call may run. */
    private Map<String, String> admit(Sent sent, boolean optional) {
        Map<String, String> values = new HashMap<>(sent.headers().carried());
        for (CarrierBean carrier : carriers) {
            String value = values.get(carrier.name);
            if (value == null && carrier.required && !optional) {
                value = carrier.ifMissing(sent.headers());
                if (value == null) {
                    throw unfit(
                            carrier,
                            "is missing, and %s requires it. Send the header %s, supply it in the carrier's ifMissing, or give the receiver @MpregShared"
                                    .formatted(
                                            carrier.className(), Headers.CARRIED + carrier.name));
                }
                values.put(carrier.name, value);
            }
            if (value != null) {
                check(carrier, value, sent);
            }
        }
        return values;
    }

    private static void check(CarrierBean carrier, String value, Sent sent) {
        Optional<String> flaw = CarriedValues.flaw(value);
        if (flaw.isPresent()) {
            throw unfit(carrier, flaw.get());
        }
        if (!carrier.accepts(value, sent.user(), sent.roles())) {
            String sender =
                    sent.user()
                            .map(user -> "user '" + user + "'")
                            .orElse("a sender without a user");
            throw MpregException.of(
                    ErrorCode.FORBIDDEN,
                    "%s may not use the value '%s' of '%s'".formatted(sender, value, carrier.name),
                    Map.of(UNFIT, carrier.name));
        }
    }

    /* To a caller, it is like an argument that does not fit. */
    private static MpregException unfit(CarrierBean carrier, String predicate) {
        return MpregException.of(
                ErrorCode.BAD_REQUEST,
                "the carried value '" + carrier.name + "' " + predicate,
                Map.of(UNFIT, carrier.name, UnreadableArguments.TYPE, true));
    }

    /* From now on its carrier alone says what a restored value is, so the thread stops passing it on. */
    private @Nullable Object restored(Map<String, String> values, Callable<?> work)
            throws Exception {
        Map<String, String> passedOn = new HashMap<>(ThreadScope.carried(ThreadScope.current()));
        carriers.stream()
                .filter(one -> values.containsKey(one.name))
                .forEach(one -> passedOn.remove(one.name));
        Object before = ThreadScope.carry(passedOn);
        try {
            // Also those without a value, in case the thread's last clearing has failed.
            carriers.forEach(one -> one.restore(values.get(one.name)));
            return work.call();
        } finally {
            carriers.reversed().forEach(ReceiverValues::clear);
            ThreadScope.leave(before);
        }
    }

    /* The work may have committed, so this must not fail it. */
    private static void clear(CarrierBean carrier) {
        try {
            carrier.restore(null);
        } catch (RuntimeException | Error e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    carrier.className() + " has failed to clear the value '" + carrier.name + "'",
                    LogText.of(e));
        }
    }
}
