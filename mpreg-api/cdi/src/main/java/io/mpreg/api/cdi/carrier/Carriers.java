package io.mpreg.api.cdi.carrier;

import io.mpreg.api.Headers;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.carrier.Carrier;
import io.mpreg.api.carrier.MpregCarrier;
import io.mpreg.api.carrier.MpregShared;
import io.mpreg.api.cdi.bean.RequestScope;
import io.mpreg.api.cdi.definition.DefinitionErrors;
import io.mpreg.wire.trace.CarriedHeaders;
import io.mpreg.wire.trace.CarriedValues;
import io.mpreg.wire.trace.ThreadScope;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The carriers of one application, in the order of their names.
 *
 * <p><b>Threads.</b> Filled by one thread while the container starts; thread-safe afterwards.
 */
public final class Carriers {

    private final DefinitionErrors problems = new DefinitionErrors();
    private volatile List<CarrierBean> all = List.of();
    private volatile @Nullable BeanManager manager;
    private volatile @Nullable RequestScope requests;

    /** Collects and validates a bean, if it is a carrier. */
    public void inspect(Bean<?> bean, AnnotatedType<?> type, BeanManager beans) {
        MpregCarrier annotation = type.getAnnotation(MpregCarrier.class);
        String place = type.getJavaClass().getName();
        if (annotation == null) {
            if (Carrier.class.isAssignableFrom(type.getJavaClass())) {
                problems.add(
                        MpregCarrier.class,
                        place,
                        "the bean is a Carrier without this annotation, which names its value; add it");
            }
            return;
        }
        problems.check(
                MpregCarrier.class,
                place,
                () -> CarriedValues.checkName("value", annotation.value()));
        if (!bean.getTypes().contains(Carrier.class)) {
            problems.add(
                    MpregCarrier.class,
                    place,
                    "the bean must have the type " + Carrier.class.getName());
        }
        for (CarrierBean other : all) {
            if (other.name.equals(annotation.value())) {
                problems.add(
                        MpregCarrier.class,
                        place,
                        "%s carries '%s' too; keep one of them"
                                .formatted(other.className(), other.name));
            }
        }
        if (all.size() == CarriedValues.MAX_VALUES) {
            problems.add(
                    MpregCarrier.class,
                    place,
                    "an application has at most " + CarriedValues.MAX_VALUES + " carriers");
        }
        manager = beans;
        all =
                Stream.concat(all.stream(), Stream.of(new CarrierBean(annotation, bean, beans)))
                        .sorted(Comparator.comparing(one -> one.name))
                        .toList();
    }

    /** Returns the definition errors. */
    public List<String> problems() {
        return problems.texts();
    }

    public boolean isEmpty() {
        return all.isEmpty();
    }

    List<CarrierBean> all() {
        return all;
    }

    public List<String> names() {
        return all.stream().map(one -> one.name).toList();
    }

    public List<String> requiredNames() {
        return all.stream().filter(one -> one.required).map(one -> one.name).toList();
    }

    /** Returns whether any carrier checks senders or supplies values, which a cache would pass. */
    public boolean looksAtCalls() {
        return all.stream().anyMatch(CarrierBean::looksAtCalls);
    }

    /** Returns whether a method of a bean class has {@link MpregShared}, or its class. */
    public static boolean isShared(@Nullable Method method, Class<?> beanClass) {
        return beanClass.isAnnotationPresent(MpregShared.class)
                || (method != null && method.isAnnotationPresent(MpregShared.class));
    }

    /** Returns whether a send of the calling thread needs nothing from {@link #onto}. */
    public boolean addsNothing() {
        return all.isEmpty() && ThreadScope.carried(ThreadScope.current()).isEmpty();
    }

    /**
     * Adds the calling thread's values to the headers of a send. A value of the headers beats that
     * of its carrier, which beats one that the thread only passes on.
     *
     * @throws io.mpreg.api.MpregException if a carrier fails, a value is invalid, or a required one
     *     is missing
     */
    public Headers onto(Headers given) {
        Headers headers = CarriedHeaders.ofThread(CarriedHeaders.with(given, capture()));
        Map<String, String> values = CarriedValues.in(headers.values());
        // A send to an outbox meets no node that checks it.
        CarriedValues.check(values);
        for (CarrierBean carrier : all) {
            if (carrier.required && !values.containsKey(carrier.name)) {
                throw missing(
                        carrier,
                        "nothing is sent",
                        ". Outside a request, give it with Headers.withCarried");
            }
        }
        return headers;
    }

    private static MpregRequestException missing(CarrierBean carrier, String effect, String more) {
        return MpregRequestException.field(
                "carried." + carrier.name,
                "%s, because the value is required and %s finds none on this thread%s"
                        .formatted(effect, carrier.className(), more));
    }

    private Map<String, String> capture() {
        Map<String, String> values = new HashMap<>();
        for (CarrierBean carrier : all) {
            String value = carrier.capture();
            if (value != null) {
                values.put(carrier.name, value);
            }
        }
        return values;
    }

    /**
     * Returns the calling thread's values for the key expressions of a method.
     *
     * @param names the values that the expressions have
     * @throws MpregRequestException if a required one is missing
     */
    public Map<String, String> captureForKeys(List<String> names) {
        Map<String, String> values = capture();
        for (CarrierBean carrier : all) {
            if (carrier.required
                    && names.contains(carrier.name)
                    && !values.containsKey(carrier.name)) {
                throw missing(carrier, "the method is not called", "");
            }
        }
        return values;
    }

    /** Returns the arguments of a call for its key expressions, which have some or no values. */
    public @Nullable Object[] forKeys(@Nullable Object[] arguments, List<String> names) {
        return names.isEmpty() ? arguments : withValues(arguments, captureForKeys(names));
    }

    /** Returns the arguments of a call with the values behind them, where expressions look. */
    public static @Nullable Object[] withValues(
            @Nullable Object[] arguments, Map<String, String> values) {
        @Nullable Object[] longer = Arrays.copyOf(arguments, arguments.length + 1);
        longer[arguments.length] = values;
        return longer;
    }

    /** Returns the request scope of calls that have no invoker. There must be a carrier. */
    RequestScope requests() {
        RequestScope known = requests;
        if (known == null) {
            known = new RequestScope(Objects.requireNonNull(manager));
            requests = known;
        }
        return known;
    }
}
