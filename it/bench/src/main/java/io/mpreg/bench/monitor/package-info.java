/** The workload {@code monitor-cost}: the overhead of recording events. */
@NullMarked
package io.mpreg.bench.monitor;

import org.jspecify.annotations.NullMarked;
