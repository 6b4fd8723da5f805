/**
 * The provider of JCache beside those of Caffeine, Hazelcast and Infinispan, all in Open Liberty.
 * The workloads {@code jcache} and {@code sessions} are here. Start with {@link
 * io.mpreg.bench.jcache.JCacheProvider}.
 */
@NullMarked
package io.mpreg.bench.jcache;

import org.jspecify.annotations.NullMarked;
