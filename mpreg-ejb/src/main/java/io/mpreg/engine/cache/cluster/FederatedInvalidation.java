package io.mpreg.engine.cache.cluster;

import io.mpreg.api.MpregSystem;
import io.mpreg.engine.cache.operation.ChangeCause;
import io.mpreg.engine.cache.operation.InvalidationCascade;
import io.mpreg.engine.cache.region.RegionTopics;
import io.mpreg.engine.cache.spi.Invalidation;
import io.mpreg.engine.route.InterestKind;
import io.mpreg.engine.route.RouteReceiver;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.topic.TopicPattern;
import java.util.Optional;

/**
 * Applies invalidations from other clusters, received on {@code
 * mpreg.cache.federation.sync.{source}.{this cluster}}. The headers {@code region}, {@code by} (KEY
 * by default) and {@code key} or {@code value} select the entries.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class FederatedInvalidation implements RouteReceiver {

    private final String cluster;
    private final InvalidationCascade cascade;

    public FederatedInvalidation(String cluster, InvalidationCascade cascade) {
        this.cluster = cluster;
        this.cascade = cascade;
    }

    public static TopicPattern pattern(String cluster) {
        return TopicPattern.of("mpreg.cache.federation.sync.*." + RegionTopics.segment(cluster));
    }

    @Override
    public InterestKind kind() {
        return InterestKind.HANDLER;
    }

    @Override
    public MpregSystem system() {
        return MpregSystem.CACHE;
    }

    @Override
    public String id() {
        return "cache-federation-" + cluster;
    }

    @Override
    public void accept(UnifiedMessage message) {
        Optional<String> region = message.headers().get("region");
        Optional<String> value =
                message.headers().get("value").or(() -> message.headers().get("key"));
        if (region.isEmpty() || value.isEmpty() || message.provenance().cluster().equals(cluster)) {
            return;
        }
        Invalidation invalidation = new Invalidation(by(message), value.get());
        if (invalidation.valid()) {
            cascade.invalidate(
                    region.get(),
                    invalidation,
                    ChangeCause.of(
                            Optional.of(message.correlationId()),
                            ChangeCause.Source.CLUSTER,
                            message.provenance().cluster()));
        }
    }

    private static Invalidation.By by(UnifiedMessage message) {
        String by = message.headers().get("by").orElse("KEY");
        for (Invalidation.By known : Invalidation.By.values()) {
            if (known.name().equals(by)) {
                return known;
            }
        }
        return Invalidation.By.KEY;
    }
}
