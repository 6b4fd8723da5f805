/**
 * The application that the workload {@code reactive} packs. It runs in the server. Start with
 * {@link io.mpreg.bench.reactive.probe.RoundServlet}.
 */
@NullMarked
package io.mpreg.bench.reactive.probe;

import org.jspecify.annotations.NullMarked;
