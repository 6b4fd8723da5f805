package io.mpreg.api.cdi.carrier;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Headers;
import io.mpreg.api.Message;
import io.mpreg.api.MpregException;
import io.mpreg.api.cdi.bean.RequestScope;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.rpc.RpcContext;
import io.mpreg.wire.rpc.CallDenial;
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

    /** The detail that marks the failure for a missing or invalid value. */
    private static final String UNFIT = "unfitValue";

    private static final String DENIED = "deniedValue";

    /** Those of a receiver that gets none. */
    public static final ReceiverValues NONE = new ReceiverValues(new Carriers(), true);

    private final List<CarrierBean> carriers;
    private final RequestScope.Around request;
    private final boolean shared;

    /** The values of a message or call, and its sender. */
    private record Sent(Map<String, String> values, Optional<String> user, Set<String> roles) {
        Sent(Headers headers) {
            this(headers.carried(), headers.principal(), headers.roles());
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

    /** Returns whether a failure is the refusal of a call for a missing or invalid value. */
    public static boolean isUnfit(Throwable failure) {
        return failure instanceof MpregException typed && typed.details().containsKey(UNFIT);
    }

    /** Returns whether a failure is that refusal, or the denial of a value's sender. */
    public static boolean isRefusal(Throwable failure) {
        return isUnfit(failure)
                || (failure instanceof MpregException typed && typed.details().containsKey(DENIED));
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
                : around(
                        new Sent(call.headers().carried(), call.principal(), call.roles()),
                        shared,
                        work);
    }

    /** Returns work that runs with values which another thread has captured. */
    public Callable<?> around(Map<String, String> captured, Callable<?> work) {
        return () -> request.call(() -> restored(captured, work));
    }

    /** Returns the work for a batch, whose messages have the same {@link #ofBatch} values. */
    public Callable<?> aroundBatch(List<? extends Delivery<?>> batch, Callable<?> work) {
        if (carriers.isEmpty()) {
            return work;
        }
        return () ->
                request.call(
                        () -> {
                            batch.forEach(one -> admit(new Sent(one.headers()), shared));
                            return restored(ofBatch(batch.getFirst()), work);
                        });
    }

    /** Returns the values that a message must share with the others of its batch. */
    public Map<String, String> ofBatch(Delivery<?> delivery) {
        if (carriers.isEmpty() || shared) {
            return Map.of();
        }
        Map<String, String> values = new HashMap<>(delivery.headers().carried());
        values.keySet()
                .removeIf(
                        name ->
                                carriers.stream()
                                        .noneMatch(one -> one.required && one.name.equals(name)));
        return values;
    }

    private Callable<?> around(Sent sent, boolean optional, Callable<?> work) {
        return () ->
                request.call(
                        () -> {
                            admit(sent, optional);
                            return restored(sent.values(), work);
                        });
    }

    private void admit(Sent sent, boolean optional) {
        for (CarrierBean carrier : carriers) {
            String value = sent.values().get(carrier.name);
            if (value == null) {
                if (carrier.required && !optional) {
                    throw unfit(
                            carrier,
                            "is missing, and %s requires it; send it, or give the receiver @MpregShared"
                                    .formatted(carrier.className()));
                }
                continue;
            }
            Optional<String> flaw = CarriedValues.flaw(value);
            if (flaw.isPresent()) {
                throw unfit(carrier, flaw.get());
            }
            if (!carrier.accepts(value, sent.user(), sent.roles())) {
                throw MpregException.of(
                        ErrorCode.FORBIDDEN,
                        "%s may not use the value '%s' of '%s'"
                                .formatted(
                                        sent.user()
                                                .map(user -> "user '" + user + "'")
                                                .orElse("a sender without a user"),
                                        value,
                                        carrier.name),
                        Map.of("type", CallDenial.TYPE, DENIED, carrier.name));
            }
        }
    }

    private static MpregException unfit(CarrierBean carrier, String predicate) {
        return MpregException.of(
                ErrorCode.BAD_REQUEST,
                "the carried value '" + carrier.name + "' " + predicate,
                Map.of(UNFIT, carrier.name));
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
