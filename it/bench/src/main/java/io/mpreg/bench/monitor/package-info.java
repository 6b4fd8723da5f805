/**
 * The workloads {@code monitor-cost}, the overhead of recording events, and {@code systems}, the
 * completeness of timelines and the speed of searches.
 */
@NullMarked
package io.mpreg.bench.monitor;

import org.jspecify.annotations.NullMarked;
