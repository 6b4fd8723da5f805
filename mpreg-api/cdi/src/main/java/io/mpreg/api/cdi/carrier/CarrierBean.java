package io.mpreg.api.cdi.carrier;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.carrier.Carrier;
import io.mpreg.api.carrier.MpregCarrier;
import io.mpreg.api.spi.RootCause;
import jakarta.enterprise.context.ContextNotActiveException;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One bean with {@link MpregCarrier}.
 *
 * <p><b>Threads.</b> Thread-safe if the bean is.
 */
final class CarrierBean {

    final String name;
    final boolean required;

    private final Bean<?> bean;
    private final BeanManager manager;
    private volatile @Nullable Carrier instance;

    CarrierBean(MpregCarrier annotation, Bean<?> bean, BeanManager manager) {
        this.name = annotation.value();
        this.required = annotation.required();
        this.bean = bean;
        this.manager = manager;
    }

    String className() {
        return bean.getBeanClass().getName();
    }

    /** Returns the calling thread's value, unchecked; null if it has none. */
    @Nullable String capture() {
        try {
            Optional<String> value = carrier().capture();
            return value == null || value.isEmpty() || value.get().isBlank() ? null : value.get();
        } catch (RuntimeException e) {
            if (RootCause.chain(e).stream().anyMatch(ContextNotActiveException.class::isInstance)) {
                return null;
            }
            throw MpregException.of(
                    ErrorCode.EXECUTION_FAILED,
                    "%s has failed to capture the value '%s': %s"
                            .formatted(className(), name, RootCause.describe(e)),
                    Map.of("carrier", name),
                    e);
        }
    }

    void restore(@Nullable String value) {
        carrier().restore(Optional.ofNullable(value));
    }

    boolean accepts(String value, Optional<String> user, Set<String> roles) {
        return carrier().accepts(value, user, roles);
    }

    /** Returns whether it has a rule for the senders of a value. */
    boolean checksSenders() {
        return Stream.of(bean.getBeanClass().getMethods())
                .anyMatch(
                        method ->
                                method.getName().equals("accepts")
                                        && method.getDeclaringClass() != Carrier.class);
    }

    /* A dependent bean lives as long as its application. A race makes one more, which is harmless. */
    private Carrier carrier() {
        Carrier known = instance;
        if (known == null) {
            known =
                    (Carrier)
                            manager.getReference(
                                    bean, Carrier.class, manager.createCreationalContext(bean));
            instance = known;
        }
        return known;
    }
}
