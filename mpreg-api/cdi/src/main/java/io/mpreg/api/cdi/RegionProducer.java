package io.mpreg.api.cdi;

import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.MpregCache;
import io.mpreg.api.cache.Region;
import io.mpreg.api.cdi.client.InjectedClient;
import io.mpreg.api.cdi.rewrite.AnnotationRewriter;
import io.mpreg.api.jta.MpregTransactions;
import io.mpreg.api.jta.TransactionMode;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.inject.Inject;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import org.jetbrains.annotations.ApiStatus;

/**
 * The producer for injection points with {@link Region}. It reads the region's name from the
 * injection point. {@link MpregExtension} registers it; applications do not use it directly.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @since 0.1
 */
@ApiStatus.Internal
public class RegionProducer {

    private final MpregClient client;
    private final InjectedClient injected;
    private final AnnotationRewriter annotations;

    @Inject
    RegionProducer(MpregClient client, InjectedClient injected, AnnotationRewriter annotations) {
        this.annotations = annotations;
        this.injected = injected;
        this.client = client;
    }

    @Produces
    @Region("")
    @MpregTransactions(TransactionMode.JOIN)
    <K, V> MpregCache<K, V> typed(InjectionPoint point) {
        Type type = ServiceInjectionPoints.injected(point.getType());
        if (!RegionInjectionPoints.isTyped(type)) {
            throw MpregRequestException.field(
                    "type", type.getTypeName() + " needs concrete key and value types");
        }
        Type value = ((ParameterizedType) type).getActualTypeArguments()[1];
        return MpregCache.of(plain(point), value);
    }

    @Produces
    @Region("")
    @MpregTransactions(TransactionMode.JOIN)
    CacheClient plain(InjectionPoint point) {
        return annotations
                .qualifier(point, Region.class)
                .map(region -> client(point).cache(region.value()))
                .orElseThrow();
    }

    private MpregClient client(InjectionPoint point) {
        return point.getQualifiers().stream().anyMatch(MpregTransactions.class::isInstance)
                ? injected.at(point)
                : client;
    }
}
