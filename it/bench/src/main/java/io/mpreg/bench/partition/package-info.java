/**
 * The check that a cluster of real servers recovers from kills, cuts and pauses. The command {@code
 * it/bench/bench cluster-faults} runs it. Start at {@link
 * io.mpreg.bench.partition.ClusterFaultsWorkload}.
 */
@NullMarked
package io.mpreg.bench.partition;

import org.jspecify.annotations.NullMarked;
