package io.mpreg.engine.cache.spi;

import java.time.Instant;
import java.util.Optional;

/**
 * The latest removal or invalidation of a key on this node.
 *
 * @param by the name of an {@link Invalidation.By}
 * @param selector the key, pattern, tag or input; it may have selected an input of this key
 * @param source {@code REQUEST}, {@code RULE}, {@code NODE} or {@code CLUSTER}
 * @param actor the caller, the topic that triggered the rule, the node or the cluster
 */
public record LastInvalidation(
        Instant at,
        String by,
        String selector,
        String source,
        String actor,
        Optional<String> correlationId) {}
