package io.mpreg.api.cdi.carrier;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.carrier.Carrier;
import io.mpreg.api.carrier.MpregCarrier;
import io.mpreg.api.spi.RootCause;
import jakarta.enterprise.context.ContextNotActiveException;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import java.util.Map;
import java.util.Objects;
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
            return present(carrier().capture());
        } catch (RuntimeException e) {
            if (RootCause.chain(e).stream().anyMatch(ContextNotActiveException.class::isInstance)) {
                return null;
            }
            throw failure("capture", e);
        }
    }

    void restore(@Nullable String value) {
        try {
            carrier().restore(Optional.ofNullable(value));
        } catch (RuntimeException e) {
            throw failure("restore", e);
        }
    }

    /** Returns the value for work without one, unchecked; null if there is none. */
    @Nullable String ifMissing(Headers headers) {
        try {
            return present(carrier().ifMissing(headers));
        } catch (RuntimeException e) {
            throw failure("supply", e);
        }
    }

    boolean accepts(String value, Optional<String> user, Set<String> roles) {
        try {
            return carrier().accepts(value, user, roles);
        } catch (RuntimeException e) {
            throw failure("check", e);
        }
    }

    /* A carrier that returns null instead of an empty Optional has no value either. */
    private static @Nullable String present(Optional<String> returned) {
        String value = Objects.requireNonNullElse(returned, Optional.<String>empty()).orElse("");
        return value.isBlank() ? null : value;
    }

    private MpregException failure(String verb, RuntimeException cause) {
        return MpregException.of(
                ErrorCode.EXECUTION_FAILED,
                "%s has failed to %s the value '%s': %s"
                        .formatted(className(), verb, name, RootCause.describe(cause)),
                Map.of("carrier", name),
                cause);
    }

    /** Returns whether more than a call's values decides whether and as whom it runs. */
    boolean looksAtCalls() {
        return Stream.of(bean.getBeanClass().getMethods())
                .anyMatch(
                        method ->
                                method.getName().matches("accepts|ifMissing")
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
