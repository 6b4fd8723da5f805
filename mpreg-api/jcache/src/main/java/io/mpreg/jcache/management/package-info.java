/**
 * The statistics of a cache and its two MBeans. Caches count here, and JMX clients read. Start at
 * {@link io.mpreg.jcache.management.CacheCounters}.
 */
@NullMarked
package io.mpreg.jcache.management;

import org.jspecify.annotations.NullMarked;
