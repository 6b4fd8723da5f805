package io.mpreg.api.cdi.payload;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.codec.MpregCodec;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.codec.jsonb.JsonbRules;
import io.mpreg.api.codec.mapping.MappingRules;
import io.mpreg.api.codec.mapping.PlainRules;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.context.spi.CreationalContext;
import jakarta.enterprise.inject.AmbiguousResolutionException;
import jakarta.enterprise.inject.spi.Annotated;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.enterprise.inject.spi.Unmanaged;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The codec or the JSON-B settings that an application supplies with {@link MpregCodec}.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class SuppliedCodec {

    private static final System.Logger LOG = System.getLogger(SuppliedCodec.class.getName());

    /** By name, because JSON-B may be absent. */
    private static final String SETTINGS = "jakarta.json.bind.JsonbConfig";

    private final Set<Bean<?>> beans = ConcurrentHashMap.newKeySet();
    private final List<Runnable> disposals = new CopyOnWriteArrayList<>();
    private volatile @Nullable BeanManager manager;
    private volatile Optional<MappingRules> rules = Optional.empty();
    private volatile boolean hasRules;
    private @Nullable Object supplied;
    private @Nullable JsonbRules jsonb;

    /** Collects a bean if it has the qualifier. */
    public void inspect(Bean<?> bean, @Nullable Annotated declaration) {
        // If an application sees two copies of this jar, Weld takes the qualifier of only one.
        if ((declaration != null && declaration.isAnnotationPresent(MpregCodec.class))
                || bean.getQualifiers().stream().anyMatch(MpregCodec.class::isInstance)) {
            beans.add(bean);
        }
    }

    public void discovered(BeanManager container) {
        manager = container;
    }

    public boolean isPresent() {
        return !beans.isEmpty();
    }

    /**
     * Returns the rules by which payload types are checked; none for an application's own codec.
     *
     * @throws io.mpreg.api.MpregConfigException if the supplied bean is ambiguous or invalid
     */
    public Optional<MappingRules> rules() {
        if (!hasRules) {
            rules = findRules();
            hasRules = true;
        }
        return rules;
    }

    private Optional<MappingRules> findRules() {
        Object given = supplied();
        if (given instanceof ValueCodec) {
            return Optional.empty();
        }
        try {
            Class.forName(SETTINGS);
        } catch (ClassNotFoundException e) {
            if (given != null) {
                throw invalid("MPREG cannot load JSON-B; enable it in the server", e);
            }
            return Optional.of(new PlainRules());
        }
        return Optional.of(jsonb());
    }

    /** Returns the application's codec, and closes the standard one if it is replaced. */
    public ApplicationCodec replacing(ApplicationCodec standard) {
        Object given = supplied();
        if (given == null && standard instanceof ApplicationCodec.Unbound) {
            return standard;
        }
        standard.close();
        return given instanceof ValueCodec own
                ? new ApplicationCodec.Unbound(Codecs.guarded(own))
                : jsonb().codec();
    }

    private synchronized JsonbRules jsonb() {
        if (jsonb == null) {
            jsonb = new JsonbRules(supplied(), this::component);
        }
        return jsonb;
    }

    private synchronized @Nullable Object supplied() {
        if (supplied == null && isPresent()) {
            supplied = create(select());
        }
        return supplied;
    }

    private Bean<?> select() {
        try {
            return Objects.requireNonNull(manager).resolve(Set.copyOf(beans));
        } catch (AmbiguousResolutionException e) {
            throw invalid(
                    "an application has one codec; keep one of these beans, or make one an @Alternative with a @Priority",
                    e);
        }
    }

    private <T> Object create(Bean<T> bean) {
        if (bean.getTypes().stream()
                .noneMatch(
                        type -> type == ValueCodec.class || type.getTypeName().equals(SETTINGS))) {
            throw invalid(
                    "its type should be JsonbConfig or ValueCodec; instead of a Jsonb, produce its JsonbConfig",
                    null);
        }
        BeanManager container = Objects.requireNonNull(manager);
        CreationalContext<T> context = container.createCreationalContext(bean);
        try {
            // The instance itself: the final methods of JsonbConfig and JsonCodec allow no proxy.
            T instance =
                    Objects.requireNonNull(
                            container.getContext(bean.getScope()).get(bean, context),
                            "the producer returned null");
            if (bean.getScope() == Dependent.class) {
                disposals.add(() -> bean.destroy(instance, context));
            }
            return instance;
        } catch (RuntimeException e) {
            throw invalid(
                    "it must be available during deployment, with the scope @Dependent or @ApplicationScoped, but: "
                            + e,
                    e);
        }
    }

    private MpregException invalid(String problem, @Nullable Throwable cause) {
        return MpregException.of(
                ErrorCode.BAD_CONFIGURATION,
                "@MpregCodec on "
                        + beans.stream()
                                .map(Object::toString)
                                .sorted()
                                .collect(Collectors.joining(" and "))
                        + ": "
                        + problem,
                Map.of(),
                cause);
    }

    /** Creates an adapter or a serializer with injection, as JSON-B does. */
    private <T> Object component(Class<T> type) {
        Unmanaged<T> unmanaged;
        try {
            unmanaged = new Unmanaged<>(manager, type);
        } catch (IllegalArgumentException e) {
            // In an EAR, the extension's manager may not see the beans of the calling module.
            unmanaged = new Unmanaged<>(CDI.current().getBeanManager(), type);
        }
        Unmanaged.UnmanagedInstance<T> instance =
                unmanaged.newInstance().produce().inject().postConstruct();
        disposals.add(() -> instance.preDestroy().dispose());
        return instance.get();
    }

    /** Destroys the instances that were created for the codec. */
    public void stop() {
        for (Runnable disposal : disposals) {
            try {
                disposal.run();
            } catch (RuntimeException e) {
                LOG.log(System.Logger.Level.WARNING, "a bean of the codec was not destroyed", e);
            }
        }
        disposals.clear();
    }
}
