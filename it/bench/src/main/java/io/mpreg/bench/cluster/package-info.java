/**
 * The workload {@code cluster}: calls and publications between two nodes. The command line runs it.
 * Start at {@link io.mpreg.bench.cluster.ClusterWorkload}.
 */
@NullMarked
package io.mpreg.bench.cluster;

import org.jspecify.annotations.NullMarked;
