/**
 * The application that the workload {@code jms} packs. It runs in the server and uses only Jakarta
 * APIs. Start with {@link io.mpreg.bench.jms.probe.TrafficServlet}.
 */
@NullMarked
package io.mpreg.bench.jms.probe;

import org.jspecify.annotations.NullMarked;
