/**
 * Workloads between clusters: the cost of a link, and delivery while links are cut. The bench
 * command runs them. Start at {@link io.mpreg.bench.federation.FederationWorkload}.
 */
@NullMarked
package io.mpreg.bench.federation;

import org.jspecify.annotations.NullMarked;
