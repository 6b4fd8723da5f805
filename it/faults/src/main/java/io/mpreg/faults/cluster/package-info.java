/**
 * The workloads that put a cluster of real servers through restarts, faults and upgrades. The
 * command {@code it/bench/bench} runs them. Start at {@link io.mpreg.faults.cluster.FaultRun}.
 */
@NullMarked
package io.mpreg.faults.cluster;

import org.jspecify.annotations.NullMarked;
