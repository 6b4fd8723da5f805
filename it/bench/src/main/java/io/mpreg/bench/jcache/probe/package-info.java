/**
 * The application that the workload {@code jcache} packs for each provider. It runs in the server
 * and uses only standard APIs. Start with {@link io.mpreg.bench.jcache.probe.CacheServlet}.
 */
@NullMarked
package io.mpreg.bench.jcache.probe;

import org.jspecify.annotations.NullMarked;
