package io.mpreg.engine.cache.operation;

import io.mpreg.api.Correlation;
import io.mpreg.api.spi.TraceScope;
import io.mpreg.engine.cache.spi.Invalidation;
import io.mpreg.engine.route.InterestKind;
import io.mpreg.engine.route.RouteReceiver;
import io.mpreg.engine.route.UnifiedMessage;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Applies an invalidation whenever a message arrives on a topic. A rule ignores messages that it
 * caused, so rules that trigger each other terminate.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class InvalidationRule implements RouteReceiver {

    private final String id;
    private final String region;
    private final Invalidation invalidation;
    private final InvalidationCascade cascade;

    public InvalidationRule(
            String id, String region, Invalidation invalidation, InvalidationCascade cascade) {
        this.id = id;
        this.region = region;
        this.invalidation = invalidation;
        this.cascade = cascade;
    }

    @Override
    public InterestKind kind() {
        return InterestKind.CACHE_RULE;
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public void accept(UnifiedMessage message) {
        List<String> passed =
                message.headers()
                        .get(CacheEventPublisher.RULES_HEADER)
                        .map(ids -> Arrays.asList(ids.split(",")))
                        .orElse(List.of());
        if (!passed.contains(id)) {
            ChangeCause cause =
                    new ChangeCause(
                                    Optional.of(message.correlationId()),
                                    passed,
                                    ChangeCause.Source.RULE,
                                    message.topic().value(),
                                    null)
                            .through(id);
            Object before =
                    Correlation.enter(
                            TraceScope.ofMessage(message.correlationId(), message.headers()));
            try {
                cascade.invalidate(region, invalidation, cause);
            } finally {
                Correlation.leave(before);
            }
        }
    }
}
